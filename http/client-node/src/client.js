"use strict";
// Built-in modules come from `getBuiltinModule`, because a bundle in the ES module format cannot `require` them.
const { once } = process.getBuiltinModule("node:events");
const { checkCall, checkEnding } = require("./arguments.js");
const { BIND_OPTIONS, Binding } = require("./binding.js");
const { asOwner, lockClaim, semaphoreClaim } = require("./claims.js");
const { Cluster } = require("./cluster.js");
const { Config } = require("./config.js");
const { InstanceList, registration } = require("./discovery.js");
const { ParleyError, aborted, hasCode } = require("./errors.js");
const { fakeBinding } = require("./fake-binding.js");
const { recurringJob } = require("./job.js");
const { Keys } = require("./keys.js");
const { acquire } = require("./lock.js");
const { checkFunction, resolveSettings } = require("./settings.js");
const { anyOf } = require("./signals.js");
const { singleton } = require("./singleton.js");
const { Task } = require("./task.js");
const { calendar, periods } = require("./timetable.js");

const FILE_OPTIONS = ["accessFile", "caFile", "certificateFile", "certificateKeyFile", "certificatePasswordFile"];
const CLIENT_OPTIONS = ["endpoints", "name", "labels", "timeout", "logger", ...FILE_OPTIONS];
const TASK_OPTIONS = ["ttl", "signal"];
const WAIT_OPTIONS = ["wait", "ttl", "signal"];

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
    checkCall("new Client(options)", arguments, CLIENT_OPTIONS);
    this.#cluster = new Cluster(resolveSettings(options, process.env), options.logger ?? console);
    this.config = new Config(this.#cluster);
    this.keys = new Keys(this.#cluster);
  }

  /** @type {api.Client["bind"]} */
  async bind(application, options = {}) {
    checkCall("bind(application, options)", arguments, BIND_OPTIONS);
    const binding = new Binding(this.#cluster, application, options);
    const signal = anyOf(this.#closing.signal, options.signal);
    if (signal.aborted) throw aborted(signal);
    const close = () => void binding.close();
    signal.addEventListener("abort", close);
    this.#track(Binding.ended(binding).finally(() => signal.removeEventListener("abort", close)));
    await Binding.start(binding, signal);
    return binding;
  }

  /** @type {(name: string, ...rest: any[]) => Promise<any>} */
  async lock(name, ...rest) {
    const run = typeof rest[0] === "function" ? rest.shift() : undefined;
    checkCall(run ? "lock(name, run, options)" : "lock(name, options)", arguments, [...WAIT_OPTIONS, "shared"]);
    return this.#hold(lockClaim(this.#cluster, name, rest[0]?.shared), run, rest[0]);
  }

  /** @type {(name: string, limit: number, ...rest: any[]) => Promise<any>} */
  async semaphore(name, limit, ...rest) {
    const run = typeof rest[0] === "function" ? rest.shift() : undefined;
    const signature = run ? "semaphore(name, limit, run, options)" : "semaphore(name, limit, options)";
    checkCall(signature, arguments, [...WAIT_OPTIONS, "permits"]);
    return this.#hold(semaphoreClaim(this.#cluster, name, limit, rest[0]?.permits), run, rest[0]);
  }

  /**
   * @param {import("./claims.js").Claim} claim
   * @param {((lock: api.Lock) => unknown) | undefined} run
   * @param {api.WaitOptions} [options]
   */
  async #hold(claim, run, options = {}) {
    if (run) checkFunction("the work", run);
    const acquisition = acquire(this.#cluster, claim, options, anyOf(this.#closing.signal, options.signal));
    this.#track(acquisition.then((lock) => this.#releaseAtClose(lock)));
    const lock = await acquisition;
    if (!run) return lock;
    try {
      return await asOwner({ cluster: this.#cluster, claim, lock }, () => run(lock));
    } finally {
      await lock.release();
    }
  }

  /** @type {api.Client["singleton"]} */
  async singleton(name, run, options = {}) {
    checkCall("singleton(name, run, options)", arguments, TASK_OPTIONS);
    return this.#start(singleton(this.#cluster, name, run, options.ttl), options.signal);
  }

  /** @type {api.Client["oncePer"]} */
  async oncePer(name, period, job, options = {}) {
    checkCall("oncePer(name, period, job, options)", arguments, TASK_OPTIONS);
    return this.#start(recurringJob(this.#cluster, name, periods(period), job, options.ttl), options.signal);
  }

  /** @type {api.Client["onSchedule"]} */
  async onSchedule(name, schedule, job, options = {}) {
    checkCall("onSchedule(name, schedule, job, options)", arguments, ["zone", ...TASK_OPTIONS]);
    const timetable = calendar(this.#cluster, schedule, options.zone);
    return this.#start(recurringJob(this.#cluster, name, timetable, job, options.ttl), options.signal);
  }

  /** @type {api.Client["register"]} */
  async register(service, address, options = {}) {
    checkCall("register(service, address, options)", arguments, TASK_OPTIONS);
    return this.#start(registration(this.#cluster, service, address, options.ttl), options.signal);
  }

  /** @type {api.Client["instances"]} */
  async instances(service, onChange = () => {}, options = {}) {
    checkCall("instances(service, onChange, options)", arguments, ["signal"]);
    const { signal } = options;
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
    const close = async (/** @type {unknown[]} */ ...args) => {
      checkEnding("task.close()", args);
      await task.close();
    };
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
    checkEnding("close()", arguments);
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
