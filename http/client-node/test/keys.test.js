"use strict";
const assert = require("node:assert/strict");
const { execFileSync } = require("node:child_process");
const fs = require("node:fs");
const { describe, it } = require("node:test");
const { inspect } = require("node:util");
const { clientOf, eventually, fakeNode, problem, sleep, temporaryFile } = require("./fake-node.js");

const BIG = 2n ** 63n - 1n;
const written = () => ({ headers: { "parley-revision": `${BIG}` } });

async function collect(iterable, count = Infinity) {
  const items = [];
  for await (const item of iterable) if (items.push(item) === count) break;
  return items;
}

describe("requests", { concurrency: true }, () => {
  it("repeat a write with one idempotency key, and stay with the node that served", async (t) => {
    const nodes = await Promise.all(
      [() => "reset", () => problem(503, "no-leader"), written].map((handle) => fakeNode(t, handle)),
    );
    const { keys } = clientOf(t, nodes);
    assert.equal(await keys.put("a", "1"), BIG);
    await keys.put("a", "2");
    const [first, second, third, next] = nodes.flatMap((node) =>
      node.requests.map(({ headers }) => headers["idempotency-key"]),
    );
    assert.ok(first && first === second && first === third && first !== next);
    assert.equal(nodes[2].requests.length, 2);
  });

  it("leave a silent node before the attempt's timeout, but not a slow one", async (t) => {
    const silent = (await fakeNode(t)).hang();
    const slow = await fakeNode(t, () => sleep(2500).then(written));
    const fast = await fakeNode(t, written);
    await clientOf(t, [silent, fast]).keys.put("a", "1", { signal: AbortSignal.timeout(3900) });
    await clientOf(t, [slow, fast]).keys.put("a", "1");
    assert.equal(fast.requests.length, 1);
  });

  for (const [replies, code, outcome] of [
    // A refusal ends this case, because a deadline could pass during an attempt and leave that attempt in doubt.
    [[problem(503, "no-leader"), problem(401, "unauthenticated")], "unauthenticated", "not-applied"],
    [[undefined], "unavailable", "unknown"],
    [[problem(504, "unknown-outcome"), problem(503, "no-leader")], "unavailable", "unknown"],
    [["reset", problem(412, "precondition-failed")], "precondition-failed", "not-applied"],
    [["reset", problem(401, "unauthenticated")], "unauthenticated", "unknown"],
    [[{ body: "<html>" }], "bad-response", "unknown"],
  ]) {
    it(`fail with ${code} and ${outcome} after ${replies.map((reply) => reply?.status ?? typeof reply)}`, async (t) => {
      const node = await fakeNode(t, () => replies[Math.min(node.requests.length, replies.length) - 1]);
      const timeout = code === "unavailable" ? 3000 : 60_000;
      await assert.rejects(clientOf(t, [node], { timeout }).keys.put("a", "1"), { code, outcome });
    });
  }

  it("can be aborted, and say whether they were sent", async (t) => {
    const node = await fakeNode(t, written);
    const { keys } = clientOf(t, [node]);
    const stop = new AbortController();
    await keys.put("a", "1", stop);
    node.handle = () => stop.abort();
    await assert.rejects(keys.put("a", "1", stop), { name: "AbortError", outcome: "unknown" });
    await assert.rejects(keys.put("a", "1", stop), { name: "AbortError", outcome: "not-applied" });
  });

  it("refuse an oversized response", async (t) => {
    const node = await fakeNode(t, () => ({ body: Buffer.alloc(65 << 20) }));
    const spare = await fakeNode(t, () => problem(404, "no-such-key"));
    assert.equal(await clientOf(t, [node, spare]).keys.get("a"), undefined);
  });

  it("read the access file each time, and never quote it", async (t) => {
    const node = await fakeNode(t, written);
    const accessFile = temporaryFile("access");
    const client = clientOf(t, [node], { accessFile });
    for (const line of ["Authorization: Bearer parley_one\n", "eyJh.eyJi.c2ln"]) {
      fs.writeFileSync(accessFile, line);
      await client.keys.put("a", "1");
    }
    assert.deepEqual(
      node.requests.map(({ headers }) => headers.authorization),
      ["Bearer parley_one", "Bearer eyJh.eyJi.c2ln"],
    );
    fs.writeFileSync(accessFile, "parley_secret");
    for (const { keys } of [client, clientOf(t, [node], { accessFile: "parley_secret" })]) {
      await assert.rejects(
        keys.get("a"),
        (error) => error.code === "bad-credentials" && !/parley_secret/.test(inspect(error)),
      );
    }
  });

  it("refuse a file in another encoding, and name it and the remedy", async (t) => {
    const node = await fakeNode(t, written);
    for (const [option, text, encoding] of [
      ["accessFile", "Authorization: Bearer parley_one", "utf16le"],
      ["certificateFile", "-----BEGIN CERTIFICATE-----", "utf16le"],
      ["certificatePasswordFile", "sésame", "latin1"],
    ]) {
      const file = temporaryFile(option);
      fs.writeFileSync(file, text, encoding);
      const message = new RegExp(`${RegExp.escape(file)} .*save it as .* UTF-8`);
      const put = clientOf(t, [node], { [option]: file }).keys.put("a", "1");
      await assert.rejects(put, { code: "bad-credentials", message });
    }
  });
});

