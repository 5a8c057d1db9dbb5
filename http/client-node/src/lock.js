"use strict";
const { randomUUID } = process.getBuiltinModule("node:crypto");
const { checkEnding } = require("./arguments.js");
const { encodeName, refuseToWaitForItself } = require("./claims.js");
const { ParleyError, hasCode, messageOf } = require("./errors.js");
const { checkDuration } = require("./settings.js");
const { sleep } = require("./signals.js");

const LEASE_ENDED = ["no-such-lease", "lease-not-found", "fenced"];
const ROUND_SECONDS_MAX = 10;
const WAIT_MAX = 300_000;
const RETRY_DELAY = 200;
const NEW_LEASE_AGE = 250;
/** How a node of version 1.5 refuses a name such as `orders/7`. */
const OLD_NAME_RULE = "1 to 128 letters, digits";
const RELEASE_LIMITS = { timeout: 5000, attempt: 2500 };

const checkTtl = (ttl = 15_000) => checkDuration("ttl", ttl, 3000, 86_400_000);

/**
 * @import * as api from "../index.js"
 * @import { Claim } from "./claims.js"
 * @import { Cluster } from "./cluster.js"
 */

/** The lease of a registration, or the one that holds first a place in a lock's queue and then the lock. */
class Lease {
  #cluster;

  /**
   * @param {Cluster} cluster
   * @param {string} id
   * @param {number} ttl
   */
  constructor(cluster, id, ttl) {
    this.#cluster = cluster;
    this.id = id;
    this.ttl = ttl;
  }

  /** @type {(cluster: Cluster, ttl: number, signal: AbortSignal) => Promise<Lease>} */
  static async grant(cluster, ttl, signal) {
    const request = { method: "POST", path: "/v1/leases", body: JSON.stringify({ ttl: `${ttl}ms` }) };
    const reply = await cluster.send({ ...request, headers: { "Idempotency-Key": randomUUID() }, signal });
    return new Lease(cluster, reply.json("id").id, ttl);
  }

  /**
   * Returns the time at which the renewal was sent. The lease lasts for at least its TTL from then on.
   *
   * @param {AbortSignal} signal
   * @param {string} [fence] a grant to verify, because somebody else can release a lock without ending its lease
   */
  async renew(signal, fence) {
    const request = { method: "POST", path: `/v1/leases/${encodeURIComponent(this.id)}:keepalive`, signal };
    // Each attempt is short enough to leave most of the TTL for other nodes.
    const attempt = Math.min(this.ttl / (this.ttl < 6000 ? 4 : 6), 4000);
    return (await this.#cluster.send({ ...request, attempt, headers: fence ? { "Parley-Fence": fence } : {} })).sentAt;
  }

  async revoke() {
    const path = `/v1/leases/${encodeURIComponent(this.id)}`;
    await this.#cluster.send({ method: "DELETE", path, ...RELEASE_LIMITS }).catch((error) => {
      if (!hasCode(error, "aborted", ...LEASE_ENDED))
        this.#cluster.warn(`leaving a lease to expire: ${messageOf(error)}`);
    });
  }
}

/**
 * Waits in short rounds, which any node can serve, so that the place in the queue survives a failover.
 *
 * @type {(cluster: Cluster, claim: Claim, options: api.WaitOptions, signal: AbortSignal) => Promise<Lock>}
 */
