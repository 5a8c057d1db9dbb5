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
import { fetchRaw, get, onUnauthenticated, session } from './lib/api.js';
import { fill, h, repeat } from './lib/dom.js';
import { openGoto } from './lib/goto.js';
import { icon } from './lib/icons.js';
import { ask, button, choice, empty, failure, heading, loading, menu } from './lib/parts.js';
import { accessMode, mayAll, maySome, setAccess, userName } from './lib/permissions.js';
import { askToSignIn, finishSignIn, hasJustSignedIn, signInOptions, signOut } from './lib/signin.js';

const readsSome = (...kinds) => () => kinds.some((kind) => maySome('read', kind));

/** The menu has the pages that the user is allowed to open, and the console starts at the first of them. */
const PAGES = [
  { name: 'services', title: 'Services', letter: 's', isAllowed: readsSome('config') },
  { name: 'config', title: 'Configuration', letter: 'c', isAllowed: readsSome('config') },
  { name: 'overview', title: 'Overview', letter: 'o', isAllowed: readsSome('cluster') },
  { name: 'keys', title: 'Keys', letter: 'k', isAllowed: readsSome('key') },
  { name: 'coordination', title: 'Coordination', letter: 'l', isAllowed: readsSome('lock') },
  { name: 'leases', title: 'Leases', letter: 'e', isAllowed: readsSome('key') },
  { name: 'processes', title: 'Processes', letter: 'p', isAllowed: readsSome('process') },
  { name: 'messages', title: 'Messages', letter: 'm', isAllowed: readsSome('chat', 'channel', 'group', 'hook') },
  { name: 'proof', title: 'Proof', letter: 'r', isAllowed: readsSome('cluster', 'ledger') },
  { name: 'quotas', title: 'Quotas', letter: 'q', isAllowed: readsSome('key') },
  { name: 'access', title: 'Access', letter: 'a', isAllowed: () => mayAll('read', 'access') },
  { name: 'audit', title: 'Audit log', letter: 'u', isAllowed: () => mayAll('read', 'access') && mayAll('read', 'cluster') },
];
const allowedPages = () => PAGES.filter((page) => page.isAllowed());

const BASE = new URL('.', import.meta.url).pathname;
/** On this page the frame sends no requests, because they would open the dialog for signing in. */
const RETURNS_FROM_ISSUER = location.pathname === `${BASE}signin`;
const main = h('main', { id: 'main', tabindex: '-1' });
const links = new Map(PAGES.map(({ name, title, letter }) => [name,
  h('a', { href: `${BASE}${name}`, title: `${title} (g ${letter})` }, icon(name), h('span', title))]));
const navigation = h('nav', { 'aria-label': 'Pages' });
let current = { name: '', leave: new AbortController(), update: null };

// -- addresses ----------------------------------------------------------------------------------------------------------------------

const nameOf = (path) => path.slice(BASE.length).split('/')[0] || (allowedPages()[0] ?? PAGES[0]).name;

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
    // Every user manages their own tokens on the page Access, to which the user's menu leads.
    if (!page.isAllowed() && !(name === 'access' && userName())) {
      fill(root, heading(page.title), noAccess());
      return;
    }
    const { open } = await import(`./pages/${name}.js`);
    if (leave.signal.aborted) return;
    fill(root);
    current.update = open({ root, params, signal: leave.signal, go }) ?? null;
    if (moved && document.activeElement?.closest('nav')) main.focus({ preventScroll: true });
  } catch (problem) {
    fill(root, failure(problem, () => location.reload()));
  }
}

function noAccess() {
  if (!userName()) return empty('You are not signed in', 'This cluster requires you to sign in.', button('Sign in', signInAndReload, { kind: 'primary' }));
  return empty('You do not have access to this page', `The roles of ${userName()} have no permission to read what this page shows. An administrator can grant one.`);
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
  return done;
}

/** @returns whether a request that got 401 should be sent again */
function afterRefusal() {
  if (hasJustSignedIn()) return new Promise((retry) => setTimeout(retry, 2000, true));
  return !declined && signIn();
}

async function signInAndReload() {
  if (await signIn()) location.reload();
}

const who = h('div.who');
const SIGNED_OUT = { mode: 'enforce', permissions: [] };
let shownAccess = '';

