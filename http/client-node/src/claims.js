"use strict";
// The ways to hold a name, and which of them the running code already holds.
const { AsyncLocalStorage } = process.getBuiltinModule("node:async_hooks");
const { ParleyError } = require("./errors.js");

/**
 * Locks, semaphores and elections follow one protocol under different names.
 *
 * @typedef {object} Claim
 * @property {"lock" | "semaphore" | "election"} kind
 * @property {string} name
 * @property {string} path
 * @property {string} fence the fence without its token
 * @property {object} fields what the request says besides its lease and its wait
 * @property {number} permits
 * @property {number} limit how many permits can be held at once
 *
 * @import { Cluster } from "./cluster.js"
 * @typedef {{cluster: Cluster, claim: Claim, lock: {held: boolean}}} Holding
 */

/** @type {import("node:async_hooks").AsyncLocalStorage<Holding[]>} */
const holdings = new AsyncLocalStorage();

/** @type {(cluster: Cluster, name: string, shared?: boolean) => Claim} */
function lockClaim({ settings }, name, shared = false) {
  if (typeof shared !== "boolean") throw new TypeError("shared must be true or false");
  const fields = { owner: settings.name, mode: shared ? "shared" : undefined };
  return { ...named("lock", name), fields, permits: 1, limit: shared ? Infinity : 1 };
}

/** @type {(cluster: Cluster, name: string, limit: number, permits?: number) => Claim} */
function semaphoreClaim({ settings }, name, limit, permits = 1) {
  if (!Number.isInteger(limit) || !Number.isInteger(permits)) {
    throw new TypeError("a semaphore's limit and permits must be whole numbers");
  }
  return { ...named("semaphore", name), fields: { owner: settings.name, limit, permits }, permits, limit };
}

/** @type {(cluster: Cluster, name: string) => Claim} */
function electionClaim({ settings }, name) {
  const fields = { candidate: settings.name, value: settings.name };
  return { ...named("election", name), fields, permits: 1, limit: 1 };
}

/** @type {(kind: Claim["kind"], name: string) => Pick<Claim, "kind" | "name" | "path" | "fence">} */
function named(kind, name) {
  const encoded = encodeName(name);
  return { kind, name, path: `/v1/${kind}s/${encoded}`, fence: kind === "lock" ? encoded : `${kind}/${encoded}` };
}

/** Encodes a name for a path or a fence. The node decides which names are valid. */
function encodeName(/** @type {string} */ name) {
  if (typeof name !== "string" || ["", ".", ".."].includes(name) || !name.isWellFormed()) {
    throw new TypeError('a name must be a well-formed string other than "", "." and ".."');
  }
  return encodeURIComponent(name).replace(/[!'()*~]/g, (mark) => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`);
}

/**
 * Runs a callback, and all that it starts, as the owner of a lock.
 *
 * @type {<T>(holding: Holding, run: () => T) => T}
 */
const asOwner = (holding, run) => holdings.run([...new Set(stillHeld()).add(holding)], run);

/**
 * Starts background work, which waits its turn like any other task.
 *
 * @type {<T>(run: () => T) => T}
 */
const asNewOwner = (run) => holdings.run([], run);

const stillHeld = () => (holdings.getStore() ?? []).filter(({ lock }) => lock.held);

/** @type {(cluster: Cluster, claim: Claim) => void} */
function refuseToWaitForItself(cluster, { kind, name, permits, limit }) {
  const own = stillHeld().flatMap((held) => (held.cluster === cluster && held.claim.name === name ? [held.claim] : []));
  const needed = own.reduce((sum, claim) => sum + claim.permits, permits);
  const obstacle = own.find((claim) => claim.kind !== kind || needed > Math.min(claim.limit, limit));
  if (!obstacle) return;
  const message = `the caller already holds the ${obstacle.kind} ${name}, so it would wait for itself`;
  throw new ParleyError("already-held", message, { heldAs: obstacle.kind });
}

exports.asNewOwner = asNewOwner;
exports.asOwner = asOwner;
exports.electionClaim = electionClaim;
exports.encodeName = encodeName;
exports.lockClaim = lockClaim;
exports.refuseToWaitForItself = refuseToWaitForItself;
exports.semaphoreClaim = semaphoreClaim;
