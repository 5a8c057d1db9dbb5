// The order of keys in the YAML editor. The node knows it for each layer, and the editor's tree may span a part of a layer or several.
import { fetchRaw } from '../../lib/api.js';
import { parseJson, sameJson } from '../../lib/json.js';
import { requestPlan } from '../changes/plan.js';
import { flatten, keyOf } from './files/paths.js';
import { layerAt, layersAt } from './stored.js';

/** Each layer costs a request. */
const LAYERS_MAX = 32;
/** The node accepts no longer order. */
const PATHS_MAX = 10_000;

/**
 * @param {string} prefix @param {{ entries: Map<string, unknown>, revision: number }} read @param {AbortSignal} signal
 * @returns {Promise<Map<string, unknown> | null>} the values below the prefix as a tree in their served order, or null if the editor can
 *     neither show nor store that order
 */
export async function readOrder(prefix, { entries, revision }, signal) {
  const layers = layersAt([prefix, ...entries.keys()]);
  if (layers.length > LAYERS_MAX) return null;
  const root = new Map();
  try {
    await Promise.all(layers.map(async (layer) => {
      const answer = await fetchRaw('/v1/config', { params: { prefix: layer.prefix, relative: true, as: 'tree', revision }, signal });
      const tree = parseJson(await answer.text());
      root.set(layer.app, (root.get(layer.app) ?? new Map()).set(layer.profile, tree));
    }));
  } catch (problem) {
    // The user may read only a part of the layer, or its paths form no tree.
    if (problem.status >= 400 && problem.status < 500) return null;
    throw problem;
  }
  const sorted = (map) => new Map([...map].sort(([a], [b]) => (a < b ? -1 : 1)));
  const all = sorted(new Map([...root].map(([app, profiles]) => [app, sorted(profiles)])));
  return prefix.split('/').slice(0, -1).reduce((branch, segment) => branch.get?.(keyOf(segment)) ?? new Map(), all);
}

/** @param {unknown} tree @param {unknown} guide @returns {unknown} a copy of the tree whose maps have their keys in the guide's order */
export function arranged(tree, guide) {
  if (Array.isArray(tree) && Array.isArray(guide)) return tree.map((item, index) => arranged(item, guide[index]));
  if (!(tree instanceof Map && guide instanceof Map)) return tree;
  const keys = new Set([...guide.keys(), ...tree.keys()].filter((key) => tree.has(key)));
  return new Map([...keys].map((key) => [key, arranged(tree.get(key), guide.get(key))]));
}

/** @param {unknown} value @returns {unknown} its keys in their order, without the scalars */
function outline(value) {
  if (value instanceof Map) return [...value].map(([key, member]) => [key, outline(member)]);
  return Array.isArray(value) ? value.map(outline) : null;
}

/** @param {unknown} a @param {unknown} b @returns {boolean} */
const sameKeys = (a, b) => JSON.stringify(outline(a)) === JSON.stringify(outline(b));

/** @param {unknown} a @param {unknown} b @returns {boolean} */
export const sameInOrder = (a, b) => sameJson(a, b) && sameKeys(a, b);

/**
 * @param {string} prefix @param {Map<string, unknown>} shown @param {Map<string, unknown>} edited
 * @returns {Promise<string[] | undefined>} none if only values were edited, so that another user's reordering stays
 */
export async function editedOrder(prefix, shown, edited) {
  const paths = [...flatten(edited, prefix).keys()].filter(layerAt);
  if (sameKeys(shown, edited) || !paths.length || paths.length > PATHS_MAX) return undefined;
  // A node of version 1.5 would refuse the order.
  return (await requestPlan({ apply: { layers: [], compare_only: true } })).keeps_order ? paths : undefined;
}
