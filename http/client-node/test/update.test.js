"use strict";
const assert = require("node:assert/strict");
const { describe, it } = require("node:test");
const { clientOf, fakeNode, problem } = require("./fake-node.js");

const written = { headers: { "parley-revision": 9 } };
const stored = (revision, lease) => ({
  headers: { etag: `"${revision}"`, "parley-lease": lease, "content-type": "text/csv" },
  body: `v${revision}`,
});
const conflict = problem(412, "precondition-failed");

describe("an update", { concurrency: true }, () => {
  it("starts again after a conflict or the end of the key's lease", async (t) => {
    const replies = [
      stored(1, 5),
      conflict,
      stored(2, 6),
      problem(409, "lease-not-found"),
      problem(404, "no-such-key"),
    ];
    const node = await fakeNode(t, () => replies.shift() ?? written);
    const entry = await clientOf(t, [node]).keys.update("a", async (value) => `${value}+`);
    assert.deepEqual([entry.value, entry.revision], ["undefined+", 9n]);
    const writes = node.requests.filter(({ method }) => method === "PUT");
    assert.deepEqual(
      writes.map(({ headers }) => headers["content-type"]),
      ["text/csv", "text/csv", "text/plain; charset=utf-8"],
    );
    assert.deepEqual(
      writes.map(({ body, query, headers }) => [
        `${body}`,
        query.get("lease"),
        headers["if-match"] ?? headers["if-none-match"],
      ]),
      [
        ["v1+", "5", '"1"'],
        ["v2+", "6", '"2"'],
        ["undefined+", null, "*"],
      ],
    );
  });

  for (const [reply, failure, isRepeated] of [
    ["reset", { outcome: "unknown" }, false],
    [problem(409, "fenced"), { code: "fenced" }, false],
    [conflict, { code: "precondition-failed", outcome: "not-applied" }, true],
  ]) {
    it(`fails with ${Object.values(failure)[0]} by the client's timeout`, async (t) => {
      const node = await fakeNode(t, ({ method }) => (method === "GET" ? stored(1, 5) : reply));
      let calls = 0;
      await assert.rejects(
        clientOf(t, [node], { timeout: 3000 }).keys.update("a", () => `${++calls}`),
        failure,
      );
      assert.equal(calls > 1, isRepeated);
    });
  }

  it("writes nothing if the function fails or returns nothing", async (t) => {
    const node = await fakeNode(t, () => stored(1, 5));
    const { keys } = clientOf(t, [node]);
    await assert.rejects(keys.update("a", assert.fail), assert.AssertionError);
    await assert.rejects(
      keys.update("a", () => {}),
      /but is undefined/,
    );
    assert.ok(node.requests.every(({ method }) => method === "GET"));
  });
});

it("a transaction carries bytes and exact revisions, and is repeated under one idempotency key", async (t) => {
  const item = '{"key":"b","value_base64":"/w==","mod_revision":9223372036854775807}';
  const replies = [
    "reset",
    { body: `{"succeeded":false,"revision":3,"results":[{"put":{}},{"get":{"item":${item}}},{"get":{}}]}` },
  ];
  const node = await fakeNode(t, () => replies.shift());
  const { succeeded, entries } = await clientOf(t, [node]).keys.transaction({
    when: [{ key: "a", revision: 2n ** 63n - 1n }],
    otherwise: [{ put: "b", value: Uint8Array.of(255) }, { get: "b" }, { get: "c" }],
  });
  assert.deepEqual(
    [succeeded, [...entries[0].bytes], entries[0].revision, entries[1]],
    [false, [255], 2n ** 63n - 1n, undefined],
  );
  assert.match(String(node.requests[1].body), /"mod_revision":9223372036854775807.*"value_base64":"\/w=="/);
  assert.equal(new Set(node.requests.map(({ headers }) => headers["idempotency-key"] ?? Symbol())).size, 1);
});
