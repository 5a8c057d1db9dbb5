"use strict";
const http = process.getBuiltinModule("node:http");
const https = process.getBuiltinModule("node:https");
const { urlToHttpOptions } = process.getBuiltinModule("node:url");
const { ParleyError } = require("./errors.js");
const { parseObject } = require("./json.js");

const BODY_BYTES_MAX = 64 * 1024 * 1024;
const AGENT_OPTIONS = { keepAlive: true, maxFreeSockets: 16 };

/** A node's complete response. */
class Reply {
  /**
   * @param {import("node:http").IncomingMessage} head
   * @param {Buffer} body
   * @param {number} sentAt by `performance.now()`
   * @param {boolean} isWrite
   */
  constructor(head, body, sentAt, isWrite) {
    this.status = head.statusCode ?? 0;
    this.headers = /** @type {Record<string, string | undefined>} */ (head.headers);
    this.body = body;
    this.sentAt = sentAt;
    this.isWrite = isWrite;
  }

  /** @param {string[]} required the names of fields */
  json(...required) {
    const json = parseObject(this.body.toString());
    return json && required.every((field) => field in json) ? json : this.unreadable();
  }

  /** Also reads an ETag, which has quotes and may have been weakened by a proxy. */
  integer(/** @type {string} */ header) {
    return BigInt(this.headers[header]?.match(/^(?:W\/)?"?(\d+)"?$/)?.[1] ?? this.unreadable());
  }

  /** @returns {never} */
  unreadable() {
    const message = `the response (${this.status}) does not come from a Parley node; check the endpoint`;
    throw new ParleyError("bad-response", message, { inDoubt: this.isWrite });
  }
}

/**
 * @typedef {{method: string, path: string, headers?: Record<string, string>, body?: string | Uint8Array}} Message
 * @typedef {{problem: string, wasSent: boolean, isTls: boolean}} NoReply
 */

/** Sends one request to one node. It uses node:http because fetch takes no private CA, and normalises keys as paths. */
class Transport {
  #http = new http.Agent(AGENT_OPTIONS);
  #https = new https.Agent(AGENT_OPTIONS);

  /**
   * Never rejects.
   *
   * @param {URL} node
   * @param {Message} message
   * @param {import("./settings.js").Credentials} credentials
   * @param {number} timeout for the response to begin, and for each further part of it
   * @param {AbortSignal} signal
   * @returns {Promise<Reply | NoReply>}
   */
  exchange(node, message, credentials, timeout, signal) {
    const { method, body } = message;
    return new Promise((resolve) => {
      const isSecure = node.protocol === "https:";
      const sentAt = performance.now();
      let isConnected = false;
      let wasSent = false;
      /** @type {import("node:http").ClientRequest | undefined} */
      let request;
      const finish = (/** @type {Reply | NoReply} */ result) => {
        clearTimeout(timer);
        signal.removeEventListener("abort", giveUp);
        if (!(result instanceof Reply)) request?.destroy();
        resolve(result);
      };
      const giveUp = () => finish({ problem: "did not respond in time", wasSent, isTls: false });
      const fail = (/** @type {NodeJS.ErrnoException} */ error) => {
        const isTls = isSecure && (!request || isConnected) && !wasSent && error.code !== "ECONNRESET";
        const hint = isTls ? "; check https://, PARLEY_CA_FILE and the client certificate" : "";
        finish({ problem: `failed: ${error.message.trim() || error.code}${hint}`, wasSent, isTls });
      };
      const timer = setTimeout(giveUp, timeout);
      signal.addEventListener("abort", giveUp);
      if (signal.aborted) return giveUp();
      try {
        const agent = isSecure ? this.#https : this.#http;
        request = (isSecure ? https : http).request({ ...requestOptions(node, message, credentials), agent });
      } catch (error) {
        return fail(/** @type {Error} */ (error));
      }
      request.on("error", fail).on("socket", (socket) => {
        if (request?.reusedSocket) return void (wasSent = true);
        socket.once("connect", () => (isConnected = true));
        socket.once(isSecure ? "secureConnect" : "connect", () => (wasSent = true));
      });
      request.on("response", (response) => {
        /** @type {Buffer[]} */
        const chunks = [];
        let size = 0;
        response.on("error", fail).on("data", (chunk) => {
          timer.refresh();
          chunks.push(chunk);
          size += chunk.length;
          if (size > BODY_BYTES_MAX) fail(new Error("the response is too large"));
        });
        response.on("end", () => finish(new Reply(response, Buffer.concat(chunks), sentAt, method !== "GET")));
      });
      request.end(body);
    });
  }

  close() {
    this.#http.destroy();
    this.#https.destroy();
  }
}

/**
 * @param {URL} node
 * @param {Message} message
 * @param {import("./settings.js").Credentials} credentials
 */
const requestOptions = (node, { method, path, headers }, { token, tls }) => ({
  ...urlToHttpOptions(node),
  method,
  path: node.pathname.replace(/\/+$/, "") + path,
  headers: { ...headers, ...(token && { Authorization: `Bearer ${token}` }) },
  ...(node.protocol === "https:" && tls),
});

exports.Reply = Reply;
exports.Transport = Transport;
exports.requestOptions = requestOptions;
