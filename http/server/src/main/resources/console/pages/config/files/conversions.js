// Unquoted YAML scalars that are read as something other than what was typed, by the rules of Conversion.java and ConvertedScalars.java.
import { Decimal, sameJson, toJson } from '../../../lib/json.js';
import { layerAt, layersOf } from '../stored.js';
import { relativeTo, replaceScalars, scalarsOf, withoutIndexes } from './paths.js';

/** @typedef {{ line: number, typed: string, value: unknown }} Conversion */

const MAY_BE_TEXT = /^[A-Za-z+]|^0[^.]|:/;

const keyOf = (name) => withoutIndexes(name).toLowerCase().replace(/[-_]/g, '');

/** A properties file stores its booleans as text. */
const isText = (value) => typeof value === 'string' && !/^(?:true|false)$/i.test(value);

/** @param {string} prefix @returns {string[]} the prefix and the layers from which it inherits, weakest first */
export function stackOf(prefix) {
  const layer = layerAt(prefix);
  const stack = layer?.prefix === prefix ? layersOf(layer.app, layer.profile) : [prefix];
  return stack.slice(0, stack.indexOf(prefix) + 1);
}

/** @returns {string | null} what YAML takes the scalar for, if its author can hardly have meant that. The mode of a file is meant to be octal. */
function misreading(name, typed) {
  if (typed.includes(':')) return 'a number in base 60';
  if (/^\+\d{7,}$/.test(typed)) return 'a number, and drops its plus sign';
  const isMode = /^0[0-7]{3,4}$/.test(typed) && /(?:mode|mask|perms?|permissions?)$/i.test(name);
  return /^[-+]?0[0-7_]{2,}$/.test(typed) && !isMode ? 'an octal number, because it begins with a zero' : null;
}

function heldByName(values) {
  const held = new Map();
  for (const [name, value] of scalarsOf(values)) {
    const all = held.get(keyOf(name)) ?? { values: new Set(), byName: new Map(), isText: true };
    held.set(keyOf(name), { values: all.values.add(toJson(value)), byName: all.byName.set(name, value), isText: all.isText && isText(value) });
  }
  return held;
}

/**
 * Puts the typed text back where the setting holds text, in its own layer or else in the strongest weaker one that has it.
 * @param {Map<string, Map<string, unknown>>} layers the values of each prefix by relative path, which are changed
 * @param {Map<string, Conversion>} conversions by prefix and name
 * @param {Map<string, unknown>} stored the entries of these layers and of the weaker ones
 * @param {(line: number, sentence: string) => void} warn
 * @returns {Map<string, { line: number, cause: string }>} the misread scalars by prefix and name
 */
export function settleConversions(layers, conversions, stored, warn) {
  const misread = new Map();
  if (!conversions.size) return misread;
  for (const [prefix, values] of [...layers].sort(([a], [b]) => stackOf(a).length - stackOf(b).length)) {
    const sources = stackOf(prefix).reverse()
      .flatMap((layer) => [(layer !== prefix && layers.get(layer)) || [], relativeTo(layer, stored)]).map(heldByName);
    const settled = (name, scalar) => {
      const { line, typed, value } = conversions.get(prefix + name) ?? {};
      if (!typed || !sameJson(value, scalar)) return scalar;
      const held = sources.find((source) => source.has(keyOf(name)))?.get(keyOf(name));
      // In a list of mixed types, an element stays what it was.
      if (held && MAY_BE_TEXT.test(typed) && (held.isText || (held.values.has(toJson(typed)) && !sameJson(value, held.byName.get(name))))) return typed;
      const cause = misreading(name, typed);
      if (cause) misread.set(prefix + name, { line, cause });
      else warn(line, `${typed} is read as ${value instanceof Decimal ? value.text : value}. Quote it if it is meant as text.`);
      return scalar;
    };
    values.forEach((value, path) => values.set(path, replaceScalars(path, value, settled)));
  }
  return misread;
}
