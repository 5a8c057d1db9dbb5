"use strict";
// Service discovery. Each instance has the key services/<service>/<address> under a lease.
const { ParleyError, hasCode, messageOf } = require("./errors.js");
const { followPages, readPages } = require("./keys.js");
const { LEASE_ENDED, Lease, checkTtl } = require("./lock.js");
const { checkFunction, checkName } = require("./settings.js");
const { sleep } = require("./signals.js");
const { TEXT, decodeEntry, locate, writeHeaders } = require("./wire.js");

const GRACE = 10_000;
const PUT_LIMITS = { timeout: 5000, attempt: 4000 };

/**
 * @import { Cluster } from "./cluster.js"
 * @import { Task, Work } from "./task.js"
 */

/** @param {string} service */
const prefixOf = (service) => `services/${checkName("a service's name", service)}/`;

/** @type {(cluster: Cluster, service: string, address: string, ttl?: number) => Work} */
function registration(cluster, service, address, givenTtl) {
  if (typeof address !== "string" || !address) throw new TypeError("an address must be a string such as 10.0.0.7:8080");
  const ttl = checkTtl(givenTtl);
  const key = locate(prefixOf(service) + address);
  /** @type {Lease | undefined} */
  let lease;
  let mayRead = true;

  /** @param {AbortSignal} signal */
  async function renew(signal) {
    await lease?.renew(signal).catch((error) => {
      if (!hasCode(error, ...LEASE_ENDED)) throw error;
      lease = undefined;
    });
    if (!lease || !mayRead) return;
    // A lease outlives the deletion of its key. Only a definite answer counts, and it must not delay a renewal.
    await cluster.send({ method: "GET", ...key, timeout: ttl / 6, attempt: ttl / 6, signal }).catch((error) => {
      mayRead = !(error instanceof ParleyError && error.status === 403);
      if (hasCode(error, "no-such-key")) lease = undefined;
    });
  }

  /** Closing does not abort this request, because only its response names the lease to revoke. */
  async function put() {
    const headers = { ...key.headers, ...writeHeaders({}), "Content-Type": TEXT };
    const path = `${key.path}?ttl=${ttl}ms`;
    const reply = await cluster.send({ method: "PUT", path, headers, body: address, ...PUT_LIMITS });
    return new Lease(cluster, reply.json("lease").lease, ttl);
  }

  return {
    subject: `the registration with ${service}`,
    async step(task) {
      await renew(task.signal);
      lease ??= await put();
      task.succeeded();
      await sleep(ttl / 3, task.signal);
    },
    // Deleting the key instead could remove the registration of a successor with the same address.
    release: () => lease?.revoke(),
    grace: GRACE,
  };
}

/** @implements {Work} */
class InstanceList {
  grace = GRACE;
  /** @type {string[]} */
  addresses = [];
  /** @type {Map<string, string>} */
  #byKey = new Map();
  /** @type {bigint | undefined} The revision of a listing from which no watch has started yet. */
  #listedAt;
  #cluster;
  #prefix;
  #onChange;

  /**
   * @param {Cluster} cluster
   * @param {string} service
   * @param {(addresses: string[]) => unknown} onChange
   */
  constructor(cluster, service, onChange) {
    checkFunction("the callback", onChange);
    this.subject = `the list of the instances of ${service}`;
    this.#cluster = cluster;
    this.#prefix = prefixOf(service);
    this.#onChange = onChange;
  }

  /** @param {AbortSignal} [signal] */
  async deliverFirst(signal) {
    this.#listedAt = await this.#list(signal);
    this.#update();
    await this.#onChange([...this.addresses]);
  }

  /** A listing serves one watch. Listing again after any failure also recovers from a compaction. */
  async step(/** @type {Task} */ task) {
    const revision = this.#listedAt ?? (await this.#list(task.signal));
    this.#listedAt = undefined;
    task.succeeded();
    const listed = { events: [], next: revision + 1n };
    for await (const { events } of followPages(this.#cluster, this.#prefix, 0n, listed, task.signal)) {
      for (const event of events) {
        if (event.type === "put") this.#byKey.set(event.key, decodeEntry(event).value);
        else this.#byKey.delete(event.key);
      }
      try {
        if (this.#update()) await this.#onChange([...this.addresses]);
      } catch (error) {
        this.#cluster.warn(`the callback for ${this.subject} has failed: ${messageOf(error)}`);
      }
    }
  }

  /** @param {AbortSignal} [signal] */
  async #list(signal) {
    let revision = 0n;
    this.#byKey.clear();
    for await (const page of readPages(this.#cluster, this.#prefix, signal)) {
      for (const item of page.items) this.#byKey.set(item.key, decodeEntry(item).value);
      revision = BigInt(page.revision);
    }
    return revision;
  }

  /** Returns whether the addresses have changed. */
  #update() {
    const previous = this.addresses;
    this.addresses = [...new Set(this.#byKey.values())].sort();
    return JSON.stringify(previous) !== JSON.stringify(this.addresses);
  }
}

exports.InstanceList = InstanceList;
exports.registration = registration;
