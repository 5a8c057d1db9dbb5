"use strict";
const { isMainThread } = process.getBuiltinModule("node:worker_threads");

/**
 * Finds out how the process ends, without changing its exit code or what it prints.
 *
 * @typedef {{isOrderly?: boolean, exitCode?: number, uncaught?: {thrown: unknown}}} Ending
 *
 * @typedef {object} Reporter
 * @property {() => Promise<void>} beforeSignal reports an orderly ending
 * @property {(ending: Ending, timeout: number) => void} atExit must be synchronous
 */

/** @type {NodeJS.Signals[]} */
const STOP_SIGNALS = ["SIGTERM", "SIGINT"];
const ORDERLY_CODES = [0, 130, 143];
/** How long the reports may delay the ending. */
const REPORT_TIMEOUT = 3000;
/** A program that is still running this long after a signal has ignored it. */
const STOP_PERIOD = 60_000;
/** Marks the listeners of every copy of this library, so that none is taken for the program's. */
const OBSERVER = Symbol.for("parley.observer");

/** @type {Map<Reporter, "open" | "closed">} */
const reporters = new Map();
let signalledAt = -Infinity;
/** A handler from `prependOnceListener` is already gone when the library's listener runs. */
let hasJustLostHandler = false;
/** @type {Ending["uncaught"]} */
let uncaught;

const isStopRequested = () => performance.now() - signalledAt < STOP_PERIOD;

/**
 * A listener keeps a signal from ending a process whose event loop is blocked, so a binding subscribes only during
 * roll-outs. A closed binding no longer keeps the loop alive, and is told only of the exit.
 *
 * @type {(reporter: Reporter, state: "open" | "closed" | undefined) => void}
 */
function subscribe(reporter, state) {
  if (state) {
    reporters.set(reporter, state);
    updateListeners();
  } else {
    reporters.delete(reporter);
    // Node.js drops a pending signal with its last listener, so the event loop must poll once more.
    setImmediate(setImmediate, updateListeners);
  }
}

function updateListeners() {
  const wantsSignals = isMainThread && [...reporters.values()].includes("open");
  listen("exit", onExit, reporters.size > 0);
  listen("uncaughtExceptionMonitor", onUncaught, reporters.size > 0);
  listen("removeListener", onListenerRemoved, wantsSignals);
  for (const signal of STOP_SIGNALS) listen(signal, onSignal, wantsSignals);
}

/** @type {(event: string, listener: (...args: any[]) => void, isWanted: boolean) => void} */
function listen(event, listener, isWanted) {
  /** @type {NodeJS.EventEmitter} */
  const emitter = process;
  if (!isWanted) emitter.removeListener(event, listener);
  else if (!emitter.listeners(event).includes(listener)) emitter.prependListener(event, listener);
}

/** Removes itself first, because packages such as signal-exit end the process only if theirs is the only listener. */
function onSignal(/** @type {NodeJS.Signals} */ signal, /** @type {number | undefined} */ number) {
  signalledAt = performance.now();
  // The program's own `process.emit` passes no number, and has no default action.
  if (number === undefined) return;
  listen(signal, onSignal, false);
  const isHandled = hasJustLostHandler || process.listeners(signal).some((listener) => !(OBSERVER in listener));
  // The first process of a container ignores a signal that it does not handle.
  if (isHandled || process.pid === 1) return;
  const raise = () => {
    listen(signal, onSignal, false);
    process.kill(process.pid, signal);
  };
  setTimeout(raise, REPORT_TIMEOUT);
  void Promise.allSettled([...reporters.keys()].map((reporter) => reporter.beforeSignal())).then(raise);
}
Object.assign(onSignal, { [OBSERVER]: true });

/** A handler that removes itself may be about to raise the signal again. */
function onListenerRemoved(/** @type {NodeJS.Signals} */ event, /** @type {Function} */ listener) {
  if (!STOP_SIGNALS.includes(event) || OBSERVER in listener) return;
  hasJustLostHandler = true;
  process.nextTick(() => (hasJustLostHandler = false));
  if (process.listenerCount(event) === 0) listen(event, onSignal, true);
}

/** @param {unknown} thrown */
function onUncaught(thrown) {
  uncaught = { thrown };
  // The program may handle the exception and go on.
  setTimeout(() => (uncaught = undefined), REPORT_TIMEOUT).unref();
}

/** @param {number} exitCode */
function onExit(exitCode) {
  // After an uncaught exception, a worker of pm2's cluster mode exits with 0.
  const isOrderly = isStopRequested() || (!uncaught && ORDERLY_CODES.includes(Number(exitCode)));
  const deadline = performance.now() + REPORT_TIMEOUT;
  for (const reporter of reporters.keys()) {
    reporter.atExit(isOrderly ? { isOrderly } : { exitCode, uncaught }, deadline - performance.now());
  }
}

exports.isStopRequested = isStopRequested;
exports.subscribe = subscribe;
