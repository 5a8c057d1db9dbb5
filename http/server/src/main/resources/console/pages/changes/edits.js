// Computes changes of entries. Users edit a value by the name that a service sees, such as db.pool, which a layer can store as the entry
// db/pool, as the entry db.pool, or as a member of the entry db. All entries here are Maps from a path to its value.
import { sameJson, toJson } from '../../lib/json.js';
import { areMapKeys, flatten, keyOf, nameOf, pathsAbove, relativeTo, segmentOf, settingOf } from '../config/files/paths.js';
import { spellingsInStep } from './spellings.js';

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

/** The named values of a layer: [{ name, entry, path, value }]. The path of a member of an object continues the path of its entry. */
function leavesOf(entries) {
  return [...entries].flatMap(([entry, stored]) => [...(stored instanceof Map && stored.size ? flatten(stored, `${entry}/`) : [[entry, stored]])]
    .map(([path, value]) => ({ name: nameOf(path), entry, path, value })));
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

const membersOf = ({ path, entry }) => path.slice(entry.length).split('/').slice(1).map(keyOf);

/** The other names among the leaves of a layer that are the same setting as this one. */
const otherSpellings = (leaves, name) => spellingsInStep(name,
  new Map(leaves.map((leaf) => [leaf.name, typeof leaf.value === 'string' ? leaf.value : toJson(leaf.value)])));

/**
 * The entry that gives a name its value in a layer: the one that already defines the name, if necessary in another spelling.
 * @param path relative to the layer, to use if the name is new
 * @returns { path, value }
 */
export function entryFor(entries, layer, name, value, path = pathOf(name)) {
  const own = relativeTo(layer, entries);
  const leaves = leavesOf(own);
  const [spelling] = otherSpellings(leaves, name);
  const place = leaves.find((leaf) => leaf.name === name) ?? leaves.find((leaf) => leaf.name === spelling) ?? placeOf(own, leaves, path);
  return { path: layer + place.entry, value: withMember(own.get(place.entry), membersOf(place), value) };
}

/**
 * Makes several edits together, also of members of one entry. A name is deleted wherever its layer defines it. The node's plan adds the
 * other spellings, except within the entries that it is given, so those are made to agree here.
 * @param edits [{ layer, name, value }], where an undefined value deletes the name
 * @returns as `changesBetween`
 */
export function changesFor(entries, edits) {
  const edited = new Map(entries);
  function replace(layer, matches, value) {
    for (const leaf of leavesOf(relativeTo(layer, edited)).filter(matches)) {
      assign(edited, layer + leaf.entry, withMember(edited.get(layer + leaf.entry), membersOf(leaf), value));
    }
  }
  // Deletions come first, because they can make room for a new name.
  for (const { layer, name } of edits.filter(({ value }) => value === undefined)) replace(layer, (leaf) => leaf.name === name, undefined);
  const writes = edits.filter(({ value }) => value !== undefined);
  for (const { layer, name, value } of writes) {
    const entry = entryFor(edited, layer, name, value);
    edited.set(entry.path, entry.value);
  }
  const changed = new Set(changesToReplace(entries, edited).map(({ path }) => path));
  for (const { layer, name, value } of writes) {
    const names = [name, ...otherSpellings(leavesOf(relativeTo(layer, entries)), name)];
    replace(layer, (leaf) => changed.has(layer + leaf.entry) && names.includes(leaf.name), value);
  }
  return changesToReplace(entries, edited);
}
