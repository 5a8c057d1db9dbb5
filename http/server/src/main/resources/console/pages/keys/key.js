// One key: its value to read or to edit, its lease and its history. Changes of others show at once.
import { follow, get, streams } from '../../lib/api.js';
import { fill, h, repeat } from '../../lib/dom.js';
import { editor, indented } from '../../lib/editor.js';
import { save as saveFile } from '../../lib/files.js';
import { bytes, duration, number, seconds } from '../../lib/format.js';
import { badge, button, choice, confirm, copyable, empty, loading, menu, tell, toast } from '../../lib/parts.js';
import { may, mayAll, maySome } from '../../lib/permissions.js';
import { keepFresh } from '../../lib/refresh.js';
import { whileCurrent } from '../../lib/staleness.js';
import { historyView } from './history.js';
import { createKey, moveKey } from './names.js';
import { saveOver } from './save.js';
import { deleteKey, looksLikeJson, readKey, writeKey } from './value.js';

/** What was edited and not saved, by key: { text, read }. It waits for whoever comes back. */
const drafts = new Map();
addEventListener('beforeunload', (event) => { if (drafts.size) event.preventDefault(); });

/** A text field makes \n of every line end; those of the value stay what they were. */
const asBefore = (text, before) => (/\r\n/.test(before) && !/(^|[^\r])\n/.test(before) ? text.replaceAll('\n', '\r\n') : text);

/** Shows a key in `place`. @returns takes the new parameters of the address */
export function keyView(place, key, params, { signal, go, reload, back }) {
  const notice = h('div', { role: 'status' });
  const facts = h('div.facts');
  const tools = h('div.actions');
  const content = h('div.content', loading('the value'));
  let tab = params.get('tab') ?? '';
  let now = null;
  let draft = null;
  let saving = false;
  const mayWrite = may('write', 'key', key);
  let drawn = new AbortController();
  const tabs = h('span');
  fill(place,
    h('header.title', button('', back, { icon: 'right', kind: 'quiet back', label: 'Back to the list' }), copyable(key), tools),
    facts, notice, tabs, content);

  const load = keepFresh({ what: 'value', signal, place: content, refresh });

  async function refresh() {
    try {
      const read = await readKey(key, signal);
      if (draft && read.revision !== now.revision) {
        warn();
        return;
      }
      const changed = now && now.revision !== read.revision;
      if (now && !changed) return;
      now = drafts.get(key)?.read ?? read;
      draw();
      if (now.revision !== read.revision) warn();
      if (changed) fill(notice, h('p.notice', 'Somebody has just changed this key. The new value is shown.'));
    } catch (problem) {
      if (problem.type !== 'no-such-key') throw problem;
      if (draft || drafts.has(key)) {
        now ??= drafts.get(key).read;
        if (!draft) draw();
        fill(notice, h('p.notice.warn', 'Somebody has deleted this key. Saving creates it again.'));
      } else gone();
    }
  }

  function gone() {
    now = null;
    fill(facts);
    fill(tools);
    fill(tabs);
    fill(content, empty('Key not found', 'The key was deleted, expired with its lease, or never existed.', mayWrite && button('Create the key', () => createKey(key, load), { kind: 'primary' })),
      historyView(key, { revision: 0 }, signal, () => { load(); reload(); }));
  }

  function warn() {
    fill(notice, h('p.notice.warn', 'Somebody changed this key while you were editing it.', button('Compare', async () => {
      if (await saveOver(key, asBefore(draft.value, now.text), now)) saved();
    })));
  }

  function draw() {
    drawn.abort();
    drawn = new AbortController();
    const seen = AbortSignal.any([signal, drawn.signal]);
    fill(facts, badge(now.type.split(';')[0] || 'no type'), h('span', `revision ${now.revision}`), h('span', `version ${number(now.version)}`), h('span', bytes(now.size)), now.lease && lease(now.lease, seen), mayAll('read', 'cluster') && watchers(key, seen));
    fill(tabs, choice('View', [['', 'Value'], ['history', 'History']], tab, (next) => go({ tab: next })));
    fill(notice);
    if (tab === 'history') {
      draft = null;
      fill(tools, more());
      fill(content, historyView(key, now, signal, load));
    } else if (now.text === null) {
      fill(tools, more());
      fill(content, empty('Binary value', `The value (${bytes(now.size)}) is not UTF-8 text, so it cannot be shown.`, button('Download', () => saveFile(now.blob, key), { icon: 'download' })));
    } else if (drafts.has(key)) edit();
    else read();
  }

  function read() {
    draft = null;
    fill(tools, mayWrite && button('Edit', edit, { kind: 'primary' }), more());
    fill(content, editor({ label: 'Value', value: now.text, json: looksLikeJson(now.text, now.type), readonly: true }).node);
  }

  function edit() {
    const json = looksLikeJson(now.text, now.type);
    const read = now;
    const keep = (text) => drafts.set(key, { text, read });
    draft = editor({ label: 'Value', value: drafts.get(key)?.text ?? now.text, json, onchange: keep });
    const format = () => {
      if (draft.fault) return;
      draft.value = indented(draft.value);
      keep(draft.value);
    };
    fill(tools, json && button('Format', format), button('Cancel', () => { drafts.delete(key); draft = null; now = null; load(); }), button('Save', () => save(false), { kind: 'primary', title: 'Ctrl+S saves and keeps the editor open' }));
    draft.node.addEventListener('keydown', (event) => {
      if (event.key !== 's' || !(event.ctrlKey || event.metaKey)) return;
      event.preventDefault();
      save(true);
    });
    fill(content, draft.node);
    draft.focus();
  }

  async function save(goOn) {
    if (saving) return;
    const fault = /json/.test(now.type) && draft.fault;
    if (fault && !(await confirm({ title: 'Save invalid JSON?', text: `Line ${fault.line}: ${fault.message}. Readers that expect ${now.type} may fail.`, action: 'Save anyway' }))) return;
    saving = true;
    try {
      if (await saveOver(key, asBefore(draft.value, now.text), now)) await saved(goOn);
    } catch (problem) {
      tell(problem);
    }
    saving = false;
  }

  async function saved(goOn = false) {
    toast('Saved');
    drafts.delete(key);
    if (!goOn) draft = null;
    now = await readKey(key, signal);
    draw();
    if (goOn) edit();
  }

  const more = () => menu('', [
    maySome('write', 'key') && ['Copy to…', () => moveKey('Copy', key, now, go, reload), { icon: 'copy' }],
    mayWrite && ['Rename…', () => moveKey('Rename', key, now, go, reload), { icon: 'edit' }],
    ['Download', () => saveFile(now.blob, key), { icon: 'download' }],
    mayWrite && null,
    mayWrite && ['Delete…', remove, { icon: 'trash', kind: 'danger' }],
  ], { label: 'More actions' });

  async function remove() {
    const before = now;
    const done = await confirm({ title: `Delete ${key}?`, text: 'Clients will no longer find this key. Its value stays in the history.', action: 'Delete', act: () => deleteKey(key, before.revision) });
    if (!done) return;
    go({ key: null });
    reload();
    toast(`Deleted ${key}`, 'good', ['Undo', () => writeKey(key, before.blob, { ...before, revision: 0 }).then(() => { go({ key }); reload(); }, tell)]);
  }

  follow('/v1/watch', { key, keys_only: true }, {
    signal,
    told: ({ data }) => { if (data.events?.some((event) => event.mod_revision !== now?.revision)) load(); },
    state: (state) => { if (state === 'live') load(); },
  }).catch(() => { /* without the stream the value is as of now */ });
  return (next) => {
    if ((next.get('tab') ?? '') === tab) return;
    tab = next.get('tab') ?? '';
    if (now) draw();
  };
}

