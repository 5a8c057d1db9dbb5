// Users and the roles that they have.
import { at, get } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { firstFew, listing } from '../../lib/listing.js';
import { ask, badge, button, confirm, empty, field, menu, tell, toast } from '../../lib/parts.js';
import { may, maySome } from '../../lib/permissions.js';
import { writeVersion } from '../../lib/versioned.js';
import { ROOT_ROLE } from './roles.js';
import { createToken } from './tokens.js';

export function userView(signal) {
  const { node, reload } = listing({
    title: 'Users',
    signal,
    load: async () => (await get('/v1/access/users', {}, signal)).users,
    textOf: ({ name, roles }) => [name, ...roles].join(' '),
    nothing: empty('No users yet', 'Create a user for each person and service, and give each user the roles that it needs.'),
    columns: [
      { name: 'User', cell: ({ name }) => h('strong', name) },
      { name: 'Roles', cell: ({ roles }) => (roles.length ? firstFew(roles, (role) => badge(role, 'accent')) : h('span.soft', 'None')) },
      { name: 'Signs in with', cell: signInMethod },
      {
        name: '',
        cell: (user) => may('manage', 'access', user.name) && menu('', [
          ['Edit…', () => edit(user).then(reload, tell), { icon: 'edit' }],
          ['Create a token…', () => createToken(user.name), { icon: 'plus' }],
          ['Delete…', () => remove(user).then(reload), { icon: 'trash', kind: 'danger' }],
        ], { label: `Actions for ${user.name}`, kind: 'quiet' }),
      },
    ],
  });
  return { node, create: maySome('manage', 'access') && button('New user', () => edit({ roles: [] }).then(reload, tell), { icon: 'plus', kind: 'primary' }) };
}

function signInMethod(user) {
  if (user.subject) return `Single sign-on (${user.issuer})`;
  return user.has_password ? 'A password or a token' : 'A token';
}

async function edit(user) {
  const { roles } = await get('/v1/access/roles');
  const boxes = [...new Set([...user.roles, ...roles.map((role) => role.name), ROOT_ROLE])]
    .map((role) => h('input', { type: 'checkbox', value: role, checked: user.roles.includes(role) }));
  const name = h('input', { required: true, autocomplete: 'off', spellcheck: 'false' });
  const password = h('input', { type: 'password', autocomplete: 'new-password' });
  const chosenName = () => user.name ?? name.value.trim();
  const done = await ask({
    title: user.name ? `Edit the user ${user.name}` : 'New user',
    action: user.name ? 'Save' : 'Create',
    body: [
      !user.name && field('Name', name, 'Use letters, digits and the characters . - _ @ +'),
      user.subject && h('p.soft', `The groups at the issuer ${user.issuer} decide this person’s roles.`),
      h('fieldset', h('legend', 'Roles'),
        h('div.ticks', boxes.map((box) => h('label.tick', box, box.value, box.value === ROOT_ROLE && h('span.soft', ' (all permissions)'))))),
      !user.subject && field('Password', password, user.has_password ? 'Leave this empty to keep the current password. A new one ends the sessions that began with the old one.' : 'Optional. A user without a password signs in with a token.')],
    act: () => writeVersion('PUT', at('/v1/access/users', chosenName()), {
      what: `The user ${chosenName()}`,
      revision: user.revision,
      body: { roles: boxes.filter((box) => box.checked).map((box) => box.value), ...(password.value && { password: password.value }) },
    }),
  });
  if (done) toast(`Saved the user ${chosenName()}`);
  done?.warnings?.forEach((warning) => toast(warning, 'bad'));
}

async function remove({ name, revision }) {
  const done = await confirm({
    title: `Delete the user ${name}?`,
    text: 'All tokens of this user are revoked. The user’s hooks and processes lose their permissions until somebody takes them over, but the processes keep running.',
    action: 'Delete',
    act: () => writeVersion('DELETE', at('/v1/access/users', name), { what: `The user ${name}`, revision, headers: { Prefer: 'return=representation' } }),
  });
  if (done) toast(`Deleted the user ${name}`);
  [...done?.consequences ?? [], ...done?.warnings ?? []].forEach((sentence) => toast(sentence, 'bad'));
}
