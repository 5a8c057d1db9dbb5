"use strict";
// Endings that are peculiar to Node.js. The conformance suite has those that all languages share.
const assert = require("node:assert/strict");
const { spawn } = require("node:child_process");
const { once } = require("node:events");
const { it } = require("node:test");
const { fakeNode } = require("./fake-node.js");

const TERMINATE = "process.kill(process.pid, 'SIGTERM')";
const EXIT_LATER = "() => setTimeout(process.exit, 1000, 7)";
const LIKE_SIGNAL_EXIT = `process.on("SIGTERM", function handle() {
  if (process.listenerCount("SIGTERM") > 1) return;
  process.off("SIGTERM", handle);
  ${TERMINATE};
})`;

for (const [name, program, status, report, isStable = false] of [
  ["a crash after closing", "await client.close(); throw new Error('no pool')", 1, "rejected"],
  ["a crash inside `await using`", "await using used = client; throw new Error('no pool')", 1, "rejected"],
  ["a crash with code 0", "process.on('uncaughtException', () => process.exit(0)); throw new Error()", 0, "rejected"],
  ["the end of the event loop", "await client.close()", 0, "orderly"],
  ["a handler that exits with 1", `process.once("SIGTERM", () => process.exit(1)); ${TERMINATE}`, 1, "orderly"],
  ["a handler that runs first", `process.prependOnceListener("SIGTERM", ${EXIT_LATER}); ${TERMINATE}`, 7, "orderly"],
  ["a signal that is only emitted", `process.on("SIGINT", ${EXIT_LATER}); process.emit("SIGINT")`, 7, "orderly"],
  ["a handler that acts only if it is alone", `${LIKE_SIGNAL_EXIT}; ${TERMINATE}`, "SIGTERM", "orderly"],
  [
    "a handler that closes and raises the signal again",
    `process.once("SIGTERM", () => client.close().then(() => ${TERMINATE})); ${TERMINATE}`,
    "SIGTERM",
    "orderly",
  ],
  ["a signal to a blocked event loop outside a roll-out", `${TERMINATE}; for (;;);`, "SIGTERM", undefined, true],
]) {
  it(`does not change ${name}`, async (t) => {
    const node = await fakeNode(t, () => ({ headers: { etag: '"1"', "parley-stable": isStable }, body: { size: 30 } }));
    const source = `const { Client } = require(${JSON.stringify(require.resolve("../src/client.js"))});
      const client = new Client({ endpoints: ["${node.url}"] });
      client.bind("orders").then(async () => { ${program} });`;
    const child = spawn(process.execPath, ["-e", source], { stdio: "ignore", timeout: 30_000, killSignal: "SIGKILL" });
    const [code, signal] = await once(child, "exit");
    const reports = node.requests.map(({ headers }) => headers["parley-ending"] ?? headers["parley-verdict"]);
    const reported = ["rejected", "orderly"].find((kind) => reports.includes(kind));
    assert.deepEqual([code ?? signal, reported], [status, report]);
  });
}

it("does not lose a signal that arrives as a roll-out ends", async () => {
  const source = `const { subscribe } = require(${JSON.stringify(require.resolve("../src/ending.js"))});
    const reporter = {};
    subscribe(reporter, "open");
    ${TERMINATE};
    subscribe(reporter, undefined);`;
  assert.deepEqual(await once(spawn(process.execPath, ["-e", source], { stdio: "ignore" }), "exit"), [null, "SIGTERM"]);
});

for (const [name, reply] of Object.entries({ "is silent": undefined, "cannot serve": { status: 503 } })) {
  it(`reports an exit to the next node if its own ${name}`, async (t) => {
    const values = { headers: { etag: '"1"', "parley-stable": false }, body: { size: 30 } };
    const first = await fakeNode(t, ({ headers }) => (headers["parley-ending"] ? reply : values));
    const second = await fakeNode(t, () => values);
    const source = `const { Client } = require(${JSON.stringify(require.resolve("../src/client.js"))});
      new Client({ endpoints: ["${first.url}", "${second.url}"] }).bind("orders").then(() => process.exit(0));`;
    await once(spawn(process.execPath, ["-e", source], { stdio: "ignore", timeout: 30_000 }), "exit");
    assert.ok(second.requests.some(({ headers }) => headers["parley-ending"] === "orderly"));
  });
}
