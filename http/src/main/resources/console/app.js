// The frame of the console: navigation, addresses, signing in.
//
// To add a page, write pages/NAME.js and list it in PAGES below. It exports one function:
//
//   export function open({ root, params, signal, go }) { … }
//
// `root` is the empty element that it fills. `params` (URLSearchParams) is the query of the address, /console/NAME?…, which shows the same
// view to whoever gets it. `go({ name: value })` changes the query, null takes a name away; `go(changes, { replace: true })` adds no
// step to the browser's history. `signal` ends with the page: pass it to requests, streams, timers and listeners outside of `root`.
// When `open` returns a function, it gets the new `params` after each change; otherwise the page is opened anew. A heading, buttons,
// dialogs, tables and the like are in lib/parts.js, requests in lib/api.js. Elements are made with lib/dom.js only: the content policy
// refuses markup in strings, inline styles and other origins.
//
// ConsoleBrowserTest does a job on each page, and checks there that everybody can read it.
import { get, onUnauthenticated, session } from './lib/api.js';
import { fill, h, repeat } from './lib/dom.js';
import { openGoto } from './lib/goto.js';
import { icon } from './lib/icons.js';
import { ask, button, choice, failure, loading, menu } from './lib/parts.js';
import { askToSignIn, finishSignIn, hasJustSignedIn, signOut } from './lib/signin.js';

const PAGES = [
  { name: 'overview', title: 'Overview', letter: 'o' },
  { name: 'keys', title: 'Keys', letter: 'k' },
  { name: 'config', title: 'Configuration', letter: 'c' },
  { name: 'coordination', title: 'Coordination', letter: 'l' },
  { name: 'leases', title: 'Leases', letter: 'e' },
  { name: 'processes', title: 'Processes', letter: 'p' },
  { name: 'messages', title: 'Messages', letter: 'm' },
  { name: 'proof', title: 'Proof', letter: 'r' },
  { name: 'quotas', title: 'Quotas', letter: 'q' },
  { name: 'access', title: 'Access', letter: 'a' },
  { name: 'audit', title: 'Audit log', letter: 'u' },
];

const BASE = new URL('.', import.meta.url).pathname;
/** On this page the frame sends no requests, because they would open the dialog for signing in. */
const RETURNS_FROM_ISSUER = location.pathname === `${BASE}signin`;
const main = h('main', { id: 'main', tabindex: '-1' });
const links = new Map(PAGES.map(({ name, title, letter }) => [name,
  h('a', { href: `${BASE}${name}`, title: `${title} (g ${letter})` }, icon(name), h('span', title))]));
let current = { name: '', leave: new AbortController(), update: null };

// -- addresses ----------------------------------------------------------------------------------------------------------------------

const nameOf = (path) => path.slice(BASE.length).split('/')[0] || PAGES[0].name;

function go(changes, { replace = false } = {}) {
  const url = new URL(location.href);
  for (const [name, value] of Object.entries(changes)) {
    if (value === null || value === undefined || value === '' || value === false) url.searchParams.delete(name);
    else url.searchParams.set(name, value);
  }
  if (url.href === location.href) return;
  history[replace ? 'replaceState' : 'pushState'](null, '', url);
  show();
}

async function show() {
  if (RETURNS_FROM_ISSUER) {
    location.reload();
    return;
  }
  const name = nameOf(location.pathname);
  const params = new URLSearchParams(location.search);
  if (name === current.name && current.update) {
    current.update(params);
    return;
  }
  current.leave.abort();
  const leave = new AbortController();
  const moved = current.name !== name;
  current = { name, leave, update: null };
  const page = PAGES.find((one) => one.name === name);
  document.title = `${page?.title ?? 'Not found'} · Parley`;
  links.forEach((link, of) => link.toggleAttribute('aria-current', of === name));
  links.get(name)?.setAttribute('aria-current', 'page');
  const root = h('div', { class: `page ${name}` }, loading());
  fill(main, root);
  try {
    if (!page) throw Object.assign(new Error(`The console has no page named ${name}.`), { title: 'Not found' });
    const { open } = await import(`./pages/${name}.js`);
    if (leave.signal.aborted) return;
    fill(root);
    current.update = open({ root, params, signal: leave.signal, go }) ?? null;
    if (moved && document.activeElement?.closest('nav')) main.focus({ preventScroll: true });
  } catch (problem) {
    fill(root, failure(problem, () => location.reload()));
  }
}

function visit(view) {
  history.pushState(null, '', BASE + view);
  show();
}

addEventListener('popstate', show);
addEventListener('click', (event) => {
  const link = event.target.closest?.('a[href]');
  if (!link || event.defaultPrevented || event.button || event.ctrlKey || event.metaKey || event.shiftKey || link.target || link.download) return;
  if (link.origin !== location.origin || !link.pathname.startsWith(BASE)) return;
  event.preventDefault();
  if (link.hash) {
    document.querySelector(link.hash)?.focus();
    return;
  }
  history.pushState(null, '', link.href);
  show();
});

