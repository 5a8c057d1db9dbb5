"use strict";
const { checkCall, checkOptions } = require("./arguments.js");
const { ParleyError, hasCode } = require("./errors.js");
const { isSection, parseObject, stringify } = require("./json.js");
const { checkPrefix, checkRevision, locate, writeHeaders } = require("./wire.js");

/** Leaves a node five seconds for the vote. */
const ATTEMPT_MAX = 6666;
const CHANGE_OPTIONS = ["ifRevision", "ifUnchanged", "lock", "waitForAll", "comment", "allow", "delete", "signal"];

/** @import * as api from "../index.js" */

/** @implements {api.Config} */
class Config {
  #cluster;

  /** @param {import("./cluster.js").Cluster} cluster */
  constructor(cluster) {
    this.#cluster = cluster;
  }

  /** @type {api.Config["get"]} */
  async get(path, options = {}) {
    checkCall("config.get(path, options)", arguments, ["signal"]);
    const { signal } = options;
    try {
      const reply = await this.#cluster.send({ method: "GET", ...locate(path, "/v1/config/"), signal });
      const { value } = parseObject(`{"value":${reply.body}}`) ?? reply.unreadable();
      return { value, revision: reply.integer("etag") };
    } catch (error) {
      if (hasCode(error, "no-such-path")) return undefined;
      throw error;
    }
  }

  /** @type {(path: string | api.Values, value?: any, options?: api.ChangeOptions) => Promise<api.Commit>} */
  async setClusterWide(path, value, options) {
    if (typeof path === "string") {
      checkCall("config.setClusterWide(path, value, options)", arguments, CHANGE_OPTIONS);
      return this.#release({ [path]: value }, options);
    }
    if (!isSection(path))
      throw new TypeError("pass either a path and a value, or an object with a value for each path");
    const given = [...arguments].filter((argument) => argument !== undefined);
    checkCall("config.setClusterWide(values, options)", given, CHANGE_OPTIONS);
    return this.#release(path, given[1]);
  }

  /** @type {(path: string, options?: api.ChangeOptions & {delete?: readonly string[]}) => Promise<api.Commit>} */
  async delete(path, options) {
    checkCall("config.delete(path, options)", arguments, CHANGE_OPTIONS);
    return this.#release({}, { ...options, delete: [...new Set([path].concat(options?.delete ?? []))] });
  }

  /** @type {(values: api.Values, options?: api.ChangeOptions & {delete?: readonly string[]}) => Promise<api.Commit>} */
  async #release(values, options = {}) {
    const { ifUnchanged, waitForAll, comment, allow = [], signal } = options;
    if (ifUnchanged !== undefined) checkOptions("ifUnchanged", ifUnchanged, ["prefix", "since"]);
    if (!Array.isArray(allow)) throw new TypeError("allow must be an array of kinds");
    const changes = Object.entries(values).map(([path, value]) => {
      if (value === undefined) throw new TypeError(`the value of ${path} is undefined`);
      if (path.endsWith("/")) throw new TypeError(`the path ${path} must end with a name, not with a slash`);
      return { path, value };
    });
    const deletions = (options.delete ?? []).map((path) => ({ path, delete: true }));
    const unchanged = ifUnchanged && {
      prefixes: [checkPrefix(ifUnchanged.prefix)],
      since: checkRevision("since", ifUnchanged.since),
    };
    const reply = await this.#sendAllowing(allow, {
      method: "POST",
      path: `/v1/config-releases?applied=${waitForAll ? "all" : "none"}`,
      headers: writeHeaders(options),
      body: stringify({ changes: [...changes, ...deletions], comment, unchanged }),
      attempt: Math.min(ATTEMPT_MAX, (this.#cluster.settings.timeout * 2) / 3),
      signal,
    });
    const { revision, pending = [], warnings = [] } = reply.json("revision");
    const messages = warnings.map((/** @type {{message: string}} */ { message }) => message);
    for (const message of messages) this.#cluster.warn(`committed revision ${revision} with a warning: ${message}`);
    return { revision: BigInt(revision), pending, warnings: messages };
  }

  /** @param {readonly string[]} kinds @param {import("./cluster.js").Request} request */
  async #sendAllowing(kinds, request) {
    if (kinds.length === 0) return this.#cluster.send(request);
    try {
      return await this.#cluster.send({
        ...request,
        path: `${request.path}&allow=${encodeURIComponent(kinds.join())}`,
      });
    } catch (error) {
      // A node of version 1.5 does not know the parameter, and has none of the newer doubts.
      const isOlder = error instanceof ParleyError && error.code === "unknown-parameter";
      if (isOlder && error.outcome === "not-applied") return this.#cluster.send(request);
      throw error;
    }
  }
}

exports.Config = Config;
