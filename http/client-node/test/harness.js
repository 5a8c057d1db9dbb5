"use strict";
// The tests run on the oldest supported Node.js, whose node:test has neither describe and it nor t.after.
const test = require("node:test");

// That version also lets a file pass if background work fails after its test has ended.
for (const event of ["uncaughtException", "unhandledRejection"]) {
  process.on(event, (error) => {
    console.error(error);
    process.exitCode = 1;
  });
}

let group;

function it(name, body) {
  const run = async () => {
    const hooks = [];
    try {
      await body({ after: (hook) => hooks.push(hook) });
    } finally {
      for (const hook of hooks) await hook();
    }
  };
  if (group) group.push([name, run]);
  else test(name, run);
}

/** The tests of a group run at once, because they mostly wait for timers. */
function describe(name, define) {
  const tests = [];
  group = tests;
  define();
  group = undefined;
  test(name, { concurrency: tests.length }, (t) => Promise.all(tests.map(([title, run]) => t.test(title, run))));
}

module.exports = { describe, it };
