// Signing in with an issuer, a password or a token, and signing out.
import { addressOf, at, fetchRaw, write } from './api.js';
import { fill, h } from './dom.js';
import { ask, button, copyable, empty, field, heading, loading } from './parts.js';
import { session } from './session.js';

/** The sign-in for which this tab has left for an issuer: { attempt, returnTo }. */
const PENDING = 'parley.signin';
/** Anybody can link to the page that offers a response for pasting into a terminal, so the response must not contain a command. */
const RESPONSE = /^callback=[\w.-]+(&(code|error|error_description|iss|state)=[\w%.*+-]*)+$/;
const REPLICATION_MS = 5000;

/** Whether the token is so new that some nodes behind a load balancer may not know it yet. */
export const hasJustSignedIn = () => Math.abs(Date.now() - session.obtained?.at) < REPLICATION_MS;

/** @returns whether the user has signed in, here or in another tab */
export async function askToSignIn() {
  const before = session.token;
  const issuers = await issuerButtons();
  if (session.token !== before) return true;
  const user = h('input', { autocomplete: 'username' });
  const password = h('input', { type: 'password', autocomplete: 'current-password' });
  const token = h('input', { type: 'password', autocomplete: 'off' });
  const closed = new AbortController();
  session.onAdopted(() => user.closest('dialog').close(), closed.signal);
  const isDone = await ask({
    title: 'Sign in',
    action: 'Sign in',
    body: [h('p.soft', 'This cluster requires you to sign in.'), issuers, field('User', user), field('Password', password),
      h('p.or', 'or'), field('Token', token, 'Paste a token or the contents of an access file. The browser keeps it until you close the last tab of the console.')],
    async act() {
      const given = token.value.trim().replace(/^(Authorization:\s*)?(Bearer\s+)?/i, '');
      session.begin(await (given ? verified(given) : tokenOf(user.value, password.value)));
    },
  });
  closed.abort();
  await session.synchronize();
  return Boolean(isDone) || session.token !== before;
}

async function verified(token) {
  const { user } = await (await fetchRaw('/v1/access', { headers: { Authorization: `Bearer ${token}` } })).json();
  return { token, user };
}

async function tokenOf(user, password) {
  const basic = btoa(String.fromCharCode(...new TextEncoder().encode(`${user}:${password}`)));
  try {
    return await write('POST', '/v1/access/tokens', { body: { ttl: '12h' }, headers: { Authorization: `Basic ${basic}` } });
  } catch (problem) {
    throw problem.status === 401 ? new Error('The user name or password is incorrect.') : problem;
  }
}

/** What anybody may know before signing in. @returns { issuers, required }, or {} if the node does not say */
export function signInOptions() {
  // This bypasses lib/api.js, which would wait for the sign-in dialog if a proxy answered with 401.
  return fetch(addressOf('/v1/access/sign-in'), { cache: 'no-store', signal: AbortSignal.timeout(10_000) }).then((answer) => answer.json()).catch(() => ({}));
}

async function issuerButtons() {
  const { issuers = [] } = await signInOptions();
  const error = h('p.error', { role: 'alert' });
  const buttons = issuers.map(({ name }) => button(`Sign in with ${name}`,
    () => leaveFor(name).catch((problem) => fill(error, problem.message)), { icon: 'user', kind: 'primary' }));
  return buttons.length ? [...buttons, error, h('p.or', 'or')] : [];
}

async function leaveFor(issuer) {
  const { url, attempt } = await write('POST', at('/v1/access/sign-in', issuer), { body: { console_url: addressOf('/').href } });
  sessionStorage.setItem(PENDING, JSON.stringify({ attempt, returnTo: location.href }));
  location.assign(url);
}

/** Fills the page to which an issuer's callback leads. The issuer's response is in the fragment of the address. */
export async function finishSignIn(root) {
  const response = location.hash.slice(1);
  history.replaceState(null, '', location.pathname);
  const show = (content) => fill(root, heading('Sign in to Parley'), content);
  const params = new URLSearchParams(response);
  if (params.get('state')?.startsWith('terminal.') && RESPONSE.test(response)) {
    show(empty(params.has('error') ? 'The sign-in failed. Paste this code into your terminal to see why' : 'Paste this code into your terminal',
      'Continue only if you ran “parley login” yourself. If somebody sent you the link, close this tab: the code would let them act as you.',
      copyable(response, 'the code')));
    return;
  }
  const pending = JSON.parse(sessionStorage.getItem(PENDING));
  sessionStorage.removeItem(PENDING);
  const leave = () => location.replace(pending?.returnTo ?? addressOf('/console/'));
  try {
    if (!pending) throw new Error('No sign-in was started in this tab.');
    show(loading('your account'));
    session.begin(await write('POST', '/v1/access/sessions', { body: { attempt: pending.attempt, response } }));
    leave();
  } catch (problem) {
    show(h('div', { role: 'alert' }, empty('The sign-in failed', problem.message, button('Back to the console', leave))));
  }
}

/** Signs all tabs out. A pasted token may be in use elsewhere, so it is not revoked. */
export async function signOut() {
  const { obtained } = session;
  const headers = { Authorization: `Bearer ${session.token}` };
  session.end();
  try {
    if (obtained) await write('DELETE', at('/v1/access/tokens', obtained.id), { headers });
  } catch (problem) {
    if (problem.status !== 401 && problem.type !== 'no-such-token') {
      await ask({ title: 'The token may still be valid', cancellable: false,
        body: h('p', `This browser has forgotten your token ${obtained.id}, but the cluster did not confirm that it is revoked. ${problem.message}`) });
    }
  }
  session.reload();
}
