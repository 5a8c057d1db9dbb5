// The requests that check and publish changes: [{ path, after }], where an undefined value deletes the path.
import { fetchRaw, write } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { parseJson, toJson } from '../../lib/json.js';
import { toast } from '../../lib/parts.js';
import { OMITTED } from '../config/cells.js';
import { confirmingUnseal } from '../config/sealed.js';
import { estimateEffect } from './estimate.js';

const HEADERS = { 'Content-Type': 'application/json', 'Parley-Author': 'console' };

/** Values keep all their digits, including numbers that JavaScript cannot hold. */
function bodyOf(changes, fields) {
  const items = changes.map(({ path, after }) => new Map([['path', path], after === undefined ? ['delete', true] : ['value', after]]));
  return toJson(parseJson(JSON.stringify(fields)).set('changes', items));
}

/**
 * Asks the node what the changes would do. Publishing asks before it replaces a secret, so the dry run skips that check.
 * @returns { effect, obstacles }, or {} from an older node; each affected profile has `values`: [{ name, before, after }]. @throws Problem
 */
export async function dryRun(changes, unchanged) {
  const send = (params) => fetchRaw('/v1/config-releases', {
    method: 'POST', body: bodyOf(changes, { unchanged }), params: { dry_run: true, unseal: true, ...params }, headers: HEADERS,
  });
  // During an upgrade, a proxy may pass the request to a node that does not know these parameters.
  const optional = { effect: true, values: true };
  const text = await (await send(optional).catch((problem) => (optional[problem.more?.field] ? send({}) : Promise.reject(problem)))).text();
  const { effect, obstacles } = JSON.parse(text);
  const side = (value, name) => (value.has(`${name}_omitted`) ? OMITTED : value.get(name));
  parseJson(text).get('effect')?.get('affected').forEach((profile, index) => {
    effect.affected[index].values = profile.get('values').map((value) => ({ name: value.get('name'), before: side(value, 'from'), after: side(value, 'to') }));
  });
  if (effect?.omitted && !effect.affected.length) effect.affected = await estimateEffect(changes);
  return { effect, obstacles };
}

/**
 * Publishes the changes as a release, or as a roll-out if the fields have stages, or requests a review of either.
 * @returns { revision }, { rollout } or { review }. @throws Problem
 */
export async function submit(changes, { fields = {}, headers, applied, emergency, asReview = false } = {}) {
  const post = (path, params) => confirmingUnseal((unseal) => write('POST', path, {
    body: bodyOf(changes, fields), params: { ...params, ...unseal }, headers: { ...HEADERS, ...headers },
  }));
  if (asReview) {
    const { id } = await post('/v1/config-reviews');
    toast(['Nothing changes until ', h('a.inline', { href: `config?view=reviews&review=${id}` }, `review ${id}`), ' is approved']);
    return { review: id };
  }
  if (fields.stages) {
    const { id } = await post('/v1/config-rollouts', { emergency });
    toast([h('a.inline', { href: `config?view=rollouts&rollout=${id}` }, `Roll-out ${id}`), ' has started']);
    return { rollout: id };
  }
  const { revision, pending } = await post('/v1/config-releases', { applied, emergency });
  toast(`Published as revision ${revision}${pending ? `. These nodes have not applied it yet: ${pending.join(', ')}` : ''}`);
  return { revision };
}
