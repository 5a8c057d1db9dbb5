// Roles and their permissions.
import { at, get } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { firstFew, listing } from '../../lib/listing.js';
import { ask, badge, button, confirm, field, menu, toast } from '../../lib/parts.js';
import { may, maySome } from '../../lib/permissions.js';
import { writeVersion } from '../../lib/versioned.js';

/** The built-in role that has every permission. */
export const ROOT_ROLE = 'root';

export function roleView(signal) {
  async function load() {
    const [{ roles }, { users }] = await Promise.all([get('/v1/access/roles', {}, signal), get('/v1/access/users', {}, signal)]);
    const holders = Map.groupBy(users.flatMap((user) => user.roles.map((role) => ({ role, user: user.name }))), ({ role }) => role);
    return [...roles.filter(({ name }) => name !== ROOT_ROLE), { name: ROOT_ROLE, permissions: [] }]
      .map((role) => ({ ...role, users: (holders.get(role.name) ?? []).map(({ user }) => user) }));
  }
  const { node, reload } = listing({
    title: 'Roles',
    signal,
    load,
    textOf: ({ name, permissions, users }) => [name, ...permissions, ...users].join(' '),
    columns: [
      { name: 'Role', cell: ({ name }) => h('strong', name) },
      { name: 'Permissions', kind: 'wide', cell: permissionsOf },
      { name: 'Users', cell: ({ users }) => (users.length ? firstFew(users, (user) => badge(user)) : h('span.soft', 'None')) },
      {
        name: '',
        cell: (role) => role.name !== ROOT_ROLE && may('manage', 'access', role.name) && menu('', [
          ['Edit…', () => edit(role).then(reload), { icon: 'edit' }],
          ['Delete…', () => remove(role).then(reload), { icon: 'trash', kind: 'danger' }],
        ], { label: `Actions for ${role.name}`, kind: 'quiet' }),
      },
    ],
  });
  return { node, create: maySome('manage', 'access') && button('New role', () => edit({ permissions: [] }).then(reload), { icon: 'plus', kind: 'primary' }) };
}

function permissionsOf({ name, permissions }) {
  if (name === ROOT_ROLE) return h('span.soft', 'This built-in role has all permissions.');
  return permissions.length ? firstFew(permissions, (permission) => h('code', permission), 8) : h('span.soft', 'None');
}

async function edit(role) {
  const name = h('input', { required: true, autocomplete: 'off', spellcheck: 'false' });
  const text = h('textarea.mono', { rows: 8, spellcheck: 'false', placeholder: 'read config orders/*\nwrite key orders/*', value: role.permissions.join('\n') });
  const chosenName = () => role.name ?? name.value.trim();
  async function save() {
    // A stored permission can end with a space that belongs to a key's name, so only new lines are trimmed.
    const permissions = text.value.split('\n').map((line) => (role.permissions.includes(line) ? line : line.trim())).filter(Boolean);
    try {
      const { warnings = [] } = await writeVersion('PUT', at('/v1/access/roles', chosenName()), { what: `The role ${chosenName()}`, revision: role.revision, body: { permissions } });
      warnings.forEach((warning) => toast(warning, 'bad'));
    } catch (problem) {
      const [, index] = /^\/permissions\/(\d+)$/.exec(problem.more?.field) ?? [];
      if (index) problem.message = `“${permissions[index]}” is not a valid permission. ${problem.message}`;
      throw problem;
    }
  }
  const done = await ask({
    title: role.name ? `Edit the role ${role.name}` : 'New role',
    action: role.name ? 'Save' : 'Create',
    body: [!role.name && field('Name', name), field('Permissions', text,
      'Write one permission per line: a verb (read, write or manage), a kind, and a name, a prefix or *. No verb implies another. '
      + 'The kinds are key, config, secret, schema, incident, lock, process, ledger, channel, group, chat, hook, access and cluster, which takes no name. '
      + 'To limit config, secret or incident to one environment, append its name: write config@staging *')],
    act: save,
  });
  if (done) toast(`Saved the role ${chosenName()}`);
}

async function remove({ name, revision }) {
  const done = await confirm({
    title: `Delete the role ${name}?`,
    text: 'The role and its list of permissions are deleted. A role cannot be deleted while a user has it or a protection needs it.',
    action: 'Delete',
    act: () => writeVersion('DELETE', at('/v1/access/roles', name), { what: `The role ${name}`, revision }),
  });
  if (done) toast(`Deleted the role ${name}`);
}
