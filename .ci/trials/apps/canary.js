// A server that fails in the way that a variable FAULT_… names, but only under load, which is simulated by the file <prefix>.load.
// It responds with the name of its fault or with 'stable', and records each configuration in <prefix>.seen.
const fs = require('node:fs')
const http = require('node:http')

const [port, prefix] = process.argv.slice(2)
let fault

function configure() {
  const file = process.env.PARLEY_FILE
  const variables = file ? fs.readFileSync(file, 'utf8') : Object.entries(process.env).map((entry) => entry.join('=')).join('\n')
  fault = variables.match(/^FAULT_\w+='?(\w+)/m)?.[1] ?? 'stable'
  fs.appendFileSync(`${prefix}.seen`, `${fault}\n`)
}

const strikes = (name) => fault === name && fs.existsSync(`${prefix}.load`)

configure()
if (fault === 'fatal') process.exit(2)
process.on('SIGHUP', configure)
setInterval(() => {
  if (strikes('crash')) process.exit(3)
  // The parent is 'parley run'. A container ends with its main process, so nothing in it can report.
  if (strikes('kill')) process.kill(process.ppid, 'SIGKILL')
}, 250)

http.createServer((request, response) => {
  if (request.url === '/exit') process.exit(4)
  if (strikes('deadlock')) return
  response.writeHead(strikes('unready') ? 503 : 200, { 'Content-Type': 'text/plain' })
  response.end(request.url === '/metrics' ? `fleet_error_ratio ${strikes('errors') ? 0.5 : 0}\n` : fault)
}).listen(port, '127.0.0.1')
