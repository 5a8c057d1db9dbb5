// What can be done with all keys that begin alike.
import { get, write } from '../../lib/api.js';
import { fill, h } from '../../lib/dom.js';
import { count, number } from '../../lib/format.js';
import { ask, button, confirm, copyable, field, loading, tell, toast } from '../../lib/parts.js';
import { mayAll, maySome } from '../../lib/permissions.js';
import { keepFresh } from '../../lib/refresh.js';
import { bulk, exportKeys } from './files.js';
import { createKey } from './names.js';
import { transact } from './value.js';

/** Of a transaction. */
const OPERATIONS_MAX = 128;

export function folderView(prefix, { signal, go, reload, back }) {
  const facts = h('div.facts', loading('the number of keys'));
  let keys = 0;
  const mayWrite = mayAll('write', 'key', prefix);
  const act = (run) => () => run().catch(tell);
  keepFresh({
    what: 'number of keys', signal, place: facts,
    async refresh() {
      keys = (await get('/v1/kv', { prefix, count_only: true }, signal)).count;
      fill(facts, h('span', `${count(keys, 'key')} with this prefix`));
    },
  });

  async function remove() {
    let revision = 0;
    const done = await confirm({
      title: `Delete ${prefix}?`,
      text: `This deletes ${count(keys, 'key')}${keys > 10_000 ? ' in several steps' : ' at once'}. You can undo the deletion until the history is compacted.`,
      action: `Delete ${count(keys, 'key')}`,
      async act() {
        ({ revision } = await get('/v1/kv', { prefix, limit: 1, keys_only: true }));
        return write('DELETE', '/v1/kv', { params: { prefix, timeout: '60s' } });
      },
    });
    if (!done) return;
    go({ folder: null });
    reload();
    toast(`Deleted ${prefix}`, 'good', ['Undo', act(() => restore(revision))]);
  }

  async function restore(revision) {
    const { skipped } = await write('POST', '/v1/restore', { body: { prefix, revision }, params: { timeout: '60s' } });
    if (skipped) toast(`Skipped ${count(skipped, 'key')} whose lease has ended.`);
    reload();
  }

  async function move(verb) {
    const name = h('input', { value: prefix, required: true, spellcheck: 'false' });
    const done = await ask({
      title: `${verb} ${prefix}`, action: verb,
      body: [h('p.soft', verb === 'Copy' ? 'Every key with this prefix is copied, except those with a lease.' : 'Every key with this prefix is renamed.'), field('New prefix', name)],
      act: () => moveAll(prefix, name.value, verb === 'Rename'),
    });
    if (!done) return;
    toast(`${verb === 'Copy' ? 'Copied' : 'Renamed'} ${count(done.keys, 'key')} ${done.whole ? 'in one revision' : 'one by one'}${done.leftOut ? `, and left out ${count(done.leftOut, 'key')} with a lease` : ''}`);
    go({ folder: name.value });
    reload();
  }

  return h('div.folder',
    h('header.title', button('', back, { icon: 'right', kind: 'quiet back', label: 'Back to the list' }), copyable(prefix)), facts,
    h('div.actions', mayWrite && button('New key here', () => createKey(prefix, (key) => { go({ key, folder: null }); reload(); }), { icon: 'plus' }),
      button('Show only this prefix', () => go({ prefix })), maySome('write', 'key') && button('Copy…', act(() => move('Copy')), { icon: 'copy' }), mayWrite && button('Rename…', act(() => move('Rename'))),
      button('Export', act(() => exportKeys(prefix)), { icon: 'download' }), mayWrite && button('Delete…', act(remove), { kind: 'danger' })));
}

/**
 * Copies every key of a prefix below another one, where no key may be. What fits is one transaction, which is refused when a key changes
 * meanwhile; more is written key by key, after a question.
 * A copy leaves out the keys with a lease, because their copies would never expire.
 * @returns { keys, whole, leftOut }
 */
async function moveAll(from, to, renames) {
  if (to.startsWith(from) || from.startsWith(to)) throw new Error('The old and the new prefix overlap. Choose a different prefix.');
  if ((await get('/v1/kv', { prefix: to, count_only: true })).count) throw new Error(`Keys with the prefix ${to} already exist. Nothing was changed.`);
  const items = [];
  let leftOut = 0;
  for (let after = null, more = true; more;) {
    const page = await get('/v1/kv', { prefix: from, base64: true, limit: 1000, after });
    const wanted = page.items.filter((item) => renames || !item.lease);
    items.push(...wanted);
    leftOut += page.items.length - wanted.length;
    ({ next: after, more } = page);
    if (items.length > 100_000) throw new Error('The prefix has more than 100,000 keys. Export and import them instead.');
  }
  if (!items.length) throw new Error(`No key ${leftOut ? 'without a lease ' : ''}has the prefix ${from}.`);
  const put = (item) => ({ put: { key: to + item.key.slice(from.length), value_base64: item.value_base64, content_type: item.content_type, ...(item.lease && { lease: item.lease }) } });
  const remove = (item) => ({ delete: { key: item.key } });
  if (items.length * (renames ? 2 : 1) <= OPERATIONS_MAX) {
    const compare = items.flatMap((item) => [
      { key: item.key, target: 'mod_revision', op: '=', mod_revision: item.mod_revision },
      { key: to + item.key.slice(from.length), target: 'version', op: '=', version: 0 },
    ]);
    await transact(compare, [...items.map(put), ...(renames ? items.map(remove) : [])]);
    return { keys: items.length, whole: true, leftOut };
  }
  const sure = await confirm({
    title: 'Write the keys one by one?', action: 'Continue',
    text: `A transaction can hold ${renames ? OPERATIONS_MAX / 2 : OPERATIONS_MAX} keys, but the prefix has ${number(items.length)}. The keys will be written one at a time, so readers can see a partial result.`,
  });
  if (!sure) throw new Error('Nothing was changed.');
  await bulk(items.map(put));
  if (renames) await bulk(items.map(remove));
  return { keys: items.length, whole: false, leftOut };
}
