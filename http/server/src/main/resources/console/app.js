// The frame of the console: navigation, addresses, signing in.
//
// To add a page, write pages/NAME.js and list it in lib/menu.js. It exports one function:
//
//   export function open({ root, entry, params, signal, go }) { … }
//
// `root` is the empty element that it fills, and `entry` is from the menu. `params` (URLSearchParams) is the query, which shows the same
// view to whoever gets it. `go({ name: value })` changes the query, null takes a name away; `go(changes, { replace: true })` adds no
// step to the browser's history. `signal` ends with the page: pass it to requests, streams, timers and listeners outside of `root`.
// When `open` returns a function, it gets the new `params` after each change; otherwise the page is opened anew. A heading, buttons,
// dialogs, tables and the like are in lib/parts.js, requests in lib/api.js. Elements are made with lib/dom.js only: the content policy
// refuses markup in strings, inline styles and other origins. Load data with lib/refresh.js, which keeps the data on the page after a
// failure and marks it as stale.
//
// ConsoleBrowserTest does a job on each page, and checks there that everybody can read it.
import { get, onUnauthenticated } from './lib/api.js';
import { watchApprovable } from './lib/approvals.js';
import { currentOutage, onProbed, watchConnection } from './lib/connection.js';
import { fill, h, repeat } from './lib/dom.js';
import { openGoto } from './lib/goto.js';
import { icon } from './lib/icons.js';
import { allowedEntries, entryAt, mainMenu } from './lib/menu.js';
import { loadModule } from './lib/modules.js';
import { ask, button, choice, empty, failure, heading, loading, menu } from './lib/parts.js';
import { accessMode, mayAll, setAccess, userName } from './lib/permissions.js';
import { session } from './lib/session.js';
import { askToSignIn, finishSignIn, hasJustSignedIn, signInOptions, signOut } from './lib/signin.js';
import { stalenessBanner, trackPage } from './lib/staleness.js';
import { advanceTimes } from './lib/times.js';

const BASE = new URL('.', import.meta.url).pathname;
/** On this page the frame sends no requests, because they would open the dialog for signing in. */
const RETURNS_FROM_ISSUER = location.pathname === `${BASE}signin`;
const main = h('main', { id: 'main', tabindex: '-1' });
const navigation = mainMenu(BASE);
let current = { entry: null, leave: new AbortController(), update: null };

