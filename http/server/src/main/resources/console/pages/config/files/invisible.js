// Names the invisible character that keeps a file from being parsed. InvisibleCharacters.java explains the search.
import { FileFault } from './faults.js';

const INVISIBLE = /(?![ \t\r\n])(?:[\p{Z}\p{Cc}\p{Cf}\u115f\u1160\u2800\u3164\uffa0]|\u034f|[\ufe00-\ufe0f])/gu;

function withFirstReplaced(text, count) {
  let seen = 0;
  return text.replace(INVISIBLE, (character) => (seen++ >= count ? character : /\p{Zs}/u.test(character) ? ' ' : ''));
}

const essence = (fault) => `${fault.line} ${withFirstReplaced(fault.message, Infinity).replace(/(column|position) \d+/g, '')}`;

/** @returns the fault that the asynchronous parser has thrown for the text, with the character and its place if one is the cause */
export async function explainInvisible(fault, text, parse) {
  const failsAlike = (count) => parse(withFirstReplaced(text, count)).then(() => false, (other) => essence(other) === essence(fault) || (other.line ?? Infinity) < fault.line);
  const places = Array.from(text.matchAll(INVISIBLE), (match) => match.index);
  let [tooFew, enough] = [0, places.length];
  if (!(fault instanceof FileFault) || !enough || await failsAlike(enough)) return fault;
  while (enough - tooFew > 1) {
    const middle = (tooFew + enough) >>> 1;
    if (await failsAlike(middle)) tooFew = middle;
    else enough = middle;
  }
  const lines = text.slice(0, places[tooFew]).split(/\r\n?|\n/);
  const code = text.codePointAt(places[tooFew]).toString(16).toUpperCase().padStart(4, '0');
  return new FileFault(fault.line, `${fault.message}; line ${lines.length} has an invisible character (U+${code}) in column ${[...lines.at(-1)].length + 1}`);
}
