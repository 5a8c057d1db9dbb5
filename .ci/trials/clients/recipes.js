// recipes.js ENDPOINT: what programs do with npm's etcd3, whose locks and elections are its own, and what they get.
const { Etcd3 } = require('etcd3');

const show = (what, result) => console.log(`${what}: ${result}`);

async function main() {
  const client = new Etcd3({ hosts: process.argv[2] });
  await client.put('npm/color').value('blue');
  show('get', await client.get('npm/color').string());

  const watcher = await client.watch().key('npm/color').create();
  const changed = new Promise((resolve) => watcher.on('put', (item) => resolve(item.value)));
  await client.put('npm/color').value('green');
  show('watch', await changed);
  await watcher.cancel();

  const done = await client.if('npm/color', 'Value', '==', 'green').then(client.put('npm/size').value('1')).else(client.get('npm/color')).commit();
  show('transaction', done.succeeded);

  const lease = client.lease(20);
  await lease.put('npm/tied').value('here');
  await lease.revoke();
  show('revoked', await client.get('npm/tied').string());

  show('lock', await client.lock('npm/lock').do(() => client.lock('npm/lock').acquire().catch((error) => error.constructor.name)));

  const election = client.election('npm-election');
  const campaign = election.campaign('me');
  await new Promise((resolve, reject) => campaign.on('elected', resolve).on('error', reject));
  show('leader', await election.leader());
  await campaign.resign();

  show('revision to come', await client.get('npm/color').revision(999999999).string().catch((error) => `${error.constructor.name} ${error.message}`));
  client.close();
}

main().then(() => process.exit(0), (error) => { console.error(error); process.exit(1); });
