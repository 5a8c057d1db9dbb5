// Decodes a user's file by the command line's rules: UTF-8, or UTF-16 with a byte order mark, and no NULs.

const MARKS = new Map([['255,254', 'UTF-16LE'], ['254,255', 'UTF-16BE']]);

export const encodingOf = (bytes) => MARKS.get(bytes.subarray(0, 2).join()) ?? 'UTF-8';

/**
 * @param {Uint8Array} bytes
 * @param {(line: number, cause: string) => Error} refusal makes what is thrown; the cause lacks a subject, and ends with the remedy
 * @returns {string} the text without its byte order mark
 */
export function decodeText(bytes, refusal) {
  const encoding = encodingOf(bytes);
  const lineOf = (text, character) => text.slice(0, text.indexOf(character)).split('\n').length;
  let text;
  try {
    text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw refusal(lineOf(new TextDecoder(encoding).decode(bytes), '\ufffd'), `is not ${encoding}; save the file as UTF-8`);
  }
  if (text.includes('\0')) throw refusal(lineOf(text, '\0'), 'contains a NUL character, so it may be binary, UTF-32, or UTF-16 without a byte order mark; save the file as UTF-8');
  return text;
}
