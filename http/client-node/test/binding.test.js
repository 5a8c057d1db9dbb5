"use strict";
const assert = require("node:assert/strict");
const fs = require("node:fs");
const { describe, it } = require("node:test");
const { inspect } = require("node:util");
const { z } = require("zod");
const { clientOf, eventually, fakeNode, problem, sleep, temporaryFile } = require("./fake-node.js");

const schema = z.object({ pool: z.int({ error: ({ input }) => `not an integer: ${input}` }) });

/** A node with a stable version and an optional canary version, which it withdraws when that is rejected. */
async function configNode(t, body = { pool: 20 }) {
  let count = 0;
  const version = (body, isStable, missing) => ({
    body,
    headers: { etag: `"${++count}"`, "parley-stable": isStable, ...(missing && { "parley-missing": missing }) },
  });
  const node = await fakeNode(t, async ({ headers }) => {
    const isCurrent = () => (node.canary ?? node.stable).headers.etag === headers["if-none-match"];
    if (headers["parley-verdict"] === "rejected" && isCurrent()) node.canary = undefined;
    for (let i = 0; i < 30 && headers.prefer && isCurrent(); i++) await sleep(10);
    const current = node.canary ?? node.stable;
    return isCurrent() ? { status: 304, headers: current.headers } : current;
  });
  node.set = (body, missing) => Object.assign(node, { stable: version(body, true, missing), canary: undefined });
  node.roll = (body) => (node.canary = version(body, false));
  node.said = (verdict, etag) =>
    node.requests
      .map((request) => request.headers)
      .find((headers) => headers["parley-verdict"] === verdict && (!etag || headers["if-none-match"] === etag));
  return node.set(body);
}

async function bind(t, node, options, clientOptions) {
  const client = clientOf(t, [node], { timeout: 2000, ...clientOptions });
  const seen = [];
  const config = await client.bind("orders", {
    profiles: ["prod"],
    onChange: ({ pool }) => seen.push(pool),
    ...options,
  });
  return { client, config, seen };
}

