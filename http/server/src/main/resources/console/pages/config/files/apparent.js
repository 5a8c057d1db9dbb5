// The format that the beginning of a file plainly shows, by the rules of the command line's ApparentFormat.
import { encodingOf } from '../../../lib/text.js';
import { FileFault, unsupported } from './faults.js';

const HEAD_CHARS = 4096;

/** Leaves out comments, blank lines, and the continuations of a property, whose value may be in any format. */
function significantLines(head) {
  const lines = head.split(/\r\n?|\n/);
  return lines.filter((line, index) => !lines[index - 1]?.endsWith('\\') && !/^[ \t]*(?:[#!]|\/\/|$)/.test(line));
}

/**
 * @param format the extension of the file's name
 * @returns what the file looks like, if that contradicts its name; otherwise null
 * @throws FileFault for archives, and for exports that only the command line loads
 */
export function otherFormat(bytes, format) {
  if ([[0x50, 0x4b, 3, 4], [0x1f, 0x8b]].some((mark) => mark.every((byte, index) => bytes[index] === byte))) throw new FileFault(null, 'The file is a compressed archive; unpack it first');
  const lines = significantLines(new TextDecoder(encodingOf(bytes)).decode(bytes.subarray(0, 4 * HEAD_CHARS)).slice(0, HEAD_CHARS));
  const text = `${lines.join('\n').replace(/^[ \t]+/, '')}\n`;
  if (/^\[\s*\{/.test(text)) {
    if (/"(?:namespaceId|lineNum)"\s*:/.test(text)) throw unsupported(null, 'exports of Apollo');
    if (/"[fF]lags"\s*:/.test(text) && /"[kK]ey"\s*:/.test(text)) throw new FileFault(null, 'The file is an export of Consul; load it with parley import consul');
  }
  if (/^(?:\{"put":\{"key[^\n]*\n){2}/.test(text)) throw new FileFault(null, "The file is an export of Parley's keys; load it with parley kv load");
  const isYaml = format === 'yml' || format === 'yaml';
  if (/^(?:\{\s*["}]|\[\s*[{"])/.test(text)) return format === 'properties' ? 'JSON' : null;
  if (/^<[?!A-Za-z]/.test(text)) return 'XML';
  if (/^---\n|(?:^|\n)[\w.-]+: *\n(?: +[\w.-]+:[ \n]| *- )/.test(text)) return isYaml ? null : 'YAML';
  if (lines.some((line) => /^\[\[?[A-Za-z][\w. -]*\]\]? *$/.test(line))) return 'TOML or INI';
  // Without "export" and quotes, the lines of an env file mean the same as properties.
  const hasQuotedVariables = lines.every((line) => /^[A-Z_][A-Z0-9_]*=/.test(line)) && lines.some((line) => /^\w+=["']/.test(line));
  if (hasQuotedVariables || lines.some((line) => /^export +\w+=/.test(line))) return 'an env file';
  return format !== 'properties' && /^[\w.-]+ *=/.test(text) ? 'properties or an env file' : null;
}
