"use strict";
const assert = require("node:assert/strict");
const { once } = require("node:events");
const fs = require("node:fs");
const http = require("node:http");
const https = require("node:https");
const os = require("node:os");
const path = require("node:path");
const { setTimeout: sleep } = require("node:timers/promises");
const { Client } = require("../src/client.js");

for (const variable of Object.keys(process.env)) if (variable.startsWith("PARLEY_")) delete process.env[variable];

/** Starts a server whose `handle` returns `{status, headers, body}`, "reset", or nothing to stay silent. */
async function fakeNode(t, handle, tls) {
  const node = { handle, requests: [], isReady: true };
  const server = (tls ? https : http).createServer(tls ?? {}, async (incoming, response) => {
    if (incoming.url === "/readyz") return void (node.isReady && response.end());
    const chunks = [];
    await new Promise((resolve) => incoming.on("data", (chunk) => chunks.push(chunk)).on("end", resolve));
    const { method, url, headers } = incoming;
    const request = {
      method,
      url,
      headers,
      query: new URLSearchParams(url.split("?")[1]),
      body: Buffer.concat(chunks),
    };
    node.requests.push(request);
    const reply = await node.handle(request);
    if (reply === "reset") incoming.socket.destroy();
    else if (reply) response.writeHead(reply.status ?? 200, reply.headers).end(encode(reply.body));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  node.url = `${tls ? "https" : "http"}://127.0.0.1:${server.address().port}`;
  node.stop = () => {
    server.close();
    server.closeAllConnections();
  };
  node.hang = () => Object.assign(node, { isReady: false, handle: () => {} });
  t.after(node.stop);
  return node;
}

const encode = (body) => (body?.constructor === Object ? JSON.stringify(body) : body);
const problem = (status, type) => ({ status, body: { type: `urn:parley:problem:${type}`, title: type } });

function clientOf(t, nodes, options) {
  const warnings = [];
  const logger = { warn: (message) => warnings.push(message) };
  const client = new Client({ endpoints: nodes.map((node) => node.url), name: "web-1", logger, ...options });
  t.after(() => client.close());
  return Object.assign(client, { warnings });
}

// A test's own hook would run before the hook that closes its client, which may still be writing a cache.
const directories = [];
process.on("exit", () => directories.forEach((directory) => fs.rmSync(directory, { recursive: true, force: true })));

function temporaryFile(name) {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), "parley-"));
  directories.push(directory);
  return path.join(directory, name);
}

async function eventually(condition, timeout = 15_000) {
  for (const deadline = Date.now() + timeout; !condition(); await sleep(10)) {
    assert.ok(Date.now() < deadline, `timed out waiting for ${condition}`);
  }
}

module.exports = { clientOf, eventually, fakeNode, problem, sleep, temporaryFile };
