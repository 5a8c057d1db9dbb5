// openapi-fetch.mts ENDPOINT: what programs do with openapi-fetch and the types that openapi-typescript makes of /v1/openapi.json.
import createClient from 'openapi-fetch';
import type { paths } from './parley.d.ts';

declare const process: { argv: string[] };

const parley = createClient<paths>({ baseUrl: process.argv[2] });
const show = (what: string, ...results: unknown[]) => console.log(`${what}: ${results.join(' ')}`);

async function dataOf<T>(request: Promise<{ data?: T; error?: unknown }>): Promise<T> {
  const { data, error } = await request;
  if (data === undefined) throw new Error(JSON.stringify(error));
  return data;
}

const put = (key: string, body: string, content_type = 'text/plain') =>
  dataOf(parley.PUT('/v1/kv/{key}', { params: { path: { key }, query: { content_type } }, body }));

/** Reads without the generated client, whose own decoding could hide a wrong encoding. */
async function stored(key: string): Promise<string> {
  const response = await fetch(`${process.argv[2]}/v1/kv/${key}`);
  return `${response.headers.get('Content-Type')} ${await response.text()}`;
}

const { revision } = await put('fetched/greeting', 'hello');
show('put', await stored('fetched/greeting'));
await put('fetched/in/quote', '"grüß\\ dich"');
show('quotes', await stored('fetched/in/quote'));
await put('fetched/in/order', JSON.stringify({ id: 7 }), 'application/json');
show('json', await stored('fetched/in/order'));
show('get', await dataOf(parley.GET('/v1/kv/{key}', { params: { path: { key: 'fetched/greeting' } }, parseAs: 'text' })));

const page = await dataOf(parley.GET('/v1/kv', { params: { query: { prefix: 'fetched/', delimiter: '/' } } }));
show('list', ...page.items.map((item) => item.key ?? item.prefix), page.more);
show('count', (await dataOf(parley.GET('/v1/kv', { params: { query: { prefix: 'fetched/', count_only: true } } }))).count);

const changes = await dataOf(parley.GET('/v1/watch', { params: { query: { key: 'fetched/greeting', from: revision, wait: '10s' } } }));
show('watch', changes.events[0].type satisfies 'put' | 'delete', changes.events[0].value);

await dataOf(parley.PUT('/v1/config/{path}', { params: { path: { path: 'fetched/mode' } }, body: 'fast' }));
const values = await dataOf(parley.GET('/v1/config', { params: { query: { prefix: 'fetched/' } } }));
const watched = await dataOf(parley.GET('/v1/config-watch', { params: { query: { prefix: 'fetched/', from: revision, wait: '10s' } } }));
const quiet = await dataOf(parley.GET('/v1/config-watch', { params: { query: { prefix: 'fetched/', from: watched.next, wait: '0s' } } }));
show('configuration', values['fetched/mode'], watched.events[0].value, quiet.events.length);

const context = { context: 'fetched' };
await dataOf(parley.POST('/v1/ledgers/{context}/entries', { params: { path: context }, body: { key: 'o-1', value: 'paid' } }));
const entries = await dataOf(parley.GET('/v1/ledgers/{context}/watch', { params: { path: context, query: { from: 1, wait: '10s' } } }));
show('ledger', entries.events[0].value);

await dataOf(parley.POST('/v1/channels/{id}/messages', { params: { path: { id: 'fetched' } }, body: { data: 'deployed' } }));
const channel = await dataOf(parley.GET('/v1/channels/{id}/messages', { params: { path: { id: 'fetched' } } }));
show('pages', channel.messages[0].data, (await dataOf(parley.GET('/v1/events', { params: { query: { limit: 1 } } }))).events.length);

const name = 'fetched';
const term = await dataOf(parley.POST('/v1/elections/{name}', { params: { path: { name } }, body: { candidate: 'a', ttl: '1m' } }));
const path = { name, token: 'token' in term ? `${term.token}` : '' };
show('leader', (await dataOf(parley.PUT('/v1/elections/{name}/holders/{token}/value', { params: { path }, body: { value: 'a:80' } }))).value);

const header = { Accept: 'text/event-stream' } as const;
const stream = await dataOf(parley.GET('/v1/elections/{name}/watch', { params: { path: { name }, header }, parseAs: 'stream' }));
let events = '';
for await (const text of stream!.pipeThrough(new TextDecoderStream())) {
  events += text;
  if (events.includes('a:80')) break;
}
show('stream', events.includes('a:80'));

const line = '{"put":{"key":"fetched/loaded","value":"1"}}';
const quoted = await parley.POST('/v1/bulk', { body: line, parseAs: 'text' });
show('quoted load', quoted.data?.includes('urn:parley:problem:'), (await fetch(`${process.argv[2]}/v1/kv/fetched/loaded`)).status);
await dataOf(parley.POST('/v1/bulk', { body: line, bodySerializer: (text) => text, headers: { 'Content-Type': 'application/x-ndjson' }, parseAs: 'text' }));
show('load', await stored('fetched/loaded'));

/** These calls would store quotes, hang or be refused, so they must not compile. */
export async function mistakes() {
  // @ts-expect-error The content type is missing.
  await parley.PUT('/v1/kv/{key}', { params: { path: { key: 'a' } }, body: 'hello' });
  // @ts-expect-error The value is not in an object.
  await parley.PUT('/v1/elections/{name}/holders/{token}/value', { params: { path }, body: 'a:80' });
  // @ts-expect-error The wait is missing.
  await parley.GET('/v1/config-watch', { params: { query: { prefix: 'a/' } } });
  // @ts-expect-error Likewise.
  await parley.GET('/v1/watch');
  // @ts-expect-error The caller has not asked for a stream.
  await parley.GET('/v1/elections/{name}/watch', { params: { path: { name } } });
  // @ts-expect-error There is no such level.
  await parley.GET('/v1/kv', { params: { query: { consistency: 'eventual' } } });
  // @ts-expect-error There is no such operator.
  await parley.POST('/v1/txn', { body: { compare: [{ key: 'a', target: 'version', op: '==', version: 0 }] } });
}
