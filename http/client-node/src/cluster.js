"use strict";
const { ParleyError, aborted, messageOf } = require("./errors.js");
const { parseObject } = require("./json.js");
const { readCredentials } = require("./settings.js");
const { anyOf, sleep } = require("./signals.js");
const { Reply, Transport } = require("./transport.js");

const ATTEMPT_MAX = 4000;
const SUSPECT_AFTER = 1000;
const PROBE_INTERVAL = 5000;
/** These refusals are decided together with the idempotency key, so they prove that no earlier attempt succeeded. */
const FINAL_REFUSALS = [404, 409, 412, 428];

/**
 * @typedef {object} Limits
 * @property {number} [timeout] for all attempts together, on top of `hold`
 * @property {number} [attempt] for one attempt, on top of `hold`
 * @property {number} [hold] how long a node may hold the request on purpose
 * @property {number} [quiet] how long a node may be quiet before it is under suspicion; by default, `hold`
 * @property {Record<string, string>} [retryHeaders] for later attempts, if the first says something that does not stay true
 * @property {number} [accepts] a status other than 2xx that counts as a response; by default, 304
 * @property {"fail" | "retry"} [ifTooOld] for a route that older nodes lack: what to do once all nodes have been tried
 * @property {AbortSignal} [signal]
 * @typedef {import("./transport.js").Message & Limits} Request
 * @typedef {import("./settings.js").Credentials} Credentials
 */

/** Sends each request to the node that served last, and moves on by the rules of docs/reference/failover.md. */
class Cluster {
  #transport = new Transport();
  #closing = new AbortController();
  #current = 0;
  #logger;
  /** @type {Credentials | undefined} For a process that is exiting, and so cannot wait for its files. */
  lastCredentials;

  /**
   * @param {import("./settings.js").Settings} settings
   * @param {{warn(message: string): unknown}} logger
   */
  constructor(settings, logger) {
    this.settings = settings;
    this.#logger = logger;
    this.closed = this.#closing.signal;
    // A silent node is noticed only after a poll's time is up, so polls are shorter if another node could take over.
    this.longPoll = settings.endpoints.length > 1 ? 10_000 : 30_000;
  }

