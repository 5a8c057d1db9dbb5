// What a layer's entries become when a file is applied, by the rules of `parley config apply`. All paths are relative to the layer.
//
// A file cannot say whether db: {pool: 5} is the entry db/pool or a member of the entry db. So stored objects are split into their members
// for the comparison, and put together again afterwards.
import { Decimal, sameJson } from '../../../lib/json.js';
import { holdsSecret } from '../sealed.js';
import { FileFault, unsupported } from './faults.js';
import { areMapKeys, bySetting, flatten, keyOf, nameOf, pathsAbove, settingOf } from './paths.js';
import { JSON_NUMBER, resolvePlain } from './scalars.js';

const isEmptyObject = (value) => value instanceof Map && !value.size;
const isFilledObject = (value) => value instanceof Map && value.size > 0;

/**
 * @param entries what the layer has now
 * @param fileValues what the file defines
 * @param untyped whether the file's format only has strings
 * @returns { applied, pruned, surplus }: the entries afterwards, without and with pruning, and the paths that pruning deletes
 * @throws FileFault if a value that has to stay would be lost
 */
export function applyFile(entries, fileValues, untyped) {
  const stored = new Map();
  entries.forEach((value, path) => (isFilledObject(value) ? flatten(value, `${path}/`, stored) : stored.set(path, value)));
  const wanted = inStoredSpelling(fileValues, stored, untyped);
  const settings = bySetting(wanted);
  const folders = new Set([...wanted.keys()].flatMap(pathsAbove));
  for (const [setting, members] of bySetting(stored)) {
    const paths = [...members.keys()];
    const isPartial = settings.has(setting) && paths.some((path) => !wanted.has(path));
    if (isPartial && areMapKeys([...paths, ...settings.get(setting).keys()])) throw unsupported(null, `changing only some numeric keys of the map ${setting}`);
  }
  const kept = [];
  for (const [path, value] of stored) {
    const replacement = settings.get(settingOf(path));
    const above = pathsAbove(path).find((other) => wanted.has(other));
    if (replacement) {
      if (holdsSecret(value) && !holdsSecret(replacement)) throw new FileFault(null, `The file would replace the sealed value of ${path} with plain text; remove the key from the file, or seal its value with parley config seal`);
    } else if (!folders.has(path) && (above === undefined || isEmptyObject(wanted.get(above)))) kept.push(path);
    else if (!isEmptyObject(value)) throw new FileFault(null, `The file conflicts with the existing entry ${path}; delete that entry first, or use parley config apply --prune`);
  }

  /** An empty object only says that a branch exists, which the values that stay below it do as well. */
  function result(staying) {
    const branches = new Set(staying.flatMap(pathsAbove));
    return assembled(entries, stored, new Map([...staying.map((path) => [path, stored.get(path)]), ...[...wanted].filter(([path]) => !branches.has(path))]));
  }
  const sealed = (path) => holdsSecret(stored.get(path));
  return { applied: result(kept), pruned: result(kept.filter(sealed)), surplus: kept.filter((path) => !sealed(path)) };
}

/** A stored db/pool of 20 is exported as db.pool=20. Applying that must find the entry, and must not turn its number into a string. */
function inStoredSpelling(fileValues, stored, untyped) {
  const wanted = new Map(fileValues);
  const storedSettings = bySetting(stored);
  const storedSpellings = new Set([...stored.keys()].filter((path) => path.includes('~')).map((path) => path.replaceAll('~', '~0')));
  const moved = [];
  for (const [path, value] of fileValues) {
    const setting = settingOf(path);
    const present = storedSettings.get(setting) ?? new Map();
    const isElement = setting !== nameOf(path);
    const spellings = [...present.keys()].filter((other) => nameOf(other) === nameOf(path));
    const [storedPath = path] = spellings;
    const isAmbiguous = spellings.length > 1 || storedSpellings.has(path)
      || (untyped && ([...present.values()].some(Array.isArray) || (isElement && storedPath !== path)));
    if (isAmbiguous) throw unsupported(null, `changing ${path}, which the layer stores with a different spelling or structure`);
    const target = isElement ? path : storedPath;
    const former = stored.get(target);
    const model = former ?? [...present].find(([other]) => nameOf(other) === nameOf(path).replace(/\[\d+]/g, '[0]'))?.[1];
    const typed = untyped ? withTypeOf(model, value) : value;
    wanted.delete(path);
    wanted.set(target, former !== undefined && (untyped ? textOf(former) === value : sameJson(former, value)) ? former : typed);
    if (target !== path) moved.push(target);
  }
  const folders = new Set([...wanted.keys(), ...fileValues.keys()].flatMap(pathsAbove));
  const blocked = moved.find((path) => folders.has(path) || pathsAbove(path).some((other) => wanted.has(other) || fileValues.has(other)));
  if (blocked !== undefined) throw unsupported(null, `changing ${nameOf(blocked)}, which the layer stores with a different spelling or structure`);
  return wanted;
}

/** A text that spells a value of the stored type keeps that type. */
function withTypeOf(former, text) {
  const [, word = ''] = /^[\0- ]*([^\0- ]+)[\0- ]*$/.exec(text) ?? [];
  if (typeof former === 'boolean' && /^(?:true|false)$/i.test(word)) return word.toLowerCase() === 'true';
  if (!(former instanceof Decimal) || !JSON_NUMBER.test(word)) return text;
  const { value } = resolvePlain(word, null);
  return sameJson(former, value) ? former : value;
}

/** A scalar or an empty object as a properties file has it. */
function textOf(value) {
  if (value instanceof Decimal) return value.text;
  return value === null || value instanceof Map ? '' : String(value);
}

/** Puts values back into the entries that are objects, in the order that their members had. */
function assembled(entries, stored, values) {
  const result = new Map();
  for (const path of new Set([...stored.keys(), ...values.keys()])) {
    if (!values.has(path)) continue;
    const entry = pathsAbove(path).find((other) => isFilledObject(entries.get(other))) ?? path;
    const keys = [entry, ...path.slice(entry.length).split('/').slice(1).map(keyOf)];
    const parent = keys.slice(0, -1).reduce((branch, key) => branch.get(key) ?? branch.set(key, new Map()).get(key), result);
    parent.set(keys.at(-1), values.get(path));
  }
  return result;
}
