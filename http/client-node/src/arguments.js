"use strict";
// Every public function begins with `checkCall`. Node.js checks no types, and a call that ignored an option would, for
// example, write without its fence.

/** These may be absent, but not undefined: `{ ifRevision: entry?.revision }` must not make a write unconditional. */
const CONDITIONS = ["ifRevision", "ifUnchanged", "lock", "when"];

/** @type {Record<string, string[]>} The words that people try for an option, in lower case. */
const SYNONYMS = {
  profiles: ["env", "envs", "environment", "environments", "stage"],
  lock: ["term", "fence", "fences", "token", "semaphore"],
  ifRevision: ["revision", "rev", "version", "ifmatch", "ifnonematch", "ifabsent", "etag"],
  revision: ["rev", "version", "absent", "exists"],
  from: ["revision", "rev", "since", "start", "after"],
  ttl: ["lease", "expires", "expiresin", "expiry"],
  wait: ["timeout", "blocking"],
  signal: ["timeout", "abort", "cancel"],
  shared: ["mode", "read", "exclusive"],
  zone: ["tz", "timezone"],
  when: ["if", "compare", "conditions"],
  then: ["success", "operations"],
  otherwise: ["else", "failure"],
  endpoints: ["url", "urls", "host", "hosts", "nodes", "address"],
  accessFile: ["token", "auth"],
  onChange: ["callback", "listener", "onupdate"],
  schema: ["validate", "validator"],
};

/**
 * @param {string} signature such as `keys.get(key, options)`
 * @param {ArrayLike<any>} args
 * @param {readonly string[]} [known] the options, which are the last parameter
 */
function checkCall(signature, args, known) {
  const count = signature.endsWith("()") ? 0 : signature.split(",").length;
  for (let index = count; index < args.length; index++) {
    if (args[index] === undefined) continue;
    const isFromMap = typeof args[1] === "number" && Array.isArray(args[2]);
    const remedy = isFromMap
      ? "; map and forEach also pass an index and the array, so give them an arrow function"
      : "";
    throw new TypeError(`${signature} got an extra argument${remedy}`);
  }
  if (known && args[count - 1] !== undefined) checkOptions(signature, args[count - 1], known);
}

/**
 * Like `checkCall`, for a call without parameters that ends something. It may also be the listener of an event, as in
 * `process.once("SIGTERM", task.close)`.
 *
 * @type {(signature: string, args: ArrayLike<any>) => void}
 */
function checkEnding(signature, args) {
  const isListener = args[0] instanceof Event || (typeof args[0] === "string" && /^SIG[A-Z\d]+$/.test(args[0]));
  if (!isListener) checkCall(signature, args);
}

/** @type {(subject: string, options: any, known: readonly string[]) => void} */
function checkOptions(subject, options, known) {
  // A controller has the shape { signal }.
  if (options instanceof AbortController && known.includes("signal")) return;
  const list = () => new Intl.ListFormat("en-GB").format(known);
  const type = Object.prototype.toString.call(options).slice("[object ".length, -1);
  if (type !== "Object") throw new TypeError(`${subject} needs an object with options (${list()}), but got ${type}`);
  if ("fence" in options && "held" in options) {
    const remedy = known.includes("lock") ? "{ lock }" : "{ signal: lock.signal }";
    throw new TypeError(`${subject} got a lock or a term in place of its options; write ${remedy}`);
  }
  for (const name in options) {
    if (known.includes(name)) continue;
    const meant = nearest(name, known);
    throw new TypeError(
      `${subject} has no option ${name}${meant ? `; did you mean ${meant}?` : "."} It takes ${list()}.`,
    );
  }
  for (const name of CONDITIONS) {
    if (!(name in options) || (options[name] ?? null) !== null) continue;
    const remedy = name === "ifRevision" ? "pass 0 if it must not exist yet, or omit" : "omit";
    throw new TypeError(`${subject} got ${name}: ${options[name]}; ${remedy} the option to write without this check`);
  }
}

/** @type {(name: string, known: readonly string[]) => string | undefined} */
function nearest(name, known) {
  const word = name.replace(/[-_]/g, "").toLowerCase();
  const distanceTo = (/** @type {string} */ option) => {
    const other = option.toLowerCase();
    if (SYNONYMS[option]?.includes(word)) return 0;
    const isPart = word.length >= 2 && (other.startsWith(word) || word.includes(other));
    return Math.min(editDistance(word.slice(0, 64), other), isPart ? 2 : Infinity);
  };
  const [best] = known.toSorted((one, other) => distanceTo(one) - distanceTo(other));
  return distanceTo(best) <= Math.max(2, word.length / 3) ? best : undefined;
}

/** @type {(one: string, other: string) => number} */
function editDistance(one, other) {
  let above = Array.from({ length: other.length + 1 }, (_, column) => column);
  for (let line = 0; line < one.length; line++) {
    const row = [line + 1];
    for (let column = 0; column < other.length; column++) {
      row.push(Math.min(row[column] + 1, above[column + 1] + 1, above[column] + Number(one[line] !== other[column])));
    }
    above = row;
  }
  return above[other.length];
}

exports.checkCall = checkCall;
exports.checkEnding = checkEnding;
exports.checkOptions = checkOptions;
