// The requests that carry out a plan.
import { at, write } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { allowing } from '../../lib/doubts.js';
import { toJson } from '../../lib/json.js';
import { toast } from '../../lib/parts.js';
import { sourceHeader } from './plan.js';

const AUTHOR = { 'Parley-Author': 'console' };

export const rolloutAnchor = (id) => h('a.inline', { href: `config?view=rollouts&rollout=${id}` }, `Roll-out ${id}`);

/** @throws Problem, and then leaves the later roll-outs running */
export async function abortAll(rollouts, comment) {
  for (const { id } of rollouts) {
    await write('POST', `${at('/v1/config-rollouts', id)}:abort`, { params: { comment: comment || null }, headers: AUTHOR });
    toast([rolloutAnchor(id), ' was aborted']);
  }
}

/**
 * Publishes the `release` of a plan at once, or as a roll-out if the fields have stages, or requests a review of either.
 * @param options.source and `allowed` as for the plan
 * @returns { revision }, { rollout } or { review }. @throws Problem
 */
export async function submit(release, { fields = {}, headers, applied, emergency, asReview = false, source, allowed = [] } = {}) {
  const post = (path, params) => write('POST', path, {
    body: toJson({ ...Object.fromEntries(release), ...fields }), params: { ...params, ...allowing(allowed) },
    headers: { 'Content-Type': 'application/json', ...AUTHOR, ...sourceHeader(source), ...headers },
  });
  if (asReview) {
    const { id } = await post('/v1/config-reviews');
    toast(['Nothing changes until ', h('a.inline', { href: `config?view=reviews&review=${id}` }, `review ${id}`), ' is approved']);
    return { review: id };
  }
  if (fields.stages) {
    const { id } = await post('/v1/config-rollouts', { emergency });
    toast([rolloutAnchor(id), ' has started']);
    return { rollout: id };
  }
  const { revision, pending } = await post('/v1/config-releases', { applied, emergency });
  toast(`Published as revision ${revision}${pending ? `. These nodes have not applied it yet: ${pending.join(', ')}` : ''}`);
  return { revision };
}
