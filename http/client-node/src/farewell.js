"use strict";
const { Worker } = process.getBuiltinModule("node:worker_threads");
const { requestOptions } = require("./transport.js");

/** Tries the nodes in turn. The source is a string, because a bundler would leave a separate file behind. */
const SENDER = `
const { requests, timeout, done } = require("node:worker_threads").workerData;
function send(turn) {
  const options = { ...requests[turn % requests.length], signal: AbortSignal.timeout(Math.ceil(timeout / 2)) };
  const request = require(options.protocol === "https:" ? "node:https" : "node:http").get(options, ({ statusCode }) => {
    if (statusCode >= 500 || statusCode === 408 || statusCode === 429) return request.destroy();
    request.removeAllListeners("close");
    Atomics.store(done, 0, 1);
    Atomics.notify(done, 0);
  });
  request.on("error", () => {}).on("close", () => setTimeout(send, 50, turn + 1));
}
send(0);`;

/**
 * Sends a GET from a process that is exiting. Its event loop has stopped, so it blocks while a worker thread sends.
 * Never throws, because that would change the exit code.
 *
 * @param {import("./cluster.js").Cluster} cluster
 * @param {import("./transport.js").Message} message
 * @param {number} timeout
 */
function sendAtExit({ preferredEndpoints, lastCredentials }, message, timeout) {
  try {
    if (timeout <= 0 || !lastCredentials) return;
    const requests = preferredEndpoints.map((node) => requestOptions(node, message, lastCredentials));
    const workerData = { requests, timeout, done: new Int32Array(new SharedArrayBuffer(4)) };
    // The program's own options could preload its modules.
    new Worker(SENDER, { eval: true, workerData, execArgv: [], env: { ...process.env, NODE_OPTIONS: "" } }).unref();
    Atomics.wait(workerData.done, 0, 0, timeout);
  } catch {
    // The cluster treats an instance that says nothing as killed.
  }
}

exports.sendAtExit = sendAtExit;
