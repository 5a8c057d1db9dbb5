"use strict";
// Says when a job is due. The time comes from a node, so that an instance with a wrong clock cannot claim a run of the
// distant future.
const { checkDuration } = require("./settings.js");

/**
 * All times are in seconds since the Unix epoch.
 *
 * @typedef {object} Times
 * @property {number} now
 * @property {number} next the first due time after `now`
 * @property {number} [latest] the due time of the run that should have begun most recently, if there is one
 * @property {boolean} isOutdated whether the record needs the new `next` even if nothing is due
 *
 * @typedef {object} Timetable
 * @property {(signal: AbortSignal) => Promise<unknown>} [verify] fails if the nodes cannot follow this timetable
 * @property {(last: Run | undefined, read: Reply, signal: AbortSignal) => Promise<Times>} consult
 *
 * @import { Run } from "./job.js"
 * @import { Reply } from "./transport.js"
 */

/** @type {(milliseconds: number) => Timetable} */
function periods(milliseconds) {
  checkDuration("the period", milliseconds, 1000, 366 * 86_400_000);
  const period = milliseconds / 1000;
  if (period % 1 !== 0) throw new RangeError(`the period must be whole seconds, but is ${milliseconds} milliseconds`);
  return {
    async consult(last, read) {
      const now = Date.parse(read.headers.date ?? "") / 1000;
      if (Number.isNaN(now)) throw new Error("the node's response has no Date header");
      const latest = now - (now % period);
      const next = latest + period;
      // If the period has been made longer, the job would count as overdue.
      return { now, next, latest, isOutdated: last?.state === "done" && last.next < next };
    },
  };
}

/**
 * Counts only the times from the record's `next` on, so that a new or changed schedule does not run at once.
 *
 * @type {(cluster: import("./cluster.js").Cluster, schedule: string, zone?: string) => Timetable}
 */
function calendar(cluster, schedule, zone) {
  if (typeof schedule !== "string") throw new TypeError('a schedule must be a string such as "0 2 * * *"');
  if (zone !== undefined && typeof zone !== "string")
    throw new TypeError('zone must be a string such as "Europe/Berlin"');
  const query = new URLSearchParams({ schedule, ...(zone !== undefined && { zone }) });
  /** @type {"fail" | "retry"} */
  let ifTooOld = "fail";

  /** @type {(signal: AbortSignal, from?: number) => Promise<Record<string, any>>} */
  async function ask(signal, from) {
    const path = `/v1/calendar?${query}${from === undefined ? "" : `&from=${from}`}`;
    const times = (await cluster.send({ method: "GET", path, ifTooOld, signal })).json("now", "next");
    ifTooOld = "retry";
    return times;
  }

  return {
    verify: ask,
    async consult(last, _, signal) {
      const from = last && Math.max(last.start + 1, Number.isInteger(last.next) ? last.next : 0);
      const { now, due, next } = await ask(signal, from);
      return { now, next, latest: due ?? last?.start, isOutdated: last?.next !== next };
    },
  };
}

exports.calendar = calendar;
exports.periods = periods;
