// Between nested values, as files have them, and entries with paths.

/** In a path, ~1 stands for a slash inside a key, and ~0 for a tilde. */
const segmentOf = (key) => key.replaceAll('~', '~0').replaceAll('/', '~1');
export const keyOf = (segment) => segment.replaceAll('~1', '/').replaceAll('~0', '~');

/** The name that a program sees for a path relative to its layer: db.pool for db/pool. A key in brackets joins without a dot. */
export const nameOf = (path) => path.split('/').map(keyOf).reduce((name, key) => name + (key.startsWith('[') ? '' : '.') + key);

/** What is always replaced as a whole: db/pool and db.pool are one setting, and so are hosts and every hosts[n]. */
export const settingOf = (path) => nameOf(path).replace(/\[\d+\].*/s, '');

/** Every name repeats the keys above it, so names are cut, as in ScalarNames.java. */
const NAME_LENGTH_MAX = 256;

/** The name of a member, or of an element with a key such as [0]. The parent is empty at the top level. */
export const memberName = (parent, key) => (parent + (!parent || key.startsWith('[') ? '' : '.') + key).slice(0, NAME_LENGTH_MAX);

/** The name that all elements of a list have in common. */
export const withoutIndexes = (name) => name.replace(/\[\d+\]/g, '');

/** A copy of the value at a relative path, with each scalar replaced by `replacement(name, scalar)`. */
export function replaceScalars(path, value, replacement) {
  const replaced = (name, inner) => {
    if (inner instanceof Map) return new Map([...inner].map(([key, member]) => [key, replaced(memberName(name, key), member)]));
    return Array.isArray(inner) ? inner.map((item, index) => replaced(memberName(name, `[${index}]`), item)) : replacement(name, inner);
  };
  return replaced(memberName('', nameOf(path)), value);
}

/** @param values [path, value] pairs, relative to a layer. @returns [name, scalar] pairs */
export function scalarsOf(values) {
  const scalars = [];
  for (const [path, value] of values) replaceScalars(path, value, (name, scalar) => scalars.push([name, scalar]));
  return scalars;
}

/** Whether the paths of one setting are keys of a map, such as pages[404]. Only numbers that run from 0 without a gap can be a list. */
export function areMapKeys(paths) {
  const numbers = new Set(paths.map((path) => /\[(\d+)\]/.exec(nameOf(path))?.[1]));
  return !numbers.has(undefined) && [...numbers].some((_, index) => !numbers.has(String(index)));
}

/** The paths above this one, shortest first. A node stores no entry below another. */
export const pathsAbove = (path) => [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index));

/** @param values [path, value] pairs, relative to a layer. @returns a Map from each setting to a Map of its values */
export function bySetting(values) {
  const settings = new Map();
  for (const [path, value] of values) settings.set(settingOf(path), (settings.get(settingOf(path)) ?? new Map()).set(path, value));
  return settings;
}

/** The entries below a prefix, by the rest of their paths. */
export const relativeTo = (prefix, entries) => new Map([...entries].filter(([path]) => path.startsWith(prefix)).map(([path, value]) => [path.slice(prefix.length), value]));

/** Nesting becomes slashes, and dots in keys stay. Lists and empty objects are single values. @returns a Map from path to value */
export function flatten(tree, prefix, entries = new Map()) {
  for (const [key, value] of tree) {
    if (value instanceof Map && value.size) flatten(value, `${prefix}${segmentOf(key)}/`, entries);
    else entries.set(prefix + segmentOf(key), value);
  }
  return entries;
}

/**
 * The entries below a prefix as one tree, for editing.
 * @returns { tree, entriesOf(tree) }. Unlike `flatten`, `entriesOf` keeps the stored layout, because programs read these paths: an entry
 *     whose value is an object stays one entry, and a path with a plain tilde keeps its spelling.
 * @throws Error if two paths would have the same keys
 */
export function nest(entries, prefix) {
  const tree = new Map();
  /** From the path that `flatten` would give to the stored one, for entries and the folders above them. */
  const spellings = new Map();
  for (const [path, value] of entries) {
    let [branch, stored, canonical] = [tree, prefix, prefix];
    path.slice(prefix.length).split('/').forEach((segment, index, { length }) => {
      const key = keyOf(segment);
      [stored, canonical] = [stored + segment, canonical + segmentOf(key)];
      if ((spellings.get(canonical) ?? stored) !== stored) throw new Error(`${stored} and ${spellings.get(canonical)} would be the same key in YAML.`);
      spellings.set(canonical, stored);
      if (!branch.has(key)) branch.set(key, index === length - 1 ? value : new Map());
      [branch, stored, canonical] = [branch.get(key), `${stored}/`, `${canonical}/`];
    });
  }

  function entriesOf(branch, stored = prefix, canonical = prefix, result = new Map()) {
    for (const [key, value] of branch) {
      const path = spellings.get(canonical + segmentOf(key)) ?? stored + segmentOf(key);
      const isEntry = !(value instanceof Map) || !value.size || entries.get(path)?.size > 0;
      if (isEntry) result.set(path, value);
      else entriesOf(value, `${path}/`, `${canonical}${segmentOf(key)}/`, result);
    }
    return result;
  }
  return { tree, entriesOf: (edited) => entriesOf(edited) };
}
