// All freezes and protections.
import { fill, h, refill } from '../../../lib/dom.js';
import { count } from '../../../lib/format.js';
import { button, loading, menu, panel, table, tell } from '../../../lib/parts.js';
import { accessMode, mayAll, maySome } from '../../../lib/permissions.js';
import { poll } from '../../../lib/refresh.js';
import { when } from '../../../lib/times.js';
import { stageText } from '../cells.js';
import { editFreeze, newFreeze, unfreeze } from './freeze.js';
import { editProtection, newProtection, unprotect } from './protect.js';
import { FREEZES, PROTECTIONS, readAll } from './requests.js';
import { mayFreeze, mayManage, mayProtect, scopeName } from './scope.js';

const SCOPE = {
  name: 'Applies to',
  cell: ({ profile, prefix }) => h('span.scope', profile ? [h('strong', profile), ' in every service'] : h('strong', prefix || 'The whole configuration')),
};
const SET = { name: 'Set', cell: ({ at, author }) => [when(at), author && ` by ${author}`] };

const approvalCell = ({ approvals, approvers, except }) => (approvals === 0 ? h('span.soft', 'Not required')
  : [count(approvals, 'approval'), approvers.length > 0 && ` from ${approvers.join(' or ')}`, except.length > 0 && h('div.soft', `Not for ${except.join(', ')}`)]);

const rolloutCell = ({ staged, min_duration: shortest, stages }) => (!staged ? h('span.soft', 'Not required')
  : [`First stage of at least ${shortest}`, stages && h('div.soft', `By default ${stages.map(stageText).join(', then ')}`)]);

export function protections({ place, actions, signal }) {
  const result = h('div.parts.restrictions', loading('the protections'));
  const reload = poll({
    what: 'protections and freezes', millis: 5000, signal, place: result,
    load: () => Promise.all([FREEZES, PROTECTIONS].map((kind) => readAll(kind, signal))),
    draw: ([freezes, all]) => refill(result, freezePanel(freezes), protectionPanel(all)),
  });
  const opening = (dialog, item) => () => dialog(item).catch(tell).then(() => reload());
  const isEnforced = accessMode() === 'enforce';
  const nothing = mayAll('read', 'config') ? 'Nothing' : 'Nothing that you may read';

  function freezePanel(freezes) {
    return panel('Freezes', !freezes.length ? h('p.content.soft', `${nothing} is frozen. A freeze refuses all changes, for example during a sale or an incident.`) : table('Freezes', [
      SCOPE, { name: 'Reason', kind: 'wide', cell: ({ comment }) => comment }, SET,
      { cell: (freeze) => mayFreeze(freeze) && h('div.actions', menu('', [
        ['Change the reason…', opening(editFreeze, freeze), { icon: 'edit' }],
        ['Lift the freeze…', opening(unfreeze, [freeze]), { icon: 'frozen' }],
      ], { kind: 'quiet', label: `Freeze of ${scopeName(freeze)}` })) },
    ], freezes));
  }

  function protectionPanel(all) {
    const none = `${nothing} is protected. A protection requires approvals or a roll-out for every change${isEnforced ? '' : ', and needs enforced access control'}.`;
    return panel('Protections', !all.length ? h('p.content.soft', none) : table('Protections', [
      SCOPE, { name: 'Review', kind: 'wide', cell: approvalCell }, { name: 'Roll-out', kind: 'wide', cell: rolloutCell }, SET,
      { cell: (protection) => mayManage(protection) && h('div.actions', menu('', [
        mayProtect(protection) && ['Change…', opening(editProtection, protection), { icon: 'edit' }],
        ['Remove…', opening(unprotect, protection), { icon: 'trash', kind: 'danger' }],
      ], { kind: 'quiet', label: `Protection of ${scopeName(protection)}` })) },
    ], all));
  }

  fill(place, result);
  fill(actions,
    (maySome('manage', 'config') || maySome('write', 'incident')) && button('New freeze', opening(newFreeze), { icon: 'frozen' }),
    isEnforced && maySome('manage', 'config') && button('New protection', opening(newProtection), { icon: 'plus', kind: 'primary' }));
}
