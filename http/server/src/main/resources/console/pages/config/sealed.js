// Secrets. The console shows a placeholder instead of a sealed text. Only reveal.js opens one.
import { write } from '../../lib/api.js';
import { diff } from '../../lib/diff.js';
import { h } from '../../lib/dom.js';
import { toJson } from '../../lib/json.js';
import { mayAll } from '../../lib/permissions.js';

/** A string in a JSON text. Matching whole strings keeps the pattern from starting inside another one. */
const STRING = /"[^"\\]*(?:\\.[^"\\]*)*"/g;

export const isSealed = (value) => typeof value === 'string' && value.startsWith('parley-sealed:');

/** Compares the decoded string, because a client may have stored it with escapes. */
function isSealedToken(token) {
  try {
    return isSealed(JSON.parse(token));
  } catch {
    return false; // a draft need not be valid JSON
  }
}

export const holdsSecret = (value) => (toJson(value).match(STRING) ?? []).some(isSealedToken);

/** Whether the user may open the secrets of an entry. They are bound to the first two segments of its path. */
export const mayOpen = (path) => mayAll('read', 'secret', `${path.split('/', 2).join('/')}/`);

/** Has the node encrypt a text for a layer. Nothing is stored. */
export const seal = async (layer, value) => (await write('POST', '/v1/config-seals', { body: { layer, value } })).sealed;

/** Whether a placeholder is left in the value as ordinary text, as happens when the YAML of another layer is pasted. */
export const holdsPlaceholder = (value) => /"\(sealed(?: \d+)?\)"/.test(toJson(value));

/** These patterns suggest the type Secret and hide values, so they match more than the node's, which refuse a change. */
const SECRET_NAME = /(password|passwd|passphrase|pwd|(?<![a-z])pass|(?<!existing)secret|token|(api|private|secret|access|signing|encryption)[-_./]?key)$/i;
const HARMLESS = /^(|true|false|null|\$\{.*\}|\{\{.*\}\}|ENC[([].*|\{cipher\}.*)$/s;
const EMBEDDED_SECRET = /:\/\/[^\s/:@]*:(?!\$)[^\s/@]+@|[?&;](?:password|pwd)=(?!\$)|-----BEGIN [A-Z ]*PRIVATE KEY-----/i;

/** Whether the value contains plain text that is probably a password or token. */
export function looksSecret(name, value) {
  if (value instanceof Map) return [...value].some(([key, member]) => looksSecret(key, member));
  if (Array.isArray(value)) return value.some((element) => looksSecret(name, element));
  const text = typeof value === 'string' ? value : toJson(value);
  return !isSealed(text) && !HARMLESS.test(text) && (SECRET_NAME.test(name) || EMBEDDED_SECRET.test(text));
}

const secretsIn = (json) => (json.match(STRING) ?? []).filter(isSealedToken);

/** Whether the second JSON text has more secrets than the first, which may then contain one of them in plain text. */
export const sealsMore = (before, after) => secretsIn(after).length > secretsIn(before).length;

/** Whether the second JSON text has a secret in place of another one. */
export const changesSecret = (before, after) => secretsIn(before).length > 0 && secretsIn(after).some((token) => !before.includes(token));

/** For display only: all secrets in the JSON text get the same placeholder. */
export const withoutSecrets = (json) => json.replace(STRING, (token) => (isSealedToken(token) ? '"(sealed)"' : token));

/**
 * Placeholders that can be turned back, for editors and comparisons. Each secret in the JSON texts gets its own: "(sealed)", "(sealed 2)"
 * and so on, skipping those that the texts contain as ordinary strings.
 * @returns { hide(json), restore(json) }
 */
export function placeholders(...texts) {
  const tokens = new Set(texts.flatMap((text) => text.match(STRING) ?? []));
  const hidden = new Map();
  let count = 0;
  for (const token of [...tokens].filter(isSealedToken)) {
    let placeholder;
    do placeholder = ++count === 1 ? '"(sealed)"' : `"(sealed ${count})"`; while (tokens.has(placeholder));
    hidden.set(token, placeholder);
  }
  const restored = new Map([...hidden].map(([token, placeholder]) => [placeholder, token]));
  const replacing = (replacements) => (json) => json.replace(STRING, (token) => replacements.get(token) ?? token);
  return { hide: replacing(hidden), restore: replacing(restored) };
}

/** Explains the placeholders above an editor. */
export function secretsHint() {
  return h('p.hint.soft', 'Leave ', h('code', '(sealed)'), ' in place to keep a secret. To replace a secret, edit it on the page of its service.');
}

/** As `diff`, for two JSON texts. A secret that was replaced shows as a change. */
export function diffWithoutSecrets(before, after, labels) {
  const { hide } = placeholders(before, after);
  return diff(hide(before), hide(after), labels);
}
