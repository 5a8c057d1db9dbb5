"use strict";
const { existsSync } = require("node:fs");
const { join } = require("node:path");
const { Worker } = require("node:worker_threads");

/**
 * Sends a request from a process that is exiting. Its event loop has stopped, so it blocks while a worker thread sends.
 * Never throws, because that would change the exit code.
 *
 * @param {import("./settings.js").Settings} settings
 * @param {import("./transport.js").Message} message
 * @param {number} timeout
 */
function sendAtExit(settings, message, timeout) {
  try {
    // A bundler may have left the file out.
    const file = join(__dirname, "farewell-worker.js");
    if (timeout <= 0 || !existsSync(file)) return;
    const done = new Int32Array(new SharedArrayBuffer(4));
    const workerData = { settings: { ...settings, endpoints: settings.endpoints.map(String) }, message, timeout, done };
    // The program's own options could preload its modules.
    new Worker(file, { workerData, execArgv: [], env: { ...process.env, NODE_OPTIONS: "" } }).unref();
    Atomics.wait(done, 0, 0, timeout);
  } catch {
    // The cluster treats an instance that says nothing as killed.
  }
}

module.exports = { sendAtExit };
