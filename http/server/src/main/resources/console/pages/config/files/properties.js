// Reads Java properties as java.util.Properties does, with the line #--- between documents as in Spring.
import { FileFault, unsupported } from './faults.js';

const SEPARATOR = /^[#!]---[ \t\f]*$/;
const PROPERTY = /^((?:[^\\=: \t\f]|\\.)*)[ \t\f]*[=:]?[ \t\f]*(.*)$/s;
const ESCAPES = new Map([['t', '\t'], ['n', '\n'], ['r', '\r'], ['f', '\f']]);

const unindented = (line = '') => line.replace(/^[ \t\f]+/, '');

function isContinued(line) {
  let end = line.length;
  while (line[end - 1] === '\\') end--;
  return (line.length - end) % 2 === 1;
}

function unescaped(text, line) {
  return text.replace(/\\(u[\da-fA-F]{4}|.)/gs, (_, code) => {
    if (code === 'u') throw new FileFault(line, '\\u must be followed by four hexadecimal digits; write \\\\ for a backslash');
    return code.length > 1 ? String.fromCharCode(parseInt(code.slice(1), 16)) : ESCAPES.get(code) ?? code;
  });
}

/** @returns [{ line, value }], with a Map of strings for each document. @throws FileFault */
export function readProperties(text, warn) {
  const lines = text.split(/\r\n?|\n/);
  const documents = [{ line: 1, value: new Map() }];
  for (let index = 0; index < lines.length; index++) {
    const line = index + 1;
    let part = unindented(lines[index]);
    if (SEPARATOR.test(lines[index])) {
      const inComment = [lines[index - 1], lines[index + 1]].some((neighbour) => unindented(neighbour).startsWith(part[0]));
      if (inComment) warn(line, `${part[0]}--- does not start a document, because a comment is next to it.`);
      else documents.push({ line, value: new Map() });
    }
    if (/^[#!]/.test(part) && isContinued(part) && /^[^#!]/.test(unindented(lines[index + 1]))) warn(line + 1, 'This line is read as a property, because the backslash above does not continue a comment.');
    if (/^(?:[#!]|$)/.test(part)) continue;
    if (part === '\\') throw unsupported(line, 'a line that consists of a backslash');
    let logical = '';
    for (; isContinued(part); part = unindented(lines[++index])) logical += part.slice(0, -1);
    const [key, value] = PROPERTY.exec(logical + part).slice(1).map((each) => unescaped(each, line));
    if (key.endsWith('[]')) throw unsupported(line, `the short form of lists, ${key}`);
    if (documents.at(-1).value.has(key)) warn(line, `${key} is set again; the last value wins.`);
    documents.at(-1).value.set(key, value);
  }
  return documents;
}
