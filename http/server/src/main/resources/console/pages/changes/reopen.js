// Turns the change of a reverted roll-out into a draft again, so that its author has to correct only the value that was wrong.
import { at, fetchRaw } from '../../lib/api.js';
import { count } from '../../lib/format.js';
import { sameJson, toJson } from '../../lib/json.js';
import { reportingErrors, toast } from '../../lib/parts.js';
import { may, mayAll } from '../../lib/permissions.js';
import { changesIn, OMITTED, pathsText } from '../config/cells.js';
import { isKeyOrder, layerAt, layersAt } from '../config/stored.js';
import { serviceLink } from '../services/links.js';
import { readMerged, valuesIn } from '../services/merged.js';
import { draftOf } from './draft.js';
import { settingsOf } from './edits.js';
import { requestPlan } from './plan.js';

/** @typedef {{ path: string, before: unknown, after: unknown }} Change */
/** @typedef {{ app: string, profile: string, prefix: string }} Layer */

/** @param {Change} change @returns {boolean} */
function fitsInDraft({ path, before }) {
  const layer = layerAt(path);
  return layer !== null && !isKeyOrder(path) && before !== OMITTED && may('write', 'config', path) && mayAll('read', 'config', layer.prefix);
}

/**
 * A plan adds the other spellings of a name by itself. In the draft, they would keep the bad value when the user corrects one of them.
 * Only the node knows which names are one setting, so it is asked about those that could be.
 * @param {Change[]} changes @returns {Promise<Change[]>}
 */
async function withoutOtherSpellings(changes) {
  const similar = Map.groupBy(changes.filter(({ after }) => after !== undefined), ({ path, after }) => toJson([path.toLowerCase().replace(/[-_./]/g, ''), after]));
  const implied = new Set();
  for (const group of [...similar.values()].filter(({ length }) => length > 1)) {
    // Lower case sorts last, so the draft gets db.pool rather than DB_POOL.
    const { path, after } = group.sort((a, b) => (a.path < b.path ? -1 : 1)).pop();
    // If the node refuses the plan, the draft shows every spelling.
    const { paths } = await requestPlan({ set: { path, value: after } }).catch(() => ({ paths: [] }));
    group.filter((other) => paths.includes(other.path)).forEach((other) => implied.add(other));
  }
  return changes.filter((change) => !implied.has(change));
}

/** @param {Change[]} changes @param {'before' | 'after'} side @param {string} prefix @returns {Map<string, unknown>} the values by their names */
function valuesOf(changes, side, prefix) {
  const entries = new Map(changes.filter((change) => change[side] !== undefined).map((change) => [change.path, change[side]]));
  return new Map([...settingsOf(entries, [prefix]).values()].flat().map(({ name, value }) => [name, value]));
}

/**
 * Each edit starts from the value that the roll-out replaced, so that the draft notices if somebody has changed that value since.
 * @param {Change[]} changes @param {Layer} layer
 * @returns {Promise<{ app: string, cell: { profile: string, name: string, item?: object }, value: unknown }[]>}
 */
async function editsOf(changes, { app, profile, prefix }) {
  const before = valuesOf(changes, 'before', prefix);
  const after = valuesOf(changes, 'after', prefix);
  const now = valuesIn(app, await readMerged(app, profile));
  const own = (name) => (now.get(name)?.isOwn ? now.get(name).value : undefined);
  const replaced = (name) => (before.has(name) ? { value: before.get(name), isOwn: true } : own(name) === undefined ? now.get(name) : undefined);
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((name) => !sameJson(after.get(name), before.get(name)) && !sameJson(after.get(name), own(name)))
    .map((name) => ({ app, cell: { profile, name, item: replaced(name) }, value: after.get(name) }));
}

/**
 * Opens the table of `app` if the roll-out changed that service, and otherwise that of the first service that it changed.
 * @type {(options: { id: string, app?: string }) => Promise<void>}
 */
export const reopenRollout = reportingErrors(async ({ id, app }) => {
  const all = changesIn(await (await fetchRaw(at('/v1/config-rollouts', id), { params: { limit: 1 } })).text(), 'previous');
  if (!all) throw new Error(`The values of roll-out ${id} are no longer in the history.`);
  const changes = await withoutOtherSpellings(all.filter(fitsInDraft));
  const edits = (await Promise.all(layersAt(changes.map(({ path }) => path)).map((layer) => editsOf(changes, layer)))).flat();
  const added = edits.filter((edit) => !draftOf(edit.app).editOf(edit.cell));
  Map.groupBy(added, (edit) => edit.app).forEach((some, service) => draftOf(service).putAll(some));

  const unfit = all.filter((change) => !fitsInDraft(change)).map(({ path }) => path);
  if (unfit.length) toast(`The draft lacks ${pathsText(unfit)}, which you cannot edit in the table of a service.`, 'bad');
  if (!edits.length) {
    if (changes.length) toast(`The stored values already match roll-out ${id}.`);
    return;
  }
  const services = [...new Set(edits.map((edit) => edit.app))];
  toast([`Roll-out ${id} is now in your ${services.length > 1 ? 'separate drafts' : 'draft'} of ${services.join(', ')}.`,
    added.length < edits.length && ` The draft keeps your ${count(edits.length - added.length, 'earlier edit')} of the same values.`]);
  history.pushState(null, '', serviceLink(services.includes(app) ? app : services[0]));
  dispatchEvent(new PopStateEvent('popstate'));
});
