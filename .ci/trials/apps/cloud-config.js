// Prints the configuration of shop with the profile prod, as cloud-config-client reads it.
const [endpoint, token] = process.argv.slice(2)

require('cloud-config-client')
  .load({ endpoint, name: 'shop', profiles: ['prod'], headers: { 'X-Config-Token': token } })
  .then(config => console.log(JSON.stringify(config.toObject())))
