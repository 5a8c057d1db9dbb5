"use strict";
const assert = require("node:assert/strict");
const { execFile } = require("node:child_process");
const fs = require("node:fs");
const path = require("node:path");
const { it } = require("node:test");
const { promisify } = require("node:util");
const esbuild = require("esbuild-wasm");
const { fakeNode, temporaryFile } = require("./fake-node.js");

const library = path.dirname(__dirname);

const CONSUMER = `
import { Client, ParleyError } from "parley-client";
import { z } from "zod";

export async function use(parley: Client, error: unknown) {
  await using own = new Client();
  await using config = await own.bind("orders", { schema: z.object({ pool: z.int() }), onChange: ({ pool }) => pool + 1 });
  // @ts-expect-error: the schema gives the values their type
  const wrong: string = config.current.pool;
  await using task = await parley.instances("orders");
  await using lock = await parley.lock("printer");
  const revision: bigint = await parley.keys.put("a", "1", { lock });
  const total: number = await parley.lock("a", async (lock) => parley.keys.deletePrefix("a/", { lock }), { shared: true });
  await using permits = await parley.semaphore("pool", 3, { permits: 2 });
  await parley.singleton("a", (term) => term.onStop(async () => {}));
  await parley.onSchedule("a", "0 2 * * *", (due) => due.getTime(), { zone: "UTC" });
  await parley.keys.update("a", (value = "0") => value + "1");
  const { entries } = await parley.keys.transaction({ when: [{ key: "a", revision }], then: [{ get: "a" }] });
  // @ts-expect-error: the key may be missing
  entries[0].value;
  // @ts-expect-error: a missing entry has no revision
  await parley.keys.transaction({ when: [{ key: "a", revision: entries[0]?.revision }] });
  using watch = await parley.keys.watch("a", { from: revision });
  for await (const change of watch) if (change.type === "put") change.value;
  return error instanceof ParleyError && error.outcome === "unknown";
}`;

const PROGRAM = `
import { createRequire } from "node:module";
import { Client, ParleyError } from "parley-client";

await using parley = new Client({ endpoints: [process.argv[2]] });
const config = await parley.bind("orders");
console.log(config.current.pool, createRequire(import.meta.url)("parley-client").ParleyError === ParleyError);`;

it("the installed package works with import, require and TypeScript, and lets the process end", async (t) => {
  const cwd = path.dirname(temporaryFile("package.json"));
  const run = (program, ...args) => promisify(execFile)(program, args, { cwd, timeout: 60_000 });
  const files = { "package.json": "{}", "program.mjs": PROGRAM, "consumer.mts": CONSUMER, "consumer.cts": CONSUMER };
  for (const [name, text] of Object.entries(files)) fs.writeFileSync(path.join(cwd, name), text);
  const tarball = (await run(`${library}/build`, cwd)).stdout.trim();
  assert.match(tarball, /^parley-client-[1-9].*\.tgz$/);
  await run("npm", "install", "--offline", "--no-audit", "--no-fund", `./${tarball}`);
  fs.symlinkSync(`${library}/node_modules/zod`, `${cwd}/node_modules/zod`);

  const node = await fakeNode(t, () => ({ headers: { etag: '"1"', "parley-stable": true }, body: { pool: 20 } }));
  assert.equal((await run(process.execPath, "program.mjs", node.url)).stdout, "20 true\n");
  // This target has no Symbol.asyncDispose, so the declarations must bring it along.
  const options = ["--strict", "--noEmit", "--skipLibCheck", "--module", "nodenext", "--target", "es2022"];
  await run(`${library}/node_modules/.bin/tsc`, ...options, "consumer.mts", "consumer.cts");
});

it("a bundle in either module format runs alone, and reports its exit", async (t) => {
  const contents = `import { Client } from "./src/client.js";
    new Client({ endpoints: [process.argv[2]] }).bind("orders").then(() => process.exit(0));`;
  for (const [format, name] of Object.entries({ esm: "bundle.mjs", cjs: "bundle.cjs" })) {
    const outfile = temporaryFile(name);
    await esbuild.build({ stdin: { contents, resolveDir: library }, bundle: true, platform: "node", format, outfile });
    const node = await fakeNode(t, () => ({ headers: { etag: '"1"', "parley-stable": false }, body: { pool: 20 } }));
    await promisify(execFile)(process.execPath, [outfile, node.url], { timeout: 60_000 });
    assert.ok(node.requests.some(({ headers }) => headers["parley-ending"] === "orderly"));
  }
});