describe("a binding", { concurrency: true }, () => {
  it("follows changes, reports them, and leaves in order", async (t) => {
    const node = await configNode(t);
    const { client, config, seen } = await bind(t, node, { schema }, { labels: { zone: "a" } });
    assert.equal(node.requests[0].url, "/v1/config-apps/orders?as=tree&secrets=open&profiles=prod");
    assert.equal(node.said("trying")["parley-client"], "web-1,zone=a");
    node.set({ pool: 30 });
    await eventually(() => node.said("healthy", '"2"'));
    node.set({ pool: 30 });
    await eventually(() => node.said("healthy", '"3"'));
    assert.deepEqual([seen, config.current], [[20, 30], { pool: 30 }]);
    node.roll({ pool: 40 });
    await eventually(() => seen.includes(40));
    await client.close();
    assert.equal(node.requests.at(-1).headers["parley-verdict"], "leaving");
  });

  it("keeps its values when the schema or the callback fails, and quotes none", async (t) => {
    const node = await configNode(t);
    const onChange = async ({ pool }) => assert.notEqual(pool, 31337, `cannot open ${pool} connections`);
    const { client, config } = await bind(t, node, { schema, onChange });
    node.roll({ pool: "hunter2" });
    await eventually(() => !node.canary);
    node.roll({ pool: 31337 });
    await eventually(() => !node.canary);
    const reasons = ['"2"', '"3"'].map((etag) => decodeURIComponent(node.said("rejected", etag)["parley-reason"]));
    assert.deepEqual(reasons, ["pool: not an integer: ***", "cannot open *** connections"]);
    assert.equal(node.said("rejected")["parley-running"], '"1"');
    assert.deepEqual(config.current, { pool: 20 });
    assert.doesNotMatch(inspect([client.warnings, config], { showHidden: true }), /hunter2|31337/);
  });

  it("fails at the start with a wrong type, after reporting it", async (t) => {
    const node = await configNode(t, { pool: "hunter2" });
    await assert.rejects(
      bind(t, node, { schema }),
      (error) => error.code === "rejected" && !/hunter2/.test(inspect(error)),
    );
    assert.ok(node.said("rejected"));
  });

  it("starts with the stable values if it rejects those of a roll-out", async (t) => {
    const node = await configNode(t);
    node.roll({ pool: "many" });
    assert.deepEqual((await bind(t, node, { schema })).seen, [20]);
  });

  for (const [how, fail] of Object.entries({
    "returns false": () => false,
    throws: () => Promise.reject(new Error("no")),
    hangs: () => new Promise(() => {}),
  })) {
    it(`never confirms or caches a roll-out, and rejects it, if the health check ${how}`, async (t) => {
      const node = await configNode(t);
      const cacheFile = temporaryFile("cache");
      let checks = 0;
      const { seen } = await bind(t, node, { cacheFile, healthCheck: () => (checks++, fail()) });
      node.roll({ pool: 5000 });
      await eventually(() => checks === 2);
      assert.doesNotMatch(fs.readFileSync(cacheFile, "utf8"), /5000/);
      await eventually(() => seen.length === 3, 30_000);
      assert.deepEqual([seen, checks], [[20, 5000, 20], 3]);
      assert.ok(!node.said("healthy", '"2"'));
    });
  }

  it("checks the program before each confirmation of a roll-out", async (t) => {
    const node = await configNode(t);
    let checks = 0;
    await bind(t, node, { healthCheck: () => void checks++ });
    node.roll({ pool: 30 });
    const confirmations = () =>
      node.requests.filter(
        ({ headers }) => headers["parley-running"] === '"2"' && headers["parley-verdict"] === "healthy",
      );
    await eventually(() => confirmations().length >= 4);
    assert.ok(checks >= 4);
  });

  it("reverts a rejected roll-out during an outage, and reports it afterwards", async (t) => {
    const node = await configNode(t);
    const { config, seen } = await bind(t, node);
    assert.equal(config.reject("nothing to reject"), false);
    node.roll({ pool: 30 });
    await eventually(() => node.said("healthy", '"2"'));
    const { handle } = node;
    node.handle = () => problem(503, "no-leader");
    assert.equal(config.reject("too many timeouts"), true);
    await eventually(() => seen.length === 3);
    assert.deepEqual(config.current, { pool: 20 });
    node.handle = handle;
    await eventually(() => !node.canary);
  });

  it("keeps polling while a callback is slow, and never overlaps callbacks", async (t) => {
    const node = await configNode(t);
    const { promise, release } = gate();
    const calls = [];
    await bind(t, node, { onChange: ({ pool }) => (calls.push(pool), pool === 30 && promise) });
    node.set({ pool: 30 });
    await eventually(() => node.said("trying", '"2"'));
    node.set({ pool: 40 });
    await eventually(() => node.said("trying", '"3"'));
    assert.deepEqual(calls, [20, 30]);
    release();
    await eventually(() => calls.includes(40));
  });

  it("starts from a private cache during an outage, and catches up", async (t) => {
    const node = await configNode(t);
    const cacheFile = temporaryFile("new/cache");
    await (await bind(t, node, { cacheFile })).client.close();
    assert.equal(fs.statSync(cacheFile).mode & 0o777, 0o600);
    const { handle } = node;
    node.hang().set({ pool: 30 });
    await assert.rejects(bind(t, node, { cacheFile, profiles: ["test"] }), { code: "unavailable" });
    const { seen } = await bind(t, node, { cacheFile });
    assert.deepEqual(seen, [20]);
    node.handle = handle;
    await eventually(() => seen.includes(30));
  });

  it("deletes the cache while access is denied, and keeps running", async (t) => {
    const node = await configNode(t);
    const cacheFile = temporaryFile("cache");
    const { config } = await bind(t, node, { cacheFile });
    const { handle } = node;
    node.handle = () => problem(401, "unauthenticated");
    await assert.rejects(bind(t, node, { cacheFile }), { code: "unauthenticated", status: 401 });
    await eventually(() => !fs.existsSync(cacheFile));
    assert.deepEqual(config.current, { pool: 20 });
    await sleep(1500);
    node.handle = handle;
    await eventually(() => fs.existsSync(cacheFile));
  });

  it("keeps its values and its cache when the application vanishes, also across a restart", async (t) => {
    const node = await configNode(t);
    const cacheFile = temporaryFile("cache");
    const { client, seen } = await bind(t, node, { cacheFile });
    node.set({}, "application, profile:prod");
    await eventually(() => node.said("rejected"));
    node.set({ shared: 1 }, "application, profile:prod");
    await eventually(() => node.said("rejected", '"3"'));
    assert.deepEqual(seen, [20]);
    assert.deepEqual(
      client.warnings.filter((warning) => warning.endsWith("has no entries")),
      [
        "parley: the application orders has no entries",
        "parley: the profile prod of the application orders has no entries",
      ],
    );
    assert.deepEqual((await bind(t, node, { cacheFile })).seen, [20]);
  });

  it("accepts the revert of an application's first values", async (t) => {
    const node = (await configNode(t)).set({}, "application");
    const { seen } = await bind(t, node);
    node.roll({ pool: 20 });
    await eventually(() => seen.length === 2);
    node.canary = undefined;
    await eventually(() => seen.length === 3);
  });

  it("takes no values from a node that ignores verdicts", async (t) => {
    const node = await fakeNode(t, () => ({ headers: { etag: '"1"' }, body: { pool: 5000 } }));
    await assert.rejects(bind(t, node), { code: "bad-response", message: /version 1\.5 or newer/ });
  });

  it("is aborted by its signal, at the start and later", async (t) => {
    const node = await configNode(t);
    const stop = new AbortController();
    const onChange = () => (stop.abort(), gate().promise);
    await assert.rejects(bind(t, node, { onChange, signal: stop.signal }), { name: "AbortError" });
    node.requests.length = 0;
    const later = new AbortController();
    await bind(t, node, { signal: later.signal });
    later.abort();
    await eventually(() => node.said("leaving"));
  });

  it("survives a failing logger and an unwritable cache", async (t) => {
    const node = await configNode(t);
    const logger = { warn: () => Promise.reject(new Error("the disk is full")) };
    const { seen } = await bind(t, node, { cacheFile: `${__filename}/cache` }, { logger });
    node.set({ pool: 30 });
    await eventually(() => seen.includes(30));
  });
});

function gate() {
  let release;
  const promise = new Promise((resolve) => (release = resolve));
  return { promise, release };
}
