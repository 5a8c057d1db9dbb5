"use strict";
const assert = require("node:assert/strict");
const { describe, it } = require("node:test");
const { fakeBinding } = require("../src/client.js");
const { clientOf, fakeNode, sleep } = require("./fake-node.js");

/** Grants everything, and is slow to revoke a lease, so that a disposal which does not wait is noticed. */
async function setUp(t) {
  const ends = [];
  const node = await fakeNode(t, async ({ method, headers }) => {
    if (method === "DELETE") ends.push(await sleep(50, "revoked"));
    if (headers["parley-verdict"] === "leaving") ends.push(await sleep(50, "left"));
    return {
      headers: { etag: '"1"', "parley-stable": false },
      body: { id: "9", lease: "9", token: 7, revision: 1, next: 2, items: [], events: [{ type: "delete", key: "k" }] },
    };
  });
  return { client: clientOf(t, [node]), ends };
}

describe("await using", { concurrency: true }, () => {
  for (const [name, open, end] of [
    ["a lock", (client) => client.lock("printer"), "revoked"],
    ["a client with a lock", (client) => client.lock("printer").then(() => client), "revoked"],
    ["a task", (client) => client.register("orders", "a:1"), "revoked"],
    ["a binding", (client) => client.bind("orders"), "left"],
  ]) {
    it(`waits for the end of ${name}, and passes an exception on`, async (t) => {
      const { client, ends } = await setUp(t);
      const failure = new Error("out of paper");
      async function use() {
        await using handle = await open(client);
        assert.deepEqual([typeof handle, ends], ["object", []]);
        throw failure;
      }
      await assert.rejects(use, (error) => error === failure);
      assert.deepEqual(ends, [end]);
    });
  }

  it("does not release a lock twice", async (t) => {
    const { client, ends } = await setUp(t);
    {
      await using lock = await client.lock("printer");
      await lock.release();
    }
    assert.deepEqual(ends, ["revoked"]);
  });

  it("resigns from a term", async (t) => {
    const { client } = await setUp(t);
    const { promise, resolve } = Promise.withResolvers();
    async function use(term) {
      await using used = term;
      assert.equal(used.held, true);
    }
    await client.singleton("indexer", (term) => use(term).then(() => resolve(term.held), resolve));
    assert.equal(await promise, false);
  });

  it("ends the loop over a watch", async (t) => {
    const { client } = await setUp(t);
    let changes;
    {
      await using watch = await client.keys.watch("k");
      changes = watch[Symbol.asyncIterator]();
    }
    assert.equal((await changes.next()).done, true);
  });

  it("takes a list of instances and a fake binding", async (t) => {
    const { client } = await setUp(t);
    await using instances = await client.instances("orders");
    await using config = await fakeBinding({ pool: 20 });
    assert.deepEqual([instances.current, config.current], [[], { pool: 20 }]);
  });
});
