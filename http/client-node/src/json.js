"use strict";

/**
 * Like JSON.parse, but returns a bigint for each integer that a number would round. Returns undefined unless the text
 * is a JSON object, because JSON.parse's errors quote the text.
 *
 * @type {(text: string) => Record<string, any> | undefined}
 */
function parseObject(text) {
  try {
    // A reviver makes parsing several times slower, and no integer with fewer digits needs it.
    const value = JSON.parse(text, /\d{16}/.test(text) ? reviveBigInt : undefined);
    return isSection(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

/** @type {(key: string, value: unknown, context?: {source?: string}) => unknown} */
const reviveBigInt = (_, value, { source = "" } = {}) =>
  /^-?\d+$/.test(source) && !Number.isSafeInteger(value) ? BigInt(source) : value;

/** Like JSON.stringify, but writes a bigint exactly, and refuses values that it would silently replace or drop. */
function stringify(/** @type {object} */ root) {
  return JSON.stringify(root, (_, value) => {
    const isOpaque = value instanceof Map || value instanceof Set || value instanceof Promise;
    if (typeof value === "number" ? !Number.isFinite(value) : isOpaque || typeof value === "function") {
      throw new TypeError(`JSON cannot express ${typeof value === "number" ? value : `a ${value.constructor.name}`}`);
    }
    return typeof value === "bigint" ? JSON.rawJSON(String(value)) : value;
  });
}

/** @returns {value is Record<string, any>} */
function isSection(/** @type {unknown} */ value) {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

exports.isSection = isSection;
exports.parseObject = parseObject;
exports.stringify = stringify;
