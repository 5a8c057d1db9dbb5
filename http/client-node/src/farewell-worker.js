"use strict";
// The thread that farewell.js starts.
const { workerData } = require("node:worker_threads");
const { Cluster } = require("./cluster.js");

const { settings, message, timeout, done } = workerData;
const endpoints = settings.endpoints.map((/** @type {string} */ url) => new URL(url));
const finish = () => {
  Atomics.store(done, 0, 1);
  Atomics.notify(done, 0);
};
new Cluster({ ...settings, endpoints }, { warn() {} })
  .send({ ...message, timeout, attempt: timeout / 2 })
  .then(finish, finish);
