"use strict";
const { randomUUID } = process.getBuiltinModule("node:crypto");
const { ParleyError, aborted, hasCode, messageOf } = require("./errors.js");
const { anyOf, sleep } = require("./signals.js");

/** A node that has lost its majority still serves a watch, so it is probed before the poll's time is up. */
const WATCH_QUIET = 4000;
const POLL_SPACING = 500;
const TEXT = "text/plain; charset=utf-8";
/** Programs may pass objects with members of their own, so a write refuses only those that look like a condition. */
const UNKNOWN_CONDITION = /^(?!ifRevision$)(if|fence|locks$)/;

/**
 * @import * as api from "../index.js"
 * @import { Cluster } from "./cluster.js"
 */

/** @implements {api.Keys} */
class Keys {
  #cluster;

  /** @param {Cluster} cluster */
  constructor(cluster) {
    this.#cluster = cluster;
  }

  /** @type {api.Keys["get"]} */
  async get(key, { signal } = {}) {
    try {
      const reply = await this.#cluster.send({ method: "GET", ...locate(key), signal });
      return entry(key, reply.body, reply.integer("etag"));
    } catch (error) {
      if (hasCode(error, "no-such-key")) return undefined;
      throw error;
    }
  }

  /** @type {api.Keys["put"]} */
  async put(key, value, options = {}) {
    if (typeof value !== "string" && !(value instanceof Uint8Array)) {
      throw new TypeError("a value must be a string or a Uint8Array");
    }
    const type = typeof value === "string" ? TEXT : "application/octet-stream";
    // The copy keeps all attempts identical, even if the caller reuses its buffer.
    const reply = await this.#write("PUT", key, options, { "Content-Type": type }, Buffer.from(value));
    return reply.integer("parley-revision");
  }

  /** @type {api.Keys["delete"]} */
  async delete(key, options = {}) {
    return (await this.#write("DELETE", key, options, {})).integer("parley-deleted") > 0n;
  }

  /**
   * @param {string} method
   * @param {string} key
   * @param {api.WriteOptions} options
   * @param {Record<string, string>} headers
   * @param {Buffer} [body]
   */
  #write(method, key, options, headers, body) {
    const [unknown] =
      Object.entries(options).find(([name, set]) => set !== undefined && UNKNOWN_CONDITION.test(name)) ?? [];
    if (unknown) throw new TypeError(`there is no option ${unknown}; the conditions are ifRevision and lock`);
    const target = locate(key);
    Object.assign(headers, target.headers, writeHeaders(options));
    return this.#cluster.send({ method, path: target.path, headers, body, signal: options.signal });
  }

