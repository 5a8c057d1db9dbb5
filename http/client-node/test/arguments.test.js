"use strict";
const assert = require("node:assert/strict");
const fs = require("node:fs");
const { it } = require("node:test");
const library = require("../src/client.js");
const { clientOf, fakeNode } = require("./fake-node.js");

const nothing = () => {};
const OPTIONS = Symbol("the place of the options");

const grantAll = () => ({
  headers: { etag: '"1"', "parley-stable": true, "parley-revision": 1, "parley-deleted": 1 },
  body: {
    ...{
      id: "9",
      lease: "9",
      token: 7,
      revision: 1,
      deleted: 1,
      succeeded: true,
      start: 2 ** 31,
      now: 1,
      next: 2 ** 31,
    },
    ...{ items: [], events: [], results: [] },
  },
});

/** The right ways to call each function. The search reaches what they return, and what they pass to `run`. */
const rightCalls = (run) => ({
  Client: [[OPTIONS]],
  ParleyError: [["unavailable", "message", OPTIONS]],
  fakeBinding: [[{ a: 1 }, OPTIONS]],
  bind: [["orders", OPTIONS]],
  lock: [
    ["a", OPTIONS],
    ["a", run, OPTIONS],
  ],
  semaphore: [
    ["a", 2, OPTIONS],
    ["a", 2, run, OPTIONS],
  ],
  singleton: [["a", run, OPTIONS]],
  oncePer: [["a", 1000, nothing, OPTIONS]],
  onSchedule: [["a", "0 2 * * *", nothing, OPTIONS]],
  register: [["a", "a:1", OPTIONS]],
  instances: [["a", nothing, OPTIONS]],
  setClusterWide: [
    ["a", 1, OPTIONS],
    [{ a: 1 }, OPTIONS],
  ],
  get: [["a", OPTIONS]],
  put: [["a", "1", OPTIONS]],
  update: [["a", () => "1", OPTIONS]],
  delete: [["a", OPTIONS]],
  deletePrefix: [["a", OPTIONS]],
  transaction: [[{}, OPTIONS]],
  list: [["a", OPTIONS]],
  watch: [["a", OPTIONS]],
  set: [[{ a: 2 }]],
  reject: [["why"]],
  onStop: [[nothing]],
  close: [[]],
  release: [[]],
});

/** The names of an object's own and inherited members, without those that the language or Node.js provides. */
function membersOf(object) {
  const isBuiltIn = object === Object.prototype || object === Error.prototype || object instanceof EventTarget;
  if (isBuiltIn || Symbol.iterator in object || Symbol.toStringTag in object) return [];
  const own = Object.getOwnPropertyNames(object).filter((name) => name !== "constructor");
  return [...own, ...membersOf(Object.getPrototypeOf(object))];
}

