"use strict";
// The library takes Node.js's modules from here, because a bundle in the ES module format cannot `require` them.

const required = () => ({
  // Loading this module reads variables that the program may not have set yet.
  get cluster() {
    return require("node:cluster");
  },
  crypto: require("node:crypto"),
  events: require("node:events"),
  fs: require("node:fs"),
  http: require("node:http"),
  https: require("node:https"),
  os: require("node:os"),
  path: require("node:path"),
  timers: require("node:timers/promises"),
  workerThreads: require("node:worker_threads"),
});

/** @returns {ReturnType<typeof required>} */
function load() {
  try {
    return required();
  } catch {
    // @ts-expect-error: only a bundle gets here, and the bundler has inlined this ES module.
    return require("./builtins.mjs");
  }
}

module.exports = load();
