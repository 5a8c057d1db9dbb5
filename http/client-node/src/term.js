"use strict";
const { AsyncLocalStorage } = process.getBuiltinModule("node:async_hooks");
const { checkCall, checkEnding } = require("./arguments.js");
const { asOwner } = require("./claims.js");
const { ParleyError, hasCode, messageOf } = require("./errors.js");
const { Lock } = require("./lock.js");
const { checkFunction } = require("./settings.js");
const { Monitor, anyOf } = require("./signals.js");

/** @import * as api from "../index.js" */

/** @type {import("node:async_hooks").AsyncLocalStorage<Leadership>} The term whose stop callback is the caller. */
const beingStopped = new AsyncLocalStorage();

/** One period of leadership, from the election until the program's stop callbacks have run. */
class Leadership {
  #holding;
  #task;
  #grace;
  #resigning = new AbortController();
  #monitor = new Monitor();
  /** @type {(() => unknown)[]} */
  #callbacks = [];
  /** How many lists of callbacks are being run. */
  #stopping = 0;
  /** @type {Promise<void> | undefined} */
  #resignation;

  /**
   * @param {import("./claims.js").Holding & {lock: Lock}} holding
   * @param {import("./task.js").Task} task
   * @param {number} grace how long the callbacks may delay the resignation
   */
  constructor(holding, task, grace) {
    const { lock } = holding;
    this.#holding = holding;
    this.#task = task;
    this.#grace = grace;
    const signal = anyOf(lock.signal, task.signal, this.#resigning.signal);
    signal.addEventListener("abort", () => void this.#stop(this.#callbacks.splice(0).reverse()));
    lock.signal.addEventListener("abort", () => {
      if (!hasCode(lock.signal.reason, "lock-lost")) return;
      task.warn(`has lost its term: ${messageOf(lock.signal.reason)}`);
      void Lock.renewOnceMore(lock);
    });
    /** @type {api.Term} What the program gets. */
    this.term = {
      name: lock.name,
      token: lock.token,
      fence: lock.fence,
      signal,
      get held() {
        return lock.held;
      },
      onStop: (...args) => {
        checkCall("term.onStop(callback)", args);
        checkFunction("the callback", args[0]);
        if (signal.aborted) void this.#stop([args[0]]);
        else this.#callbacks.push(args[0]);
      },
      release: async (...args) => {
        checkEnding("term.release()", args);
        await this.#resign();
      },
      [Symbol.asyncDispose]: () => this.#resign(),
    };
  }

  /** Resigns, and resolves only when the callbacks have ended, so that the next term's work cannot overlap. */
  async end() {
    await this.#resign();
    await this.#monitor.until(() => this.#stopping === 0);
  }

  async #resign() {
    const { lock } = this.#holding;
    this.#resigning.abort(new ParleyError("lock-released", `the lock ${lock.name} was released`));
    this.#resignation ??= this.#releaseWhenStopped();
    // The release follows the callbacks, so a callback would wait for itself.
    if (beingStopped.getStore() !== this) await this.#resignation;
  }

  async #releaseWhenStopped() {
    const { lock } = this.#holding;
    const hasStopped = await this.#monitor.until(() => this.#stopping === 0, this.#grace);
    // A task that is being closed gives this warning itself.
    if (!hasStopped && !this.#task.signal.aborted) this.#task.warn(`has not stopped after ${this.#grace / 1000} s`);
    // A lost term expires on its own, which leaves its work as much time as possible.
    if (hasStopped || lock.held) await lock.release();
  }

  /** @param {(() => unknown)[]} callbacks */
  async #stop(callbacks) {
    this.#stopping++;
    for (const callback of callbacks) {
      try {
        await beingStopped.run(this, () => asOwner(this.#holding, callback));
      } catch (error) {
        this.#task.warn(`has a stop callback that failed: ${messageOf(error)}`);
      }
    }
    this.#stopping--;
    this.#monitor.notify();
  }
}

exports.Leadership = Leadership;
