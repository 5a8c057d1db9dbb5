"use strict";
const { checkCall, checkEnding } = require("./arguments.js");
const { Cache } = require("./cache.js");
const { isStopRequested, subscribe } = require("./ending.js");
const { ParleyError, aborted, hasCode, messageOf } = require("./errors.js");
const { parseObject } = require("./json.js");
const { convert } = require("./schema.js");
const { Session } = require("./session.js");
const { checkDuration, checkName } = require("./settings.js");
const { reasonFor } = require("./values.js");

const CACHE_AFTER = 5000;
const CHECK_INTERVAL = 2000;
const CHECK_TIMEOUT = 5000;
const FAILURES_TO_REJECT = 3;
const RETRY_DELAY_MIN = 2000;
const RETRY_DELAY_MAX = 300_000;
const SLOW_CALLBACK = 30_000;
/** A `finally` closes a binding before the ending is known. A much later ending has nothing to do with its values. */
const LINGER = 10_000;
const BIND_OPTIONS = ["profiles", "schema", "onChange", "healthCheck", "cacheFile", "timeout", "signal"];

/**
 * @import * as api from "../index.js"
 * @import { Snapshot } from "./cache.js"
 * @import { Version } from "./instance.js"
 */

/**
 * Gives a program the values that its session receives, and tells the session what became of them.
 *
 * @template T
 * @implements {api.Binding<T>}
 */
class Binding {
  #cluster;
  #options;
  #subject;
  #cache;
  #session;
  /** @type {{config: T, text: string, ranks: Snapshot["ranks"], version?: Version} | undefined} Has no version after a fallback. */
  #applied;
  /** @type {Snapshot | undefined} The last accepted values that were part of no roll-out. */
  #lastStable;
  /** @type {Version | undefined} The version that the program is being given. */
  #trying;
  /** @type {Version | undefined} A version that was rejected after the program had accepted it. */
  #failedLate;
  /** Whether the last callback failed, perhaps halfway, so that the program's state is unknown. */
  #isDirty = false;
  /** @type {Version | undefined} The newest version, if it is stable and the callback has failed on it. */
  #toRetry;
  /** @type {Version | undefined} The last version that the program refused, which a later error may still quote. */
  #refused;
  #isDenied = false;
  /** @type {Promise<void> | undefined} */
  #closing;

  /**
   * @param {import("./cluster.js").Cluster} cluster
   * @param {string} application
   * @param {api.BindOptions<T>} options
   */
  constructor(cluster, application, options) {
    const { profiles = [], schema, onChange, healthCheck } = options;
    if (!Array.isArray(profiles)) throw new TypeError("profiles must be a list of names");
    for (const profile of profiles) checkName("a profile's name", profile);
    for (const callback of [Object(schema)["~standard"]?.validate ?? schema, onChange, healthCheck]) {
      if (callback !== undefined && typeof callback !== "function") {
        throw new TypeError("onChange and healthCheck must be functions, and schema a function or a Standard Schema");
      }
    }
    this.#cluster = cluster;
    this.#options = options;
    this.#subject = `${checkName("an application's name", application)} [${profiles}]`;
    this.#cache = new Cache(options.cacheFile, this.#subject, (message) => cluster.warn(message));
    this.#session = new Session(cluster, application, profiles, schema !== undefined);
  }

