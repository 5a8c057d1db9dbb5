"use strict";
const { timers } = require("./builtins.js");

/**
 * A controller that also aborts with any of the parents. Aborting it removes its listeners from them, so the caller
 * always aborts it in the end. Node.js 18 lacks AbortSignal.any.
 *
 * @param {...(AbortSignal | undefined)} parents
 */
function childOf(...parents) {
  const child = new AbortController();
  for (const parent of parents) {
    if (!parent || child.signal.aborted) continue;
    const follow = () => child.abort(parent.reason);
    parent.addEventListener("abort", follow);
    child.signal.addEventListener("abort", () => parent.removeEventListener("abort", follow));
    if (parent.aborted) follow();
  }
  return child;
}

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
exports.childOf = childOf;
exports.sleep = sleep;
