"use strict";

/**
 * One delivery of values, which verdicts refer to. Versions are compared by identity, because equal values can be
 * delivered twice.
 *
 * @typedef {import("./cache.js").Snapshot & {etag: string, isStable: boolean}} Version
 *
 * @typedef {object} Poll
 * @property {"trying" | "healthy" | "rejected" | "leaving"} verdict
 * @property {Version} [version] the subject of the verdict
 * @property {Version} [running] the last version that the program ran well
 * @property {string} [reason]
 * @property {boolean} [isOrderly] whether a program that is leaving is known not to have failed
 * @property {boolean} waits
 */

/**
 * Decides what the next request of an instance says. It has no clock and no I/O. The caller sends one request at a
 * time, and passes in the responses and what has become of the program.
 *
 * - A new verdict is sent without waiting, so that the response confirms its delivery. Later polls repeat it, and wait.
 * - Rejections go first. Until they are delivered, new values are ignored, because they may contain what was rejected.
 * - Values that are not stable are healthy only if a check has passed since the previous request ended.
 */
class Instance {
  /** @type {Poll[]} Stays short, because the program gets no further version while this has an element. */
  #undelivered = [];
  /** @type {Poll | undefined} */
  #lastRejection;
  /** @type {Version | undefined} */
  #newest;
  /** @type {Version | undefined} */
  #running;
  /** @type {Version | undefined} */
  #reportedHealthy;
  /** @type {"needed" | "passed" | "failed"} */
  #check = "needed";
  #isLeaving = false;
  #isOrderly = false;
  #hasLeft = false;
  /** Why the program has no verdict yet, if that takes unusually long. */
  delayReason = "";

  /** @returns {Poll | undefined} the request to send now; none once the instance has left */
  next() {
    if (this.#undelivered.length > 0) return this.#undelivered[0];
    const version = this.#newest;
    const running = this.#running;
    const isHealthy = version && version === running && (version.isStable || this.#check === "passed");
    if (isHealthy && this.#reportedHealthy !== version) return { verdict: "healthy", version, running, waits: false };
    if (this.#isLeaving) return this.last();
    if (version && this.#lastRejection?.version === version) return { ...this.#lastRejection, waits: true };
    if (isHealthy) return { verdict: "healthy", version, running, waits: true };
    return { verdict: "trying", version, running, reason: this.delayReason, waits: version !== undefined };
  }

  /** @returns {Poll | undefined} what a leaving instance says if it has time for only one request */
  last() {
    if (this.owesRejection) return this.#undelivered[0];
    const version = this.#newest;
    if (this.#hasLeft || !version) return undefined;
    return { verdict: "leaving", version, running: this.#running, isOrderly: this.#isOrderly, waits: false };
  }

  get isCanary() {
    return this.#newest?.isStable === false;
  }

  /** Whether a waiting poll must be cancelled. A failed check is no reason, because the node asks again before it relies on one. */
  isOutdated(/** @type {Poll} */ sent) {
    const due = this.next();
    if (!due) return true;
    return (
      due.verdict !== "trying" &&
      (due.verdict !== sent.verdict || due.version !== sent.version || due.waits !== sent.waits)
    );
  }

  /** Whether the program runs values of an unfinished roll-out, and should be checked regularly. */
  get isOnTrial() {
    return !this.#isLeaving && this.#running?.isStable === false && this.#newest?.isStable === false;
  }

  /** Whether the next request should wait for a check. */
  get needsCheck() {
    return this.isOnTrial && this.#newest === this.#running && this.#check === "needed" && !this.owesRejection;
  }

  get owesRejection() {
    return this.#undelivered.length > 0;
  }

  /** Whether a roll-out would miss something if the process ended now. */
  get owesReport() {
    return this.owesRejection || (this.isCanary && !this.#hasLeft);
  }

  /**
   * A node has responded with new values. Returns whether the program should be given them.
   *
   * @type {(sent: Poll, version: Version) => boolean}
   */
  received(sent, version) {
    this.#delivered(sent);
    if (this.owesRejection) return false;
    this.#newest = version;
    return !this.#isLeaving;
  }

  /**
   * The version in the request is the current one. Its ETag can still change, because it carries the node's receipt.
   *
   * @type {(sent: Poll, etag: string) => void}
   */
  unchanged(sent, etag) {
    this.#delivered(sent);
    if (sent.version) this.#newest = Object.assign(sent.version, { etag });
  }

  /** @param {Poll} sent */
  #delivered(sent) {
    if (sent === this.#undelivered[0]) {
      this.#undelivered.shift();
      this.#reportedHealthy = undefined;
    } else if (sent.verdict === "healthy") {
      this.#reportedHealthy = sent.version;
    }
    this.#hasLeft = sent.verdict === "leaving" && sent.isOrderly === this.#isOrderly;
    this.expireCheck();
  }

  /** A check that failed stands until another one passes. */
  expireCheck() {
    if (this.#check === "passed") this.#check = "needed";
  }

  /** Only the rejection of a stable version can be withdrawn in this way. */
  accepted(/** @type {Version} */ version) {
    if (this.#lastRejection?.version === version) {
      if (!version.isStable) return;
      this.#lastRejection = undefined;
    }
    this.#running = version;
    this.#check = "needed";
  }

  /** @type {(version: Version, hasPassed: boolean) => void} */
  checked(version, hasPassed) {
    if (version === this.#running) this.#check = hasPassed ? "passed" : "failed";
  }

  /** @type {(version: Version, reason: string) => boolean} false if the version had been rejected already */
  rejected(version, reason) {
    if (this.#lastRejection?.version === version) return false;
    this.#lastRejection = { verdict: "rejected", version, running: this.#running, reason, waits: false };
    this.#undelivered.push(this.#lastRejection);
    if (this.#running === version) this.#running = undefined;
    return true;
  }

  /** May be called again once more is known about the ending. */
  leave(isOrderly = false) {
    this.#isLeaving = true;
    if (isOrderly && !this.#isOrderly) this.#hasLeft = false;
    this.#isOrderly ||= isOrderly;
  }
}

exports.Instance = Instance;