it("every public function refuses a misspelt option and an extra argument", async (t) => {
  const node = await fakeNode(t, grantAll);
  process.env.PARLEY_ENDPOINT = node.url;
  t.mock.method(console, "warn", nothing);
  const tried = new Set();
  const term = Promise.withResolvers();
  const calls = rightCalls((given) => "onStop" in given && term.resolve(given));
  const isEnding = (name) => Number(name === "close" || name === "release");

  async function search(object) {
    if (typeof object !== "object" || object === null) return;
    if (object instanceof library.Client) t.after(() => object.close());
    for (const name of membersOf(object).sort((one, other) => isEnding(one) - isEnding(other))) {
      if (typeof object[name] === "function") await tryOut(object, name);
      else await search(object[name]);
    }
  }

  async function tryOut(object, name) {
    assert.ok(calls[name], `add a right call of ${name} to this test`);
    const call = async (...args) => (/^[A-Z]/.test(name) ? new object[name](...args) : object[name](...args));
    for (const right of calls[name]) {
      const withOptions = (options) => right.map((value) => (value === OPTIONS ? options : value));
      const extra = { name: "TypeError", message: /extra argument/ };
      await assert.rejects(call(...withOptions({}), { singal: 1 }), extra, name);
      await assert.rejects(call(...withOptions({}), "extra"), TypeError, name);
      if (right.includes(OPTIONS)) {
        await assert.rejects(
          call(...withOptions({ singal: 1 })),
          { name: "TypeError", message: /no option singal/ },
          name,
        );
      }
      const result = await call(...withOptions({}));
      if (name === "singleton") await search(await term.promise);
      await search(result);
    }
    tried.add(name);
  }

  await search(library);
  const declarations = fs.readFileSync(`${__dirname}/../index.d.ts`, "utf8");
  const declared = declarations.matchAll(/^(?: {2}(?!constructor)|export function )(\w+)[<(]|^export class (\w+)/gm);
  assert.deepEqual(tried, new Set(declared.map(([, method, type]) => method ?? type)));
});

it("a refusal names what was probably meant, and nothing is sent", async (t) => {
  const node = await fakeNode(t, grantAll);
  const client = clientOf(t, [node]);
  const { keys, config } = client;
  const lock = { name: "a", token: 7n, fence: "a:7", held: true };
  for (const [slip, message] of [
    [() => client.bind("a", { env: "prod" }), /did you mean profiles\?/],
    [() => client.bind("a", { profile: "prod" }), /did you mean profiles\?/],
    [() => client.bind("a", "prod"), /needs an object with options/],
    [() => keys.put("a", "1", { term: lock }), /did you mean lock\?/],
    [() => keys.put("a", "1", { term: undefined }), /did you mean lock\?/],
    [() => keys.put("a", "1", { revision: 1 }), /did you mean ifRevision\?/],
    [() => keys.put("a", "1", { if_revison: 1 }), /did you mean ifRevision\?/],
    [() => keys.put("a", "1", Object.create({ fence: lock })), /did you mean lock\?/],
    [() => keys.put("a", "1", { colour: 1 }), /no option colour\. It takes ifRevision, lock, ttl and signal\./],
    [() => keys.put("a", "1", lock), /write \{ lock \}/],
    [() => keys.put("a", "1", { lock: Promise.resolve(lock) }), /must be a lock/],
    [() => keys.put("a", "1", { lock: false }), /must be a lock/],
    [() => keys.put("a", "1", { lock: [] }), /array of locks is empty/],
    [() => keys.put("a", "1", { lock: [lock, undefined] }), /must be a lock/],
    [() => keys.put("a", "1", { ttl: 60 }), /milliseconds/],
    [() => keys.put("a", "1", { ttl: 86_400_001 }), /1000 to 86400000 milliseconds/],
    [() => client.lock("a", function* () {}), /must not be a generator/],
    [() => client.singleton("a", async function* () {}), /must not be a generator/],
    [() => client.oncePer("a", 1000, function* () {}), /must not be a generator/],
    [() => keys.watch("a", { revision: 1 }), /did you mean from\?/],
    [() => keys.get("a", AbortSignal.abort()), /but got AbortSignal/],
    [() => Promise.all(["a"].map(keys.get)), /map and forEach .* arrow function/],
    [() => Promise.all(["a"].map(client.lock)), /map and forEach .* arrow function/],
    [() => client.lock("a", { timeout: 1 }), /did you mean wait\?/],
    [() => client.lock("a", {}, nothing), /extra argument/],
    [() => client.lock("a", { shared: "false" }), /true or false/],
    [() => client.semaphore("a", { limit: 3 }), /limit/],
    [() => client.onSchedule("a", "0 2 * * *", nothing, { timeZone: "UTC" }), /did you mean zone\?/],
    [() => new library.Client({ endpoint: node.url }), /did you mean endpoints\?/],
    [() => config.delete("a", { ifUnchanged: { prefix: "a", revision: 1 } }), /no option revision/],
    [() => config.delete("a", { ifUnchanged: { since: 1 } }), /prefix must be/],
    [() => keys.deletePrefix(""), /must not be empty/],
    [() => keys.transaction({ else: [] }), /did you mean otherwise\?/],
    [() => keys.transaction({ when: [{ key: "a" }] }), /either a revision/],
    [() => keys.transaction({ when: [{ key: "a", revision: 1, value: "1" }] }), /either a revision/],
    [() => keys.transaction({ then: [{ put: "a", value: "1", ttl: 1000 }] }), /no option ttl/],
    [() => keys.transaction({ then: [{ get: "a", delete: "b" }] }), /an operation must be/],
  ]) {
    await assert.rejects(async () => slip(), message);
  }
  for (const empty of [undefined, null]) {
    for (const slip of [
      ...["ifRevision", "lock"].flatMap((name) => [
        keys.put("a", "1", { [name]: empty }),
        keys.delete("a", { [name]: empty }),
      ]),
      ...["ifRevision", "lock", "ifUnchanged"].flatMap((name) => [
        config.setClusterWide("a", 1, { [name]: empty }),
        config.setClusterWide({ a: 1 }, { [name]: empty }),
        config.delete("a", { [name]: empty }),
      ]),
      keys.update("a", String, { lock: empty }),
      keys.deletePrefix("a", { lock: empty }),
      keys.transaction({}, { lock: empty }),
      ...[empty, [empty], [{ key: "a", revision: empty }], [{ key: "a", value: empty }]].map((when) =>
        keys.transaction({ when }),
      ),
    ]) {
      await assert.rejects(slip, TypeError);
    }
  }
  assert.deepEqual(node.requests, []);
});

it("a write carries the fences of several locks", async (t) => {
  const node = await fakeNode(t, grantAll);
  const client = clientOf(t, [node]);
  await client.keys.put("a", "1", { lock: [await client.lock("orders/7"), await client.semaphore("b", 2)] });
  const put = node.requests.find(({ method }) => method === "PUT");
  assert.equal(put.headers["parley-fence"], "orders%2F7:7, semaphore/b:7");
});

it("harmless arguments are accepted", async (t) => {
  const client = clientOf(t, [await fakeNode(t, grantAll)], { timeout: undefined });
  assert.equal(await client.keys.put("a", "1", { signal: undefined, ttl: undefined, ifRevision: 0 }), 1n);
  assert.equal(await client.keys.put("a", "1", undefined, undefined), 1n);
  assert.equal(await client.keys.put("a", "1", new AbortController()), 1n);
  assert.equal(await client.keys.put("a", "1", Object.assign(Object.create(null), { ifRevision: 1n })), 1n);
  const lock = await client.lock("a", { wait: undefined, shared: undefined });
  await lock.release(new Event("abort"));
  await client.close("SIGTERM", 15);
  assert.equal(lock.held, false);
});
