"use strict";
const { asNewOwner } = require("./claims.js");
const { aborted, hasCode, messageOf } = require("./errors.js");
const { Monitor, anyOf, sleep } = require("./signals.js");

const START_TIMEOUT = 5000;
const RETRY_DELAY_MAX = 30_000;

/**
 * @typedef {object} Work
 * @property {string} subject names the work in warnings
 * @property {(task: Task) => Promise<void>} step is called again whenever it settles
 * @property {() => Promise<void> | undefined} [release] gives up what the work holds in the cluster, and never fails
 * @property {number} grace how long a step may take to stop
 */

/** Background work that is retried until it is closed. */
class Task {
  #cluster;
  #work;
  #stop = new AbortController();
  #monitor = new Monitor();
  #hasStarted = false;
  #hasStopped = false;
  /** @type {unknown} */
  #refusal;
  #failures = 0;

  /**
   * @param {import("./cluster.js").Cluster} cluster
   * @param {Work} work
   * @param {...(AbortSignal | undefined)} parents
   */
  constructor(cluster, work, ...parents) {
    this.#cluster = cluster;
    this.#work = work;
    this.signal = anyOf(this.#stop.signal, ...parents);
    this.signal.addEventListener("abort", () => this.#monitor.notify());
    void asNewOwner(() => this.#repeat());
    this.ended = this.#end();
  }

  /**
   * Rejects with a refusal of the first request, which usually means that the program is set up wrongly. An outage
   * must not keep a program from starting.
   */
  async started() {
    const timeout = Math.min(START_TIMEOUT, this.#cluster.settings.timeout);
    if (!(await this.#monitor.until(() => this.#hasStarted || this.signal.aborted, timeout))) {
      this.#hasStarted = true;
      this.warn("is still waiting for a node");
    }
    if (!this.#hasStarted) throw this.#refusal ?? aborted(this.signal);
  }

  /** Is called by a step once a node has served it. */
  succeeded() {
    this.#failures = 0;
    this.#hasStarted = true;
    this.#monitor.notify();
  }

  /** @param {string} predicate */
  warn(predicate) {
    this.#cluster.warn(`${this.#work.subject} ${predicate}`);
  }

  close() {
    this.#stop.abort();
    return this.ended;
  }

  async #repeat() {
    while (!this.signal.aborted) {
      await this.#work.step(this).catch((error) => this.#failed(error));
    }
    this.#hasStopped = true;
    this.#monitor.notify();
  }

  /** @param {unknown} error */
  async #failed(error) {
    if (this.signal.aborted) return;
    const isOutage = hasCode(error, "unavailable");
    if (!this.#hasStarted && !isOutage) {
      this.#refusal = error;
      return this.#stop.abort();
    }
    if (this.#failures === 0) this.warn(`will try again: ${messageOf(error)}`);
    await sleep(retryDelay(isOutage ? 0 : this.#failures), this.signal);
    this.#failures++;
  }

  async #end() {
    const { grace, release } = this.#work;
    await this.#monitor.until(() => this.signal.aborted);
    if (!(await this.#monitor.until(() => this.#hasStopped, grace)))
      this.warn(`has not stopped after ${grace / 1000} s`);
    await release?.();
  }
}

/** @param {number} earlierFailures */
const retryDelay = (earlierFailures) => Math.min(1000 * 2 ** earlierFailures, RETRY_DELAY_MAX);

exports.RETRY_DELAY_MAX = RETRY_DELAY_MAX;
exports.Task = Task;
exports.retryDelay = retryDelay;
