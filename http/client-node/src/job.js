"use strict";
const { randomUUID } = process.getBuiltinModule("node:crypto");
const { electionClaim } = require("./claims.js");
const { ParleyError, hasCode, messageOf } = require("./errors.js");
const { parseObject } = require("./json.js");
const { Keys } = require("./keys.js");
const { checkFunction } = require("./settings.js");
const { sleep } = require("./signals.js");
const { candidacy } = require("./singleton.js");
const { locate } = require("./wire.js");

const READ_INTERVAL_MIN = 250;
const READ_INTERVAL_MAX = 60_000;
const RESULT_TIMEOUT = 5000;

/**
 * @import { Term } from "../index.js"
 * @typedef {Record<string, any>} Run the content of the job's key
 */

/**
 * The leader of an election claims a due time before it runs the job, by raising the `start` in the key
 * `once-per/<name>` with a compare-and-swap. Because `start` only grows, no clock or pause can make it run twice.
 * The key also holds the result and the next due time, from which the nodes tell whether the job is healthy.
 *
 * @param {import("./cluster.js").Cluster} cluster
 * @param {string} name
 * @param {import("./timetable.js").Timetable} timetable
 * @param {(start: Date, term: Term) => unknown} job
 * @param {number} [ttl]
 * @returns {import("./task.js").Work}
 */
function recurringJob(cluster, name, timetable, job, ttl) {
  checkFunction("a job", job);
  const leader = candidacy(cluster, electionClaim(cluster, name), lead, ttl);
  const key = `once-per/${name}`;
  // Identifies this instance's next run, so that a read can settle a claim whose outcome is unknown.
  let claim = randomUUID();
  let isSuspended = false;
  /** @type {AbortSignal} */
  let closed;

  /** @param {AbortSignal} signal */
  const read = (signal) => cluster.send({ method: "GET", ...locate(key), accepts: 404, signal });

  /** Returns the time until the next read, or undefined if the instance must resign. */
  async function runIfDue(/** @type {Term} */ term) {
    const reply = await read(term.signal);
    /** @type {Run | undefined} */
    const last = reply.status === 404 ? undefined : (parseObject(reply.body.toString()) ?? {});
    if (last && !Number.isInteger(last.start))
      throw new Error(`the key ${key} does not hold the record of a periodic job`);
    const revision = last ? reply.integer("etag") : 0n;
    const { now, latest, next, isOutdated } = await timetable.consult(last, reply, term.signal);
    const instance = cluster.settings.name;
    const token = Number(term.token);
    noteSuspension((last?.start - now) * 1000 > READ_INTERVAL_MAX);
    if (latest !== undefined && (!last || last.start < latest)) {
      const previous = ["running", "failed"].includes(last?.state) ? "failed" : undefined;
      const run = { start: latest, instance, claim, term: token, state: "running", previous, next };
      const claimed = await tryWrite(run, revision, term);
      return claimed ? runJob(run, claimed, term) : 0;
    }
    if (last?.claim === claim && last.start === latest) {
      if (last.term === token) return runJob(last, revision, term);
      // A node considers a run dead if its term has ended.
      await tryWrite({ ...last, term: token }, revision, term);
      return 0;
    }
    const record = last ?? { start: now, instance, state: "scheduled" };
    if (isOutdated && !(await tryWrite({ ...record, next }, revision, term))) return READ_INTERVAL_MIN;
    // The node's time has whole seconds, so it may be up to a second later.
    return Math.max(Math.min((next - now - 1) * 1000, READ_INTERVAL_MAX), READ_INTERVAL_MIN);
  }

  /** @param {boolean} isInFuture */
  function noteSuspension(isInFuture) {
    if (isInFuture && !isSuspended) {
      const remedy = `correct the nodes' clocks, and then delete the key ${key}`;
      cluster.warn(`the job ${name} is suspended, because its last run lies in the future; ${remedy}`);
    }
    isSuspended = isInFuture;
  }

  /**
   * Returns the key's new revision, or undefined if the key must be read again.
   *
   * @type {(run: Run, ifRevision: bigint, term: Term) => Promise<bigint | undefined>}
   */
  async function tryWrite(run, ifRevision, term) {
    try {
      return await new Keys(cluster).put(key, JSON.stringify(run), { ifRevision, lock: term, signal: term.signal });
    } catch (error) {
      const isInDoubt = error instanceof ParleyError && error.outcome === "unknown";
      if (isInDoubt || hasCode(error, "precondition-failed")) return undefined;
      throw error;
    }
  }

  /** @type {(run: Run, revision: bigint, term: Term) => Promise<0 | undefined>} */
  async function runJob(run, revision, term) {
    if (!term.held) return undefined;
    claim = randomUUID();
    let state = "done";
    try {
      await job(new Date(run.start * 1000), term);
    } catch (error) {
      state = "failed";
      cluster.warn(`the job ${name} has failed: ${messageOf(error)}`);
    }
    await recordResult({ ...run, state }, revision);
    // After a failure the instance resigns, because the job may succeed on another one.
    return state === "done" ? 0 : undefined;
  }

  /**
   * Needs no fence: the write fails if the key has changed since the claim, and a result outlives its term.
   *
   * @type {(run: Run, revision: bigint) => Promise<void>}
   */
  async function recordResult(run, revision) {
    const { path, headers: pathHeaders } = locate(key);
    const headers = { ...pathHeaders, "Content-Type": "application/json", "If-Match": `"${revision}"` };
    for (;;) {
      try {
        await cluster.send({ method: "PUT", path, headers, body: JSON.stringify(run), timeout: RESULT_TIMEOUT });
        return;
      } catch (error) {
        if (hasCode(error, "precondition-failed")) return;
        if (!hasCode(error, "unavailable") || !(await sleep(READ_INTERVAL_MIN, closed)))
          return cluster.warn(`the job ${name} could not record its result: ${messageOf(error)}`);
      }
    }
  }

  /** @param {Term} term */
  async function lead(term) {
    for (;;) {
      const pause = await runIfDue(term);
      if (pause === undefined || !(await sleep(pause, term.signal))) return;
    }
  }

  return {
    ...leader,
    async step(task) {
      closed = task.signal;
      await timetable.verify?.(task.signal);
      // An instance that may not read the key must not keep the others from leading.
      await read(task.signal);
      await leader.step(task);
    },
  };
}

exports.recurringJob = recurringJob;
