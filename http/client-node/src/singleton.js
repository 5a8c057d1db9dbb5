"use strict";
const { once } = process.getBuiltinModule("node:events");
const { asOwner, electionClaim } = require("./claims.js");
const { hasCode, messageOf } = require("./errors.js");
const { acquire, checkTtl } = require("./lock.js");
const { checkFunction } = require("./settings.js");
const { sleep } = require("./signals.js");
const { RETRY_DELAY_MAX, retryDelay } = require("./task.js");
const { Leadership } = require("./term.js");

const MARK_TIMEOUT = 5000;
const RETURNED =
  "keeps its term although its function has returned; term.onStop stops its work, and term.release resigns";

/**
 * @import * as api from "../index.js"
 * @import { Cluster } from "./cluster.js"
 * @import { Task, Work } from "./task.js"
 */

/**
 * A function that returns may have started work that goes on, so the instance keeps its term.
 *
 * @type {(cluster: Cluster, name: string, run: (term: api.Term) => unknown, ttl?: number) => Work}
 */
function singleton(cluster, name, run, ttl) {
  checkFunction("a singleton", run);
  const claim = electionClaim(cluster, name);
  let hasWarned = false;

  /** @type {(term: api.Term, task: Task) => Promise<void>} */
  async function lead(term, task) {
    const { signal } = term;
    await run(term);
    if (signal.aborted) return;
    const ended = once(signal, "abort");
    if (!hasWarned) task.warn(RETURNED);
    hasWarned = true;
    const path = `${claim.path}/holders/${term.token}/returned`;
    // The mark only informs operators, and a cluster with nodes of version 1.5 refuses it.
    cluster.send({ method: "PUT", path, timeout: MARK_TIMEOUT, signal }).catch(() => {});
    await ended;
  }

  return candidacy(cluster, claim, lead, ttl);
}

/**
 * Calls `lead` on the one instance that leads an election, and resigns when it has settled. The term is renewed until
 * then, so that a successor does not start earlier.
 *
 * @param {Cluster} cluster
 * @param {import("./claims.js").Claim} claim
 * @param {(term: api.Term, task: Task) => Promise<void>} lead
 * @param {number} [givenTtl]
 * @returns {Work}
 */
function candidacy(cluster, claim, lead, givenTtl) {
  const ttl = checkTtl(givenTtl);
  /** @type {import("./lock.js").Lock | undefined} */
  let lock;
  let crashes = 0;

  /** @param {Task} task */
  async function step(task) {
    const campaign = (/** @type {number} */ wait) => acquire(cluster, claim, { ttl, wait }, task.signal);
    lock = await campaign(0).catch((error) => {
      if (!hasCode(error, "lock-held")) throw error;
      task.succeeded();
      return campaign(Infinity);
    });
    task.succeeded();
    const holding = { cluster, claim, lock };
    const leadership = new Leadership(holding, task, ttl);
    const { term } = leadership;
    const began = performance.now();
    try {
      // The pause lets the caller receive the task first, to which the function may refer.
      if (await sleep(0, term.signal)) await asOwner(holding, () => lead(term, task));
      crashes = 0;
    } catch (error) {
      if (!isAbortOf(term.signal, error)) {
        task.warn(`has failed: ${messageOf(error)}`);
        crashes = performance.now() - began < RETRY_DELAY_MAX ? crashes + 1 : 1;
      }
    }
    await leadership.end();
    await sleep(retryDelay(Math.max(crashes - 1, 0)), task.signal);
  }

  return { subject: `the singleton ${claim.name}`, step, release: () => lock?.release(), grace: ttl };
}

/** @type {(signal: AbortSignal, error: any) => boolean} */
const isAbortOf = (signal, error) => signal.aborted && (error === signal.reason || error?.name === "AbortError");

exports.candidacy = candidacy;
exports.singleton = singleton;
