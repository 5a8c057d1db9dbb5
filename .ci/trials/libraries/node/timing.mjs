// The adapter's operation `time`. It compares a call with the requests that a careful user of node:https would send.
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import https from "node:https";

const WARM_UP = 30;
const endpoint = process.env.PARLEY_ENDPOINT.split(",")[0];
const agent = new https.Agent({ keepAlive: true, ca: readFileSync(process.env.PARLEY_CA_FILE) });
const authorization = readFileSync(process.env.PARLEY_ACCESS_FILE, "utf8").match(/Bearer \S+/)[0];

function send(method, path, body, extraHeaders) {
  const headers = { authorization, ...(method !== "GET" && { "Idempotency-Key": randomUUID() }), ...extraHeaders };
  return new Promise((resolve, reject) => {
    const request = https.request(endpoint + path, { method, agent, headers }, (response) => {
      const chunks = [];
      response.on("data", (chunk) => chunks.push(chunk));
      response.on("end", () => {
        const text = Buffer.concat(chunks).toString();
        if (response.statusCode < 300) resolve({ text, etag: response.headers.etag });
        else reject(new Error(`${method} ${path}: ${text}`));
      });
    });
    request.on("error", reject).end(body);
  });
}

const post = async (path, body) => JSON.parse((await send("POST", path, JSON.stringify(body))).text);

/** With a lease of its own, a client can give up an acquisition whose outcome it does not know. */
async function holdAndRelease(path, fields) {
  const { id } = await post("/v1/leases", { ttl: "15s" });
  await post(path, { owner: "plain", lease: id, ...fields });
  await send("DELETE", `/v1/leases/${id}`);
}

function contestants(parley, name, value) {
  const { keys } = parley;
  const [key, path] = [`${name}key`, `/v1/kv/${name}key`];
  const rotate = (text) => text.slice(1) + text[0];
  return {
    "put-ttl": {
      library: () => keys.put(key, value, { ttl: 60_000 }),
      plain: () => send("PUT", `${path}?ttl=60s`, value),
    },
    "delete-prefix": {
      prepare: () => keys.put(key, value),
      library: () => keys.deletePrefix(name),
      plain: async () => JSON.parse((await send("DELETE", `/v1/kv?prefix=${name}`)).text),
    },
    transaction: {
      library: () => keys.transaction({ when: [{ key: `${name}absent`, revision: 0 }], then: [{ put: key, value }] }),
      plain: () =>
        post("/v1/txn", {
          compare: [{ key: `${name}absent`, target: "mod_revision", op: "=", mod_revision: 0 }],
          success: [{ put: { key, value } }],
        }),
    },
    update: {
      prepare: () => keys.put(key, value),
      library: () => keys.update(key, rotate),
      async plain() {
        const { text, etag } = await send("GET", path);
        await send("PUT", path, rotate(text), { "If-Match": etag });
      },
    },
    "shared-lock": {
      library: () => parley.lock(name, () => {}, { shared: true }),
      plain: () => holdAndRelease(`/v1/locks/${name}`, { mode: "shared" }),
    },
    semaphore: {
      library: () => parley.semaphore(name, 3, () => {}),
      plain: () => holdAndRelease(`/v1/semaphores/${name}`, { limit: 3 }),
    },
  };
}

const median = (times) => times.toSorted((one, other) => one - other)[times.length >> 1];

export async function time(parley, { call, name, bytes, count }) {
  const contest = contestants(parley, name, "x".repeat(bytes))[call];
  const seconds = { library: [], plain: [] };
  for (let round = -WARM_UP; round < count; round++) {
    for (const way of round % 2 === 0 ? ["library", "plain"] : ["plain", "library"]) {
      await contest.prepare?.();
      const began = performance.now();
      await contest[way]();
      if (round >= 0) seconds[way].push((performance.now() - began) / 1000);
    }
  }
  return { library: median(seconds.library), plain: median(seconds.plain) };
}
