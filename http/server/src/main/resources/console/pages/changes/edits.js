// Compares entries and looks up their values, for forms. Where a value is stored is for the node's plan to decide.
// All entries here are Maps from a path to its value.
import { sameJson } from '../../lib/json.js';
import { areMapKeys, flatten, nameOf, relativeTo, settingOf } from '../config/files/paths.js';

/**
 * @param wanted [path, value] pairs, with undefined for a path to delete
 * @param isSame compares two values
 * @returns [{ path, before, after }] for the paths that differ, sorted by path
 */
export function changesBetween(stored, wanted, isSame = sameJson) {
  return [...wanted].map(([path, after]) => ({ path, before: stored.get(path), after }))
    .filter(({ before, after }) => !isSame(before, after))
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}

/** As `changesBetween`, and deletes every stored path that `wanted` lacks. */
export function changesToReplace(stored, wanted, isSame = sameJson) {
  return changesBetween(stored, new Map([...[...stored.keys()].map((path) => [path, undefined]), ...wanted]), isSame);
}

/** The named values of a layer: [{ name, path, value }]. The path of a member of an object continues the path of its entry. */
function leavesOf(entries) {
  return [...entries].flatMap(([entry, stored]) => [...(stored instanceof Map && stored.size ? flatten(stored, `${entry}/`) : [[entry, stored]])]
    .map(([path, value]) => ({ name: nameOf(path), path, value })));
}

/**
 * The values from which a form starts. Confirmations show the node's own merge.
 * @param layers weakest first
 * @returns a Map from each setting to its leaves in the strongest layer, each with its `layer`. A list is one setting.
 */
export function settingsOf(entries, layers) {
  const leaves = layers.flatMap((layer) => leavesOf(relativeTo(layer, entries)).map((leaf) => ({ ...leaf, layer })));
  return new Map([...Map.groupBy(leaves, ({ path }) => settingOf(path))]
    .flatMap(([setting, group]) => (areMapKeys(group.map(({ path }) => path)) ? [...Map.groupBy(group, ({ name }) => name)] : [[setting, group]]))
    .map(([setting, group]) => [setting, group.filter(({ layer }) => layer === group.at(-1).layer)]));
}
