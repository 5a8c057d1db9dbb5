"use strict";
const assert = require("node:assert/strict");
const { it } = require("node:test");
const { z } = require("zod");
const { fakeBinding } = require("../src/client.js");
const { clientOf, fakeNode, temporaryFile } = require("./fake-node.js");

const mainPool = z.object({ maxSize: z.int(), minSize: z.int(), hostNames: z.array(z.string()) });
const schema = z.object({ mainPool, units: z.record(z.string(), z.int()) });

for (const weaker of [10, "unset"]) {
  it(`a field takes the stronger layer over ${weaker}, and a map keeps both keys, also from the cache`, async (t) => {
    const layers = {
      prod: { "main-pool.max-size": 20, "main-pool.host-names[0]": "c", "units.MB": 8 },
      _base: {
        "mainPool.maxSize": weaker,
        "mainPool.min_size": 0,
        "mainPool.minSize": 1,
        "mainPool.hostNames": ["a", "b"],
        "units.Mb": 1,
      },
    };
    const values = Object.entries(layers).flatMap(([layer, entries]) =>
      Object.keys(entries).map((name) => ({ name, path: `orders/${layer}/${name}` })),
    );
    const node = await fakeNode(t, ({ query }) => ({
      headers: { etag: '"1"', "parley-stable": true, "parley-revision": 5 },
      body: query.get("as") === "explain" ? { values } : { ...layers._base, ...layers.prod },
    }));
    const options = { profiles: ["prod"], schema, cacheFile: temporaryFile("cache") };
    const expected = { mainPool: { maxSize: 20, minSize: 1, hostNames: ["c"] }, units: { Mb: 1, MB: 8 } };
    assert.deepEqual((await clientOf(t, [node]).bind("orders", options)).current, expected);
    node.stop();
    assert.deepEqual((await clientOf(t, [node]).bind("orders", { ...options, timeout: 100 })).current, expected);
  });
}

it("a fake binding runs the callback, and keeps its values after a rejection", async () => {
  const seen = [];
  const binding = await fakeBinding({ db: { pool: 20 } }, { onChange: async ({ db }) => seen.push(db.pool) });
  await binding.set({ "db/pool": 30 });
  await assert.rejects(binding.set({}), { code: "rejected" });
  binding.reject("too slow");
  assert.deepEqual([seen, binding.current, binding.rejections], [[20, 30], { db: { pool: 30 } }, ["too slow"]]);
});
