// Decides which names of a layer are one setting. SettingNames.java and LayerValues.java explain the rules, and a test compares them.
const WORD_BOUNDARY = /(?<=[\p{Ll}\d])(?=\p{Lu})|(?<=\p{Lu})(?=\p{Lu}\p{Ll})|-(?!\d)/gu;
const SHELL_NAME = /^[A-Za-z_]\w*$/;
const VARIABLE = /^([A-Z_][A-Z\d_]*|[a-z_][a-z\d_]*)$/;

/** @type {(name: string) => string} */
const variable = (name) => name.toUpperCase().replaceAll(']', '').replace(/[^A-Z\d]/gu, '_').replace(/^(?=\d)/, '_');

/** @type {(name: string) => string} */
const words = (name) => name.replace(/\[[^\]]*\]?|[^[]+/g, (part) => (part.startsWith('[') ? part : part.replace(WORD_BOUNDARY, '_').toLowerCase()));

/** @type {(candidate: string, name: string) => boolean} */
const isVariableFor = (candidate, name) => /^[\w.[\]-]+$/.test(name)
  && (candidate === variable(name) || (name === name.toLowerCase() && candidate === variable(name).toLowerCase()));

/** @type {(a: string, b: string) => boolean} */
function haveSameWords(a, b) {
  const keys = b.split('.');
  return words(a) === words(b) && a.split('.').every((key, i) => i === 0 || key === keys[i] || key.toLowerCase() !== keys[i].toLowerCase());
}

/** @type {(a: string, b: string) => boolean} */
const areSpellings = (a, b) => isVariableFor(a, b) || isVariableFor(b, a) || haveSameWords(a, b);

/** @type {(a: string, b: string) => boolean} */
const mustAgree = (a, b) => variable(a) === variable(b) && !(SHELL_NAME.test(a) && SHELL_NAME.test(b));

/**
 * @param {string} name
 * @param {Map<string, string>} stored the values of a layer as text, by name
 * @returns {string[]} the other stored names that get a new value together with this one
 */
export function spellingsInStep(name, stored) {
  const others = [...stored.keys()].filter((other) => other !== name);
  const sharingVariable = [name, ...others].filter((other) => variable(other) === variable(name) && !VARIABLE.test(other));
  if (!sharingVariable.every((other) => areSpellings(sharingVariable[0], other))) return [];

  /** @type {(a: string, b: string) => boolean} */
  const agree = (a, b) => stored.get(a) === stored.get(b) || (mustAgree(a, b) && [a, b].every((each) => stored.get(each)?.startsWith('parley-sealed:')));
  const spellings = others.filter((other) => areSpellings(name, other));
  if (stored.has(name)) return spellings.filter((other) => agree(name, other));
  return [spellings, spellings.filter((other) => mustAgree(name, other))].find((group) => group.some((a) => group.every((b) => agree(a, b)))) ?? [];
}
