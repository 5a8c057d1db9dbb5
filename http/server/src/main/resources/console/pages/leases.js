// Leases, with the keys and locks that depend on them.
import { at, get, write } from '../lib/api.js';
import { h, refill } from '../lib/dom.js';
import { count, duration, seconds } from '../lib/format.js';
import { firstFew, listing } from '../lib/listing.js';
import { ask, button, confirm, empty, heading, loading, panel, table, toast } from '../lib/parts.js';
import { maySome } from '../lib/permissions.js';
import { poll } from '../lib/refresh.js';

const PAGE = 50;
const KEYS_SHOWN = 3;

export function open({ root, params, signal, go }) {
  const after = params.get('after');
  const place = h('div', loading('leases'));
  root.append(heading('Leases'), h('div.parts', panel('Leases, oldest first', place)));

  const columns = (items) => [
    { name: 'Lease ID', kind: 'mono', cell: ({ id }) => id },
    items.some(({ owner }) => owner) && { name: 'Owner', cell: ({ owner }) => owner ?? '–' },
    { name: 'Time to live', cell: ({ ttl }) => duration(seconds(ttl)) },
    { name: 'Expires in', cell: ({ remaining }) => duration(seconds(remaining)) },
    { name: 'Keys', kind: 'wide', cell: keysOf },
    { name: 'Locks held or awaited', kind: 'wide', cell: locksOf },
    { name: '', cell: (lease) => maySome('write', 'key') && button('Revoke…', () => revoke(lease).then(show), { 'aria-label': `Revoke the lease ${lease.id}` }) },
  ].filter(Boolean);

  const show = poll({
    what: 'leases', signal, millis: 5000, place,
    load: () => get('/v1/leases', { limit: PAGE, after }, signal),
    draw({ items, more, next, filtered }) {
      const drawn = h('div',
        items.length ? table('Leases', columns(items), items) : empty('No leases', 'A lease deletes its keys and releases its locks when the client stops renewing it.'),
        (filtered || after || more) && h('div.pager', filtered && h('span.soft', 'This list omits the leases that you may not see.'),
          after && button('First page', () => go({ after: null })), more && button('Next page', () => go({ after: next }))));
      if (drawn.textContent !== place.textContent) refill(place, drawn);
    },
  });
}

function keysOf({ id, keys, filtered }) {
  return h('div.few',
    keys.slice(0, KEYS_SHOWN).map((key) => h('a.mono', { href: `keys?key=${encodeURIComponent(key)}` }, key)),
    keys.length > KEYS_SHOWN && button(`Show all ${count(keys.length, 'key')}`, () => showKeys(id, keys), { kind: 'link', 'aria-label': `Show all ${count(keys.length, 'key')} of the lease ${id}` }),
    filtered ? h('span.soft', 'The lease has keys that you may not read.') : !keys.length && h('span.soft', 'None'));
}

/** @param lease has the field `locks`, with names such as lock/a and election/b, if it has any, but lists only those that the user may read */
function locksOf({ locks }) {
  if (!locks) return h('span.soft', 'None');
  return locks.length ? firstFew(locks, (lock) => h('a.mono', { href: 'coordination' }, lock)) : h('span.soft', 'The lease has locks that you may not read.');
}

function showKeys(id, keys) {
  const closed = new AbortController();
  const { node } = listing({ title: 'Attached keys', columns: [{ name: 'Key', kind: 'mono', cell: (key) => key }], signal: closed.signal, load: () => keys, textOf: (key) => key });
  ask({ title: `Lease ${id}`, action: 'Done', cancellable: false, wide: true, body: node }).then(() => closed.abort());
}

async function revoke({ id, keys, filtered }) {
  const deleted = filtered ? 'all its keys, including those that you may not read,' : count(keys.length, 'key');
  const done = await confirm({
    title: `Revoke the lease ${id}?`,
    text: `Revoking the lease deletes ${deleted} and releases every lock that is held with it. The client can no longer renew the lease.`,
    action: 'Revoke',
    act: () => write('DELETE', at('/v1/leases', id)),
  });
  if (done) toast(`Revoked the lease ${id}`);
}