  /** All nodes, beginning with the one that served last. */
  get preferredEndpoints() {
    return [...this.settings.endpoints.slice(this.#current), ...this.settings.endpoints.slice(0, this.#current)];
  }

  /** A failing logger must not stop a background task. */
  warn(/** @type {string} */ message) {
    new Promise((resolve) => resolve(this.#logger.warn(`parley: ${message}`))).catch(() => {});
  }

  close() {
    this.#closing.abort(new Error("the client is closed"));
    this.#transport.close();
  }

  /**
   * Returns a successful response. The request must be safe to repeat.
   *
   * @param {Request} request
   */
  async send(request) {
    const { hold = 0, timeout = this.settings.timeout } = request;
    const attempt = request.attempt ?? Math.min(timeout / 3, ATTEMPT_MAX);
    // The node gives up before the client does, because only the node knows whether a write was applied.
    const nodeTimeout = `${request.path.includes("?") ? "&" : "?"}timeout=${Math.ceil(attempt * 0.75)}ms`;
    const path = request.path + (request.method === "GET" ? "" : nodeTimeout);
    const call = new AbortController();
    const signal = anyOf(this.closed, request.signal, call.signal);
    const expiry = Symbol();
    const timer = setTimeout(() => call.abort(expiry), hold + timeout);
    const { endpoints } = this.settings;
    /** @type {Map<number, {problem: string, isTls: boolean}>} */
    const failures = new Map();
    const causes = () => [...failures].map(([node, { problem }]) => `${endpoints[node].origin} ${problem}`).join("; ");
    let inDoubt = false;
    let hasMetOldNode = false;
    try {
      for (let attempts = 1; !signal.aborted; attempts++) {
        const credentials = await readCredentials(this.settings).catch((error) => {
          throw new ParleyError("bad-credentials", messageOf(error), { inDoubt });
        });
        this.lastCredentials = credentials;
        const index = this.#current;
        const message = { ...request, path, headers: (attempts > 1 && request.retryHeaders) || request.headers };
        const result = await this.#attempt(index, message, credentials, hold + attempt, signal);
        if (result instanceof Reply) {
          const { status } = result;
          if (status < 300 || status === (request.accepts ?? 304)) return result;
          const { code, summary, ...details } = describe(result);
          // The proposal was aborted for good, and a retry would only get this response again.
          if (code === "too-few-votes") throw new ParleyError(code, summary, { status });
          const isOld = status === 404 && request.ifTooOld !== undefined;
          hasMetOldNode ||= isOld;
          if (status < 500 && status !== 408 && status !== 429 && !isOld) {
            inDoubt &&= !FINAL_REFUSALS.includes(status);
            throw new ParleyError(code, summary, { status, inDoubt, ...details });
          }
          inDoubt ||= result.isWrite && status >= 500 && status !== 503 && status !== 507;
          failures.set(index, { problem: isOld ? "is too old" : `responded with ${summary}`, isTls: false });
        } else {
          inDoubt ||= request.method !== "GET" && result.wasSent;
          if (!signal.aborted || !failures.has(index)) failures.set(index, result);
        }
        // A cancelled request says nothing about its node.
        if (signal.aborted && signal.reason !== expiry) break;
        if (this.#current === index) this.#current = (index + 1) % endpoints.length;
        // Waiting does not fix a wrong CA.
        if (endpoints.every((_, node) => failures.get(node)?.isTls)) call.abort(expiry);
        if (hasMetOldNode && request.ifTooOld === "fail" && failures.size === endpoints.length) {
          const message = `the nodes are too old for ${request.path.split("?")[0]}; upgrade them: ${causes()}`;
          throw new ParleyError("bad-response", message);
        }
        if (attempts % endpoints.length === 0) await sleep(backoff(attempts / endpoints.length), signal);
      }
      if (signal.reason !== expiry) throw aborted(signal, inDoubt);
      throw new ParleyError("unavailable", `no node could serve the request: ${causes()}`, { inDoubt });
    } finally {
      clearTimeout(timer);
      call.abort();
    }
  }

  /**
   * @param {number} index
   * @param {Request} request
   * @param {Credentials} credentials
   * @param {number} timeout
   * @param {AbortSignal} signal
   */
  async #attempt(index, request, credentials, timeout, signal) {
    const { endpoints } = this.settings;
    const ending = new AbortController();
    const attempt = anyOf(signal, ending.signal);
    const quiet = request.quiet ?? request.hold ?? 0;
    if (endpoints.length > 1) void this.#untilSilent(index, quiet, credentials, attempt).then(() => ending.abort());
    const result = await this.#transport.exchange(endpoints[index], request, credentials, timeout, attempt);
    ending.abort();
    return result;
  }

  /**
   * Resolves when a request should move to another node, or when the signal aborts. A timeout cannot tell a slow
   * request from a silent node. An overdue request moves only if its node is not ready and another one is, so a slow
   * network or a busy client moves nothing.
   *
   * @type {(index: number, quiet: number, credentials: Credentials, signal: AbortSignal) => Promise<void>}
   */
  async #untilSilent(index, quiet, { tls }, signal) {
    const { endpoints } = this.settings;
    const probe = async (/** @type {number} */ node, /** @type {number} */ timeout) => {
      const readyz = { method: "GET", path: "/readyz" };
      const result = await this.#transport.exchange(
        endpoints[node],
        readyz,
        { token: undefined, tls },
        timeout,
        signal,
      );
      if (result instanceof Reply && result.status < 500) return node;
      throw new Error("the node is not ready");
    };
    for (let delay = quiet + SUSPECT_AFTER; await sleep(delay, signal); delay = PROBE_INTERVAL) {
      const ready = await probe(index, SUSPECT_AFTER)
        .catch(() => Promise.any(endpoints.map((_, node) => probe(node, PROBE_INTERVAL))))
        .catch(() => index);
      if (ready !== index) {
        if (this.#current === index) this.#current = ready;
        return;
      }
    }
  }
}

/** @param {number} failures */
const backoff = (failures) => Math.min(50 * 2 ** failures, 1000);

/** @param {Reply} reply an error */
function describe({ status, body }) {
  const problem = parseObject(body.toString()) ?? {};
  const { type, title, detail = "", missing, errors, allow: doubt, held_as: heldAs } = problem;
  const code = typeof type === "string" && type.match(/^urn:parley:problem:(.+)/)?.[1];
  if (!code) return { code: "bad-response", summary: `${status}, which does not come from a Parley node` };
  const violations = Array.isArray(errors) ? errors.map(({ field, rule }) => `${field}: ${rule}`) : [];
  const further = violations.slice(0, 5).filter((violation) => !detail.includes(violation));
  const summary = [`${status} ${title}: ${detail}`, ...further].join(" ");
  return { code, summary, missing, violations, doubt, heldAs };
}

exports.Cluster = Cluster;
