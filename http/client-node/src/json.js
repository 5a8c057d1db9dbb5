"use strict";
const { randomUUID } = require("./builtins.js").crypto;

const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/**
 * Like JSON.parse, but returns a bigint for each integer that a number would round. Returns undefined unless the text
 * is a JSON object, because JSON.parse's errors quote the text.
 *
 * @type {(text: string) => Record<string, any> | undefined}
 */
function parseObject(text) {
  try {
    const value = /\d{16}/.test(text) ? parseExactly(text) : JSON.parse(text);
    return isSection(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Node.js 18 does not show a reviver the digits of a number, so they pass through JSON.parse as a marked string. */
function parseExactly(/** @type {string} */ text) {
  const mark = randomUUID();
  const marked = text.replace(STRING_OR_NUMBER, (token) =>
    /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token)) ? `"${mark}${token}"` : token,
  );
  return JSON.parse(marked, (_, value) =>
    typeof value === "string" && value.startsWith(mark) ? BigInt(value.slice(mark.length)) : value,
  );
}

/** Like JSON.stringify, but writes a bigint exactly, and refuses values that it would silently replace or drop. */
function stringify(/** @type {object} */ root) {
  const mark = randomUUID();
  const text = JSON.stringify(root, (_, value) => {
    const isOpaque = value instanceof Map || value instanceof Set || value instanceof Promise;
    if (typeof value === "number" ? !Number.isFinite(value) : isOpaque || typeof value === "function") {
      throw new TypeError(`JSON cannot express ${typeof value === "number" ? value : `a ${value.constructor.name}`}`);
    }
    return typeof value === "bigint" ? mark + value : value;
  });
  return text.replace(new RegExp(`"${mark}(-?\\d+)"`, "g"), "$1");
}

/** @returns {value is Record<string, any>} */
function isSection(/** @type {unknown} */ value) {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

exports.isSection = isSection;
exports.parseObject = parseObject;
exports.stringify = stringify;
