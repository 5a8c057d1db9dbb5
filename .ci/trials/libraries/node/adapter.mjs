// Lets the conformance suite drive the Node.js library: one JSON object per line, in both directions.
import { existsSync } from "node:fs";
import { createInterface } from "node:readline";
import { Client } from "parley-client";
import { z } from "zod";

const milliseconds = (seconds) => (seconds === undefined ? undefined : seconds * 1000);
const parley = new Client({ timeout: milliseconds(process.env.ADAPTER_TIMEOUT || undefined) });
const locks = new Map();
let binding;
let isHealthy = true;

// The message quotes the value on purpose, because the library must keep it out of errors and reports.
const pool = z.int({ error: ({ input }) => `expected an integer, got ${JSON.stringify(input)}` });
const schema = z.looseObject({ db: z.looseObject({ pool: pool.optional() }).optional() });

function emit(message) {
  console.log(JSON.stringify(message, (_, value) => (typeof value === "bigint" ? Number(value) : value)));
}

function flatten(section, prefix = "", flat = {}) {
  for (const [key, value] of Object.entries(section)) {
    if (value?.constructor === Object && Object.keys(value).length > 0) flatten(value, `${prefix}${key}.`, flat);
    else flat[prefix + key] = value;
  }
  return flat;
}

function onChange(config) {
  if (config.note === "hang") return new Promise(() => {});
  if (config.note === "fragile" && existsSync("broken")) throw new Error("the database is restarting");
  if (config.poison === true) throw new Error("the configuration is poisoned");
  emit({ event: "config", values: flatten(config) });
}

async function forward(watch) {
  for await (const { type, key, value = null, revision } of watch) emit({ event: "key", type, key, value, revision });
}

const operations = {
  async bind({ application, profiles, cache, timeout }) {
    const options = { profiles, schema, onChange, healthCheck: () => isHealthy };
    binding = await parley.bind(application, { ...options, cacheFile: cache, timeout: milliseconds(timeout) });
    return operations.current();
  },
  current: () => ({ values: flatten(binding.current) }),
  health({ healthy }) {
    isHealthy = healthy;
  },
  close: () => binding?.close(),
  async get({ key }) {
    const entry = await parley.keys.get(key);
    return { value: entry?.value ?? null, revision: entry?.revision ?? 0 };
  },
  async put({ key, value, if_revision: ifRevision, lock }) {
    return { revision: await parley.keys.put(key, value, { ifRevision, lock: locks.get(lock) }) };
  },
  async delete({ key }) {
    await parley.keys.delete(key);
  },
  async list({ prefix }) {
    const items = [];
    for await (const { key, value } of parley.keys.list(prefix)) items.push({ key, value });
    return { items };
  },
  async watch({ prefix }) {
    forward(await parley.keys.watch(prefix)).catch((error) => console.error(`the watch failed: ${error.message}`));
  },
  async lock({ name, ttl, wait }) {
    const lock = await parley.lock(name, { ttl: milliseconds(ttl), wait: milliseconds(wait) });
    locks.set(name, lock);
    lock.signal.addEventListener("abort", () => {
      if (lock.signal.reason.code === "lock-lost") emit({ event: "lock-lost", name });
    });
    return { token: lock.token };
  },
  unlock: ({ name }) => locks.get(name).release(),
};

for await (const line of createInterface({ input: process.stdin })) {
  const request = JSON.parse(line);
  try {
    emit({ id: request.id, ok: true, ...(await operations[request.op](request)) });
  } catch (error) {
    const isWrite = request.op === "put" || request.op === "delete";
    emit({ id: request.id, ok: false, error: error.message, outcome: isWrite ? error.outcome : undefined });
  }
}
await parley.close();