describe("keys", { concurrency: true }, () => {
  it("arrive as they are, with their conditions", async (t) => {
    const node = await fakeNode(t, written);
    const { keys } = clientOf(t, [node]);
    await keys.put("/a/../ü?", Uint8Array.of(255), { ifRevision: 0 });
    await keys.put("a", "", { ifRevision: BIG, lock: { name: "printer", token: BIG } });
    const [odd, plain] = node.requests;
    assert.deepEqual([odd.url.split("?")[0], odd.headers["parley-path"]], Array(2).fill("/v1/kv//a/%2E%2E/%C3%BC%3F"));
    assert.deepEqual([odd.headers["if-none-match"], odd.body], ["*", Buffer.of(255)]);
    assert.deepEqual([plain.headers["if-match"], plain.headers["parley-fence"]], [`"${BIG}"`, `printer:${BIG}`]);
    for (const wrong of [
      ["", "1"],
      [undefined, "1"],
      ["a", 1],
      ["a", "1", { ifRevision: null }],
      ["a", "1", { ifRevision: 2 ** 60 }],
    ]) {
      await assert.rejects(keys.put(...wrong), TypeError);
    }
  });

  it("are listed across pages with exact revisions", async (t) => {
    const node = await fakeNode(t, ({ query }) => ({
      body:
        query.get("after") === "n+"
          ? '{"items":[{"key":"b","value_base64":"/w==","mod_revision":2}],"more":false}'
          : `{"items":[{"key":"a","value":"1","mod_revision":${BIG}}],"more":true,"next":"n+"}`,
    }));
    const [a, b] = await collect(clientOf(t, [node]).keys.list(""));
    assert.deepEqual([a.value, a.revision, b.bytes], ["1", BIG, Buffer.of(255)]);
  });
});

describe("a watch", { concurrency: true }, () => {
  const page = (revision, ...events) => ({ body: { revision, events, next: revision + 1 } });

  it("resumes without a gap or a repetition after an outage and on a lagging node", async (t) => {
    const node = await fakeNode(t, () => page(5));
    const client = clientOf(t, [node], { timeout: 1000 });
    const watch = await client.keys.watch("k");
    const replies = [
      page(6, { type: "put", key: "k", value: "1", mod_revision: 6 }),
      page(2),
      page(7, { type: "delete", key: "k" }),
    ];
    node.handle = () => (node.requests.length === 3 ? "reset" : replies.shift());
    const changes = await collect(watch, 2);
    assert.deepEqual(
      changes.map(({ type, revision }) => `${type} ${revision}`),
      ["put 6", "delete 7"],
    );
    assert.deepEqual(
      node.requests.map(({ query }) => query.get("from")),
      [null, "6", "7", "7", "7"],
    );
  });

  it("begins at a given revision without a quorum", async (t) => {
    const node = await fakeNode(t, ({ query }) =>
      query.get("consistency") === "stale" ? page(5) : problem(503, "no-quorum"),
    );
    const watch = await clientOf(t, [node], { timeout: 1000 }).keys.watch("k", { from: 6 });
    node.handle = () => page(6, { type: "delete", key: "k" });
    assert.equal((await collect(watch, 1))[0].revision, 6n);
    assert.equal(node.requests[1].query.get("consistency"), null);
  });

  it("ends at another log, but not at a node that names none", async (t) => {
    const replies = [
      { ...page(5), headers: { "Parley-Log": "former" } },
      page(6, { type: "delete", key: "k" }),
      { ...page(9, { type: "delete", key: "k" }), headers: { "Parley-Log": "new" } },
    ];
    const node = await fakeNode(t, () => replies.shift());
    await assert.rejects(collect(await clientOf(t, [node]).keys.watch("k"), 2), { code: "compacted" });
    assert.equal(replies.length, 0);
  });

  it("outlasts the client's timeout during an outage", async (t) => {
    const nodes = [await fakeNode(t, () => page(5)), await fakeNode(t, () => "reset")];
    const client = clientOf(t, nodes, { timeout: 1000 });
    const changes = collect(await client.keys.watch("k"), 1);
    nodes[0].handle = () => "reset";
    await eventually(() => client.warnings.length > 0, 20_000);
    nodes[1].handle = () => page(6, { type: "delete", key: "k" });
    assert.equal((await changes)[0].revision, 6n);
  });

  it("ends quietly when closed, and throws when aborted or compacted", async (t) => {
    const node = await fakeNode(t, ({ query }) => (query.has("from") ? undefined : page(5)));
    const { keys } = clientOf(t, [node]);
    const stop = new AbortController();
    const [closed, aborted, compacted] = await Promise.all([keys.watch("k"), keys.watch("k", stop), keys.watch("k")]);
    const ends = [collect(closed), assert.rejects(collect(aborted), { name: "AbortError" })];
    await eventually(() => node.requests.length === 5);
    closed.close();
    stop.abort();
    await Promise.all(ends);
    node.handle = () => problem(410, "compacted");
    await assert.rejects(collect(compacted), { code: "compacted" });
  });
});