/** Asks for a sign-in before the first request that needs one, because the audit log would record that request as refused. */
async function readAccess() {
  if ((!session.token || declined) && (await signInOptions()).required && (declined || !(await signIn()))) return SIGNED_OUT;
  return get('/v1/access', { consistency: 'stale' }).catch((problem) => (problem.status === 401 ? SIGNED_OUT : null));
}

/** Draws the menu and the page at the start, and again whenever the user or the permissions have changed. */
async function refreshAccess() {
  const access = await readAccess();
  const text = JSON.stringify(access);
  if (text === shownAccess || (!access && shownAccess)) return;
  shownAccess = text;
  // If the node cannot tell, all pages are offered, so that an operator can still examine the cluster.
  if (access) setAccess(access);
  fill(navigation, allowedPages().map(({ name }) => links.get(name)));
  fill(who, accessMode() !== 'off' && (userName()
    ? menu(userName(), [['Your tokens', () => visit('access?view=tokens')], ['Sign out', () => { declined = true; signOut(); }]], { icon: 'user', kind: 'quiet' })
    : button('Sign in', signInAndReload, { icon: 'user', kind: 'quiet' })));
  current.update = null;
  show();
}

// -- the frame ----------------------------------------------------------------------------------------------------------------------

const node = h('div.node', { role: 'status' });

async function showNode() {
  try {
    if (!mayAll('read', 'cluster')) {
      await fetchRaw('/livez');
      fill(node, h('i.dot.good'), h('span', 'Connected'));
      return;
    }
    const status = await get('/v1/status');
    fill(node, h('i', { class: `dot ${status.ready ? 'good' : 'warn'}` }), h('span', h('strong', status.node), ` ${status.ready ? status.role : 'not ready'}`));
    node.title = `Cluster ${status.cluster}, version ${status.version}`;
  } catch (problem) {
    fill(node, h('i.dot.bad'), h('span', problem.status ? problem.title : 'Reconnecting…'));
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
  const rows = [['Ctrl k', 'Go to a page, service or key'], ...allowedPages().map(({ title, letter }) => [`g ${letter}`, `Open ${title}`]), ['/', 'Search on this page'], ['Ctrl s', 'Save and continue editing'], ['?', 'Show this list'], ['Esc', 'Close a dialog or a menu']];
  ask({ title: 'Keyboard shortcuts', action: 'Done', cancellable: false, body: h('dl.shortcuts', rows.map(([keys, what]) => h('div', h('dt', keys.split(' ').map((key) => h('kbd', key))), h('dd', what)))) });
}

const goAnywhere = () => openGoto(allowedPages(), visit);

let afterG = false;
addEventListener('keydown', (event) => {
  if (event.key === 'k' && (event.ctrlKey || event.metaKey) && !document.querySelector('dialog[open]')) {
    event.preventDefault();
    goAnywhere();
  }
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.closest?.('input, textarea, select, dialog')) return;
  const page = afterG && allowedPages().find(({ letter }) => letter === event.key);
  const search = event.key === '/' && main.querySelector('[type=search]');
  if (page) links.get(page.name).click();
  else if (search) search.focus();
  else if (event.key === '?') shortcuts();
  afterG = event.key === 'g' && !afterG;
  if (page || search) event.preventDefault();
});

fill(document.getElementById('app'),
  h('aside.side',
    h('a.brand', { href: BASE, 'aria-label': 'Parley, home' }, h('img', { src: `${BASE}icon.svg`, alt: '', width: 22, height: 22 }), h('span', 'Parley')),
    h('button.anywhere', { type: 'button', title: 'Go to a page, service or key', onclick: goAnywhere }, icon('search'), h('span', 'Go to…'), h('kbd', { 'aria-hidden': 'true' }, 'Ctrl K')),
    navigation,
    h('footer', node, who, h('div.row',
      choice('Theme', [['', 'System theme', 'system'], ['light', 'Light', 'sun'], ['dark', 'Dark', 'moon']], document.documentElement.dataset.theme ?? '', theme),
      button('', shortcuts, { icon: 'keyboard', kind: 'quiet', label: 'Keyboard shortcuts' })))),
  main);
if (RETURNS_FROM_ISSUER) {
  finishSignIn(main.appendChild(h('div.page')));
} else {
  onUnauthenticated(afterRefusal);
  fill(main, h('div.page', heading('Parley')));
  repeat(5000, new AbortController().signal, () => refreshAccess().then(showNode));
}