  get current() {
    return /** @type {T} */ (this.#applied?.config);
  }

  /** @param {string} reason */
  reject(reason) {
    checkCall("binding.reject(reason)", arguments);
    return this.#rejectLate(this.#trying ?? this.#applied?.version, this.#reasonFor(reason, this.#trying));
  }

  async close() {
    checkEnding("binding.close()", arguments);
    // Closing the session wakes the waiting tasks, which must already see that the binding is closing.
    return (this.#closing ??= Promise.resolve().then(() => this.#session.close(isStopRequested())));
  }

  [Symbol.asyncDispose]() {
    return this.close();
  }

  /**
   * Resolves once the program has accepted its first values.
   *
   * @template T
   * @param {Binding<T>} binding
   * @param {AbortSignal} signal
   */
  static async start(binding, signal) {
    void binding.#observeEnding();
    try {
      // The race also ends a start whose callback never returns.
      await Promise.race([binding.#takeFirstValues(), binding.#until(() => false)]);
      signal.throwIfAborted();
    } catch (error) {
      const failure = signal.aborted ? aborted(signal) : error;
      await binding.close();
      throw failure;
    }
    void binding.#follow();
    void binding.#checkHealth();
  }

  /**
   * Resolves once the binding has been closed, by whatever means.
   *
   * @template T
   * @param {Binding<T>} binding
   */
  static async ended(binding) {
    await binding.#session.monitor.until(() => binding.#session.isClosed);
  }

  /**
   * Resolves to false once the binding is closing.
   *
   * @type {(condition: () => unknown, timeout?: number) => Promise<boolean>}
   */
  async #until(condition, timeout) {
    await this.#session.monitor.until(() => this.#closing || condition(), timeout);
    return !this.#closing;
  }

  async #observeEnding() {
    const session = this.#session;
    /** @type {import("./ending.js").Reporter} */
    const reporter = {
      beforeSignal: () => session.leave(true),
      atExit: ({ isOrderly = false, exitCode, uncaught }, timeout) => {
        const version = this.#trying ?? this.#applied?.version;
        if (!isOrderly && version?.isStable === false) {
          const reason = uncaught
            ? `the program ended with an uncaught exception: ${this.#reasonFor(uncaught.thrown, version)}`
            : `the program exited with code ${exitCode}`;
          session.instance.rejected(version, reason);
        }
        session.closeAtExit(isOrderly, timeout);
      },
    };
    let isCanary = false;
    await session.monitor.until(() => {
      if (isCanary !== session.instance.isCanary) {
        isCanary = !isCanary;
        subscribe(reporter, isCanary ? "open" : undefined);
      }
      // This cannot wait for the promise, because the program may raise a signal as soon as `close` has resolved.
      if (isCanary && session.isClosed) subscribe(reporter, "closed");
      return session.isClosed;
    });
    if (isCanary) setTimeout(subscribe, LINGER, reporter, undefined).unref();
  }

  async #takeFirstValues() {
    const session = this.#session;
    const { timeout: usual } = this.#cluster.settings;
    const timeout = checkDuration("timeout", this.#options.timeout ?? usual, 1, 86_400_000);
    this.#lastStable = await this.#cache.load();
    void session.run(this.#lastStable ? Math.min(timeout, CACHE_AFTER) : timeout, (isDenied) => {
      // A program whose access was revoked must not get its configuration back by starting during an outage.
      this.#isDenied = isDenied;
      return this.#cache.store(isDenied ? undefined : this.#lastStable);
    });
    await this.#until(() => session.offer || session.failure);
    let failure = session.failure;
    while (session.offer && !this.#closing) {
      const { isStable } = session.offer;
      failure = await this.#tryOffer(session.offer);
      if (!failure) return;
      // The response to the rejection of a roll-out has the values without it.
      if (!isStable) await this.#until(() => !session.instance.owesRejection, session.reportTimeout);
    }
    if (!hasCode(failure, "unavailable", "rejected") || !(await this.#fallBack(messageOf(failure)))) throw failure;
  }

  async #follow() {
    const session = this.#session;
    const mustRevert = () => this.#failedLate && this.#failedLate === this.#applied?.version;
    let delay = RETRY_DELAY_MIN;
    while (await this.#until(() => session.offer || mustRevert() || this.#isDirty || this.#toRetry)) {
      if (mustRevert()) {
        // The response to a rejection brings the values to use instead, unless the cluster is unreachable.
        await this.#until(() => session.offer || !session.instance.owesRejection, session.reportTimeout);
      } else {
        await this.#until(() => session.offer || mustRevert(), delay);
      }
      if (this.#closing) return;
      if (session.offer) {
        delay = RETRY_DELAY_MIN;
        await this.#tryOffer(session.offer);
      } else if (mustRevert()) {
        this.#failedLate = undefined;
        await this.#fallBack("the values of a roll-out were rejected");
      } else {
        delay = Math.min(2 * delay, RETRY_DELAY_MAX);
        if (this.#toRetry) await this.#tryOffer(this.#toRetry);
        if (this.#isDirty && !this.#closing) await this.#fallBack("the callback has failed");
      }
    }
  }

  /** Gives the program a version, and reports the result. Returns the rejection, if there is one. */
  async #tryOffer(/** @type {Version} */ version) {
    const session = this.#session;
    session.offer = this.#toRetry = undefined;
    if (version.isEmpty && this.#lastStable?.isEmpty === false) {
      return this.#report(version, "the application has lost all its entries, so the program keeps its values");
    }
    try {
      this.#trying = version;
      await this.#apply(version, version);
    } catch (thrown) {
      const reason = this.#reasonFor(thrown, version);
      this.#refused = version;
      if (version.isStable && this.#isDirty) this.#toRetry = version;
      return this.#report(version, reason);
    } finally {
      this.#trying = undefined;
    }
    // A roll-out's values may yet fail, so a restart must not fall back to them.
    if (version.isStable) {
      this.#lastStable = version;
      if (!this.#isDenied) await this.#cache.store(version);
    }
    session.instance.accepted(version);
    session.monitor.notify();
    return undefined;
  }

  /** @type {(snapshot: Snapshot, version?: Version) => Promise<void>} */
  async #apply({ text, ranks }, version) {
    if (text === this.#applied?.text && String(ranks) === String(this.#applied.ranks) && !this.#isDirty) {
      return void (this.#applied = { ...this.#applied, version });
    }
    const { instance } = this.#session;
    const watchdog = setTimeout(() => {
      instance.delayReason = `the callback has not returned after ${SLOW_CALLBACK / 1000} s`;
      this.#cluster.warn(`cannot update the configuration of ${this.#subject}: ${instance.delayReason}`);
    }, SLOW_CALLBACK).unref();
    try {
      const config = await convert({ text, ranks }, this.#options.schema);
      if (this.#closing) throw new Error("the binding is closed");
      this.#isDirty = true;
      await this.#options.onChange?.(config);
      this.#isDirty = false;
      this.#applied = { config, text, ranks, version };
    } finally {
      clearTimeout(watchdog);
      instance.delayReason = "";
    }
  }

  /** Gives the program the last stable values. Returns false if there are none, or if it refuses them. */
  async #fallBack(/** @type {string} */ why) {
    if (!this.#lastStable) return false;
    try {
      await this.#apply(this.#lastStable);
      this.#cluster.warn(`using the cached values of ${this.#subject}: ${why}`);
      return true;
    } catch (thrown) {
      this.#cluster.warn(`cannot use the cached values of ${this.#subject}: ${this.#reasonFor(thrown)}`);
      return false;
    }
  }

  async #checkHealth() {
    const { instance, monitor } = this.#session;
    let failures = 0;
    let previous;
    while (await this.#until(() => instance.isOnTrial && !this.#trying)) {
      const version = this.#applied?.version;
      const failure = await this.#runCheck();
      if (version !== previous) failures = 0;
      previous = version;
      // A check may fail while the callback is putting the next values into use.
      failures = failure && !this.#trying && version === this.#applied?.version ? failures + 1 : 0;
      if (version) instance.checked(version, !failure);
      if (failures >= FAILURES_TO_REJECT) this.#rejectLate(version, failure);
      monitor.notify();
      await this.#until(() => version && instance.needsCheck && !failure, CHECK_INTERVAL);
    }
  }

  /** Returns why the check failed, or an empty string. */
  async #runCheck() {
    const check = new AbortController();
    /** @type {string | undefined} */
    let failure;
    const run = async () => {
      try {
        const result = await this.#options.healthCheck?.(this.current, { signal: check.signal });
        failure = result === false ? "the health check failed" : "";
      } catch (thrown) {
        failure = `the health check failed: ${this.#reasonFor(thrown)}`;
      }
      this.#session.monitor.notify();
    };
    void run();
    await this.#until(() => failure !== undefined, CHECK_TIMEOUT);
    if (failure === undefined) check.abort();
    return failure ?? "the health check did not finish in time";
  }

  /** @type {(version: Version | undefined, reason: string) => boolean} */
  #rejectLate(version, reason) {
    if (!version || version.isStable || this.#closing) return false;
    this.#failedLate = version;
    this.#report(version, reason);
    return true;
  }

  /** @type {(version: Version, reason: string) => ParleyError} */
  #report(version, reason) {
    const error = new ParleyError("rejected", `rejected the configuration of ${this.#subject}: ${reason}`);
    if (!this.#closing && this.#session.instance.rejected(version, reason)) {
      // Newer values may contain what was rejected. The response to the rejection brings the current ones.
      this.#session.offer = undefined;
      this.#session.monitor.notify();
      this.#cluster.warn(error.message);
    }
    return error;
  }

  /** @type {(thrown: unknown, version?: Version) => string} */
  #reasonFor(thrown, version) {
    return reasonFor(
      thrown,
      [version, this.#refused, this.#applied, this.#lastStable].map((known) => known && parseObject(known.text)),
    );
  }
}

exports.BIND_OPTIONS = BIND_OPTIONS;
exports.Binding = Binding;
