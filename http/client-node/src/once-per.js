"use strict";
const { randomUUID } = require("./builtins.js").crypto;
const { ParleyError, hasCode, messageOf } = require("./errors.js");
const { parseObject } = require("./json.js");
const { Keys, locate } = require("./keys.js");
const { checkDuration, checkFunction } = require("./settings.js");
const { sleep } = require("./signals.js");
const { singleton } = require("./singleton.js");

const READ_INTERVAL_MIN = 250;
const READ_INTERVAL_MAX = 60_000;

/** @import { Term } from "../index.js" */

/**
 * The leader of an election claims a period before it runs the job, by raising the `start` in the key
 * `once-per/<name>` with a compare-and-swap. Because `start` only grows, no clock or pause can make a period run twice.
 * The time comes from the node, so that an instance with a wrong clock cannot claim a period of the distant future.
 *
 * @param {import("./cluster.js").Cluster} cluster
 * @param {string} name
 * @param {number} period
 * @param {(start: Date, term: Term) => unknown} job
 * @param {number} [ttl]
 * @returns {import("./task.js").Work}
 */
function oncePer(cluster, name, period, job, ttl) {
  checkFunction("a job", job);
  checkDuration("the period", period, 1000, 366 * 86_400_000);
  if (period % 1000 !== 0) throw new RangeError(`the period must be whole seconds, but is ${period} milliseconds`);
  const key = `once-per/${name}`;
  // Identifies this instance's next run, so that a read can settle a claim whose outcome is unknown.
  let claim = randomUUID();
  let hasWarned = false;

  /** @param {AbortSignal} signal */
  const read = (signal) => cluster.send({ method: "GET", ...locate(key), accepts: 404, signal });

  /** Returns the time until the next read. */
  async function runIfDue(/** @type {Term} */ term) {
    const reply = await read(term.signal);
    const now = Date.parse(reply.headers.date ?? "");
    if (Number.isNaN(now)) throw new Error("the node's response has no Date header");
    const start = now - (now % period);
    const last = reply.status === 404 ? { start: -1, claim: "" } : parseObject(reply.body.toString());
    if (!last || !Number.isInteger(last.start))
      throw new Error(`the key ${key} does not hold the record of a periodic job`);
    const lastStart = last.start * 1000;
    if (lastStart < start) {
      if (await tryClaim(start, reply.status === 404 ? 0n : reply.integer("etag"), term)) await runJob(start, term);
      return 0;
    }
    if (lastStart === start && last.claim === claim) {
      await runJob(start, term);
      return 0;
    }
    if (lastStart > now + READ_INTERVAL_MAX && !hasWarned) {
      hasWarned = true;
      cluster.warn(`the key ${key} records a run in the future, and the job will not run before then`);
    }
    // The header has whole seconds, so the node's time may be up to a second later.
    return Math.max(Math.min(start + period - now - 1000, READ_INTERVAL_MAX), READ_INTERVAL_MIN);
  }

  /** @type {(start: number, ifRevision: bigint, term: Term) => Promise<boolean>} */
  async function tryClaim(start, ifRevision, term) {
    const record = JSON.stringify({ start: start / 1000, instance: cluster.settings.name, claim });
    try {
      await new Keys(cluster).put(key, record, { ifRevision, lock: term, signal: term.signal });
      return true;
    } catch (error) {
      const isInDoubt = error instanceof ParleyError && error.outcome === "unknown";
      if (isInDoubt || hasCode(error, "precondition-failed")) return false;
      throw error;
    }
  }

  /** @type {(start: number, term: Term) => Promise<void>} */
  async function runJob(start, term) {
    if (!term.held) return;
    claim = randomUUID();
    try {
      await job(new Date(start), term);
    } catch (error) {
      cluster.warn(`the job ${name} has failed: ${messageOf(error)}`);
    }
  }

  /** @param {Term} term */
  async function lead(term) {
    while (!term.signal.aborted) await sleep(await runIfDue(term), term.signal);
  }

  const leader = singleton(cluster, name, lead, ttl);
  // An instance that may not read the key must not keep the others from leading.
  return { ...leader, step: (task) => read(task.signal).then(() => leader.step(task)) };
}

module.exports = { oncePer };
