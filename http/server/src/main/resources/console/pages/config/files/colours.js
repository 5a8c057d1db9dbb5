// Colours YAML line by line. This is an approximation for the eye; only yaml.js decides what a text means.
import { h } from '../../../lib/dom.js';
import { coloured } from '../../../lib/editor.js';
import { isText } from './scalars.js';

const QUOTED = String.raw`"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'`;
const KEY = new RegExp(String.raw`^(?:${QUOTED}|[^\s#"'[{](?:(?!\s#).)*?)(?=:(?:\s|$))`);
const VALUE = new RegExp(String.raw`^(?:${QUOTED})?.*?(?=(?:^|\s)#|$)`);
const OPENS_TEXT_BLOCK = /(?:^|[:-]\s)\s*[|>][-+\d]{0,2}\s*(?:#.*)?$/;

const span = (kind, text) => h(`span.json-${kind}`, text);

function colourLine(line) {
  const [lead] = /^\s*(?:-(?:\s+|$))*/.exec(line);
  const [key] = KEY.exec(line.slice(lead.length)) ?? [''];
  const [gap] = key ? /^:\s*/.exec(line.slice(lead.length + key.length)) : [''];
  const rest = line.slice(lead.length + key.length + gap.length);
  const [value] = VALUE.exec(rest) ?? [rest];
  return [lead, span('name', key), gap, colourValue(value), span('comment', rest.slice(value.length))];
}

function colourValue(value) {
  if (/^[[{]/.test(value)) return coloured(value);
  if (/^[|>&*]|^---/.test(value)) return value;
  return span(isText(value.trim()) ? 'string' : 'word', value);
}

/** Starts at the top, because a line within a text block looks like any other. @returns nodes for each line from `from` to before `to` */
export function colourYaml(lines, from, to) {
  const result = [];
  let blockIndent = null;
  lines.slice(0, to).forEach((line, index) => {
    const indent = line.search(/\S/);
    const inBlock = blockIndent !== null && (indent < 0 || indent > blockIndent);
    if (!inBlock) blockIndent = OPENS_TEXT_BLOCK.test(line) ? /^\s*(?:-\s+(?![|>]))*/.exec(line)[0].length : null;
    if (index >= from) result.push(inBlock ? span('string', line) : colourLine(line));
  });
  return result;
}
