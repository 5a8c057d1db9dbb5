// Access control: users, roles and tokens.
import { fill, h } from '../lib/dom.js';
import { choice, heading } from '../lib/parts.js';
import { accessMode, mayAll } from '../lib/permissions.js';
import { roleView } from './access/roles.js';
import { tokenView } from './access/tokens.js';
import { userView } from './access/users.js';

const VIEWS = new Map([['users', ['Users', userView]], ['roles', ['Roles', roleView]], ['tokens', ['Tokens', tokenView]]]);

const NOT_ENFORCED = {
  off: 'Access control is off, so anyone who can reach a node can do everything.',
  observe: 'Access control is in observe mode: missing permissions are recorded, but no request is refused.',
};

export function open({ root, params, signal, go }) {
  const views = h('span');
  const actions = h('span');
  const mode = h('div');
  const place = h('div.parts');
  const head = heading('Access', actions);
  head.querySelector('h1').after(views);
  root.append(head, mode, place);
  fill(mode, NOT_ENFORCED[accessMode()]
    && h('p.notice.warn', h('span', NOT_ENFORCED[accessMode()], ' To enforce the permissions, run ', h('code', 'parley access enforce'), '.')));
  const offered = mayAll('read', 'access') ? [...VIEWS.keys()] : ['tokens'];

  function update(next) {
    const name = offered.includes(next.get('view')) ? next.get('view') : offered[0];
    const hadFocus = views.contains(document.activeElement);
    fill(views, offered.length > 1 && choice('View', [...VIEWS].map(([value, [title]]) => [value, title]), name, (view) => go({ view })));
    if (hadFocus) views.querySelector('[aria-pressed=true]').focus();
    const { node, create } = VIEWS.get(name)[1](signal);
    fill(actions, create);
    fill(place, node);
  }
  update(params);
  return update;
}
