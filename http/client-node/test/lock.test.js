"use strict";
const assert = require("node:assert/strict");
const { describe, it } = require("node:test");
const { clientOf, eventually, fakeNode, problem, sleep } = require("./fake-node.js");

const TOKEN = 2n ** 63n - 1n;
const granted = { status: 201, body: `{"token":${TOKEN}}` };
const queued = () => sleep(100, { status: 202, body: {} });

async function lockNode(t) {
  let leases = 0;
  const node = await fakeNode(t, (request) => {
    if (request.url.startsWith("/v1/locks/")) return node.acquire(JSON.parse(request.body));
    if (request.url.includes(":keepalive")) return node.renew(request);
    if (request.method === "POST") return { body: { id: `${++leases}` } };
    node.revoked.push(request.url.match(/\d+(?=\?)/)[0]);
    return { status: 204 };
  });
  return Object.assign(node, { acquire: () => granted, renew: () => ({}), revoked: [] });
}

describe("a lock", { concurrency: true }, () => {
  it("has an exact token, outlives its TTL, and is released with its client", async (t) => {
    const node = await lockNode(t);
    const client = clientOf(t, [node]);
    const lock = await client.lock("printer", { ttl: 4000 });
    await sleep(4500);
    assert.deepEqual([lock.token, lock.held], [TOKEN, true]);
    await client.close();
    assert.deepEqual([lock.held, lock.signal.reason.code, node.revoked], [false, "lock-released", ["1"]]);
  });

  it("is lost before its lease can expire, counted from the sending of a slow renewal", async (t) => {
    const node = await lockNode(t);
    let expiresAt;
    node.renew = () => {
      expiresAt = performance.now() + 10_000;
      node.hang();
      return sleep(1200, {});
    };
    const lock = await clientOf(t, [node]).lock("printer", { ttl: 10_000 });
    await eventually(() => lock.signal.aborted);
    assert.ok(performance.now() < expiresAt);
    assert.deepEqual([lock.held, lock.signal.reason.code], [false, "lock-lost"]);
  });

  it("is lost at the next renewal when somebody else has released it", async (t) => {
    const node = await lockNode(t);
    const lock = await clientOf(t, [node]).lock("printer", { ttl: 8000 });
    node.renew = ({ headers }) => (headers["parley-fence"] === `printer:${TOKEN}` ? problem(409, "fenced") : {});
    await eventually(() => lock.signal.aborted, 5000);
  });

  it("keeps its place through failures, and queues again if its lease has ended", async (t) => {
    const node = await lockNode(t);
    const replies = [queued(), "reset", queued(), problem(409, "lease-not-found"), granted];
    const leases = [];
    node.acquire = ({ lease }) => (leases.push(lease), replies.shift());
    await (await clientOf(t, [node]).lock("printer", { wait: Infinity })).release();
    assert.deepEqual(leases, ["1", "1", "1", "1", "2"]);
  });

  it("gives up its place when the wait ends or is aborted", async (t) => {
    const node = await lockNode(t);
    const client = clientOf(t, [node]);
    node.acquire = () => problem(409, "lock-held");
    await assert.rejects(client.lock("printer"), { code: "lock-held" });
    const stop = new AbortController();
    node.acquire = () => stop.abort();
    await assert.rejects(client.lock("printer", { wait: 60_000, signal: stop.signal }), { name: "AbortError" });
    assert.deepEqual(node.revoked, ["1", "2"]);
  });
});

it("a lock is not held after the event loop was blocked for its TTL", async (t) => {
  const lock = await clientOf(t, [await lockNode(t)]).lock("printer", { ttl: 3000 });
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2800);
  assert.equal(lock.held, false);
});
