"use strict";
// How keys, values, conditions and fences are written in requests and responses.
const { randomUUID } = process.getBuiltinModule("node:crypto");
const { encodeName } = require("./claims.js");

const TEXT = "text/plain; charset=utf-8";

/** @import * as api from "../index.js" */

/** @param {api.WriteOptions} options */
function writeHeaders({ ifRevision, lock }) {
  /** @type {Record<string, string>} */
  const headers = { "Idempotency-Key": randomUUID() };
  if (lock !== undefined) headers["Parley-Fence"] = fencesOf(lock);
  if (ifRevision !== undefined) {
    const revision = checkRevision("ifRevision", ifRevision);
    Object.assign(headers, revision === 0n ? { "If-None-Match": "*" } : { "If-Match": `"${revision}"` });
  }
  return headers;
}

/** @param {api.Lock | readonly api.Lock[]} lock */
function fencesOf(lock) {
  const locks = Array.isArray(lock) ? Array.from(lock, (one) => one ?? {}) : [lock];
  if (locks.length === 0) throw new TypeError("the array of locks is empty; omit the option to write without a fence");
  return locks.map(fenceOf).join(", ");
}

/** @param {api.Lock & {fence?: string}} lock */
function fenceOf({ fence, name, token }) {
  if (fence) return String(fence);
  if (name && token) return `${encodeName(name)}:${token}`;
  throw new TypeError("the option lock must be a lock, a semaphore's permits, a term, or an array of them");
}

/** @type {(key: string, route?: string) => {path: string, headers: Record<string, string>}} */
function locate(key, route = "/v1/kv/") {
  const path = `${route}${encodeURIComponent(checkKey(key)).replaceAll("%2F", "/").replaceAll(".", "%2E")}`;
  // A proxy that merges slashes or resolves dots would turn this key into another. The header lets the node notice.
  return { path, headers: /\/[/.]/.test(`/${key}`) ? { "Parley-Path": path } : {} };
}

/** @param {string} key */
function checkKey(key) {
  if (typeof key !== "string") throw new TypeError("a key must be a string");
  if (key === "") throw new TypeError("a key must not be empty");
  return key;
}

/** @param {string} prefix */
function checkPrefix(prefix) {
  if (typeof prefix !== "string") throw new TypeError("a prefix must be a string");
  return prefix;
}

/** @param {string | Uint8Array} value */
function contentTypeOf(value) {
  if (typeof value === "string") return TEXT;
  if (value instanceof Uint8Array) return "application/octet-stream";
  throw new TypeError(`a value must be a string or a Uint8Array, but is ${value === null ? value : typeof value}`);
}

/** @type {(what: string, revision: bigint | number) => bigint} */
function checkRevision(what, revision) {
  if ((typeof revision === "bigint" || Number.isSafeInteger(revision)) && revision >= 0) return BigInt(revision);
  throw new TypeError(`${what} must be a bigint or a safe integer, and not negative`);
}

/** @type {(key: string, bytes: Buffer, revision: bigint) => api.Entry} */
const entry = (key, bytes, revision) => ({ key, value: bytes.toString(), bytes, revision });

/** @param {Record<string, any>} item */
function decodeEntry(item) {
  const bytes = "value_base64" in item ? Buffer.from(item.value_base64, "base64") : Buffer.from(item.value);
  return entry(item.key, bytes, BigInt(item.mod_revision));
}

exports.TEXT = TEXT;
exports.checkKey = checkKey;
exports.checkPrefix = checkPrefix;
exports.checkRevision = checkRevision;
exports.contentTypeOf = contentTypeOf;
exports.decodeEntry = decodeEntry;
exports.entry = entry;
exports.locate = locate;
exports.writeHeaders = writeHeaders;
