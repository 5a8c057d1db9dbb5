// Protections and freezes: shows them, and offers a review or an emergency override when they refuse a change.
import { get } from '../../lib/api.js';
import { fill, h, repeat } from '../../lib/dom.js';
import { moment } from '../../lib/format.js';
import { ask, field, toast } from '../../lib/parts.js';

const REFUSALS = { 'needs-review': 'This change needs a review', 'needs-rollout': 'This change needs a roll-out', frozen: 'The configuration is frozen' };

export const scopeText = ({ profile, prefix }) => (profile ? `The profile ${profile}` : prefix ? `The prefix ${prefix}` : 'The whole configuration');

/** Who approved a version or a roll-out, or the emergency in which it was made. */
export function authorization({ approved_by: approvers, review, emergency, emergency_by: declarer }) {
  return [
    review && h('div.soft', `Approved by ${approvers.join(', ')} in review ${review}`),
    emergency && h('div.soft', `Emergency${declarer ? ` declared by ${declarer}` : ''}: ${emergency}`)];
}

/** Whether any protection requires a roll-out. */
export const requiresRollouts = () => get('/v1/config-protections').then(({ items }) => items.some(({ staged }) => staged), () => false);

/** An element that keeps showing a notice for each freeze. */
export function freezeNotices(signal) {
  const node = h('div.parts.freezes', { role: 'status' });
  let drawn = '[]';
  repeat(5000, signal, async () => {
    const answer = await get('/v1/config-freezes', {}, signal).catch(() => null);
    if (!answer || JSON.stringify(answer.items) === drawn) return;
    drawn = JSON.stringify(answer.items);
    fill(node, answer.items.map((freeze) => h('p.notice.warn', h('span', h('strong', `${scopeText(freeze)} is frozen`),
      freeze.comment && `: ${freeze.comment}`, ` (since ${moment(freeze.at)}${freeze.author ? `, by ${freeze.author}` : ''})`))));
  });
  return node;
}

/**
 * Sends a change. If a protection or a freeze refuses it, asks the user how to proceed.
 * @param send takes additional query parameters
 * @param review { request(), fields } if the change can be reviewed; `fields` are further inputs for the request
 * @returns the response to `send`, or { awaitsReview: true }. @throws Problem, which is the refusal if the user cancels
 */
export async function sendProtected(send, review = null) {
  try {
    return await send({});
  } catch (problem) {
    if (!REFUSALS[problem.type]) throw problem;
    // A review of the same change would lack the stages too, unless the user can enter them here.
    const choice = await chooseWay(problem, problem.type !== 'needs-rollout' || review?.fields ? review : null);
    if (!choice) throw problem;
    if (choice.emergency) return send({ emergency: choice.emergency });
    const { id } = await review.request();
    toast(['Nothing changes until ', h('a.inline', { href: `config?view=reviews&review=${id}` }, `review ${id}`), ' is approved']);
    return { awaitsReview: true };
  }
}

/** @returns { emergency } with the reason, {} for a review, or nothing if the user goes back */
async function chooseWay(problem, review) {
  const usualAction = review ? 'Ask for a review' : 'Go back';
  const usual = h('div.parts', review && [h('p', 'A review stores the change until another user approves it.'), review.fields]);
  const reason = h('input', { maxlength: 500, pattern: '.*\\S.*' });
  const override = h('div', { hidden: true }, field('Reason', reason, 'An override needs the permission “manage config”. It raises an event, and the history keeps the reason.'));
  const isEmergency = h('input', {
    type: 'checkbox',
    onchange() {
      usual.hidden = reason.required = this.checked;
      override.hidden = reason.disabled = !this.checked;
      this.form.querySelector('footer .primary').textContent = this.checked ? 'Override' : usualAction;
    },
  });
  const confirmed = await ask({
    title: REFUSALS[problem.type], action: usualAction, wide: Boolean(review?.fields), cancellable: Boolean(review),
    body: [h('p', problem.message), usual, h('label.tick', isEmergency, h('span', 'This is an emergency')), override],
  });
  return confirmed && (isEmergency.checked ? { emergency: reason.value.trim() } : review && {});
}
