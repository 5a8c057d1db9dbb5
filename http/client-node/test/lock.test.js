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
    if (/^\/v1\/(locks|semaphores|elections)\/[^/]+$/.test(request.url))
      return node.acquire(JSON.parse(request.body), request);
    if (request.url.includes(":keepalive")) return node.renew(request);
    if (request.method === "POST") return node.outage?.() ?? { body: { id: `${++leases}` } };
    if (request.method === "DELETE") node.revoked.push(request.url.match(/\d+(?=\?)/)[0]);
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

  it("is verified if its grant was slow to arrive", async (t) => {
    const node = await lockNode(t);
    node.acquire = () => sleep(300, granted);
    node.renew = () => problem(409, "fenced");
    await assert.rejects(clientOf(t, [node]).lock("printer"), { code: "fenced" });
  });

  it("is awaited through an outage that is longer than the client's timeout", async (t) => {
    const node = await lockNode(t);
    const client = clientOf(t, [node], { timeout: 1000 });
    node.outage = () => (client.warnings.length === 0 ? problem(503, "no-quorum") : undefined);
    assert.equal((await client.lock("printer", { wait: Infinity })).held, true);
    assert.match(client.warnings.join(), /still waiting for the lock printer/);
  });

  it("runs a function, and is released after its result or its failure", async (t) => {
    const node = await lockNode(t);
    const client = clientOf(t, [node]);
    assert.deepEqual(await client.lock("printer", (lock) => sleep(50).then(() => [lock.held, ...node.revoked])), [
      true,
    ]);
    await assert.rejects(client.semaphore("pool", 2, assert.fail), assert.AssertionError);
    assert.deepEqual(node.revoked, ["1", "2"]);
  });

  it("has an encoded name in its path and its fence, and tells how the name is held", async (t) => {
    const node = await lockNode(t);
    const client = clientOf(t, [node]);
    const permits = await client.semaphore("a/7:ü ~*%", 3, { permits: 2 });
    const { url, body } = node.requests[1];
    assert.match(url, /^\/v1\/semaphores\/a%2F7%3A%C3%BC%20%7E%2A%25\?/);
    assert.partialDeepStrictEqual(JSON.parse(body), { limit: 3, permits: 2 });
    assert.deepEqual([permits.name, permits.fence], ["a/7:ü ~*%", `semaphore/a%2F7%3A%C3%BC%20%7E%2A%25:${TOKEN}`]);
    for (const name of ["", ".", "..", "\ud800", 7]) await assert.rejects(client.lock(name), TypeError);
    for (const reply of [problem(409, "lock-held"), { status: 202, body: {} }]) {
      node.acquire = () => ({ ...reply, body: { ...reply.body, held_as: "election" } });
      await assert.rejects(client.lock("a"), { code: "lock-held", heldAs: "election" });
    }
  });

  it("says that a node of version 1.5 is too old for an ordinary name", async (t) => {
    const node = await lockNode(t);
    const refusal = problem(400, "malformed-path");
    refusal.body.detail = "A name must be 1 to 128 letters, digits, dots, dashes and underscores.";
    node.acquire = () => refusal;
    await assert.rejects(clientOf(t, [node]).lock("orders/7"), { code: "malformed-path", message: /too old/ });
  });

  it("carries the fence of its own process, and does not wait once that process has ended", async (t) => {
    const node = await lockNode(t);
    Object.assign(process.env, { PARLEY_PROCESS: "report", PARLEY_TOKEN: "5" });
    const client = clientOf(t, [node]);
    delete process.env.PARLEY_PROCESS;
    node.acquire = (_, { headers }) =>
      headers["parley-fence"] === "process/report:5" ? problem(409, "fenced") : granted;
    await assert.rejects(client.lock("report", { wait: Infinity }), { code: "fenced" });
    assert.deepEqual(node.revoked, ["1"]);
    await client.lock("other");
  });
});

describe("a nested wait", { concurrency: true }, () => {
  const wait = 60_000;
  const nothing = () => {};
  const ways = {
    exclusive: (client, run) => client.lock("a", run, { wait }),
    shared: (client, run) => client.lock("a", run, { wait, shared: true }),
    "one of three": (client, run) => client.semaphore("a", 3, run, { wait }),
    "two of three": (client, run) => client.semaphore("a", 3, run, { wait, permits: 2 }),
  };

  it("fails exactly if it could never end", async (t) => {
    const client = clientOf(t, [await lockNode(t)]);
    const allowed = [];
    for (const outer in ways) {
      for (const inner in ways) {
        await ways[outer](client, () => ways[inner](client, () => allowed.push(`${inner} in ${outer}`))).catch(
          (error) => {
            assert.deepEqual([error.code, error.outcome], ["already-held", "not-applied"]);
            assert.match(error.message, /already holds/);
          },
        );
      }
    }
    const permits = ["one of three in one of three", "two of three in one of three", "one of three in two of three"];
    assert.deepEqual(allowed, ["shared in shared", ...permits]);
  });

  it("fails in a singleton, also below another lock", async (t) => {
    const client = clientOf(t, [await lockNode(t)]);
    const { promise, resolve } = Promise.withResolvers();
    await client.singleton("a", () => client.lock("b", () => ways.shared(client, nothing)).then(resolve, resolve));
    assert.equal((await promise).heldAs, "election");
  });

  it("is left to the node for other tasks, clients and names, without a wait, and after the release", async (t) => {
    const node = await lockNode(t);
    const [client, other] = [clientOf(t, [node]), clientOf(t, [node])];
    const held = Promise.withResolvers();
    const unrelated = held.promise.then(() => ways.exclusive(client, nothing));
    await ways.exclusive(client, async (lock) => {
      held.resolve();
      await unrelated;
      await new Promise((resolve, reject) =>
        client.singleton("b", () => ways.exclusive(client, resolve).catch(reject)),
      );
      await ways.exclusive(other, nothing);
      await client.lock("c", nothing, { wait });
      await client.lock("a", nothing);
      await lock.release();
      await ways.exclusive(client, nothing);
    });
    assert.equal(node.requests.filter(({ url }) => url.startsWith("/v1/locks/a?")).length, 6);
  });
});

it("a lock is not held after the event loop was blocked for its TTL", async (t) => {
  const lock = await clientOf(t, [await lockNode(t)]).lock("printer", { ttl: 3000 });
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2800);
  assert.equal(lock.held, false);
});
