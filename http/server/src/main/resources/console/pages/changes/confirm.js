// The confirmation that every change of the configuration passes through. It shows the node's plan, and carries it out.
import { fill, h } from '../../lib/dom.js';
import { askToInsist, doubtOf, doubtText } from '../../lib/doubts.js';
import { sameJson, toJson } from '../../lib/json.js';
import { ask, button, loading } from '../../lib/parts.js';
import { OMITTED } from '../config/cells.js';
import { obstaclesOf } from '../config/protection.js';
import { changesSecret, holdsPlaceholder } from '../config/sealed.js';
import { layerAt, layersAt } from '../config/stored.js';
import { lastPipelineWrite, pipelineSentence } from '../services/pipeline.js';
import { deliveryForm } from './delivery.js';
import { planFailure, planView, warningNotice } from './effect.js';
import { sourceOf } from './plan.js';
import { abortAll, submit } from './release.js';
import { maySeal, Sealing } from './sealing.js';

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
  if (after === undefined || after === OMITTED || before === OMITTED) return null;
  if (holdsPlaceholder(after)) return `${path} would contain the literal text "(sealed)".${advice}`;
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

const placeOf = (path) => layerAt(path)?.prefix.slice(0, -1) ?? path;

function overrideWarning(overridden) {
  const restrictions = new Set(overridden.map(({ type, path }) => `the ${type === 'frozen' ? 'freeze' : 'protection'} of ${placeOf(path)}`));
  return `Published to all instances at once, this rollback overrides ${[...restrictions].join(' and ')} with your incident permission. `
    + 'Nobody reviews it, and the history and the audit log record the override.';
}

function verdictOn({ release, aborts, obstacles, overridden }) {
  if (!release) return h('p', aborts.length ? 'No stored value needs to change.' : 'There is nothing to publish, because the stored values already match.');
  const denied = obstacles.find(({ type }) => type === 'permission-denied');
  if (denied) {
    const { path } = denied;
    const missing = path.endsWith('/_schema') ? `write schema ${path.split('/')[0]}/*` : `write config ${path}`;
    return h('p.notice.bad', `You may not publish this change. You need the permission “${missing}”.`);
  }
  return warningNotice(obstacles.map(({ type, path }) => OBSTACLES[type](placeOf(path))))
    || (overridden && warningNotice([overrideWarning(overridden)]))
    || h('p.notice.good', 'The dry run passed: the change is valid, and you may publish it.');
}

/** Extends the condition of a release to the prefixes from which the console has computed the intent. */
function guarded(release, prefixes, revision) {
  if (!prefixes.length) return release;
  return new Map(release).set('unchanged', { prefixes: [...new Set([...prefixes, ...release.get('unchanged')?.get('prefixes') ?? []])], since: revision });
}

/**
 * @param options.intent as for `requestPlan`; `isFile` says that its changes come from the text of a whole file
 * @param options.prefixes the change is refused if anything below them has changed after `revision`
 * @param options.headers the condition for a single entry, unless the plan has a condition of its own
 * @param options.option { label, intent, isUseless(plan) }: a checkbox, and the intent that applies instead if the user selects it
 * @param options.warnings sentences to show above the effect; `details` are nodes to show below it
 * @param options.delivery whether the change is `staged` at first
 * @returns as `submit`, or { aborted } if only roll-outs were aborted, or undefined if the user cancelled
 */
export function confirmChange({ title, app, intent, isFile, prefixes = [], revision, headers, option = null, warnings = [], details, delivery = {} }) {
  const form = deliveryForm(delivery);
  const preview = h('div.plan');
  const verdict = h('div.plan', { role: 'status' });
  const tick = h('input', { type: 'checkbox', onchange: startOver });
  const choice = h('div', option && h('label.tick', tick, h('span', option.label)));
  const chosen = () => (tick.checked ? option.intent : intent);
  /** The refusals on which the user has insisted, by their kinds. */
  const accepted = new Map();
  const sealing = new Sealing();
  const terms = () => ({ source: isFile ? 'files' : sourceOf(chosen()), allowed: [...accepted.keys()] });
  let plan = null;
  let checks = 0;

  function startOver() {
    accepted.clear();
    sealing.paths.clear();
    check();
  }

  function showDoubt(refusal) {
    async function insist() {
      if (!(await askToInsist(refusal))) return;
      accepted.set(doubtOf(refusal), refusal);
      check();
    }
    function seal() {
      sealing.paths.add(refusal.more.path);
      check();
    }
    plan = null;
    form.setPlan(null);
    fill(preview);
    fill(verdict, h('p.notice.bad', doubtText(refusal)),
      h('div.actions', maySeal(refusal) && button('Seal the passwords', seal, { kind: 'primary' }), button('I mean it…', insist)));
  }

  /** @param refusals obstacles that a request has met, and that a plan without its stages may lack */
  async function check(refusals = []) {
    const turn = ++checks;
    plan = null;
    form.setPlan(null);
    fill(verdict);
    fill(preview, loading('the effect of the change'));
    const answer = await sealing.plan(chosen(), terms()).catch((problem) => ({ problem }));
    if (turn !== checks) return;
    if (answer.problem && doubtOf(answer.problem)) {
      showDoubt(answer.problem);
      return;
    }
    if (answer.problem) {
      fill(preview);
      fill(verdict, planFailure(explained(answer.problem), button('Try again', startOver)));
      return;
    }
    plan = { ...answer, obstacles: [...new Map([...refusals, ...answer.obstacles].map((obstacle) => [obstacle.type, obstacle])).values()] };
    if (!tick.checked && option?.isUseless?.(plan)) fill(choice);
    const doubts = [...accepted.values()].map((refusal) => `You have insisted: ${doubtText(refusal)}`);
    fill(verdict, verdictOn(plan), pipelineNotice(plan.paths), warningNotice([...doubts, ...plan.entries.map(secretWarning).filter(Boolean), ...warnings]));
    fill(preview, planView(plan, app));
    form.setPlan(plan);
  }

  /** The node plans again after the aborts, and only what the user has seen may be published. */
  async function abortRollouts(comment) {
    const shown = plan;
    await abortAll(shown.aborts, comment).finally(() => check());
    if (!plan || plan.aborts.length || !sameJson(plan.release?.get('changes'), shown.release?.get('changes'))) {
      throw new Error('The roll-outs were aborted, but nothing was published, because the plan has changed. Check it again.');
    }
  }

  check();
  return ask({
    title, action: form.action, wide: true,
    body: [verdict, choice, preview, details, form.node],
    async act() {
      const options = form.options();
      const { aborts } = plan;
      if (aborts.length) await abortRollouts(options.fields.comment);
      if (!plan.release) return { aborted: aborts.map(({ id }) => id) };
      try {
        return await submit(guarded(plan.release, prefixes, revision), { ...options, ...terms(), headers: plan.release.has('unchanged') ? {} : headers });
      } catch (problem) {
        // The plan may have been made before another change, or without the permission to read.
        if (doubtOf(problem)) {
          showDoubt(problem);
          throw new Error('Nothing was changed, for the reason above.', { cause: problem });
        }
        // A protection or a freeze may have begun since the plan was made.
        if (OBSTACLES[problem.type]) await check(obstaclesOf(problem));
        throw explained(problem);
      }
    },
  });
}
