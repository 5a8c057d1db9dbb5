"use strict";
const assert = require("node:assert/strict");
const { describe, it } = require("node:test");
const { clientOf, eventually, fakeNode, problem } = require("./fake-node.js");

const tooOld = () => problem(404, "not-found");

/** A node whose calendar is due every 100 seconds, and whose clock stands still. */
async function calendarNode(t, record) {
  let revision = 1;
  const node = await fakeNode(t, ({ method, url, query, body }) => {
    if (url.startsWith("/v1/calendar")) {
      const latest = node.now - (node.now % 100);
      const due = query.has("from") && query.get("from") <= latest ? latest : null;
      return node.refuse?.() ?? { body: { now: node.now, due, next: latest + 100 } };
    }
    if (!url.startsWith("/v1/kv/")) return { body: { id: "9", token: 7 } };
    if (method === "GET")
      return node.record ? { headers: { etag: `"${revision}"` }, body: node.record } : { status: 404 };
    node.record = JSON.parse(body);
    revision++;
    return node.record.state === "running" && node.losesClaims ? "reset" : { headers: { "parley-revision": revision } };
  });
  return Object.assign(node, { now: 1099, record });
}

async function schedule(client) {
  const runs = [];
  await client.onSchedule("a", "0 2 * * *", (due) => runs.push(due.getTime() / 1000), { zone: "Europe/Berlin" });
  return runs;
}

describe("a schedule", { concurrency: true }, () => {
  for (const [what, record] of Object.entries({ new: undefined, changed: { start: 500, state: "done", next: 1050 } })) {
    it(`that is ${what} first runs at its next time`, async (t) => {
      const node = await calendarNode(t, record);
      const runs = await schedule(clientOf(t, [node]));
      await eventually(() => node.record?.next === 1100);
      assert.deepEqual([runs, node.record.state], [[], record?.state ?? "scheduled"]);
      node.now = 1100;
      await eventually(() => node.record.next === 1200 && node.record.state === "done");
      assert.deepEqual(runs, [1100]);
    });
  }

  it("runs the latest missed time, even if its claim gets no response", async (t) => {
    const node = await calendarNode(t, { start: 500, state: "running", next: 600 });
    node.losesClaims = true;
    const runs = await schedule(clientOf(t, [node], { timeout: 2000 }));
    await eventually(() => node.record.state === "done");
    assert.deepEqual([runs, node.record.previous], [[1000], "failed"]);
  });

  it("fails if all nodes are too old, but uses a newer one, and later waits for it", async (t) => {
    const old = [await fakeNode(t, tooOld), await fakeNode(t, tooOld)];
    await assert.rejects(schedule(clientOf(t, old)), { code: "bad-response", message: /nodes are too old/ });
    assert.deepEqual([old[0].requests.length, old[1].requests.length], [1, 1]);

    const node = await calendarNode(t);
    const older = await fakeNode(t, (request) => (request.url.includes("calendar") ? tooOld() : node.handle(request)));
    const client = clientOf(t, [older, node]);
    const runs = await schedule(client);
    await eventually(() => node.record);
    let refusals = 3;
    Object.assign(node, { now: 1100, refuse: () => (refusals-- > 0 ? tooOld() : undefined) });
    await eventually(() => runs.length > 0);
    assert.deepEqual(client.warnings, []);
  });
});
