// Applications and their profiles as a tree, and the layer that is chosen.
import { get } from '../../lib/api.js';
import { fill, h, repeat } from '../../lib/dom.js';
import { icon } from '../../lib/icons.js';
import { longList } from '../../lib/list.js';
import { ask, button, choice, copyable, empty, failure, field, loading } from '../../lib/parts.js';
import { mergedView } from './merged.js';
import { promote } from '../changes/promote.js';
import { BASE, isName, isProfile, layerOf, SHARED } from './stored.js';
import { textView } from './text.js';
import { upload } from '../changes/upload.js';

const ROW_HEIGHT = 28;
const TABS = [['', 'Merged', mergedView], ['yaml', 'YAML', textView]];

/** Sorts by name, with the given name first. */
const firstThenByName = (first) => (a, b) => (b === first) - (a === first) || a.localeCompare(b);

export function applications({ place, actions, params, signal, go }) {
  const side = h('div.browser', loading('applications'));
  const detail = h('div.detail');
  const search = h('input', { type: 'search', placeholder: 'Search applications', 'aria-label': 'Search applications', oninput: drawTree });
  const columns = h('div.columns.keys.apps', h('section.panel.browse', { 'aria-label': 'Applications' }, h('div.tools', search), side), h('section.panel.shown', { 'aria-label': 'Details' }, detail));
  fill(place, columns);
  fill(actions, button('New layer', create, { icon: 'plus' }), button('Upload a file…', uploadFile, { icon: 'upload', kind: 'primary' }));

  /** The profiles of each application; null until they are loaded. */
  let known = null;
  let rows = [];
  const collapsed = new Set();
  let shown = { leave: new AbortController() };
  signal.addEventListener('abort', () => shown.leave.abort());
  const chosenApp = () => params.get('app');
  const chosenProfile = () => params.get('profile') ?? BASE;

  const tree = longList({
    label: 'Applications and profiles', rowHeight: ROW_HEIGHT, tree: true,
    about(at) {
      const { app, profile } = rows[at];
      return profile ? { class: 'profile', 'aria-level': 2, 'aria-label': `${app} ${profile}` } : { 'aria-level': 1, 'aria-expanded': String(!collapsed.has(app)) };
    },
    row(at) {
      const { app, profile } = rows[at];
      if (profile) return [icon('layers'), h('span.name', profile), profile === BASE && h('span.end.soft', 'all profiles')];
      return [h('span.arrow', icon(collapsed.has(app) ? 'right' : 'down')), h('strong.name', app), app === SHARED && h('span.end.soft', 'shared')];
    },
    onopen: (at) => (rows[at].profile ? go({ ...rows[at], with: null, to: null }) : toggle(rows[at].app)),
    onkey(key, at) {
      const { app, profile } = rows[at];
      const toggles = !profile && key === (collapsed.has(app) ? 'ArrowRight' : 'ArrowLeft');
      if (toggles) toggle(app);
      return toggles;
    },
  });

  function toggle(app) {
    if (!collapsed.delete(app)) collapsed.add(app);
    drawTree();
    tree.select(rows.findIndex((row) => row.app === app));
  }

  async function load() {
    try {
      const next = new Map((await get('/v1/config-apps', {}, signal)).applications.map(({ name, profiles }) => [name, profiles]));
      if (known && JSON.stringify([...next]) === JSON.stringify([...known])) return;
      known = next;
      update(params);
    } catch (problem) {
      if (!signal.aborted && !known) fill(side, failure(problem, load));
    }
  }

  function drawTree() {
    if (!known) return;
    const text = search.value.trim().toLowerCase();
    rows = [...known.keys()].filter((app) => app.toLowerCase().includes(text)).sort(firstThenByName(SHARED)).flatMap((app) => [{ app },
      ...(collapsed.has(app) ? [] : known.get(app).toSorted(firstThenByName(BASE)).map((profile) => ({ app, profile })))]);
    if (!rows.length) {
      fill(side, h('p.empty', known.size ? 'No application has this name.' : 'No applications yet'));
      return;
    }
    if (!tree.node.isConnected) fill(side, tree.node);
    tree.setCount(rows.length);
    tree.select(rows.findIndex(({ app, profile }) => app === chosenApp() && profile === chosenProfile()));
  }

  async function create() {
    const name = (value, placeholder) => h('input', { required: true, spellcheck: 'false', value, placeholder });
    const app = name(chosenApp() ?? '', 'orders');
    const profile = name('', 'prod');
    const confirmed = await ask({
      title: 'New layer', action: 'Go on',
      body: [field('Application', app, `All applications inherit the values of "${SHARED}".`), field('Profile', profile, `All profiles inherit the values of "${BASE}". Nothing is published yet.`)],
      act() {
        if (!isName(app.value) || !isProfile(profile.value)) throw new Error('A name consists of letters, digits, dots, dashes and underscores, and starts with a letter or digit.');
      },
    });
    if (confirmed) go({ app: app.value, profile: profile.value, tab: 'yaml', with: null, to: null });
  }

  async function uploadFile() {
    const profiles = new Set([...(known?.values() ?? [])].flat().filter((profile) => profile !== BASE));
    const { prefixes } = await upload({ prefix: chosenApp() && layerOf(chosenApp(), chosenProfile()), profiles: [...profiles] }) ?? {};
    if (!prefixes || signal.aborted) return;
    await load();
    const [app, profile] = prefixes.map((prefix) => prefix.split('/')).find(([name, second]) => known?.get(name)?.includes(second)) ?? [];
    if (app) go({ app, profile, tab: null, with: null, to: null });
  }

  function drawLayer(app, profile, tab) {
    const prefix = layerOf(app, profile);
    const content = h('div.layer');
    const tools = h('div.actions');
    fill(detail,
      h('header.title', button('', () => go({ app: null, profile: null, tab: null }), { icon: 'right', kind: 'quiet back', label: 'Back to the list' }), copyable(prefix),
        choice('Part', TABS.map(([name, text]) => [name, text]), tab, (next) => go({ tab: next })), button('Promote…', () => promote({ app, from: profile, profiles: known.get(app) })), tools), content);
    const [, , view] = TABS.find(([name]) => name === tab) ?? TABS[0];
    return view({ place: content, actions: tools, app, profile, prefix, profiles: known.get(app) ?? [], params, signal: shown.leave.signal, go, published: load });
  }

  function update(next) {
    params = next;
    if (!known) return;
    drawTree();
    const address = [chosenApp(), chosenProfile(), params.get('tab') ?? ''];
    if (shown.address === JSON.stringify(address)) {
      shown.update?.(params);
      return;
    }
    const hadFocus = detail.querySelector('.title .choice')?.contains(document.activeElement);
    shown.leave.abort();
    shown = { address: JSON.stringify(address), leave: new AbortController() };
    columns.classList.toggle('chosen', chosenApp() !== null);
    if (chosenApp() === null) fill(detail, introduction());
    else shown.update = drawLayer(...address);
    if (hadFocus) detail.querySelector('.title [aria-pressed=true]')?.focus();
  }

  repeat(5000, signal, load);
  return update;
}

function introduction() {
  return empty('Configuration by application and profile', ['Choose a profile to see the values that a program gets, or upload a file such as ', h('code', 'orders-prod.yml'),
    '. Paths outside of this layout are under ', h('a.inline', { href: 'config?view=values' }, 'Values'), '.']);
}
