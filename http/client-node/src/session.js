"use strict";
const { randomUUID } = process.getBuiltinModule("node:crypto");
const { readFileSync } = process.getBuiltinModule("node:fs");
const { ParleyError, messageOf } = require("./errors.js");
const { sendAtExit } = require("./farewell.js");
const { Instance } = require("./instance.js");
const { hasRivalSpellings, rankNames } = require("./schema.js");
const { Monitor } = require("./signals.js");

/** How long a poll waits for a health check before it says `trying`. The node waits longer than this. */
const CHECK_GRACE = 5000;
/** Prevents a busy loop behind a proxy that answers a long poll at once. */
const POLL_SPACING = 500;
const RETRY_DELAY = 1000;
const REPORT_TIMEOUT = 9000;
/** How long closing waits for a `leaving` that no roll-out depends on. */
const FAREWELL_TIMEOUT = 500;
const NODE_TOO_OLD =
  "the response lacks the header Parley-Stable; check the endpoint, and that the node runs version 1.5 or newer";

/** @import { Poll, Version } from "./instance.js" */

/** Sends the requests of an `Instance`, independently of the program's callbacks. It keeps retrying until it is closed. */
class Session {
  instance = new Instance();
  monitor = new Monitor();
  /** @type {Version | undefined} The newest values that the program has not been given yet. */
  offer;
  /** @type {unknown} Why the last request failed, if it did. */
  failure;
  isClosed = false;
  #id = randomUUID();
  #parent = parentId();
  #missing = "";
  #cluster;
  #application;
  #profiles;
  #isTyped;
  #path;

  /**
   * @param {import("./cluster.js").Cluster} cluster
   * @param {string} application
   * @param {readonly string[]} profiles
   * @param {boolean} isTyped
   */
  constructor(cluster, application, profiles, isTyped) {
    this.#cluster = cluster;
    this.#application = application;
    this.#profiles = profiles;
    this.#isTyped = isTyped;
    this.#path = this.#query("as=tree&secrets=open");
    this.reportTimeout = Math.min(REPORT_TIMEOUT, cluster.settings.timeout);
  }

  /**
   * Never rejects.
   *
   * @param {number} firstTimeout
   * @param {(isDenied: boolean) => Promise<void>} onAccessChange
   */
  async run(firstTimeout, onAccessChange) {
    const { instance, monitor } = this;
    let isDenied = false;
    for (let isFirst = true; ; isFirst = false) {
      await monitor.until(() => this.isClosed || !instance.needsCheck, CHECK_GRACE);
      const poll = instance.next();
      if (!poll || this.isClosed) return;
      const mustEnd = () => this.isClosed || instance.isOutdated(poll);
      const request = new AbortController();
      void monitor
        .until(() => request.signal.aborted || this.isClosed || (poll.waits && mustEnd()))
        .then(() => request.abort());
      const began = performance.now();
      const wasFailing = this.failure !== undefined;
      let pause = 0;
      try {
        const isNew = await this.#exchange(poll, isFirst ? firstTimeout : undefined, request.signal);
        if (poll.waits && !isNew) pause = began + POLL_SPACING - performance.now();
        this.failure = undefined;
        if (isDenied) await onAccessChange((isDenied = false));
      } catch (error) {
        if (request.signal.aborted) continue;
        const isDenial = error instanceof ParleyError && (error.status === 401 || error.status === 403) && !isDenied;
        if (isDenial) await onAccessChange((isDenied = true));
        // The first failure decides how the binding starts, and the binding reports it.
        if (!isFirst && (!wasFailing || isDenial))
          this.#cluster.warn(`cannot follow ${this.#application}: ${messageOf(error)}`);
        this.failure = error;
        pause = RETRY_DELAY;
      }
      request.abort();
      monitor.notify();
      if (pause > 0) await monitor.until(mustEnd, pause);
      if (this.failure) instance.expireCheck();
      monitor.notify();
    }
  }

