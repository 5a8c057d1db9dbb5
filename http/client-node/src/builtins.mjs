// The modules of builtins.js, for a bundle in the ES module format.
export { default as cluster } from "node:cluster";
export { default as crypto } from "node:crypto";
export { default as events } from "node:events";
export { default as fs } from "node:fs";
export { default as http } from "node:http";
export { default as https } from "node:https";
export { default as os } from "node:os";
export { default as path } from "node:path";
export { default as timers } from "node:timers/promises";
export { default as workerThreads } from "node:worker_threads";
