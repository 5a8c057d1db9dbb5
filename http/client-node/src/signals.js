"use strict";
const timers = process.getBuiltinModule("node:timers/promises");

/**
 * Aborts with any of the signals that are given. Until then it stays in memory for as long as it has a listener.
 *
 * @param {...(AbortSignal | undefined)} signals
 */
const anyOf = (...signals) => AbortSignal.any(signals.filter((signal) => !!signal));

/**
 * Resolves to true after the delay, or to false as soon as the signal aborts.
 *
 * @type {(delay: number, signal: AbortSignal) => Promise<boolean>}
 */
const sleep = (delay, signal) => timers.setTimeout(Math.max(delay, 0), true, { signal }).catch(() => false);

/** Lets tasks wait for a condition on state that they share. */
class Monitor {
  /** @type {Set<() => void>} */
  #waiters = new Set();

  notify() {
    for (const evaluate of this.#waiters) evaluate();
  }

  /**
   * Evaluates the condition now and at each `notify`. Resolves to false after the timeout.
   *
   * @type {(condition: () => unknown, timeout?: number) => Promise<boolean>}
   */
  until(condition, timeout) {
    return new Promise((resolve) => {
      const finish = (/** @type {boolean} */ isMet) => {
        clearTimeout(timer);
        this.#waiters.delete(evaluate);
        resolve(isMet);
      };
      const evaluate = () => void (condition() && finish(true));
      const timer = timeout === undefined ? undefined : setTimeout(finish, Math.max(timeout, 0), false);
      this.#waiters.add(evaluate);
      evaluate();
    });
  }
}

exports.Monitor = Monitor;
exports.anyOf = anyOf;
exports.sleep = sleep;
