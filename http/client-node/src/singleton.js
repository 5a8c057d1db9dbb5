"use strict";
const { hasCode, messageOf } = require("./errors.js");
const { ELECTION, Lock, acquire, checkTtl } = require("./lock.js");
const { checkFunction, checkName } = require("./settings.js");
const { anyOf, sleep } = require("./signals.js");
const { RETRY_DELAY_MAX, retryDelay } = require("./task.js");

/**
 * @import * as api from "../index.js"
 * @import { Task, Work } from "./task.js"
 */

/**
 * Runs a function on the one instance that leads an election. The term is renewed until the function has settled, so
 * that a successor does not start before then.
 *
 * @param {import("./cluster.js").Cluster} cluster
 * @param {string} name
 * @param {(term: api.Term) => unknown} run
 * @param {number} [ttl]
 * @returns {Work}
 */
function singleton(cluster, name, run, ttl) {
  checkFunction("a singleton", run);
  /** @type {Lock | undefined} */
  let leadership;
  let crashes = 0;

  /** @param {Task} task */
  async function step(task) {
    const campaign = (/** @type {number} */ wait) => acquire(cluster, name, { ttl, wait }, task.signal, ELECTION);
    leadership = await campaign(0).catch((error) => {
      if (!hasCode(error, "lock-held")) throw error;
      task.succeeded();
      return campaign(Infinity);
    });
    task.succeeded();
    followLoss(leadership, task);
    const stop = anyOf(leadership.signal, task.signal);
    const began = performance.now();
    try {
      // The pause lets the caller receive the task first, to which the function may refer.
      if (await sleep(0, stop)) await run(withSignal(leadership, stop));
      crashes = 0;
    } catch (error) {
      if (!isAbortOf(stop, error)) {
        task.warn(`has failed: ${messageOf(error)}`);
        crashes = performance.now() - began < RETRY_DELAY_MAX ? crashes + 1 : 1;
      }
    }
    await leadership.release();
    await sleep(retryDelay(Math.max(crashes - 1, 0)), task.signal);
  }

  const subject = `the singleton ${checkName("a singleton's name", name)}`;
  return { subject, step, release: () => leadership?.release(), grace: checkTtl(ttl) };
}

/** @type {(term: Lock, task: Task) => void} */
function followLoss(term, task) {
  term.signal.addEventListener("abort", () => {
    if (!hasCode(term.signal.reason, "lock-lost")) return;
    task.warn(`has lost its term: ${messageOf(term.signal.reason)}`);
    void Lock.renewOnceMore(term);
  });
}

/** @type {(term: api.Term, signal: AbortSignal) => api.Term} */
const withSignal = (term, signal) => ({
  ...term,
  signal,
  get held() {
    return term.held;
  },
  release: () => term.release(),
  [Symbol.asyncDispose]: () => term.release(),
});

/** @type {(signal: AbortSignal, error: any) => boolean} */
const isAbortOf = (signal, error) => signal.aborted && (error === signal.reason || error?.name === "AbortError");

exports.singleton = singleton;
