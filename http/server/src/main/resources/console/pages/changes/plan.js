// Asks the node what a change would do. An intent is the body of that request, such as { undo: { revision: 18 } }.
import { fetchRaw } from '../../lib/api.js';
import { allowing } from '../../lib/doubts.js';
import { parseJson, toJson } from '../../lib/json.js';
import { valueIn } from '../config/cells.js';

/**
 * The intent to make these changes, which other spellings follow: [{ path, after }], where an undefined value deletes the path.
 * @param {string[]} [order] the paths of values in the order that their keys are to have
 */
export const editing = (changes, order) => ({ edit: { ...(order && { order }), changes: changes.map(({ path, after }) => (after === undefined ? { path, delete: true } : { path, value: after })) } });

/**
 * The intent to set values by the names that services see. An undefined value deletes the name.
 * @param {{ layer: string, name: string, value: unknown, path?: string }[]} edits
 */
export const assigning = (edits) => ({ assign: { values: edits.map(({ layer, name, value, path }) => ({ layer, name, path, ...(value === undefined ? { delete: true } : { value }) })) } });

/**
 * The node judges a release by where its values come from, which only its intent shows.
 * @param {object} intent @returns {'files' | 'stored' | undefined}
 */
export function sourceOf(intent) {
  if (intent.apply || intent.promote) return 'files';
  return intent.undo || intent.rollback || intent.remove ? 'stored' : undefined;
}

/** @param {string} [source] @returns {Record<string, string>} */
export const sourceHeader = (source) => (source ? { 'Parley-Source': source } : {});

async function send(intent, { source, allowed = [] }) {
  try {
    const answer = await fetchRaw('/v1/config-plans', {
      method: 'POST', body: toJson(intent), params: { values: true, ...allowing(allowed) }, headers: { 'Content-Type': 'application/json', ...sourceHeader(source) },
    });
    return await answer.text();
  } catch (problem) {
    problem.outcome = ''; // a plan changes nothing, even if its response is lost
    throw problem;
  }
}

/**
 * @param terms.source 'files' if the changes come from the text of a whole file, whose indexes name whole lists
 * @param terms.allowed the kinds of doubts on which the user has insisted
 * @returns the node's plan. Its values keep all their digits, as in lib/json.js, and `from` and `to` are named `before` and `after`.
 *     `release` is a Map, or undefined if no entry changes. `paths` are those of the release, and `aborts` the roll-outs to abort first.
 * @throws Problem
 */
export async function requestPlan(intent, terms = {}) {
  const text = await send(intent, terms);
  const plan = { entries: [], remaining: [], rollouts: [], obstacles: [], warnings: [], ...JSON.parse(text) };
  const exact = parseJson(text);
  const withValues = (items, exactItems, fields) => items.map((item, index) => ({
    ...item, ...Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, valueIn(exactItems[index], field)])),
  }));
  const sides = { before: 'from', after: 'to' };
  plan.effect?.affected.forEach((profile, index) => {
    profile.values = withValues(profile.values, exact.get('effect').get('affected')[index].get('values'), sides);
  });
  // The node would also store a value that the entry already has.
  const isPointless = !plan.entries.length && plan.effect?.affected.length === 0;
  return {
    ...plan,
    // Without default stages, a protection only decides how long the first stage lasts.
    stages: plan.stages ?? plan.suggested_stages?.map((stage) => ({ for: stage.for })),
    release: isPointless ? undefined : exact.get('release'),
    paths: plan.release?.changes?.map(({ path }) => path) ?? [],
    entries: withValues(plan.entries, exact.get('entries'), sides),
    remaining: withValues(plan.remaining, exact.get('remaining'), { source: 'source', target: 'target' }),
    aborts: plan.rollouts.filter(({ action }) => action === 'abort'),
  };
}
