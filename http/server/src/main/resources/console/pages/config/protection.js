// Protections and freezes: shows them, and offers an emergency override when they refuse a change.
import { get } from '../../lib/api.js';
import { fill, h } from '../../lib/dom.js';
import { moment } from '../../lib/format.js';
import { ask, field } from '../../lib/parts.js';
import { poll } from '../../lib/refresh.js';

const LACKS = { 'needs-review': 'a review', 'needs-rollout': 'a roll-out', frozen: 'the end of a freeze' };

/** Everything that a refused change lacks, as [{ type, path }]. Without a list of obstacles, the problem itself is the only one. */
export const obstaclesOf = ({ type, more }) => (LACKS[type] ? more.obstacles ?? [{ type, path: more.path }] : []);

export const scopeText = ({ profile, prefix }) => (profile ? `The environment ${profile}` : prefix ? `The prefix ${prefix}` : 'The whole configuration');

/** Who approved a version or a roll-out, who accepted its untried targets, and the emergency or incident in which it was made. */
export function authorization({ approved_by: approvers, review, untried_accepted_by: accepters = [], emergency, emergency_by: declarer, restores }) {
  // Without access control, the user has no name.
  const named = accepters.filter(Boolean).join(', ');
  return [
    review && h('div.soft', `Approved by ${approvers.join(', ')} in review ${review}`),
    accepters.length > 0 && h('div.soft', `Untried targets accepted${named && ` by ${named}`}`),
    restores && h('div.soft', `Rolled back to revision ${restores} with the incident permission`),
    emergency && h('div.soft', `Emergency${declarer ? ` declared by ${declarer}` : ''}: ${emergency}`)];
}

/** An element that keeps showing a notice for each freeze that can cover a path with the prefix `within`. */
export function freezeNotices(signal, within = '') {
  const node = h('div.parts.freezes', { role: 'status' });
  poll({
    what: 'freezes', signal, millis: 5000, region: node, isOptional: true,
    load: async () => (await get('/v1/config-freezes', {}, signal)).items.filter(({ prefix = '' }) => prefix.startsWith(within) || within.startsWith(prefix)),
    draw: (freezes) => fill(node, freezes.map((freeze) => h('p.notice.warn', h('span', h('strong', `${scopeText(freeze)} is frozen`),
      freeze.comment && `: ${freeze.comment}`, ` (since ${moment(freeze.at)}${freeze.author ? `, by ${freeze.author}` : ''})`)))),
  });
  return node;
}

/** @returns { node, value() } */
export function emergencyField() {
  const reason = h('input', { required: true, maxlength: 500, pattern: '.*\\S.*' });
  return {
    node: field('Reason for the emergency', reason, 'An emergency overrides all protections and freezes. It raises an event, and the history keeps the reason.'),
    value: () => reason.value.trim(),
  };
}

/**
 * Sends a request that cannot be reviewed. If a protection or a freeze refuses it, offers an emergency override.
 * @param send takes additional query parameters
 * @throws Problem, which is the refusal if the user cancels or may not override it
 */
export async function sendProtected(send, mayOverride = true) {
  try {
    return await send({});
  } catch (problem) {
    const lacks = obstaclesOf(problem).map(({ type }) => LACKS[type]).filter(Boolean);
    if (!lacks.length || !mayOverride) throw problem;
    const reason = emergencyField();
    if (!(await ask({ title: `This change needs ${new Intl.ListFormat('en-GB').format(lacks)}`, action: 'Override', kind: 'danger', body: [h('p', problem.message), reason.node] }))) throw problem;
    return send({ emergency: reason.value() });
  }
}