/** The time that is left of a lease, counted down. */
function lease(id, signal) {
  const left = h('span.badge.warn', 'lease');
  if (!mayAll('manage', 'key')) return left; // a request for the lease of another user would be refused
  let ends = 0;
  const show = () => { left.textContent = `expires in ${duration(Math.max(0, (ends - Date.now()) / 1000))}`; };
  repeat(5000, signal, async () => {
    const found = await get(`/v1/leases/${id}`, {}, signal).catch(() => null);
    if (found) ends = Date.now() + seconds(found.remaining) * 1000;
  });
  repeat(1000, signal, show);
  return whileCurrent(left, badge('lease'));
}

/** How many others watch the key on the node that is asked. */
function watchers(key, signal) {
  const note = h('span');
  repeat(10_000, signal, async () => {
    try {
      const { items } = await get('/v1/watches', {}, signal);
      const ours = [...streams].filter(({ path, params }) => path === '/v1/watch' && covers(params, key));
      const others = items.filter(({ range }) => covers(range, key)).length - ours.length;
      fill(note, others > 0 && `watched by ${number(others)} ${others === 1 ? 'client' : 'clients'} on this node`);
    } catch { /* this takes a right of its own, and the value is shown without it */ }
  });
  return whileCurrent(note);
}

const covers = ({ key: one, prefix, start = '', end }, key) => (one !== undefined ? one === key
  : prefix !== undefined ? key.startsWith(prefix) : key >= start && (end === undefined || end === null || key < end));
