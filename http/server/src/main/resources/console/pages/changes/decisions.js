// The buttons and dialogs that approve or reject a review, and that control a roll-out.
import { at, fetchRaw, write } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { ask, button, field, tell, toast } from '../../lib/parts.js';
import { hasRole, may, userName } from '../../lib/permissions.js';
import { changesIn, changeTable, pathsText, schemaTable, stageText } from '../config/cells.js';
import { sendProtected } from '../config/protection.js';
import { layerAt, SHARED } from '../config/stored.js';
import { acceptanceField, untriedInReview } from '../config/targets.js';
import { effectTables, planFailure, planView, warningNotice } from './effect.js';
import { estimateEffect } from './estimate.js';
import { requestPlan } from './plan.js';

const REVIEWS = '/v1/config-reviews';
const ROLLOUTS = '/v1/config-rollouts';
const COMMANDS = { running: ['Pause', 'Finish', 'Abort'], paused: ['Continue', 'Finish', 'Abort'] };
const CONSEQUENCES = {
  Pause: 'The instances keep their current values, and no further stage starts.',
  Continue: 'The current stage continues for its remaining time, without the instances that have vanished or left. A canary that takes over starts from the beginning. A health query must still pass.',
  Finish: 'All instances get the new values at once.',
  Abort: 'All instances return to the previous values at once.',
};

const mayChange = ({ paths, schemas = [] }, verb = 'write') => [...paths, ...schemas.map(({ prefix }) => prefix)].every((path) => may(verb, 'config', path));
const readText = async (path, params) => (await fetchRaw(path, { params })).text();

/** The buttons that this user may use. @param reload is called when a dialog has closed */
export function rolloutButtons(rollout, reload) {
  return (mayChange(rollout) ? COMMANDS[rollout.state] ?? [] : [])
    .map((command) => button(`${command}…`, () => control(rollout, command).catch(tell).then(() => reload()), { kind: command === 'Abort' ? 'danger' : '' }));
}

async function rolledOutValues(path) {
  const changes = changesIn(await readText(path, { limit: 1 }), 'previous');
  if (!changes) return null;
  const affected = changes.every((change) => layerAt(change.path)) ? await estimateEffect(changes) : [];
  return [affected.length ? effectTables(affected) : changeTable(changes),
    changes.some((change) => layerAt(change.path)?.app === SHARED) && h('p.notice', 'Shared values affect every service that does not override them.')];
}

async function control(rollout, command) {
  const path = at(ROLLOUTS, rollout.id);
  // The values are only a reminder, so a failure to read them must not prevent an abort.
  const changes = ['Finish', 'Abort'].includes(command) && await rolledOutValues(path).catch(() => null);
  const acceptance = acceptanceField(rollout);
  const comment = h('input', { maxlength: 1000 });
  const done = await ask({
    title: `${command} the roll-out of ${pathsText(rollout.paths)}?`, action: command, kind: command === 'Abort' ? 'danger' : 'primary', wide: Boolean(changes),
    body: [h('p', CONSEQUENCES[command]), changes && h('div.plan', h('p.soft', command === 'Abort' ? 'These changes are reverted, so the values under “Before” apply again:' : 'These changes become final:'), changes),
      command === 'Continue' && acceptance.node, field('Comment', comment)],
    act: () => sendProtected((override) => write('POST', `${path}:${command.toLowerCase()}`, {
      params: { comment: comment.value || null, untried: acceptance.value(), ...override }, headers: { 'Parley-Author': 'console' },
    }), mayChange(rollout, 'manage')),
  });
  if (done) toast(`The roll-out is ${done.state}`);
}

/** As `rolloutButtons`. */
export function reviewButtons(review, reload) {
  const decide = (dialog) => () => dialog(review).catch(tell).then(() => reload());
  const isInvolved = review.may_approve || [review.author, ...review.approved_by].includes(userName());
  const mayReject = mayChange(review) && (isInvolved || !review.approver_roles.length || hasRole(review.approver_roles) || mayChange(review, 'manage'));
  return [
    ['open', 'outdated'].includes(review.state) && mayReject && button('Reject…', decide(reject), { kind: 'danger' }),
    review.state === 'open' && review.may_approve && button('Approve…', decide(approve), { kind: 'primary' }),
  ].filter(Boolean);
}

/** How the change of a review will reach the instances. */
export function deliveryText({ stages, stop_when: thresholds, healthy }) {
  if (!stages) return 'The change goes to all instances at once.';
  return [`The change is rolled out to ${stages.map(stageText).join(', then ')}, and then to all instances. `,
    `The thresholds for stopping are ${thresholds.rejected} for rejections and ${thresholds.silent} for silent instances.`, healthy && [' The health query is ', h('code', healthy), '.']];
}

/** What approving an open or outdated review would do. @param json the review as text */
export async function reviewPreview(json) {
  const changes = changesIn(json, 'current');
  if (!changes) return [warningNotice(['To see the values, you need the permission “read config” on all paths of the review.']), schemaTable(json)];
  try {
    const plan = await requestPlan({ review: JSON.parse(json).id });
    const freezes = plan.obstacles.filter(({ type }) => type === 'frozen');
    return [planView(plan), schemaTable(json), warningNotice(freezes.map(({ path }) => `${path} is frozen, so the last approval will fail until the freeze ends.`))];
  } catch (problem) {
    return [changes.length > 0 && changeTable(changes), schemaTable(json), planFailure(problem)];
  }
}

async function approve({ id }) {
  const json = await readText(at(REVIEWS, id));
  const review = JSON.parse(json);
  if (review.state !== 'open') throw new Error(`Review ${id} can no longer be approved, because it is ${review.state}.`);
  const done = await ask({
    title: `Approve review ${id}?`, action: 'Approve', wide: true,
    body: [
      h('p', 'Requested by ', h('strong', review.author), review.comment && `: ${review.comment}`),
      h('div.plan', await reviewPreview(json)),
      h('p', review.approvals_missing > 1 ? 'The change needs further approvals after yours. ' : 'Your approval publishes the change. ', deliveryText(review)),
      untriedInReview(review)],
    act: () => write('POST', `${at(REVIEWS, id)}:approve`),
  });
  if (done) toast(`Approved review ${id}`);
}

async function reject({ id }) {
  const comment = h('input', { maxlength: 1000 });
  const done = await ask({
    title: `Reject review ${id}?`, action: 'Reject', kind: 'danger', body: [h('p', 'A rejected review cannot be reopened.'), field('Comment', comment)],
    act: () => write('POST', `${at(REVIEWS, id)}:reject`, { params: { comment: comment.value || null } }),
  });
  if (done) toast(`Rejected review ${id}`);
}
