// Locks, semaphores and elections: who holds them, since when, and who waits.
import { at, get, write } from '../lib/api.js';
import { h, refill } from '../lib/dom.js';
import { count, duration, number, seconds } from '../lib/format.js';
import { badge, button, confirm, empty, heading, loading, panel, table, toast } from '../lib/parts.js';
import { may, mayAll } from '../lib/permissions.js';
import { keepFresh } from '../lib/refresh.js';
import { when } from '../lib/times.js';

const PAGE = 100;
const WAITING_SHOWN = 5;
const VALUE_SHOWN = 200;

/** Each lease is a request of its own. */
const LEASES_ASKED = 30;

const KINDS = [
  { name: 'locks', fence: '', title: 'Locks', what: 'Nobody holds a lock. A lock ensures that only one program does a job at a time.', command: 'parley lock nightly-report -- ./report' },
  { name: 'semaphores', fence: 'semaphore/', title: 'Semaphores', what: 'Nobody holds a permit. A semaphore limits how many programs do a job at the same time.' },
  { name: 'elections', fence: 'election/', title: 'Elections', what: 'No election has a candidate. The leader of an election publishes a value, such as its address.' },
];

export function open({ root, params, signal, go }) {
  const parts = KINDS.map((kind) => {
    const place = h('div', loading(kind.name));
    return { node: panel(kind.title, place), reload: keepFresh({ what: kind.name, signal, millis: 3000, place, refresh: () => show(kind, place) }) };
  });
  root.append(heading('Coordination'), h('div.parts', parts.map(({ node }) => node)));

  async function show(kind, place) {
    const after = params.get(kind.name);
    const page = await get(`/v1/${kind.name}`, { limit: PAGE, after }, signal);
    const left = await leases(page.items.flatMap(holdersOf));
    refill(place,
      page.items.length ? table(kind.title, columns(kind, left), page.items.flatMap(rowsOf)) : empty(`No ${kind.name}`, kind.what, kind.command && h('code', kind.command)),
      (after || page.more) && h('p.content',
        h('span.actions', after && button('First page', () => go({ [kind.name]: null })), page.more && button('Next page', () => go({ [kind.name]: page.next })))));
  }

  /** The time that is left of each lease. */
  async function leases(holders) {
    // A request for the lease of another user would be refused.
    const ids = mayAll('manage', 'key') ? [...new Set(holders.map(({ lease }) => lease))].slice(0, LEASES_ASKED) : [];
    return new Map(await Promise.all(ids.map(async (id) => [id, (await get(at('/v1/leases', id), {}, signal).catch(() => null))?.remaining])));
  }

  const columns = (kind, left) => [
    { name: 'Name', kind: 'mono', cell: ({ item, first }) => first && item.name },
    kind.name === 'semaphores' && { name: 'Limit', cell: ({ item, first }) => first && permitsOf(item) },
    { name: kind.name === 'elections' ? 'Leader' : 'Held by', cell: ({ item, holder }) => (holder ? [h('strong', whoOf(holder)), ' ', share(holder)] : h('span.soft', rivalOf(item))) },
    kind.name === 'elections' && { name: 'Value', kind: 'mono', cell: ({ holder }) => holder && valueOf(holder) },
    { name: 'Since', cell: ({ holder }) => holder?.since && when(holder.since) },
    { name: 'Fencing token', kind: 'number', cell: ({ holder }) => holder && holder.token },
    left.size > 0 && { name: 'Lease expires in', kind: 'number', cell: ({ holder }) => holder && left.get(holder.lease) && duration(seconds(left.get(holder.lease))) },
    { name: 'Waiting', cell: ({ item, first }) => first && queue(item.waiting) },
    { name: '', cell: ({ item, holder }) => holder && may('write', 'lock', item.name) && button('Release…', () => release(kind, item, holder), { 'aria-label': `Release ${item.name} held by ${whoOf(holder)}` }) },
  ].filter(Boolean);

  async function release(kind, item, holder) {
    const next = item.waiting[0];
    const done = await confirm({
      title: `Release ${item.name}?`,
      text: `${whoOf(holder)} is not notified, and may continue as if it still held ${item.name}. Its writes with the fence ${kind.fence}${encodeURIComponent(item.name)}:${holder.token} will be refused, but writes without a fence will still succeed. `
        + (next ? `${whoOf(next)} is next in the queue.` : 'Nobody is waiting.'),
      action: 'Release',
      act: () => write('DELETE', at(`/v1/${kind.name}`, item.name, 'holders', holder.token)),
    });
    if (!done) return;
    toast(`Released ${item.name}`);
    parts.forEach(({ reload }) => reload());
  }
}

const holdersOf = (item) => item.holders ?? (item.leader ? [item.leader] : []);
const rivalOf = (item) => (item.held_as ? `the ${item.held_as} of this name` : 'nobody');
const whoOf = (one) => one.owner ?? one.candidate;

/** One row for each holder; the first one has what they share. */
function rowsOf(item) {
  const holders = holdersOf(item);
  return (holders.length ? holders : [null]).map((holder, index) => ({ item, holder, first: index === 0 }));
}

const share = ({ mode, permits }) => (mode ? badge(mode) : permits && badge(count(permits, 'permit')));

const permitsOf = ({ limit, holders }) => `${number(holders.reduce((sum, { permits }) => sum + permits, 0))} of ${count(limit, 'permit')} in use`;

function valueOf({ value }) {
  if (!value) return h('span.soft', value === undefined ? 'binary data' : 'empty');
  return value.length > VALUE_SHOWN ? `${value.slice(0, VALUE_SHOWN)}…` : value;
}

function queue(waiting) {
  if (!waiting.length) return h('span.soft', 'nobody');
  const more = waiting.length - WAITING_SHOWN;
  return [waiting.slice(0, WAITING_SHOWN).map(whoOf).join(', '), more > 0 && ` and ${number(more)} more`];
}