  /** @type {api.Keys["list"]} */
  async *list(prefix, { signal } = {}) {
    for await (const page of readPages(this.#cluster, prefix, signal)) yield* page.items.map(decodeEntry);
  }

  /** @type {api.Keys["watch"]} */
  async watch(prefix, { from, signal } = {}) {
    // Only a watch that starts now needs a quorum to begin. Later polls wait through outages.
    const start = from === undefined ? "" : `&from=${checkRevision("from", from)}&consistency=stale`;
    const first = await poll(this.#cluster, watchPath(prefix) + start, 0, signal);
    const closing = new AbortController();
    const changes = this.#follow(prefix, BigInt(from ?? 0), first, closing.signal, signal);
    const close = () => closing.abort();
    return { [Symbol.asyncIterator]: () => changes, close, [Symbol.dispose]: close };
  }

  /**
   * Polls only when the loop asks for more, so a slow reader needs no buffer.
   *
   * @param {string} prefix
   * @param {bigint} from
   * @param {Record<string, any>} first
   * @param {AbortSignal} closed
   * @param {AbortSignal} [signal]
   * @returns {AsyncGenerator<api.KeyChange>}
   */
  async *#follow(prefix, from, first, closed, signal) {
    const stop = anyOf(closed, this.#cluster.closed, signal);
    try {
      for await (const page of followPages(this.#cluster, prefix, from, first, stop)) {
        for (const event of page.events) {
          if (stop.aborted) break;
          yield event.type === "put"
            ? { type: "put", ...decodeEntry(event) }
            : { type: "delete", key: event.key, revision: BigInt(page.revision) };
        }
      }
    } catch (error) {
      if (!hasCode(error, "aborted")) throw error;
    }
    if (signal?.aborted) throw aborted(signal);
  }
}

/** @type {(cluster: Cluster, prefix: string, signal?: AbortSignal) => AsyncGenerator<Record<string, any>>} */
async function* readPages(cluster, prefix, signal) {
  const path = `/v1/kv?prefix=${encode("a prefix", prefix)}&limit=1000`;
  for (let after = ""; ;) {
    const page = (await cluster.send({ method: "GET", path: path + after, signal })).json("items");
    yield page;
    if (!page.more) return;
    after = `&after=${encodeURIComponent(page.next)}`;
  }
}

/** @param {string} prefix */
const watchPath = (prefix) => `/v1/watch?prefix=${encode("a prefix", prefix)}`;

/**
 * Yields the given page of a watch and all later ones. A page has the events of one revision.
 *
 * @param {Cluster} cluster
 * @param {string} prefix
 * @param {bigint} from
 * @param {Record<string, any>} page
 * @param {AbortSignal} signal
 */
async function* followPages(cluster, prefix, from, page, signal) {
  let { log } = page;
  while (!signal.aborted) {
    yield page;
    // A node that lags behind the previous one must not move the watch back.
    if (BigInt(page.next) > from) from = BigInt(page.next);
    // A watch that follows a listing asks for its log at once, before the cluster can be replaced.
    const hold = log === undefined ? 0 : cluster.longPoll;
    page = await pollThroughOutages(cluster, `${watchPath(prefix)}&from=${from}`, hold, signal);
    log ||= page.log;
    if (page.log && page.log !== log) {
      const message = "the watch cannot resume, because the cluster's data has been replaced";
      throw new ParleyError("compacted", message, { status: 410 });
    }
  }
}

/** @type {(cluster: Cluster, path: string, hold: number, signal: AbortSignal) => Promise<Record<string, any>>} */
async function pollThroughOutages(cluster, path, hold, signal) {
  for (let hasWarned = false; ;) {
    const began = performance.now();
    try {
      const page = await poll(cluster, path, hold, signal);
      // This prevents a busy loop behind a proxy that answers a long poll at once.
      if (hold > 0 && page.events.length === 0) await sleep(began + POLL_SPACING - performance.now(), signal);
      return page;
    } catch (error) {
      // The access file may be in the middle of being replaced.
      if (!hasCode(error, "unavailable", "bad-credentials")) throw error;
      if (!hasWarned) cluster.warn(`a watch is waiting to resume: ${messageOf(error)}`);
      hasWarned = true;
      await sleep(POLL_SPACING, signal);
    }
  }
}

/** @type {(cluster: Cluster, path: string, hold: number, signal?: AbortSignal) => Promise<Record<string, any>>} */
async function poll(cluster, path, hold, signal) {
  const request = { method: "GET", path: `${path}&wait=${hold}ms`, headers: { Accept: "application/json" } };
  const reply = await cluster.send({ ...request, hold, quiet: Math.min(hold, WATCH_QUIET), signal });
  // A node that has just started may not know its log yet.
  return { ...reply.json("events", "next"), log: reply.headers["parley-log"] ?? "" };
}

/** @param {api.WriteOptions} options */
function writeHeaders({ ifRevision, lock }) {
  /** @type {Record<string, string>} */
  const headers = { "Idempotency-Key": randomUUID() };
  if (lock) headers["Parley-Fence"] = "fence" in lock ? String(lock.fence) : `${lock.name}:${lock.token}`;
  if (ifRevision !== undefined) {
    const revision = checkRevision("ifRevision", ifRevision);
    Object.assign(headers, revision === 0n ? { "If-None-Match": "*" } : { "If-Match": `"${revision}"` });
  }
  return headers;
}

/** @type {(key: string, route?: string) => {path: string, headers: Record<string, string>}} */
function locate(key, route = "/v1/kv/") {
  if (key === "") throw new TypeError("a key must not be empty");
  const path = `${route}${encode("a key", key).replaceAll("%2F", "/").replaceAll(".", "%2E")}`;
  // A proxy that merges slashes or resolves dots would turn this key into another. The header lets the node notice.
  return { path, headers: /\/[/.]/.test(`/${key}`) ? { "Parley-Path": path } : {} };
}

/** @type {(what: string, text: string) => string} */
function encode(what, text) {
  if (typeof text !== "string") throw new TypeError(`${what} must be a string`);
  return encodeURIComponent(text);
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

exports.Keys = Keys;
exports.TEXT = TEXT;
exports.checkRevision = checkRevision;
exports.decodeEntry = decodeEntry;
exports.followPages = followPages;
exports.locate = locate;
exports.readPages = readPages;
exports.writeHeaders = writeHeaders;
