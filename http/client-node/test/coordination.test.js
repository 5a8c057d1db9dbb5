"use strict";
// What the conformance suite cannot provoke on a real cluster.
const assert = require("node:assert/strict");
const { once } = require("node:events");
const { describe, it } = require("node:test");
const { clientOf, eventually, fakeNode, problem } = require("./fake-node.js");

const granted = () => ({ body: { id: "9", token: 7 } });
const count = (node, method) => node.requests.filter((request) => request.method === method).length;
const allowedKinds = (node) => node.requests.map(({ query }) => query.get("allow"));

describe("coordination", { concurrency: true }, () => {
  it("a change carries exact numbers and its options, and reports pending nodes", async (t) => {
    const node = await fakeNode(t, () => ({
      status: 202,
      body: { revision: 8, pending: ["n3"], warnings: [{ message: "two spellings" }] },
    }));
    const options = { ifUnchanged: { prefix: "a", since: 7n }, waitForAll: true, comment: "why" };
    const client = clientOf(t, [node]);
    const commit = await client.config.setClusterWide("a", 2n ** 63n - 1n, options);
    assert.deepEqual(
      [commit, node.requests[0].query.get("applied")],
      [{ revision: 8n, pending: ["n3"], warnings: ["two spellings"] }, "all"],
    );
    assert.match(client.warnings[0], /two spellings/);
    assert.equal(
      String(node.requests[0].body),
      '{"changes":[{"path":"a","value":9223372036854775807}],"comment":"why","unchanged":{"prefixes":["a"],"since":7}}',
    );
  });

  it("no call drops a condition or a deletion", async (t) => {
    const node = await fakeNode(t, () => ({ body: { revision: 8 } }));
    const { config, keys } = clientOf(t, [node]);
    await assert.rejects(keys.put("a", "1", { if_revision: 3 }), /no option if_revision/);
    await assert.rejects(keys.delete("a", { ifUnchanged: { prefix: "a", since: 3 } }), /no option ifUnchanged/);
    await assert.rejects(config.setClusterWide({ a: 1 }, { comment: "why" }, { ifRevision: 3 }), /extra argument/);
    await config.setClusterWide({ a: 1 }, undefined, { ifRevision: 3 });
    await config.delete("a", { delete: ["b"] });
    assert.equal(node.requests[0].headers["if-match"], '"3"');
    assert.equal(String(node.requests[1].body), '{"changes":[{"path":"a","delete":true},{"path":"b","delete":true}]}');
  });

  it("a failed change says who objected, and whether it happened", async (t) => {
    const vetoed = problem(422, "rejected");
    vetoed.body.errors = [{ field: "a", rule: "n2: too large" }];
    const replies = [vetoed, "reset", problem(503, "too-few-votes"), "reset"];
    const node = await fakeNode(t, () => replies.shift() ?? problem(503, "no-quorum"));
    const { config } = clientOf(t, [node], { timeout: 4000 });
    await assert.rejects(config.setClusterWide("a", 1), { message: /a: n2: too large/, outcome: "not-applied" });
    await assert.rejects(config.setClusterWide("a", 1), { code: "too-few-votes", outcome: "not-applied" });
    await assert.rejects(config.setClusterWide("a", 1), { code: "unavailable", outcome: "unknown" });
  });

  it("a doubtful change names its kind, and is not repeated", async (t) => {
    const doubtful = problem(409, "doubtful-change");
    doubtful.body.allow = "odd-path";
    const node = await fakeNode(t, () => doubtful);
    const { config } = clientOf(t, [node]);
    const refusal = { code: "doubtful-change", doubt: "odd-path", outcome: "not-applied" };
    await assert.rejects(config.setClusterWide("a", 1, { allow: [] }), refusal);
    await assert.rejects(config.setClusterWide({ a: 1 }, { allow: ["x", "y&z"] }), refusal);
    await assert.rejects(config.delete("a", { allow: ["x"] }), refusal);
    assert.deepEqual(allowedKinds(node), [null, "x,y&z", "x"]);
  });

  it("an older node gets the change without its kinds, unless it may have happened", async (t) => {
    const older = problem(400, "unknown-parameter");
    const replies = [older, { body: { revision: 8 } }, "reset"];
    const node = await fakeNode(t, () => replies.shift() ?? older);
    const { config } = clientOf(t, [node]);
    assert.equal((await config.setClusterWide("a", 1, { allow: ["x"] })).revision, 8n);
    await assert.rejects(config.setClusterWide("a", 1, { allow: ["x"] }), { doubt: undefined, outcome: "unknown" });
    assert.deepEqual(allowedKinds(node), ["x", null, "x", "x"]);
  });

  it("wrong arguments send nothing", async (t) => {
    const node = await fakeNode(t, granted);
    const client = clientOf(t, [node]);
    for (const value of [undefined, [NaN], new Map()])
      await assert.rejects(client.config.setClusterWide("a", value), TypeError);
    await assert.rejects(client.singleton("..", granted), TypeError);
    await assert.rejects(client.singleton("a"), TypeError);
    await assert.rejects(client.oncePer("a", 3600, granted), RangeError);
    await assert.rejects(client.config.setClusterWide("a", 1, { if_revision: 1 }), /no option if_revision/);
    await assert.rejects(client.config.setClusterWide("a/", 1), TypeError);
    await assert.rejects(client.config.setClusterWide("a", 1, { allow: "odd-path" }), /array of kinds/);
    await assert.rejects(client.register("a", "a:1", { TTL: 3000 }), TypeError);
    await assert.rejects(client.register("a", ""), TypeError);
    assert.deepEqual(node.requests, []);
  });

  it("a singleton campaigns after a failure, and resigns only when its function has settled", async (t) => {
    const node = await fakeNode(t, granted);
    const client = clientOf(t, [node]);
    const resignations = [];
    let terms = 0;
    const run = async ({ signal }) => {
      if (++terms === 1) throw new Error("no database");
      await once(signal, "abort");
      const renewals = count(node, "POST");
      await eventually(() => count(node, "POST") > renewals);
      resignations.push(count(node, "DELETE"));
    };
    await client.singleton("indexer", run, { ttl: 8000 });
    await eventually(() => terms === 2);
    await client.close();
    assert.deepEqual([resignations, count(node, "DELETE")], [[1], 2]);
    assert.match(client.warnings[0], /indexer has failed: no database/);
  });

  it("closing gives up on a function that does not stop", async (t) => {
    const node = await fakeNode(t, granted);
    let isRunning = false;
    const task = await clientOf(t, [node]).singleton("indexer", () => new Promise(() => (isRunning = true)), {
      ttl: 3000,
    });
    await eventually(() => isRunning);
    await task.close();
    assert.equal(count(node, "DELETE"), 1);
  });

  for (const isOwn of [true, false]) {
    it(`a claim without a response ${isOwn ? "runs the job if it" : "skips the job if another"} was stored`, async (t) => {
      let record;
      let reads = 0;
      const fences = {};
      const node = await fakeNode(t, ({ method, url, headers, body }) => {
        if (!url.startsWith("/v1/kv/")) return granted();
        if (method === "PUT") {
          record = { ...JSON.parse(body), ...(!isOwn && { claim: "another" }) };
          fences[record.state] = headers["parley-fence"];
          return record.state === "running" ? "reset" : granted();
        }
        if (record) reads++;
        return {
          status: record ? 200 : 404,
          headers: { etag: '"5"', date: "Thu, 01 Jan 2015 10:59:59 GMT" },
          body: record,
        };
      });
      const runs = [];
      const task = await clientOf(t, [node], { timeout: 3000 }).oncePer("report", 3_600_000, (start) =>
        runs.push(start),
      );
      await eventually(() => reads >= 3);
      await task.close();
      assert.deepEqual(runs, isOwn ? [new Date("2015-01-01T10:00Z")] : []);
      assert.deepEqual(fences, { running: "election/report:7", ...(isOwn && { done: undefined }) });
    });
  }
});
