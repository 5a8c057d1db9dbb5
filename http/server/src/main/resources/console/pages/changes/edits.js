// Computes changes of entries. Users edit a value by the name that a service sees, such as db.pool, which a layer can store as the entry
// db/pool, as the entry db.pool, or as a member of the entry db. All entries here are Maps from a path to its value.
import { sameJson } from '../../lib/json.js';
import { areMapKeys, flatten, keyOf, nameOf, pathsAbove, relativeTo, segmentOf, settingOf } from '../config/files/paths.js';

/**
 * @param wanted [path, value] pairs, with undefined for a path to delete
 * @returns [{ path, before, after }] for the paths that differ, sorted by path
 */
export function changesBetween(stored, wanted) {
  return [...wanted].map(([path, after]) => ({ path, before: stored.get(path), after }))
    .filter(({ before, after }) => !sameJson(before, after))
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}

/** As `changesBetween`, and deletes every stored path that `wanted` lacks. */
export function changesToReplace(stored, wanted) {
  return changesBetween(stored, new Map([...[...stored.keys()].map((path) => [path, undefined]), ...wanted]));
}

/** @param edit modifies the entries of the layer, whose paths are relative to it. @returns as `changesBetween` */
export function editLayer(entries, layer, edit) {
  const edited = relativeTo(layer, entries);
  edit(edited);
  return changesToReplace(relativeTo(layer, entries), edited).map((change) => ({ ...change, path: layer + change.path }));
}

/** The named values of a layer: [{ name, entry, path, value }]. The path of a member of an object continues the path of its entry. */
function leavesOf(entries) {
  return [...entries].flatMap(([entry, stored]) => [...(stored instanceof Map && stored.size ? flatten(stored, `${entry}/`) : [[entry, stored]])]
    .map(([path, value]) => ({ name: nameOf(path), entry, path, value })));
}

/**
 * The values from which a form starts. Confirmations show the node's own merge wherever a dry run can provide it.
 * @param layers weakest first
 * @returns a Map from each setting to its leaves in the strongest layer, each with its `layer`. A list is one setting.
 */
export function settingsOf(entries, layers) {
  const leaves = layers.flatMap((layer) => leavesOf(relativeTo(layer, entries)).map((leaf) => ({ ...leaf, layer })));
  return new Map([...Map.groupBy(leaves, ({ path }) => settingOf(path))]
    .flatMap(([setting, group]) => (areMapKeys(group.map(({ path }) => path)) ? [...Map.groupBy(group, ({ name }) => name)] : [[setting, group]]))
    .map(([setting, group]) => [setting, group.filter(({ layer }) => layer === group.at(-1).layer)]));
}

/** A copy of the object with one nested member replaced. Deleting the last member deletes the object, too. */
function withMember(object, [key, ...rest], value) {
  if (key === undefined) return value;
  const copy = new Map(object);
  assign(copy, key, withMember(copy.get(key), rest, value));
  return copy.size ? copy : undefined;
}

const assign = (map, key, value) => (value === undefined ? map.delete(key) : map.set(key, value));

/** The usual path of a new name. Dots inside brackets belong to the key. */
const pathOf = (name) => name.split(/\.(?![^[]*\])/).map(segmentOf).join('/');

/** Where a new name goes without replacing another value, and without putting one entry below another. */
function placeOf(entries, leaves, path) {
  const clashes = leaves.some((leaf) => leaf.path.startsWith(`${path}/`) || path.startsWith(`${leaf.path}/`));
  const free = clashes ? segmentOf(nameOf(path)) : path;
  if (leaves.some((leaf) => leaf.path.startsWith(`${free}/`))) throw new Error(`${nameOf(path)} is a section that contains other values. Edit or delete those values instead.`);
  return { path: free, entry: pathsAbove(free).find((above) => entries.has(above)) ?? free };
}

/** Sets a value wherever the layer defines its name, or deletes it if the value is undefined. @param path to use if the name is new */
export function setValue(entries, name, value, path = pathOf(name)) {
  const leaves = leavesOf(entries);
  const places = leaves.filter((leaf) => leaf.name === name);
  if (!places.length && value !== undefined) places.push(placeOf(entries, leaves, path));
  for (const place of places) {
    const members = place.path.slice(place.entry.length).split('/').slice(1).map(keyOf);
    assign(entries, place.entry, withMember(entries.get(place.entry), members, value));
  }
}