// -- addresses ----------------------------------------------------------------------------------------------------------------------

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
  if (location.pathname === `${BASE}messages` && new URLSearchParams(location.search).get('view') === 'hooks') history.replaceState(null, '', `${BASE}hooks`);
  const [name] = location.pathname.slice(BASE.length).split('/');
  const params = new URLSearchParams(location.search);
  const entry = entryAt(name, params.get('view'));
  if (document.activeElement?.closest('.side nav')) main.focus({ preventScroll: true });
  navigation.select(entry);
  if (entry === current.entry && current.update) {
    current.update(params);
    return;
  }
  current.leave.abort();
  const leave = new AbortController();
  current = { entry, leave, update: null };
  document.title = `${entry?.title ?? 'Not found'} · Parley`;
  const root = h('div', { class: `page ${entry?.page ?? ''}` }, loading());
  fill(main, root);
  trackPage(root, entry?.needsQuorum);
  try {
    if (!entry) throw Object.assign(new Error(`The console has no page named ${name}.`), { title: 'Not found' });
    // Every user manages their own tokens on the page Access, to which the user's menu leads.
    if (!entry.isAllowed() && !(name === 'access' && userName())) {
      fill(root, heading(entry.title), noAccess());
      return;
    }
    const { open } = await loadModule(entry.page, () => import(`./pages/${entry.page}.js`));
    if (leave.signal.aborted) return;
    fill(root);
    current.update = open({ root, entry, params, signal: leave.signal, go }) ?? null;
  } catch (problem) {
    fill(root, entry && heading(entry.title), failure(problem, problem.isOutage ? show : () => location.reload()));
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
let approvals = new AbortController();

/** Asks for a sign-in before the first request that needs one, because the audit log would record that request as refused. */
async function readAccess() {
  await session.synchronize();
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
  navigation.draw();
  fill(who, accessMode() !== 'off' && (userName()
    ? menu(userName(), [['Your tokens', () => visit('access?view=tokens')], ['Sign out', signOut]], { icon: 'user', kind: 'quiet' })
    : button('Sign in', signInAndReload, { icon: 'user', kind: 'quiet' })));
  current.update = null;
  show();
  approvals.abort();
  approvals = new AbortController();
  watchApprovable(approvals.signal, navigation.showApprovable);
}

// -- the frame ----------------------------------------------------------------------------------------------------------------------

const node = h('div.node', { role: 'status' });

/** The response to /v1/status, if the user may read it. */
let status = null;

async function readStatus() {
  status = mayAll('read', 'cluster') ? await get('/v1/status').catch(() => status && { ...status, role: '' }) : null;
  showNode();
}

function showNode() {
  const outage = currentOutage();
  const state = outage?.title.toLowerCase() ?? (status?.ready === false ? 'not ready' : status?.role || 'connected');
  if (status) node.title = `Cluster ${status.cluster}, version ${status.version}`;
  const text = h('span', status && [h('strong', status.node), ' '], state);
  if (text.textContent !== node.textContent) fill(node, h('i', { class: `dot ${outage ? 'bad' : status?.ready === false ? 'warn' : 'good'}` }), text);
}

function theme(name) {
  if (name) document.documentElement.dataset.theme = name;
  else delete document.documentElement.dataset.theme;
  try {
    localStorage.setItem('parley.theme', name);
  } catch { /* the choice lasts until the page is loaded anew */ }
}

function shortcuts() {
  const rows = [['Ctrl k', 'Go to a page, service, value or key'], ...allowedEntries().map(({ title, letter }) => [`g ${letter}`, `Open ${title}`]), ['/', 'Search on this page'], ['Ctrl s', 'Save and continue editing'], ['?', 'Show this list'], ['Esc', 'Close a dialog or a menu']];
  ask({ title: 'Keyboard shortcuts', action: 'Done', cancellable: false, body: h('dl.shortcuts', rows.map(([keys, what]) => h('div', h('dt', keys.split(' ').map((key) => h('kbd', key))), h('dd', what)))) });
}

const goAnywhere = () => openGoto(allowedEntries(), visit);

let afterG = false;
addEventListener('keydown', (event) => {
  if (event.key === 'k' && (event.ctrlKey || event.metaKey) && !document.querySelector('dialog[open]')) {
    event.preventDefault();
    goAnywhere();
  }
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.closest?.('input, textarea, select, dialog')) return;
  const page = afterG && allowedEntries().find(({ letter }) => letter === event.key);
  const search = event.key === '/' && main.querySelector('[type=search]');
  if (page) visit(page.address);
  else if (search) search.focus();
  else if (event.key === '?') shortcuts();
  afterG = event.key === 'g' && !afterG;
  if (page || search) event.preventDefault();
});

const forever = new AbortController().signal;
fill(document.getElementById('app'),
  h('aside.side',
    h('a.brand', { href: BASE, 'aria-label': 'Parley, home' }, h('img', { src: `${BASE}icon.svg`, alt: '', width: 22, height: 22 }), h('span', 'Parley')),
    h('button.anywhere', { type: 'button', title: 'Go to a page, service, value or key', onclick: goAnywhere }, icon('search'), h('span', 'Go to…'), h('kbd', { 'aria-hidden': 'true' }, 'Ctrl K')),
    navigation.toggle,
    navigation.node,
    h('footer', node, who, h('div.row',
      choice('Theme', [['', 'System theme', 'system'], ['light', 'Light', 'sun'], ['dark', 'Dark', 'moon']], document.documentElement.dataset.theme ?? '', theme),
      button('', shortcuts, { icon: 'keyboard', kind: 'quiet', label: 'Keyboard shortcuts' })))),
  h('div.workspace', stalenessBanner(forever), main));
if (RETURNS_FROM_ISSUER) {
  finishSignIn(main.appendChild(h('div.page')));
} else {
  onUnauthenticated(afterRefusal);
  session.onAdopted(() => { declined = false; });
  fill(main, h('div.page', heading('Parley')));
  onProbed(showNode, forever);
  watchConnection(forever);
  advanceTimes(forever);
  repeat(5000, forever, () => refreshAccess().then(readStatus));
}
