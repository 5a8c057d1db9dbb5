"use strict";
const assert = require("node:assert/strict");
const { it } = require("node:test");
const { Instance } = require("../src/instance.js");
const { parseObject } = require("../src/json.js");
const { resolveSettings } = require("../src/settings.js");
const { nest, reasonFor } = require("../src/values.js");

it("only integers that a number would round become bigints", () => {
  const text = '{"a":[-9007199254740993,9007199254740991],"b":"\\"12345678901234567890","c":0.12345678901234567890}';
  assert.deepEqual(parseObject(text), {
    a: [-9007199254740993n, 9007199254740991],
    b: '"12345678901234567890',
    c: 0.12345678901234568,
  });
  assert.deepEqual(parseObject('{"a":9007199254740992,"b":1e21,"c":9007199254740993.0,"d":"9007199254740993"}'), {
    a: 9007199254740992n,
    b: 1e21,
    c: 9007199254740992,
    d: "9007199254740993",
  });
  for (const wrong of ["<html>", "[]", "null"]) assert.equal(parseObject(wrong), undefined);
});

it("nesting keeps the order that the node has sent", () => {
  const tree = { "rules./login": 1, web: { b: 1, a: 2 }, "rules./**": 2, "db.url": "u", "db.pool": 3, a: 4 };
  assert.equal(
    JSON.stringify(nest(tree)),
    '{"rules":{"/login":1,"/**":2},"web":{"b":1,"a":2},"db":{"url":"u","pool":3},"a":4}',
  );
});

it("the names of properties files are nested, and no value is lost", () => {
  const tree = {
    "db.hosts[1].name": "b",
    "db.hosts[0].name": "a",
    db: { zones: { "a.b": 1 } },
    "log.org.shop": 2,
    "log.org": 1,
    "pages[404]": "x",
  };
  assert.deepEqual(nest(tree), {
    db: { zones: { "a.b": 1 }, hosts: [{ name: "a" }, { name: "b" }] },
    log: { org: 1, "org.shop": 2 },
    "pages[404]": "x",
  });
});

it("a name never reaches a prototype", () => {
  const nested = nest({ "__proto__.a": 1, "constructor.prototype.a": 1 });
  assert.equal(JSON.stringify(nested), '{"__proto__":{"a":1},"constructor":{"prototype":{"a":1}}}');
  assert.equal({}.a, undefined);
});

it("a reason quotes no part of a value, in any case or escaping", () => {
  let seed = 63;
  const random = (bound) => (seed = (seed * 48271) % 2147483647) % bound;
  for (let round = 0; round < 500; round++) {
    const secret = Array.from({ length: 1 + random(30) }, () => 'XYZQ789"\\İ'[random(10)]).join("");
    const start = random(Math.max(secret.length - 4, 1));
    const quote = [secret, secret.slice(start, start + 4).replaceAll("X", "x"), JSON.stringify(secret)][random(3)];
    assert.equal(reasonFor(new Error(`cannot use '${quote}' here`), [{ db: [{ secret }] }]), "cannot use *** here");
  }
});

it("a reason fits into a header, whatever was thrown", () => {
  for (const thrown of [
    undefined,
    Object.create(null),
    Symbol(),
    new Error("\ud800"),
    "😀 ".repeat(5000),
    { issues: [1] },
  ]) {
    assert.ok(encodeURIComponent(reasonFor(thrown, [])).length < 5000);
  }
});

it("values that arrive before a rejection is delivered are ignored", () => {
  const instance = new Instance();
  const [bad, newer] = [{ isStable: false }, { isStable: false }];
  instance.received(instance.next(), bad);
  const inFlight = instance.next();
  instance.rejected(bad, "no");
  assert.equal(instance.isOutdated(inFlight), true);
  assert.equal(instance.received(inFlight, newer), false);
  assert.equal(instance.next().verdict, "rejected");
  assert.equal(instance.received(instance.next(), newer), true);
});

it("options override the variables, and wrong settings are refused", () => {
  const env = { PARLEY_ENDPOINT: "n1:7070, https://n2:7070/parley", PARLEY_CLIENT: "web-1,zone=a,tier=web" };
  const settings = resolveSettings({ labels: { zone: "b" } }, env);
  assert.deepEqual(settings.endpoints.map(String), ["http://n1:7070/", "https://n2:7070/parley"]);
  assert.equal(settings.identity, "web-1,zone=b,tier=web");
  for (const options of [{ endpoints: ["ftp://n1"] }, { endpoints: "n1" }, { name: "a,b" }, { labels: { a: "" } }]) {
    assert.throws(() => resolveSettings(options, {}), TypeError);
  }
  assert.throws(() => resolveSettings({ timeout: 30 }, {}), RangeError);
  assert.throws(
    () => resolveSettings({ endpoints: ["http://ann:hunter2@n1"] }, {}),
    ({ message }) => !/hunter2/.test(message),
  );
});

it("makes https the default scheme if there is a CA file or a certificate", () => {
  const endpoints = ["a:1", "http://b:1"];
  const origins = (options, env) => resolveSettings(options, env).endpoints.map((url) => url.origin);
  assert.deepEqual(origins({ endpoints }, { PARLEY_CA_FILE: "" }), ["http://a:1", "http://b:1"]);
  assert.deepEqual(origins({ endpoints, caFile: "ca.pem" }, {}), ["https://a:1", "http://b:1"]);
  assert.deepEqual(origins({}, { PARLEY_CERTIFICATE_FILE: "client.pem" }), ["https://127.0.0.1:7070"]);
});
