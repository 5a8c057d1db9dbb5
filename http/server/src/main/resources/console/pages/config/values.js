// All values as a list that is searched, and the one that is chosen.
import { fetchRaw, follow } from '../../lib/api.js';
import { calmly, fill, h, repeat } from '../../lib/dom.js';
import { icon } from '../../lib/icons.js';
import { parseJson, toJson } from '../../lib/json.js';
import { longList } from '../../lib/list.js';
import { ask, badge, button, copyable, empty, failure, field, loading, notPermitted, tell } from '../../lib/parts.js';
import { may, mayAll, maySome } from '../../lib/permissions.js';
import { keepFresh } from '../../lib/refresh.js';
import { basket, publish } from '../changes/publish.js';
import { entryView } from './entry.js';
import { withoutSecrets } from './sealed.js';
import { asFolder } from './stored.js';
import { textView } from './text.js';
import { watchRollouts } from './underway.js';

const ROW_HEIGHT = 28;
const POLL_MILLIS = 5000;

export function values({ place, actions, params, signal, go }) {
  const side = h('div.browser', loading('the configuration'));
  const detail = h('div.detail');
  const search = h('input', { type: 'search', placeholder: 'Search paths and values', 'aria-label': 'Search paths and values', value: params.get('find') ?? '', oninput: calmly(150, () => go({ find: search.value }, { replace: true })) });
  const partial = h('div');
  const columns = h('div.columns.keys', h('section.panel.browse', { 'aria-label': 'Configuration' }, h('div.tools', search), partial, side), h('section.panel.shown', { 'aria-label': 'Details' }, detail));
  fill(place, columns);
  let all = [];
  let rows = [];
  let rollouts = new Map();
  let shown = { leave: new AbortController() };
  signal.addEventListener('abort', () => shown.leave.abort());
  const list = longList({
    label: 'Values', rowHeight: ROW_HEIGHT, onopen: (at) => go({ path: rows[at][0], tab: null, yaml: null }),
    row: (at) => [icon('file'), h('span.name', rows[at][0]), rollouts.has(rows[at][0]) && badge('roll-out', 'warn'), h('span.end.soft.value', rows[at][1])],
  });

  const load = keepFresh({ what: 'configuration', signal, place: side, refresh });

  async function refresh() {
    try {
      const answer = await fetchRaw('/v1/config', { params: { prefix: params.get('prefix') ?? '', readable: true }, signal });
      fill(partial, answer.headers.has('Parley-Filtered') && h('p.state', 'Only the values that you may read are listed.'));
      all = [...parseJson(await answer.text())].map(([path, value]) => [path, withoutSecrets(toJson(value))]);
      filter();
    } catch (problem) {
      if (problem.isOutage || signal.aborted) throw problem;
      fill(side, failure(problem, load), prefixForm());
    }
  }

  /** A configuration that is too large for one response can be opened in parts. */
  function prefixForm() {
    const prefix = h('input', { placeholder: 'shop/' });
    return h('form.actions', { onsubmit(event) { event.preventDefault(); go({ prefix: prefix.value }); load(); } }, field('Open a prefix', prefix), h('button.button', 'Open'));
  }

  function filter() {
    const text = (params.get('find') ?? '').toLowerCase();
    rows = all.filter(([path, value]) => path.toLowerCase().includes(text) || value.toLowerCase().includes(text));
    if (rows.length) {
      if (!list.node.isConnected) fill(side, list.node);
      list.setCount(rows.length);
      const chosen = rows.findIndex(([path]) => path === params.get('path'));
      if (chosen !== list.chosen) list.select(chosen);
    } else if (all.length) fill(side, empty('Nothing found', `No path or value contains “${params.get('find')}”.`));
    else fill(side, empty('No configuration yet', 'Values that you may read appear here as soon as they are published.'));
  }

  async function create() {
    const name = h('input', { required: true, spellcheck: 'false', placeholder: 'shop/limits' });
    const path = await ask({ title: 'New value', action: 'Continue', body: field('Path', name, 'Use slashes to group values into directories. Nothing is published yet.'), act: () => name.value });
    if (path) go({ path, tab: 'edit', yaml: null });
  }

  async function editPrefix() {
    const name = h('input', { required: true, spellcheck: 'false', placeholder: 'shop/', value: params.get('yaml') ?? params.get('path')?.replace(/[^/]*$/, '') ?? '' });
    const prefix = await ask({ title: 'Edit a prefix as YAML', action: 'Continue', body: field('Prefix', name, 'All values with this prefix are edited as one YAML document.'), act: () => asFolder(name.value) || '/' });
    if (prefix) go({ yaml: prefix, path: null, tab: null });
  }

  function prefixView(prefix) {
    const content = h('div.layer');
    const buttons = h('div.actions');
    fill(detail, h('header.title', button('', () => go({ yaml: null }), { icon: 'right', kind: 'quiet back', label: 'Back to the list' }), copyable(prefix || '/'), buttons), content);
    textView({ place: content, actions: buttons, prefix, signal: shown.leave.signal, published: load });
  }

  function tools() {
    const count = basket.size;
    fill(actions, count > 0 && button(`Publish the release (${count})…`, async () => {
      if (await publish([...basket.values()]).catch(tell)) { shown.path = null; load(); update(params); }
      tools();
    }), maySome('write', 'config') && [button('Edit as YAML…', editPrefix, { icon: 'edit' }), button('New value', create, { icon: 'plus', kind: 'primary' })]);
  }

  function update(next) {
    params = next;
    const path = params.get('path');
    const yaml = params.get('yaml');
    if (shown.path !== path || shown.yaml !== yaml) {
      shown.leave.abort();
      shown = { path, yaml, leave: new AbortController() };
      columns.classList.toggle('chosen', path !== null || yaml !== null);
      if (yaml !== null && !mayAll('read', 'config', asFolder(yaml))) fill(detail, notPermitted(`read config ${asFolder(yaml)}*`));
      else if (yaml !== null) prefixView(asFolder(yaml));
      else if (path === null) fill(detail, empty('No value selected', 'Select a value to see its history, and which instances applied or rejected it.'));
      else if (!may('read', 'config', path)) fill(detail, notPermitted(`read config ${path}`));
      else shown.update = entryView(detail, path, params, { signal: shown.leave.signal, go, tools });
    } else shown.update?.(params);
    if (all.length) filter();
  }
  tools();
  update(params);
  watchRollouts(signal, (active) => { rollouts = active; list.refresh(); });
  // A watch needs permission for its whole range, so the list of a user with fewer permissions is polled.
  const watched = params.get('prefix') ?? '';
  const poll = () => repeat(POLL_MILLIS, signal, () => partial.hasChildNodes() && load());
  if (mayAll('read', 'config', watched)) follow('/v1/config-watch', { prefix: watched }, { signal, told: calmly(200, load), missed: load }).catch(poll);
  else poll();
  return update;
}
