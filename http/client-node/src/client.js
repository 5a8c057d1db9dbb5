"use strict";
// Built-in modules come from `getBuiltinModule`, because a bundle in the ES module format cannot `require` them.
const { once } = process.getBuiltinModule("node:events");
const { Binding } = require("./binding.js");
const { Cluster } = require("./cluster.js");
const { Config } = require("./config.js");
const { InstanceList, registration } = require("./discovery.js");
const { ParleyError, aborted, hasCode } = require("./errors.js");
const { fakeBinding } = require("./fake-binding.js");
const { Keys } = require("./keys.js");
const { acquire } = require("./lock.js");
const { oncePer } = require("./once-per.js");
const { checkOptions, resolveSettings } = require("./settings.js");
const { anyOf } = require("./signals.js");
const { singleton } = require("./singleton.js");
const { Task } = require("./task.js");

/** @import * as api from "../index.js" */

/** @implements {api.Client} */
class Client {
  #cluster;
  #closing = new AbortController();
  /** @type {Set<Promise<unknown>>} One for each binding, lock and task, which settles when the cluster knows of its end. */
  #lifetimes = new Set();
  /** @type {Set<Task>} */
  #tasks = new Set();

  /** @param {api.ClientOptions} [options] */
  constructor(options = {}) {
    this.#cluster = new Cluster(resolveSettings(options, process.env), options.logger ?? console);
    this.config = new Config(this.#cluster);
    this.keys = new Keys(this.#cluster);
  }

  /** @type {api.Client["bind"]} */
  async bind(application, options = {}) {
    const binding = new Binding(this.#cluster, application, options);
    const signal = anyOf(this.#closing.signal, options.signal);
    if (signal.aborted) throw aborted(signal);
    const close = () => void binding.close();
    signal.addEventListener("abort", close);
    this.#track(Binding.ended(binding).finally(() => signal.removeEventListener("abort", close)));
    await Binding.start(binding, signal);
    return binding;
  }

  /** @type {api.Client["lock"]} */
  async lock(name, options = {}) {
    const acquisition = acquire(this.#cluster, name, options, anyOf(this.#closing.signal, options.signal));
    this.#track(acquisition.then((lock) => this.#releaseAtClose(lock)));
    return acquisition;
  }

  /** @type {api.Client["singleton"]} */
  async singleton(name, run, options = {}) {
    const { ttl, signal } = checkOptions(options, "ttl", "signal");
    return this.#start(singleton(this.#cluster, name, run, ttl), signal);
  }

  /** @type {api.Client["oncePer"]} */
  async oncePer(name, period, job, options = {}) {
    const { ttl, signal } = checkOptions(options, "ttl", "signal");
    return this.#start(oncePer(this.#cluster, name, period, job, ttl), signal);
  }

  /** @type {api.Client["register"]} */
  async register(service, address, options = {}) {
    const { ttl, signal } = checkOptions(options, "ttl", "signal");
    return this.#start(registration(this.#cluster, service, address, ttl), signal);
  }

  /** @type {api.Client["instances"]} */
  async instances(service, onChange = () => {}, options = {}) {
    const { signal } = checkOptions(options, "signal");
    const list = new InstanceList(this.#cluster, service, onChange);
    await list.deliverFirst(signal);
    return {
      ...(await this.#start(list, signal)),
      get current() {
        return [...list.addresses];
      },
    };
  }

  /** @type {(work: import("./task.js").Work, signal?: AbortSignal) => Promise<api.Task>} */
  async #start(work, signal) {
    const task = new Task(this.#cluster, work, this.#closing.signal, signal);
    this.#tasks.add(task);
    this.#track(task.ended.then(() => this.#tasks.delete(task)));
    await task.started();
    const close = () => task.close();
    return { close, [Symbol.asyncDispose]: close };
  }

  /** @param {api.Lock} lock */
  async #releaseAtClose(lock) {
    const signal = anyOf(this.#closing.signal, lock.signal);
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
    // A singleton may need its locks and bindings while it stops.
    if (this.#tasks.size > 0) await Promise.all([...this.#tasks].map((task) => task.close()));
    this.#closing.abort(new Error("the client is closed"));
    await Promise.all(this.#lifetimes);
    this.#cluster.close();
  }

  [Symbol.asyncDispose]() {
    return this.close();
  }
}

exports.Client = Client;
exports.ParleyError = ParleyError;
exports.fakeBinding = fakeBinding;
