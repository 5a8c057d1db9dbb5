// The confirmation that every change of the configuration passes through. It shows the effect of the change, and publishes it.
import { fill, h } from '../../lib/dom.js';
import { toJson } from '../../lib/json.js';
import { ask, button, loading } from '../../lib/parts.js';
import { may } from '../../lib/permissions.js';
import { obstaclesOf } from '../config/protection.js';
import { changesSecret, holdsPlaceholder, holdsSecret, isWithheld, looksSecret } from '../config/sealed.js';
import { layerAt, layersAt } from '../config/stored.js';
import { lastPipelineWrite, pipelineSentence } from '../services/pipeline.js';
import { deliveryForm } from './delivery.js';
import { dryRunFailure, effectView, warningNotice } from './effect.js';
import { dryRun, submit } from './release.js';

const PIPELINE_CHECKS_MAX = 10;
const OBSTACLES = {
  frozen: (place) => `${place} is frozen, so the change cannot be published until the freeze ends.`,
  'needs-review': (place) => `${place} is protected, so another user must approve the change.`,
  'needs-rollout': (place) => `Changes to ${place} must be rolled out in stages.`,
};

/** The only condition of these releases is that the values are unchanged, so that is what 412 means. */
function explained(problem) {
  if (problem.status === 412) problem.message = 'Somebody changed the configuration after this preview was made. Cancel, and preview your change again.';
  return problem;
}

function secretWarning({ path, before = null, after }) {
  const advice = layerAt(path) ? ' To store a secret, edit the value on the page of its service and choose the type Secret.' : '';
  if (after === undefined) return null;
  if (holdsPlaceholder(after)) return `${path} would contain the literal text "(sealed)".${advice}`;
  if (holdsSecret(before) && !holdsSecret(after)) return `${path} is a secret, but its new value is plain text and will be readable in the history.`;
  if (looksSecret(path, after)) return `${path} looks like a password or token in plain text.${advice}`;
  return changesSecret(toJson(before), toJson(after)) ? `The secret in ${path} will be replaced.` : null;
}

/** An element that shows a warning if a pipeline writes the layer of one of these paths. */
export function pipelineNotice(paths) {
  const node = h('div', { role: 'status' });
  Promise.all(layersAt(paths).slice(0, PIPELINE_CHECKS_MAX).map(async ({ app, profile, prefix }) => {
    const write = await lastPipelineWrite(app, profile).catch(() => null);
    return write && pipelineSentence(prefix, write);
  })).then((sentences) => fill(node, warningNotice(sentences.filter(Boolean))));
  return node;
}

function verdictOn(obstacles) {
  if (!obstacles) return h('p.notice', 'The change is valid. The node runs an older version, and cannot tell whether you may publish it.');
  const denied = obstacles.find(({ type }) => type === 'permission-denied');
  if (denied) {
    const { path } = denied;
    const missing = path.endsWith('/_schema') && may('write', 'config', path) ? `manage config ${path.split('/')[0]}/*` : `write config ${path}`;
    return h('p.notice.bad', `You may not publish this change. You need the permission “${missing}”.`);
  }
  return warningNotice(obstacles.map(({ type, path }) => OBSTACLES[type](layerAt(path)?.prefix.slice(0, -1) ?? path)))
    || h('p.notice.good', 'The dry run passed: the change is valid, and you may publish it.');
}

/**
 * @param options.changes as from `changesBetween`
 * @param options.prefixes the change is refused if anything below them has changed after `revision`, or if a condition in `headers` fails
 * @param options.option { label, changes }: a checkbox, and the changes that apply instead if the user selects it
 * @param options.warnings sentences to show above the effect; `details` are nodes to show below it
 * @param options.delivery the initial `comment`, and whether the change is `staged`
 * @returns as `submit`, or undefined if the user cancelled
 */
export function confirmChange({ title, app, changes, prefixes = [], revision, headers, option = null, warnings = [], details, delivery = {} }) {
  const withheld = changes.find(({ after = null }) => isWithheld(after));
  if (withheld) throw new Error(`The earlier value of ${withheld.path} has since become a secret. Restoring it needs the permission “read secret” for its layer.`);
  const unchanged = prefixes.length ? { prefixes, since: revision } : undefined;
  const form = deliveryForm(delivery);
  const preview = h('div.plan');
  const verdict = h('div', { role: 'status' });
  const tick = h('input', { type: 'checkbox', onchange: check });
  const refusals = [];
  const chosen = () => (tick.checked ? option.changes : changes);

  async function check() {
    const checked = chosen();
    form.setPlan(null);
    fill(verdict);
    fill(preview, checked.length ? loading('the effect of the change') : h('p', 'There is nothing to publish, because the stored values already match.'));
    if (!checked.length) return;
    const { effect, obstacles, problem } = await dryRun(checked, unchanged).catch((failed) => ({ problem: explained(failed) }));
    if (checked !== chosen()) return;
    fill(preview, effectView(checked, effect, app));
    if (problem) {
      fill(verdict, dryRunFailure(problem, button('Try again', check)));
      return;
    }
    fill(verdict, verdictOn(obstacles));
    form.setPlan({ changes: checked, effect, obstacles: obstacles ?? refusals });
  }

  check();
  return ask({
    title, action: form.action, wide: true,
    body: [
      verdict, pipelineNotice(changes.map(({ path }) => path)), warningNotice([...changes.map(secretWarning).filter(Boolean), ...warnings]),
      option && h('label.tick', tick, h('span', option.label)), preview, details, form.node],
    async act() {
      const { fields, ...options } = form.options();
      try {
        return await submit(chosen(), { ...options, fields: { ...fields, unchanged }, headers });
      } catch (problem) {
        // A protection or a freeze may have begun since the dry run, and the dry run of an older node reports neither.
        if (OBSTACLES[problem.type]) {
          refusals.push(...obstaclesOf(problem));
          await check();
        }
        throw explained(problem);
      }
    },
  });
}
