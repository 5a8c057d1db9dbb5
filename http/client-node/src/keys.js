"use strict";
const { checkCall, checkEnding } = require("./arguments.js");
const { ParleyError, aborted, hasCode, messageOf } = require("./errors.js");
const { checkDuration, checkFunction } = require("./settings.js");
const { anyOf, sleep } = require("./signals.js");
const { encodeTransaction } = require("./transaction.js");
const { checkPrefix, checkRevision, contentTypeOf, decodeEntry, entry, locate, writeHeaders } = require("./wire.js");

/** A node that has lost its majority still serves a watch, so it is probed before the poll's time is up. */
const WATCH_QUIET = 4000;
const POLL_SPACING = 500;
const CONFLICT_PAUSE_MAX = 250;
const TTL_MAX = 86_400_000;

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
  async get(key, options) {
    checkCall("keys.get(key, options)", arguments, ["signal"]);
    return (await this.#read(key, options?.signal)).found;
  }

  /** @type {(key: string, signal?: AbortSignal) => Promise<{found?: api.Entry, headers?: Record<string, string | undefined>}>} */
  async #read(key, signal) {
    try {
      const reply = await this.#cluster.send({ method: "GET", ...locate(key), signal });
      return { found: entry(key, reply.body, reply.integer("etag")), headers: reply.headers };
    } catch (error) {
      if (hasCode(error, "no-such-key")) return {};
      throw error;
    }
  }

  /** @type {api.Keys["put"]} */
  async put(key, value, options = {}) {
    checkCall("keys.put(key, value, options)", arguments, ["ifRevision", "lock", "ttl", "signal"]);
    const { ttl } = options;
    const query = ttl === undefined ? "" : `?ttl=${checkDuration("ttl", ttl, 1000, TTL_MAX)}ms`;
    return (await this.#store(key, value, query, options)).revision;
  }

  /**
   * @param {string} key
   * @param {string | Uint8Array} value
   * @param {string} query
   * @param {api.WriteOptions} options
   * @param {string} [type]
   */
  async #store(key, value, query, options, type) {
    const { path, headers } = locate(key);
    const usualType = contentTypeOf(value);
    Object.assign(headers, { "Content-Type": type ?? usualType }, writeHeaders(options));
    // The copy keeps all attempts identical, even if the caller reuses its buffer.
    const body = Buffer.from(value);
    const reply = await this.#cluster.send({
      method: "PUT",
      path: path + query,
      headers,
      body,
      signal: options.signal,
    });
    return { body, revision: reply.integer("parley-revision") };
  }

  /** @type {api.Keys["update"]} */
  async update(key, change, options = {}) {
    checkCall("keys.update(key, change, options)", arguments, ["lock", "signal"]);
    checkFunction("the change", change);
    const { lock, signal } = options;
    const deadline = performance.now() + this.#cluster.settings.timeout;
    for (let conflicts = 1; ; conflicts++) {
      const { found, headers = {} } = await this.#read(key, signal);
      const { "parley-lease": lease, "content-type": type } = headers;
      const ifRevision = found?.revision ?? 0n;
      const value = await change(found?.value, found);
      try {
        const query = lease ? `?lease=${encodeURIComponent(lease)}` : "";
        const { body, revision } = await this.#store(key, value, query, { ifRevision, lock, signal }, type);
        return { key, value: typeof value === "string" ? value : body.toString(), bytes: body, revision };
      } catch (error) {
        // A lease that has ended since the read took the key with it. Both refusals prove that nothing was written.
        if (!hasCode(error, "precondition-failed", "lease-not-found") || performance.now() >= deadline) throw error;
      }
      await sleep(
        Math.random() * Math.min(5 * 2 ** conflicts, CONFLICT_PAUSE_MAX),
        anyOf(this.#cluster.closed, signal),
      );
    }
  }

  /** @type {api.Keys["delete"]} */
  async delete(key, options = {}) {
    checkCall("keys.delete(key, options)", arguments, ["ifRevision", "lock", "signal"]);
    const { path, headers } = locate(key);
    Object.assign(headers, writeHeaders(options));
    const reply = await this.#cluster.send({ method: "DELETE", path, headers, signal: options.signal });
    return reply.integer("parley-deleted") > 0n;
  }

  /** @type {api.Keys["deletePrefix"]} */
  async deletePrefix(prefix, options = {}) {
    checkCall("keys.deletePrefix(prefix, options)", arguments, ["lock", "signal"]);
    if (prefix === "") throw new TypeError("the prefix must not be empty, because that would delete all keys");
    const request = { method: "DELETE", path: `/v1/kv?${prefixQuery(prefix)}`, headers: writeHeaders(options) };
    return (await this.#cluster.send({ ...request, signal: options.signal })).json("deleted").deleted;
  }

  /** @type {api.Keys["transaction"]} */
  async transaction(transaction, options = {}) {
    checkCall("keys.transaction(transaction, options)", arguments, ["lock", "signal"]);
    const request = { method: "POST", path: "/v1/txn", body: encodeTransaction(transaction) };
    const reply = await this.#cluster.send({ ...request, headers: writeHeaders(options), signal: options.signal });
    const { succeeded, revision, results } = reply.json("succeeded", "revision", "results");
    const reads = /** @type {Record<string, any>[]} */ (results).filter((result) => "get" in result);
    const entries = reads.map(({ get }) => (get.item ? decodeEntry(get.item) : undefined));
    return { succeeded, revision: BigInt(revision), entries };
  }

  /** @type {api.Keys["list"]} */
  list(prefix, options) {
    checkCall("keys.list(prefix, options)", arguments, ["signal"]);
    return entriesOf(readPages(this.#cluster, prefix, options?.signal));
  }

  /** @type {api.Keys["watch"]} */
  async watch(prefix, options = {}) {
    checkCall("keys.watch(prefix, options)", arguments, ["from", "signal"]);
    const { from, signal } = options;
    // Only a watch that starts now needs a quorum to begin. Later polls wait through outages.
    const start = from === undefined ? "" : `&from=${checkRevision("from", from)}&consistency=stale`;
    const first = await poll(this.#cluster, watchPath(prefix) + start, 0, signal);
    const closing = new AbortController();
    const changes = this.#follow(prefix, BigInt(from ?? 0), first, closing.signal, signal);
    const close = (/** @type {unknown[]} */ ...args) => {
      checkEnding("watch.close()", args);
      closing.abort();
    };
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
  const path = `/v1/kv?${prefixQuery(prefix)}&limit=1000`;
  for (let after = ""; ;) {
    const page = (await cluster.send({ method: "GET", path: path + after, signal })).json("items");
    yield page;
    if (!page.more) return;
    after = `&after=${encodeURIComponent(page.next)}`;
  }
}

/** @param {AsyncIterable<Record<string, any>>} pages */
async function* entriesOf(pages) {
  for await (const page of pages) yield* page.items.map(decodeEntry);
}

/** @param {string} prefix */
const prefixQuery = (prefix) => `prefix=${encodeURIComponent(checkPrefix(prefix))}`;

/** @param {string} prefix */
const watchPath = (prefix) => `/v1/watch?${prefixQuery(prefix)}`;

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

exports.Keys = Keys;
exports.followPages = followPages;
exports.readPages = readPages;