// -- who asks -----------------------------------------------------------------------------------------------------------------------

let signingIn = null;
let declined = false;

/** One dialog for all requests that wait for it. Who has closed it is not asked again. */
function signIn() {
  signingIn ??= askWho().finally(() => { signingIn = null; });
  return signingIn;
}

async function askWho() {
  const done = await askToSignIn();
  declined = !done;
  showWho();
  return done;
}

/** @returns whether a request that got 401 should be sent again */
function afterRefusal() {
  if (hasJustSignedIn()) return new Promise((retry) => setTimeout(retry, 2000, true));
  return !declined && signIn();
}

const who = h('div.who');

async function showWho() {
  const access = await get('/v1/access').catch((problem) => ({ mode: problem.status === 401 ? 'enforce' : 'off' }));
  fill(who, access.mode !== 'off' && (session.token
    ? menu(access.user ?? 'Signed in', [['Sign out', signOut]], { icon: 'user', kind: 'quiet' })
    : button('Sign in', async () => { if (await signIn()) location.reload(); }, { icon: 'user', kind: 'quiet' })));
}

// -- the frame ----------------------------------------------------------------------------------------------------------------------

const node = h('div.node', { role: 'status' });

async function showNode() {
  try {
    const status = await get('/v1/status');
    fill(node, h('i', { class: `dot ${status.ready ? 'good' : 'warn'}` }), h('span', h('strong', status.node), ` ${status.ready ? status.role : 'not ready'}`));
    node.title = `Cluster ${status.cluster}, version ${status.version}`;
  } catch (problem) {
    const there = problem.status === 403; // the node answers, but does not tell this user of itself
    fill(node, h('i', { class: `dot ${there ? 'good' : 'bad'}` }), h('span', there ? h('strong', problem.more.node) : problem.status ? problem.title : 'Reconnecting…'));
  }
}

function theme(name) {
  if (name) document.documentElement.dataset.theme = name;
  else delete document.documentElement.dataset.theme;
  try {
    localStorage.setItem('parley.theme', name);
  } catch { /* the choice lasts until the page is loaded anew */ }
}

function shortcuts() {
  const rows = [['Ctrl k', 'Go to a page or a key'], ...PAGES.map(({ title, letter }) => [`g ${letter}`, `Open ${title}`]), ['/', 'Search on this page'], ['Ctrl s', 'Save and continue editing'], ['?', 'Show this list'], ['Esc', 'Close a dialog or a menu']];
  ask({ title: 'Keyboard shortcuts', action: 'Done', cancellable: false, body: h('dl.shortcuts', rows.map(([keys, what]) => h('div', h('dt', keys.split(' ').map((key) => h('kbd', key))), h('dd', what)))) });
}

const goAnywhere = () => openGoto(PAGES, visit);

let afterG = false;
addEventListener('keydown', (event) => {
  if (event.key === 'k' && (event.ctrlKey || event.metaKey) && !document.querySelector('dialog[open]')) {
    event.preventDefault();
    goAnywhere();
  }
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.closest?.('input, textarea, select, dialog')) return;
  const page = afterG && PAGES.find(({ letter }) => letter === event.key);
  const search = event.key === '/' && main.querySelector('[type=search]');
  if (page) links.get(page.name).click();
  else if (search) search.focus();
  else if (event.key === '?') shortcuts();
  afterG = event.key === 'g' && !afterG;
  if (page || search) event.preventDefault();
});

fill(document.getElementById('app'),
  h('aside.side',
    h('a.brand', { href: BASE, 'aria-label': 'Parley, overview' }, h('img', { src: `${BASE}icon.svg`, alt: '', width: 22, height: 22 }), h('span', 'Parley')),
    h('button.anywhere', { type: 'button', title: 'Go to a page or a key', onclick: goAnywhere }, icon('search'), h('span', 'Go to…'), h('kbd', { 'aria-hidden': 'true' }, 'Ctrl K')),
    h('nav', { 'aria-label': 'Pages' }, [...links.values()]),
    h('footer', node, who, h('div.row',
      choice('Theme', [['', 'System theme', 'system'], ['light', 'Light', 'sun'], ['dark', 'Dark', 'moon']], document.documentElement.dataset.theme ?? '', theme),
      button('', shortcuts, { icon: 'keyboard', kind: 'quiet', label: 'Keyboard shortcuts' })))),
  main);
if (RETURNS_FROM_ISSUER) {
  finishSignIn(main.appendChild(h('div.page')));
} else {
  onUnauthenticated(afterRefusal);
  repeat(5000, new AbortController().signal, showNode);
  showWho();
  show();
}
