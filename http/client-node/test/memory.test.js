"use strict";
// AbortSignal.any holds its sources weakly, and its result strongly while that has a listener.
const assert = require("node:assert/strict");
const { it } = require("node:test");
const { setFlagsFromString } = require("node:v8");
const { runInNewContext } = require("node:vm");
const { clientOf, eventually, fakeNode, sleep } = require("./fake-node.js");

setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc");

const respond = () => ({
  headers: { etag: '"1"', "parley-stable": true, "parley-revision": 1 },
  body: { id: "9", lease: "9", token: 7 },
});

it("finished work leaves no signal behind in a client that stays open", async (t) => {
  const client = clientOf(t, [await fakeNode(t, respond), await fakeNode(t, respond)]);
  const any = AbortSignal.any;
  const combined = new Set();
  const registry = new FinalizationRegistry((id) => combined.delete(id));
  // A mock of node:test would keep the results alive.
  AbortSignal.any = (sources) => {
    const [signal, id] = [any(sources), Symbol()];
    combined.add(id);
    registry.register(signal, id);
    return signal;
  };
  t.after(() => (AbortSignal.any = any));

  async function work(options) {
    await client.keys.put("a", "1", options);
    await (await client.lock("printer", options)).release();
    await (await client.register("orders", "a:1", options)).close();
    const binding = await client.bind("orders", options);
    assert.ok(combined.size > 0);
    await binding.close();
  }
  const lasting = new AbortController();
  t.after(() => lasting.abort());
  await work({ signal: lasting.signal });
  await eventually(() => (collectGarbage(), combined.size === 0));
});

it("a timeout to which the program has no reference still closes a task", async (t) => {
  const node = await fakeNode(t, respond);
  const client = clientOf(t, [node]);
  await client.register("orders", "a:1", { signal: AbortSignal.timeout(3000) });
  await sleep(0);
  collectGarbage();
  await eventually(() => node.requests.some(({ method }) => method === "DELETE"));
});
