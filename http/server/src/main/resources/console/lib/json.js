// JSON values that lose nothing in the browser. JSON.parse rounds 12345678901234567890, turns 1.10 into 1.1 and reorders numeric keys, so
// here a number is a Decimal that keeps its digits and an object is a Map. Strings, booleans, null and arrays are JavaScript's own.

export class Decimal {
  /** @param text a number in JSON syntax */
  constructor(text) { this.text = text; }
}

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{}]|[^\s[\]{},:"]+/g;
const WORDS = new Map([['true', true], ['false', false], ['null', null]]);

/**
 * @param onDuplicate is called with a key that occurs twice in an object, and with its offset in the text
 * @throws SyntaxError
 */
export function parseJson(text, onDuplicate = () => {}) {
  JSON.parse(text); // checks the syntax, so the code below can skip commas and colons
  const tokens = text.matchAll(TOKEN);
  const next = () => tokens.next().value;
  function valueOf([token]) {
    if (token === '[') {
      const list = [];
      for (let item = next(); item[0] !== ']'; item = next()) list.push(valueOf(item));
      return list;
    }
    if (token === '{') {
      const object = new Map();
      for (let name = next(); name[0] !== '}'; name = next()) {
        const key = JSON.parse(name[0]);
        if (object.has(key)) onDuplicate(key, name.index);
        object.set(key, valueOf(next()));
      }
      return object;
    }
    if (token.startsWith('"')) return JSON.parse(token);
    return WORDS.has(token) ? WORDS.get(token) : new Decimal(token);
  }
  return valueOf(next());
}

/** Also takes plain objects, so that a request can be built around such values. */
export function toJson(value) {
  if (value?.constructor === Object) return toJson(new Map(Object.entries(value).filter(([, member]) => member !== undefined)));
  if (value instanceof Decimal) return value.text;
  if (value instanceof Map) return `{${[...value].map(([key, member]) => `${JSON.stringify(key)}:${toJson(member)}`).join(',')}}`;
  return Array.isArray(value) ? `[${value.map(toJson).join(',')}]` : JSON.stringify(value);
}

/** The same text for equal numbers, however many digits they have. */
function normalised({ text }) {
  const [, sign, whole, fraction = '', exponent = '0'] = /^(-?)(\d+)(?:\.(\d+))?(?:e(.+))?$/i.exec(text);
  const digits = (whole + fraction).replace(/^0+/, '');
  const significant = digits.replace(/0+$/, '');
  return significant ? `${sign}${significant}e${BigInt(exponent) + BigInt(digits.length - significant.length - fraction.length)}` : '0';
}

/**
 * Compares as the command line does. The order of members does not matter. The digits of a number do, because programs read them: the
 * version 1.10 is not 1.1. Only numbers with an exponent are compared by value.
 */
export function sameJson(a, b) {
  if (a instanceof Decimal) return b instanceof Decimal && (/e/i.test(a.text + b.text) ? normalised(a) === normalised(b) : a.text === b.text);
  if (a instanceof Map) return b instanceof Map && a.size === b.size && [...a].every(([key, member]) => sameJson(member, b.get(key)));
  if (Array.isArray(a)) return Array.isArray(b) && a.length === b.length && a.every((item, index) => sameJson(item, b[index]));
  return a === b;
}
