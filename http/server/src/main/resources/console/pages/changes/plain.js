// The text in which a user edits a value that is not a secret, in the table and in dialogs.
import { h } from '../../lib/dom.js';
import { indented, jsonFault } from '../../lib/editor.js';
import { parseJson, toJson } from '../../lib/json.js';
import { placeholders } from '../config/sealed.js';

/** @returns undefined for no text. @throws Error */
export function parseValue(text) {
  return text ? parseJson(text.trim(), (key) => { throw new Error(`The key ${key} occurs twice in the value.`); }) : undefined;
}

/** @returns the only line of the text without the line breaks around it, or null if there are several lines */
function onlyLine(text) {
  const lines = text.split('\n');
  const filled = lines.filter((line) => line.trim());
  return filled.length > 1 ? null : filled[0] ?? lines[0];
}

/** Tables show a text in double quotes, as JSON does, so people type it that way too. */
const isQuoted = (text) => /^"[^"\\\n]*(?:\\.[^"\\\n]*)*"$/.test(text.trim());

/** The type that keeps a value what it is: 'text', 'json', or 'auto' if there is no value to go by. */
function typeOf(value) {
  if (value === undefined || value === null) return 'auto';
  // A text area would turn carriage returns into line feeds, and a text would lose its own quotes.
  return typeof value === 'string' && !value.includes('\r') && !isQuoted(value) ? 'text' : 'json';
}

/**
 * @param current the value to start from, if any
 * @param options.like a value whose type applies if there is no current one
 * @param options.onenter ends the edit. Enter calls it in a value of one line, and Ctrl+Enter in any value.
 * @returns { area, type, hasSecrets, isUntouched(), isOneLine(), read(type) }; `read` throws an Error if the text does not fit the type
 */
export function plainInput(current, { like, onenter }) {
  const json = current === undefined ? '' : toJson(current);
  const { hide, restore } = placeholders(json);
  const isFlatList = Array.isArray(current) && !current.some((item) => item instanceof Map || Array.isArray(item));
  const text = typeOf(current) === 'text' ? current : hide(isFlatList ? `[${current.map(toJson).join(', ')}]` : indented(json));
  const isOneLine = () => onlyLine(area.value) !== null;
  const area = h('textarea.mono', {
    spellcheck: 'false', autocapitalize: 'off', value: text,
    onkeydown(event) {
      if (event.key !== 'Enter' || event.isComposing || event.shiftKey || !(isOneLine() || event.ctrlKey || event.metaKey)) return;
      event.preventDefault();
      onenter();
    },
  });

  function read(type) {
    // A line that was copied from a terminal or a file brings its line break along.
    const entered = onlyLine(area.value) ?? area.value;
    const fault = jsonFault(entered);
    if (fault && isQuoted(entered)) throw new Error('Within double quotes, write a backslash twice and a tab as \\t. You can also leave out the quotes of a text.');
    if (fault && type === 'json') throw new Error(`The value is not valid JSON: ${fault.message}. To store a text, put it in double quotes.`);
    return fault || (type === 'text' && !isQuoted(entered)) ? entered : parseValue(restore(entered));
  }

  return { area, type: typeOf(current === undefined ? like : current), hasSecrets: hide(json) !== json, isUntouched: () => area.value === text, isOneLine, read };
}
