// Tokens. The API returns a token's secret only when it creates the token, and the console does not keep it.
import { at, get, write } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { save } from '../../lib/files.js';
import { moment } from '../../lib/format.js';
import { listing } from '../../lib/listing.js';
import { ask, badge, button, confirm, copyable, empty, field, toast } from '../../lib/parts.js';
import { may, maySome, userName } from '../../lib/permissions.js';
import { session } from '../../lib/session.js';

const LIFETIMES = [['1h', '1 hour'], ['24h', '1 day'], ['720h', '30 days'], ['2160h', '90 days'], ['8760h', '1 year'], ['', 'As long as possible']];

const isInUseHere = ({ name }) => session.token.includes(`${name}_`);

export function tokenView(signal) {
  const { node, reload } = listing({
    title: 'Tokens',
    signal,
    load: async () => (await get('/v1/access/tokens', {}, signal)).tokens.sort((one, other) => other.revision - one.revision),
    textOf: ({ name, user }) => `${name} ${user}`,
    nothing: empty('No tokens', 'A program sends a token to identify its user. This list shows your tokens, and those of the users that you may read.'),
    columns: [
      { name: 'Token ID', kind: 'mono', cell: ({ name }) => name },
      { name: 'User', cell: (token) => [h('strong', token.user), isInUseHere(token) && [' ', badge('this session', 'accent')]] },
      { name: 'Expires', cell: ({ expires_at: end }) => (end ? [h('time', { datetime: end }, moment(end)), new Date(end) < Date.now() && [' ', badge('expired', 'warn')]] : 'Never') },
      { name: '', cell: (token) => (token.user === userName() || may('manage', 'access', token.user)) && button('Revoke…', () => revoke(token).then(reload), { 'aria-label': `Revoke the token ${token.name} of ${token.user}` }) },
    ],
  });
  return { node, create: button('New token', () => createToken('').then(reload), { icon: 'plus', kind: 'primary' }) };
}

export async function createToken(owner) {
  const user = h('input', { value: owner, required: !session.token, autocomplete: 'off', spellcheck: 'false' });
  const lifetime = h('select', LIFETIMES.map(([value, text]) => h('option', { value, selected: value === (owner || !session.token ? '720h' : '') }, text)));
  const made = await ask({
    title: 'New token',
    action: 'Create',
    body: [maySome('manage', 'access') && field('User', user, session.token && 'Leave this empty to create a token for yourself.'),
      field('Lifetime', lifetime, 'A token for yourself expires no later than the token that you signed in with. Tokens for other users need not expire.')],
    act: () => write('POST', '/v1/access/tokens', { body: { user: user.value.trim() || undefined, ttl: lifetime.value || undefined } }),
  });
  if (made) await reveal(made);
}

function reveal({ user, token, expires_at: end }) {
  const download = () => save(new Blob([`Authorization: Bearer ${token}\n`]), `${user}.access`);
  return ask({
    title: `Token for ${user}`,
    action: 'Done',
    cancellable: false,
    body: [h('p.notice.warn', 'Copy the token now. It cannot be shown again.'), h('div.secret', copyable(token, 'the token')),
      h('p.soft', end ? `The token expires on ${moment(end)}.` : 'The token does not expire.'),
      h('div.actions', button('Download as an access file', download, { icon: 'download' }))],
  });
}

async function revoke(token) {
  const done = await confirm({
    title: `Revoke this token of ${token.user}?`,
    text: `Requests with the token ${token.name} are refused from now on. ${isInUseHere(token) ? 'You are signed in with this token, and will have to sign in again.' : 'This cannot be undone.'}`,
    action: 'Revoke',
    act: () => write('DELETE', at('/v1/access/tokens', token.name), { headers: { Prefer: 'return=representation' } }),
  });
  if (done) toast(`Revoked the token ${token.name}`);
  done?.warnings?.forEach((warning) => toast(warning, 'bad'));
}
