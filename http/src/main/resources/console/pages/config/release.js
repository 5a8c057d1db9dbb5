// Sends changes as one release or as a roll-out, and asks the user how.
import { write } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { field, toast } from '../../lib/parts.js';
import { requiresRollouts, sendProtected } from './protection.js';
import { confirmingUnseal } from './sealed.js';

const HEADERS = { 'Content-Type': 'application/json', 'Parley-Author': 'console' };

/** Reads one stage as the option --stage does: zone=a:5m, 50%:10m or 50%,zone=b:1h. The node checks labels and durations. */
function stageOf(text) {
  const colon = text.lastIndexOf(':');
  if (colon < 1) throw new Error(`"${text}" is not a valid stage. A stage names its clients and its duration, such as 5%:10m or zone=a:30m. Nothing was changed.`);
  const stage = { for: text.slice(colon + 1) };
  const labels = [];
  for (const part of text.slice(0, colon).split(',')) {
    if (/^\d{1,3}%$/.test(part)) stage.percent = parseInt(part, 10);
    else labels.push(part);
  }
  return labels.length ? { ...stage, labels: labels.join(',') } : stage;
}

/** A stage of the API, written as on the command line. */
export function stageText({ percent, labels, for: length }) {
  return `${[(percent < 100 || !labels) && `${percent}%`, labels].filter(Boolean).join(',')}:${length}`;
}

/** Values are sent as they were written, including numbers that JavaScript cannot hold. */
function bodyOf(changes, fields) {
  const items = changes.map(({ path, text }) => `{"path":${JSON.stringify(path)},${text === null ? '"delete":true' : `"value":${text}`}}`);
  return `{"changes":[${items.join(',')}],${JSON.stringify(fields).slice(1)}`;
}

/** Asks the node whether it would accept the release, without making a revision. @throws Problem */
export function dryRun(changes, unchanged) {
  const send = (params) => write('POST', '/v1/config-releases', { body: bodyOf(changes, { unchanged }), params: { dry_run: true, ...params }, headers: HEADERS });
  // During an upgrade, a proxy may pass the request to a node that does not know the parameter `effect`.
  const check = (unseal) => send({ effect: true, ...unseal }).catch((problem) => (problem.more?.field === 'effect' ? send(unseal) : Promise.reject(problem)));
  // Publishing asks before it replaces a secret, so the dry run goes on to the remaining checks.
  return check({}).catch((problem) => (problem.type === 'would-unseal' ? check({ unseal: true }) : Promise.reject(problem)));
}

/**
 * The fields at the end of every dialog that publishes.
 * @param options.staged whether stages are required
 * @param options.silent how many silent clients stop a roll-out, unless the user changes it
 * @returns { node, fields(), send(changes, { unchanged, headers }) }; changes are [{ path, text }], with a JSON text, or null to delete the
 *     path; `send` returns what `sendProtected` does
 */
export function releaseForm({ staged = false, silent: silentDefault = '0' } = {}) {
  const comment = h('input', { maxlength: 1000, placeholder: 'Why?' });
  const stages = h('input.mono', { spellcheck: 'false', required: staged, placeholder: staged ? null : 'None: all clients at once', oninput: showOptions });
  const applied = h('select', [['none', 'Do not wait'], ['majority', 'A majority of the nodes'], ['all', 'All nodes']].map(([value, text]) => h('option', { value }, text)));
  const rejected = h('input', { value: '1' });
  const silent = h('input', { value: silentDefault });
  const healthy = h('input.mono', { spellcheck: 'false', maxlength: 2000, placeholder: 'None' });
  const releaseOptions = h('div.pair', field('Wait until it is applied by', applied));
  const rolloutOptions = h('div.pair',
    field('Stop if this many clients reject it', rejected, 'A number, or a percentage such as 20%'),
    field('Stop if this many clients stay silent', silent, 'A silent client has read the change, but has not reported by the end of a stage. Enter 0 to turn this check off.'),
    field('Health query', healthy, 'A Prometheus query whose samples must all be 1, such as max(error_ratio) < bool 0.01'));

  function showOptions() {
    releaseOptions.hidden = staged || stages.value.trim() !== '';
    rolloutOptions.hidden = !releaseOptions.hidden;
  }

  /** What the user has entered, as fields of a request. */
  function fields() {
    const rollout = releaseOptions.hidden && { stages: stages.value.trim().split(/\s+/).map(stageOf), stop_when: { rejected: rejected.value, silent: silent.value }, healthy: healthy.value.trim() || undefined };
    return { comment: comment.value, ...rollout };
  }

  async function send(changes, { unchanged, headers } = {}) {
    const isRollout = releaseOptions.hidden;
    const body = bodyOf(changes, { unchanged, ...fields() });
    const post = (path, params) => write('POST', path, { body, params, headers: { ...HEADERS, ...headers } });
    const done = await confirmingUnseal((unseal) => sendProtected(
      (override) => post(isRollout ? '/v1/config-rollouts' : '/v1/config-releases', { applied: !isRollout && applied.value, ...unseal, ...override }),
      { request: () => post('/v1/config-reviews', unseal) }));
    if (done.awaitsReview) return done;
    if (isRollout) toast(`Roll-out ${done.id} has started`);
    else toast(`Published as revision ${done.revision}${done.pending ? `. Not yet applied by ${done.pending.join(', ')}` : ''}`);
    return done;
  }

  showOptions();
  // Such a protection refuses a roll-out that ignores silent clients.
  requiresRollouts().then((required) => { if (required && silent.value === '0') silent.value = '50%'; });
  const hint = ['As on the command line, separated by spaces: ', h('code', 'zone=a:5m 50%:10m')];
  return { node: [h('div.pair', field('Comment', comment), field('Stages', stages, hint)), releaseOptions, rolloutOptions], fields, send };
}
