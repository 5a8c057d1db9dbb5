"use strict";
const assert = require("node:assert/strict");
const { describe, it } = require("node:test");
const { clientOf, eventually, fakeNode, problem, sleep } = require("./fake-node.js");

/** The node grants every campaign, and refuses the mark of a returned function as version 1.5 does. */
async function setUp(t) {
  const events = [];
  const node = await fakeNode(t, ({ method, url }) => {
    if (url.includes("/returned")) return (events.push("marked"), problem(404, "not-found"));
    if (method === "DELETE") events.push("resigned");
    if (url.includes(":keepalive") && node.isDeposed) return ((node.isDeposed = false), problem(409, "fenced"));
    return { body: { id: "9", token: 7 } };
  });
  return { node, client: clientOf(t, [node]), events };
}

describe("a term", { concurrency: true }, () => {
  it("outlasts its function, and ends after its stop callbacks, last first", async (t) => {
    const { client, events } = await setUp(t);
    const task = await client.singleton("a", (term) => {
      events.push("began");
      term.onStop(() => events.push(`first, held: ${term.held}`));
      term.onStop(() => assert.fail("stuck"));
      term.onStop(() => sleep(100).then(() => events.push("last")));
    });
    await eventually(() => events.includes("marked"));
    await sleep(1500);
    await task.close();
    assert.deepEqual(events, ["began", "marked", "last", "first, held: true", "resigned"]);
    assert.equal(client.warnings.length, 2);
    assert.match(client.warnings.join(), /function has returned.*stop callback that failed: stuck/);
  });

  it("stops its work when it is lost, and the return is logged only once", async (t) => {
    const { node, client, events } = await setUp(t);
    await client.singleton("a", (term) => term.onStop(() => events.push("stopped")), { ttl: 8000 });
    node.isDeposed = true;
    await eventually(() => events.length === 4);
    assert.deepEqual(events, ["marked", "stopped", "resigned", "marked"]);
    assert.equal(client.warnings.filter((warning) => warning.includes("returned")).length, 1);
  });

  for (const [how, end] of Object.entries({ fails: () => assert.fail(), resigns: (term) => term.release() })) {
    it(`stops its work before the instance campaigns again, if the function ${how}`, async (t) => {
      const { client, events } = await setUp(t);
      await client.singleton("a", async (term) => {
        events.push("began");
        term.onStop(() => sleep(50).then(() => events.push("stopped")));
        await end(term);
      });
      await eventually(() => events.length >= 4);
      assert.deepEqual(events.slice(0, 4), ["began", "stopped", "resigned", "began"]);
      assert.doesNotMatch(client.warnings.join(), /returned/);
    });
  }

  it("does not let a stop callback that resigns wait for itself", async (t) => {
    const { client, events } = await setUp(t);
    const task = await client.singleton("a", (term) => {
      term.onStop(() => sleep(50).then(() => events.push("stopped")));
      term.onStop(() => term.release());
    });
    await eventually(() => events.includes("marked"));
    await task.close();
    assert.deepEqual(events, ["marked", "stopped", "resigned"]);
    assert.doesNotMatch(client.warnings.join(), /has not stopped/);
  });

  it("runs a late callback at once, and waits for it", async (t) => {
    const { client, events } = await setUp(t);
    const task = await client.singleton("a", (term) => {
      void task.close();
      term.onStop(() => (events.push("stopping"), sleep(100).then(() => events.push("stopped"))));
      events.push("registered");
    });
    await eventually(() => events.includes("resigned"));
    assert.deepEqual(events, ["stopping", "registered", "stopped", "resigned"]);
  });

  it("is given up after a TTL if a callback hangs, but no further term begins beside it", async (t) => {
    const { client, events } = await setUp(t);
    const stuck = Promise.withResolvers();
    const run = (term) => {
      events.push("began");
      term.onStop(() => stuck.promise);
      return term.release();
    };
    await client.singleton("a", run, { ttl: 3000 });
    await eventually(() => events.includes("resigned"));
    await sleep(1500);
    assert.deepEqual(events, ["began", "resigned"]);
    assert.match(client.warnings.join(), /has not stopped after 3 s/);
    stuck.resolve();
    await eventually(() => events[2] === "began");
  });
});