  /** @type {(poll: Poll, timeout: number | undefined, signal: AbortSignal) => Promise<boolean>} whether the values are new */
  async #exchange(poll, timeout, signal) {
    // After a failure the poll does not wait, so that the recovery shows at once.
    const hold = poll.waits && !this.failure ? this.#cluster.longPoll : 0;
    const headers = this.#headers(poll, hold);
    // A health check is no longer fresh after a failover.
    const expires = poll.verdict === "healthy" && !poll.version?.isStable;
    const retryHeaders = expires ? this.#headers({ ...poll, verdict: "trying" }, 0) : headers;
    const reply = await this.#cluster.send({
      method: "GET",
      path: this.#path,
      headers,
      retryHeaders,
      hold,
      timeout,
      signal,
    });
    const etag = reply.headers.etag ?? reply.unreadable();
    const stable = reply.headers["parley-stable"];
    // The values may be those of a roll-out that ignores this instance's verdict.
    if (stable === undefined) throw new ParleyError("bad-response", NODE_TOO_OLD);
    // A proxy may drop If-None-Match.
    if (reply.status === 304 || poll.verdict === "leaving" || etag === poll.version?.etag) {
      this.instance.unchanged(poll, etag);
      return false;
    }
    const tree = reply.json();
    const ranks = this.#isTyped && hasRivalSpellings(tree) ? await this.#readRanks(reply, etag, signal) : undefined;
    const isEmpty = this.#warnOfMissing(reply.headers["parley-missing"] ?? "").includes("application");
    const version = { text: reply.body.toString(), isEmpty, ranks, etag, isStable: stable !== "false" };
    if (this.instance.received(poll, version)) this.offer = version;
    return true;
  }

  /** @param {string} parameters */
  #query(parameters) {
    const profiles = this.#profiles.length > 0 ? `&profiles=${this.#profiles}` : "";
    return `/v1/config-apps/${this.#application}?${parameters}${profiles}`;
  }

  /**
   * Asks for the layers of exactly the values that a poll has delivered.
   *
   * @param {import("./transport.js").Reply} polled
   * @param {string} etag
   * @param {AbortSignal} signal
   */
  async #readRanks(polled, etag, signal) {
    const path = this.#query(`as=explain&revision=${polled.integer("parley-revision")}`);
    const headers = { "Parley-Client": this.#cluster.settings.identity, "Parley-Snapshot": etag };
    const reply = await this.#cluster.send({ method: "GET", path, headers, signal });
    return rankNames(reply.json("values").values, this.#application, this.#profiles);
  }

  /** @type {(poll: Poll, hold: number) => Record<string, string>} */
  #headers({ verdict, version, running, reason, isOrderly }, hold) {
    return {
      ...(version && { "If-None-Match": version.etag }),
      ...(hold > 0 && { Prefer: `wait=${hold / 1000}` }),
      "Parley-Client": this.#cluster.settings.identity,
      "Parley-Session": this.#id,
      "Parley-Verdict": verdict,
      ...(this.#parent && { "Parley-Parent": this.#parent }),
      ...(isOrderly && { "Parley-Ending": "orderly" }),
      ...(running && { "Parley-Running": running.etag }),
      ...(reason && { "Parley-Reason": encodeURIComponent(reason) }),
    };
  }

  /** @param {string} header */
  #warnOfMissing(header) {
    const items = header
      .split(",")
      .map((item) => item.trim())
      .filter(Boolean);
    for (const item of header === this.#missing ? [] : items) {
      const profile = item.startsWith("profile:") ? `the profile ${item.slice("profile:".length)} of ` : "";
      if (profile || item === "application")
        this.#cluster.warn(`${profile}the application ${this.#application} has no entries`);
    }
    this.#missing = header;
    return items;
  }

  /** Delivers the last report of a process that is exiting, even if the session is closed. */
  closeAtExit(/** @type {boolean} */ isOrderly, /** @type {number} */ timeout) {
    this.instance.leave(isOrderly);
    const poll = this.instance.last();
    if (!poll) return;
    const headers = this.#headers(poll, 0);
    sendAtExit(this.#cluster, { method: "GET", path: this.#path, headers }, timeout);
  }

  /** Delivers the last reports. */
  async leave(/** @type {boolean} */ isOrderly) {
    this.instance.leave(isOrderly);
    this.monitor.notify();
    await this.monitor.until(() => !this.instance.owesReport, this.reportTimeout);
    await this.monitor.until(() => this.failure || !this.instance.next(), FAREWELL_TIMEOUT);
  }

  async close(/** @type {boolean} */ isOrderly) {
    await this.leave(isOrderly);
    this.isClosed = true;
    this.monitor.notify();
  }
}

/** A name that all workers of one primary process share, as in pm2's cluster mode. Empty in any other process. */
function parentId() {
  // Loading this module reads variables that the program may not have set when it imports the library.
  if (!process.getBuiltinModule("node:cluster").isWorker) return "";
  try {
    // A restarted container has the same process ids, but other start times.
    const fields = readFileSync(`/proc/${process.ppid}/stat`, "utf8")
      .replace(/^.*\) /s, "")
      .split(" ");
    return `${process.ppid}-${fields[19]}`;
  } catch {
    return String(process.ppid);
  }
}

exports.Session = Session;
