"use strict";
const { once, setMaxListeners } = require("node:events");
const { Binding } = require("./binding.js");
const { Cluster } = require("./cluster.js");
const { ParleyError, aborted, hasCode } = require("./errors.js");
const { Keys } = require("./keys.js");
const { acquire } = require("./lock.js");
const { resolveSettings } = require("./settings.js");
const { childOf } = require("./signals.js");

/** @import * as api from "../index.js" */

/** @implements {api.Client} */
class Client {
  #cluster;
  #closing = new AbortController();
  /** @type {Set<Promise<unknown>>} One for each binding and lock, which settles when the cluster knows of its end. */
  #lifetimes = new Set();

  /** @param {api.ClientOptions} [options] */
  constructor(options = {}) {
    this.#cluster = new Cluster(resolveSettings(options, process.env), options.logger ?? console);
    this.keys = new Keys(this.#cluster);
    setMaxListeners(0, this.#closing.signal);
  }

  /** @type {api.Client["bind"]} */
  async bind(application, options = {}) {
    const binding = new Binding(this.#cluster, application, options);
    const stop = childOf(this.#closing.signal, options.signal);
    if (stop.signal.aborted) throw aborted(stop.signal);
    stop.signal.addEventListener("abort", () => void binding.close());
    this.#track(Binding.ended(binding).finally(() => stop.abort()));
    await Binding.start(binding, stop.signal);
    return binding;
  }

  /** @type {api.Client["lock"]} */
  async lock(name, options = {}) {
    const waiting = childOf(this.#closing.signal, options.signal);
    const acquisition = acquire(this.#cluster, name, options, waiting.signal).finally(() => waiting.abort());
    this.#track(acquisition.then((lock) => this.#releaseAtClose(lock)));
    return acquisition;
  }

  /** @param {api.Lock} lock */
  async #releaseAtClose(lock) {
    const { signal } = childOf(this.#closing.signal, lock.signal);
    if (!signal.aborted) await once(signal, "abort");
    // The holder of a lost lock needs the rest of the lease to stop its work.
    if (!hasCode(lock.signal.reason, "lock-lost")) await lock.release();
  }

  /** @param {Promise<unknown>} lifetime */
  #track(lifetime) {
    const settled = lifetime.catch(() => {}).then(() => void this.#lifetimes.delete(settled));
    this.#lifetimes.add(settled);
  }

  async close() {
    this.#closing.abort(new Error("the client is closed"));
    await Promise.all(this.#lifetimes);
    this.#cluster.close();
  }
}

module.exports = { Client, ParleyError };