async function acquire(cluster, claim, { wait = 0, ttl }, signal) {
  const { kind, name, path } = claim;
  const deadline = performance.now() + checkDuration("wait", wait, 0, Infinity);
  ttl = checkTtl(ttl);
  if (wait > 0) refuseToWaitForItself(cluster, claim);
  const round = Math.max(1, Math.min(Math.floor(ttl / 4000), ROUND_SECONDS_MAX));
  const headers = { Prefer: `respond-async, wait=${round}`, ...exemption(cluster, name) };
  /** @type {Lease | undefined} */
  let lease;
  let requestedAt = 0;
  for (let hasWarned = false; ;) {
    /** @type {string | undefined} */
    let fence;
    try {
      if (!lease) [requestedAt, lease] = [performance.now(), await Lease.grant(cluster, ttl, signal)];
      const left = Math.ceil(Math.min(Math.max(deadline - performance.now(), 0), WAIT_MAX));
      const body = JSON.stringify({ ...claim.fields, lease: lease.id, wait: `${left}ms` });
      const hold = Math.min(left, round * 1000);
      const reply = await cluster.send({ method: "POST", path, headers, body, hold, signal });
      if (reply.status !== 202) {
        const token = BigInt(reply.json("token").token);
        fence = `${claim.fence}:${token}`;
        // The grant may have been made long before its response arrived, unless the whole lease is new.
        const isNew = performance.now() - requestedAt < NEW_LEASE_AGE;
        return new Lock(name, token, fence, lease, isNew ? requestedAt : await lease.renew(signal, fence));
      }
      if (left === 0) {
        const heldAs = reply.json().held_as;
        const how = heldAs && heldAs !== kind ? ` as ${heldAs === "election" ? "an" : "a"} ${heldAs}` : "";
        throw new ParleyError("lock-held", `the ${kind} ${name} is held by another client${how}`, { heldAs });
      }
      await lease.renew(signal);
    } catch (error) {
      // Before a grant, only the fence of this program's process can be refused, and waiting does not bring it back.
      const hasLeaseEnded = hasCode(error, ...LEASE_ENDED) && (fence !== undefined || !hasCode(error, "fenced"));
      if (hasLeaseEnded) lease = undefined;
      if (performance.now() >= deadline || !(hasLeaseEnded || hasCode(error, "unavailable", "lock-held"))) {
        // An abandoned place would be granted the lock, and block the other waiters until its lease expires.
        await lease?.revoke();
        if (hasCode(error, "malformed-path") && messageOf(error).includes(OLD_NAME_RULE)) {
          /** @type {Error} */ (error).message += " The node is too old for other names.";
        }
        throw error;
      }
      if (hasCode(error, "unavailable") && !hasWarned) {
        cluster.warn(`still waiting for the ${kind} ${name}: ${messageOf(error)}`);
        hasWarned = true;
      }
      await sleep(Math.min(RETRY_DELAY, deadline - performance.now()), signal);
    }
  }
}

/**
 * A process of the cluster holds its name, but lets its own program pass.
 *
 * @param {Cluster} cluster
 * @param {string} name
 */
const exemption = ({ settings: { process } }, name) =>
  process?.name === name && { "Parley-Fence": `process/${encodeName(name)}:${process.token}` };

/** @implements {api.Lock} */
class Lock {
  #ending = new AbortController();
  #released = new AbortController();
  #lease;
  #safeUntil = 0;
  /** @type {NodeJS.Timeout | undefined} */
  #expiry;
  /** @type {Promise<void> | undefined} */
  #revocation;

  /**
   * @param {string} name
   * @param {bigint} token
   * @param {string} fence
   * @param {Lease} lease
   * @param {number} renewedAt
   */
  constructor(name, token, fence, lease, renewedAt) {
    this.name = name;
    this.token = token;
    this.fence = fence;
    this.signal = this.#ending.signal;
    this.#lease = lease;
    void this.#keep(renewedAt);
  }

  get held() {
    return !this.signal.aborted && performance.now() < this.#safeUntil;
  }

  async release() {
    checkEnding("lock.release()", arguments);
    this.#released.abort();
    this.#end("lock-released", "was released");
    return (this.#revocation ??= this.#lease.revoke());
  }

  [Symbol.asyncDispose]() {
    return this.release();
  }

  /**
   * Renews the lease of a lost lock one more time, as soon as a node responds. The cluster may have kept the lease
   * through an outage. The holder then has one TTL to stop its work, and cannot block a successor for longer.
   *
   * @param {Lock} lock
   */
  static async renewOnceMore(lock) {
    const { signal } = lock.#released;
    const isOutage = (/** @type {unknown} */ error) => hasCode(error, "unavailable");
    while (await lock.#lease.renew(signal, lock.fence).then(() => false, isOutage)) await sleep(RETRY_DELAY, signal);
  }

  /** @param {number} renewedAt */
  async #keep(renewedAt) {
    const { ttl } = this.#lease;
    do {
      // The last tenth of the TTL lets the holder stop before a successor can start.
      this.#safeUntil = renewedAt + ttl * 0.9;
      clearTimeout(this.#expiry);
      this.#expiry = setTimeout(() => this.#lose("could not be renewed in time"), this.#safeUntil - performance.now());
      await sleep(renewedAt + ttl / 4 - performance.now(), this.signal);
      try {
        renewedAt = await this.#lease.renew(this.signal, this.fence);
      } catch (error) {
        if (hasCode(error, ...LEASE_ENDED)) this.#lose("was released by somebody else, or has expired");
        await sleep(RETRY_DELAY, this.signal);
      }
    } while (this.held);
    this.#lose("could not be renewed in time");
  }

  /** @param {string} why */
  #lose(why) {
    this.#end("lock-lost", why);
  }

  /** @type {(code: string, why: string) => void} */
  #end(code, why) {
    clearTimeout(this.#expiry);
    this.#ending.abort(new ParleyError(code, `the lock ${this.name} ${why}`));
  }
}

exports.LEASE_ENDED = LEASE_ENDED;
exports.Lease = Lease;
exports.Lock = Lock;
exports.acquire = acquire;
exports.checkTtl = checkTtl;
