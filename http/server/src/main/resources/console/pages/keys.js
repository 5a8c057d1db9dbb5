// Keys: a tree or a list on the left, what is chosen on the right.
import { fill, h } from '../lib/dom.js';
import { button, choice, empty, field, heading, menu, notPermitted, tell } from '../lib/parts.js';
import { grantedNames, may, mayAll, maySome } from '../lib/permissions.js';
import { exportKeys, importKeys } from './keys/files.js';
import { folderView } from './keys/folder.js';
import { keyView } from './keys/key.js';
import { createKey } from './keys/names.js';
import { searchList } from './keys/search.js';
import { keyTree } from './keys/tree.js';

export function open({ root, params, signal, go }) {
  const side = h('div.browser');
  const detail = h('div.detail');
  const path = h('nav.crumbs', { 'aria-label': 'Current directory' });
  const search = h('input', {
    type: 'search', placeholder: 'Search names and values', 'aria-label': 'Search names and values',
    onkeydown(event) { if (event.key === 'Enter') go({ find: search.value }); },
    onsearch() { go({ find: search.value }); },
  });
  const ways = h('span');
  const transfers = h('span');
  root.append(
    heading('Keys', maySome('write', 'key') && button('New key', () => createKey(folderOf(params), (key) => go({ key, folder: null })), { icon: 'plus', kind: 'primary' }),
      transfers),
    h('div.columns', h('section.panel.browse', { 'aria-label': 'Keys' }, h('div.tools', search, ways), path, side), h('section.panel.shown', { 'aria-label': 'Details' }, detail)));

  let listed = { leave: new AbortController() };
  let shown = { leave: new AbortController() };
  signal.addEventListener('abort', () => { listed.leave.abort(); shown.leave.abort(); });
  const choose = (item) => go({ key: item.key ?? null, folder: item.folder ?? null, tab: null });

  function reload() {
    listed.what = null;
    shown.what = null;
    update(params);
  }

  /** Draws anew only what the address has changed. */
  function update(next) {
    params = next;
    const flat = params.get('list') === 'flat';
    const [prefix, find] = [params.get('prefix') ?? '', params.get('find') ?? ''];
    if (document.activeElement !== search) search.value = find;
    const list = JSON.stringify([prefix, find, flat]);
    if (listed.what !== list) {
      listed.leave.abort();
      listed = { what: list, leave: new AbortController() };
      fill(transfers, mayAll('read', 'key', prefix) && menu('', [
        maySome('write', 'key') && ['Import a file', () => importKeys(reload), { icon: 'upload' }],
        ['Export the listed keys', () => exportKeys(prefix).catch(tell), { icon: 'download' }],
      ], { label: 'Import and export' }));
      fill(path, crumbs(prefix, go));
      fill(ways, choice('Show as', [['', 'Tree', 'tree'], ['flat', 'List', 'list']], flat ? 'flat' : '', (how) => go({ list: how })));
      const options = { prefix, signal: listed.leave.signal, choose, reveal: params.get('key') ?? params.get('folder') };
      if (!mayAll('read', 'key', prefix)) fill(side, ownKeys(go));
      else fill(side, find ? searchList({ ...options, find, close: () => go({ find: null }) }) : keyTree({ ...options, flat, go }));
    }
    const chosen = JSON.stringify([params.get('key'), params.get('folder')]);
    if (shown.what !== chosen) {
      shown.leave.abort();
      shown = { what: chosen, leave: new AbortController() };
      root.classList.toggle('chosen', chosen !== '[null,null]');
      const options = { signal: shown.leave.signal, go, reload, back: () => go({ key: null, folder: null }) };
      if (params.has('key') && !may('read', 'key', params.get('key'))) fill(detail, notPermitted(`read key ${params.get('key')}`));
      else if (params.has('key')) shown.update = keyView(detail, params.get('key'), params, options);
      else if (params.has('folder')) fill(detail, folderView(params.get('folder'), options));
      else fill(detail, empty('No key selected', 'Select a key to see its value and history, or search the names and values.'));
    } else if (params.has('key')) shown.update?.(params);
  }
  update(params);
  return update;
}

/** The starting points of a user who may read only some keys. */
function ownKeys(go) {
  const input = h('input', { placeholder: 'orders/' });
  return empty('Choose a prefix', 'You may read only some of the keys.',
    grantedNames('read', 'key').map((name) => button(name, () => go(name.endsWith('*') ? { prefix: name.slice(0, -1) } : { key: name }))),
    h('form.actions', { onsubmit(event) { event.preventDefault(); go({ prefix: input.value }); } }, field('Other prefix', input), h('button.button', 'Open')));
}

const folderOf = (params) => params.get('folder') ?? params.get('key')?.replace(/[^/]*$/, '') ?? params.get('prefix') ?? '';

/** The way to a prefix, each part a link. */
function crumbs(prefix, go) {
  if (!prefix) return [];
  const parts = prefix.split(/(?<=\/)/);
  const link = (text, to) => h('button', { type: 'button', onclick: () => go({ prefix: to }) }, text);
  return [link('All keys', null), parts.map((part, at) => [h('span', '/'), link(part.replace(/\/$/, '') || '""', parts.slice(0, at + 1).join(''))])];
}
