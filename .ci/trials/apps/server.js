// A server that takes its configuration from variables and cannot start with a large pool. It records each start in a file.
const fs = require('node:fs')
const http = require('node:http')

const [port, starts] = process.argv.slice(2)
const configuration = `${process.env.GREETING} ${process.env.DB_POOL}`

fs.appendFileSync(starts, `${configuration}\n`)
if (Number(process.env.DB_POOL) > 1000) {
  throw new Error('too many connections')
}
http.createServer((request, response) => response.end(configuration)).listen(port, '127.0.0.1')