// These tests run one at a time, because waiting for openssl blocks the event loop, and would use up a short timeout.
it("a request names an unreachable node, and knows that nothing was written", async (t) => {
  const node = await fakeNode(t);
  node.stop();
  const message = new RegExp(`${node.url} failed: .*ECONNREFUSED`);
  await assert.rejects(clientOf(t, [node], { timeout: 1000 }).keys.put("a", "1"), {
    message,
    outcome: "not-applied",
  });
});

it("takes files with a byte order mark and CRLF, and a PEM file with a comment in Latin-1", async (t) => {
  const [pem, accessFile, certificatePasswordFile] = ["pem", "access", "password"].map(temporaryFile);
  const options = "req -x509 -newkey ed25519 -subj /CN=node -addext subjectAltName=IP:127.0.0.1 -keyout - -passout";
  const text = execFileSync("openssl", [...options.split(" "), "pass:sésame"], { stdio: "pipe", encoding: "utf8" });
  const tls = { cert: text, key: text, ca: text, passphrase: "sésame", requestCert: true };
  const node = await fakeNode(t, written, tls);
  const files = { accessFile, caFile: pem, certificateFile: pem, certificatePasswordFile };
  for (const encode of [
    (content) => Buffer.from(content),
    (content) => Buffer.from(content, "utf16le"),
    (content) => Buffer.from(content, "utf16le").swap16(),
  ]) {
    const save = (file, content) => fs.writeFileSync(file, encode(`\ufeff${content.replaceAll("\n", "\r\n")}`));
    save(accessFile, "Authorization: Bearer parley_one\n");
    save(certificatePasswordFile, "sésame\n");
    save(pem, text);
    await clientOf(t, [node], files).keys.put("a", "1");
    assert.equal(node.requests.pop().headers.authorization, "Bearer parley_one");
  }
  fs.writeFileSync(pem, `# Zürich\n${text}`, "latin1");
  await clientOf(t, [node], files).keys.put("a", "1");
});

it("trusts only the CA file, and fails at once with a wrong one", async (t) => {
  const [right, wrong] = ["right", "wrong"].map((name) => {
    const file = temporaryFile(name);
    const options =
      "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=node -addext subjectAltName=IP:127.0.0.1";
    execFileSync("openssl", [...options.split(" "), "-keyout", `${file}.key`, "-out", file], { stdio: "pipe" });
    return file;
  });
  const cert = fs.readFileSync(right);
  const node = await fakeNode(t, written, {
    cert,
    key: fs.readFileSync(`${right}.key`),
    ca: cert,
    requestCert: true,
  });
  const identity = { certificateFile: right, certificateKeyFile: `${right}.key` };
  await clientOf(t, [node], { caFile: right, ...identity }).keys.put("a", "1");
  assert.match(node.requests[0].url, /^\/v1\/kv\/a\?/);
  const put = clientOf(t, [node], { caFile: wrong, ...identity }).keys.put("a", "1", {
    signal: AbortSignal.timeout(10_000),
  });
  await assert.rejects(put, { message: /certificate.*PARLEY_CA_FILE/, outcome: "not-applied" });
});

it("trusts an intermediate authority without its root, but not its sibling", async (t) => {
  const issue = (name, issuer) => {
    const file = temporaryFile(name);
    const request = `req -x509 -newkey ed25519 -nodes -subj /CN=${name} -addext subjectAltName=IP:127.0.0.1`.split(" ");
    const signing = issuer ? ["-CA", issuer, "-CAkey", `${issuer}.key`] : [];
    execFileSync("openssl", [...request, ...signing, "-keyout", `${file}.key`, "-out", file], { stdio: "pipe" });
    return file;
  };
  const root = issue("root");
  const issuer = issue("issuer", root);
  const leaf = issue("node", issuer);
  const cert = [leaf, issuer].map((file) => fs.readFileSync(file, "utf8")).join("");
  const node = await fakeNode(t, written, { cert, key: fs.readFileSync(`${leaf}.key`) });
  const put = (caFile) => clientOf(t, [node], { caFile }).keys.put("a", "1");
  fs.writeFileSync(issuer, fs.readFileSync(issuer, "utf8").replaceAll("\n", "\r\n"));
  assert.deepEqual([await put(issuer), await put(root)], [BIG, BIG]);
  await assert.rejects(put(issue("sibling", root)), { message: /certificate/ });
});
