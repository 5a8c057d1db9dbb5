// openapi.ts ENDPOINT: what programs do with a client that openapi-generator makes of /v1/openapi.json, and what they get.
import { Configuration, ConfigurationApi, KeysApi, LocksApi, Problem, ResponseError } from './client';

declare const process: { argv: string[]; exit(status: number): void };

const show = (what: string, ...results: unknown[]) => console.log(`${what}: ${results.join(' ')}`);

async function refusal(request: Promise<unknown>): Promise<string> {
  try {
    await request;
    return 'none';
  } catch (error) {
    if (!(error instanceof ResponseError)) throw error;
    const problem: Problem = await error.response.json();
    return `${problem.status} ${problem.type}`;
  }
}

async function main() {
  const node = new Configuration({ basePath: process.argv[2] });
  const keys = new KeysApi(node), locks = new LocksApi(node), configuration = new ConfigurationApi(node);

  const stored = await keys.putKey({ key: 'made/color', contentType: 'text/plain', body: new Blob(['blue']), ttl: '1h' });
  show('put', stored.key, stored.version, stored.created);
  const read = await keys.getKeyRaw({ key: 'made/color' });
  show('get', await (await read.value()).text(), read.raw.headers.get('ETag') === `"${stored.revision}"`);
  show('again', await refusal(keys.putKey({ key: 'made/color', contentType: 'text/plain', body: new Blob(['red']), ifNoneMatch: '*' })));

  // Without a basePath, the client calls the node that served the description.
  const changes = await new KeysApi().watchKeys({ key: 'made/color', from: stored.revision, wait: '10s' });
  const quiet = await keys.watchKeys({ key: 'made/color', from: changes.next, wait: '0s' });
  show('watch', changes.events[0].value, quiet.events.length);

  const done = await keys.transact({
    transaction: {
      compare: [{ key: 'made/color', target: 'value', op: '=', value: 'blue' }],
      success: [{ put: { key: 'made/color', value: 'green' } }, { put: { key: 'made/in/size', value: '1' } }, { get: { key: 'made/color' } }],
    },
  });
  show('transaction', done.succeeded, done.results[2].get?.item?.value);

  const page = await keys.listKeys({ prefix: 'made/', delimiter: '/' });
  show('list', ...page.items.map((item) => (item.key ? `${item.key}=${item.value}` : item.prefix)));
  const count = await keys.listKeys({ prefix: 'made/', countOnly: true });
  show('count', count.count);

  const lock = await locks.acquireLock({ name: 'made', lockWish: { owner: 'me', ttl: '30s' } });
  show('lock', lock.owner, await refusal(locks.acquireLock({ name: 'made', lockWish: { owner: 'another', ttl: '30s' } })));
  await keys.putKey({ key: 'made/color', contentType: 'text/plain', body: new Blob(['black']), parleyFence: `made:${lock.token}` });
  await locks.releaseLock({ name: 'made', token: `${lock.token}` });
  show('released', await refusal(keys.deleteKey({ key: 'made/color', parleyFence: `made:${lock.token}` })));

  await configuration.putConfig({ path: 'made/pool', body: { size: 20 } });
  show('configuration', (await configuration.getConfig({ path: 'made/pool' })).size, JSON.stringify(await configuration.listConfig({ prefix: 'made/' })));
  const watched = await configuration.watchConfig({ prefix: 'made/', from: stored.revision, wait: '10s' });
  show('watch configuration', watched.events[0].type, watched.events[0].path);
  // @ts-expect-error Without a wait, this call would never return.
  show('endless', await configuration.watchConfig({ prefix: 'made/' }).catch((error) => error.name));
}

main().catch((error) => {
  console.error(error);
  process.exit(1);
});
