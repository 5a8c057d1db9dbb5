// Lets the conformance suite drive the Node.js library: one JSON object per line, in both directions.
import { once } from "node:events";
import { existsSync } from "node:fs";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { Client } from "parley-client";
import { z } from "zod";

const milliseconds = (seconds) => (seconds === undefined ? undefined : seconds * 1000);
const parley = new Client({ timeout: milliseconds(process.env.ADAPTER_TIMEOUT || undefined) });
const locks = new Map();
const terms = new Map();
const tasks = {};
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

async function lead(term, style) {
  terms.set(Number(term.token), term);
  emit({ event: "term-began", token: term.token });
  const announceEnd = () => emit({ event: "term-ended", token: term.token });
  if (style === "returning" || style === "resigning") {
    term.onStop(announceEnd);
    if (style === "resigning") await term.release();
    return;
  }
  await once(term.signal, "abort");
  announceEnd();
  if (style === "stubborn") await new Promise(() => {});
}

const fence = ({ lock, term }) => ((lock ?? term ?? null) === null ? {} : { lock: locks.get(lock) ?? terms.get(term) });
const condition = ({ if_revision: ifRevision = null }) => (ifRevision === null ? {} : { ifRevision });
const operation = ({ op, key, value }) => (op === "put" ? { put: key, value } : { [op]: key });

/** Calls `run` as the owner of a lock or a term, which ends afterwards. */
async function asOwner(kind, name, run) {
  if (kind === "lock") return parley.lock(name, run);
  const { promise, resolve, reject } = Promise.withResolvers();
  const task = await parley.singleton(name, () => run().then(resolve, reject));
  await promise.finally(task.close);
}

const SLIPS = {
  "empty-condition": [{ ifRevision: undefined }],
  "empty-fence": [{ lock: undefined }],
  "misspelt-option": [{ ifRevison: 0 }],
  "extra-argument": [{}, { ifRevision: 0 }],
};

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
  async put(request) {
    const options = { ...condition(request), ...fence(request), ttl: milliseconds(request.ttl) };
    return { revision: await parley.keys.put(request.key, request.value, options) };
  },
  async slip({ what, key }) {
    return { revision: await parley.keys.put(key, "slipped", ...SLIPS[what]) };
  },
  "delete-prefix": async (request) => ({ deleted: await parley.keys.deletePrefix(request.prefix, fence(request)) }),
  async transaction({ when, then = [], otherwise = [], ...request }) {
    const transaction = { when: when ?? [], then: then.map(operation), otherwise: otherwise.map(operation) };
    const { entries, ...result } = await parley.keys.transaction(transaction, fence(request));
    return { ...result, values: entries.map((entry) => entry?.value ?? null) };
  },
  async update({ key, workers, times, ...request }) {
    const work = async () => {
      for (let done = 0; done < times; done++) {
        await parley.keys.update(key, (value = "0") => String(Number(value) + 1), fence(request));
      }
    };
    await Promise.all(Array.from({ length: workers }, work));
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
  async lock({ name, ttl, wait, shared, limit, permits }) {
    const options = { ttl: milliseconds(ttl), wait: wait === "forever" ? Infinity : milliseconds(wait) };
    const lock = await (limit === undefined
      ? parley.lock(name, { ...options, shared })
      : parley.semaphore(name, limit, { ...options, permits }));
    locks.set(name, lock);
    lock.signal.addEventListener("abort", () => {
      if (lock.signal.reason.code === "lock-lost") emit({ event: "lock-lost", name });
    });
    return { token: lock.token };
  },
  unlock: ({ name }) => locks.get(name).release(),
  async "nested-lock"({ name, outer, inner, elsewhere }) {
    const [nothing, options] = [() => {}, { wait: 60_000 }];
    const ask = () =>
      inner === "lock" ? parley.lock(name, nothing, options) : parley.semaphore(name, 2, nothing, options);
    if (!elsewhere) return asOwner(outer, name, ask);
    const { promise: isHeld, resolve } = Promise.withResolvers();
    await Promise.all([isHeld.then(ask), asOwner(outer, name, () => (resolve(), sleep(1000)))]);
  },
  time: async (request) => (await import("./timing.mjs")).time(parley, request),
  async typed({ application, profiles }) {
    const schema = z.object({ db: z.object({ max_size: z.int() }) });
    const typed = await parley.bind(application, { profiles, schema });
    await typed.close();
    return typed.current.db;
  },
  "set-cluster-wide"({ changes, wait_for_all: waitForAll, allow, ...request }) {
    const options = { ...condition(request), waitForAll, allow };
    const entries = Object.entries(changes);
    if (entries.length === 1) {
      const [[path, value]] = entries;
      return value === null ? parley.config.delete(path, options) : parley.config.setClusterWide(path, value, options);
    }
    const values = Object.fromEntries(entries.filter(([, value]) => value !== null));
    const deletions = Object.keys(changes).filter((path) => changes[path] === null);
    return parley.config.setClusterWide(values, { ...options, delete: deletions });
  },
  "get-config": async ({ path }) => (await parley.config.get(path)) ?? { value: null, revision: 0 },
  async singleton({ op, name, ttl, style }) {
    tasks[op] = await parley.singleton(name, (term) => lead(term, style), { ttl: milliseconds(ttl) });
  },
  async "once-per"({ op, name, period, ttl, style }) {
    const job = async (start, term) => {
      emit({ event: "ran", period: start.getTime() });
      if (style === "failing") throw new Error("the disk is full");
      if (style === "long") await once(term.signal, "abort");
    };
    tasks[op] = await parley.oncePer(name, milliseconds(period), job, { ttl: milliseconds(ttl) });
  },
  async "on-schedule"({ op, name, schedule, zone, ttl }) {
    const job = (due) => emit({ event: "ran", period: due.getTime() });
    tasks[op] = await parley.onSchedule(name, schedule, job, { zone, ttl: milliseconds(ttl) });
  },
  async register({ op, service, address, ttl }) {
    tasks[op] = await parley.register(service, address, { ttl: milliseconds(ttl) });
  },
  async instances({ op, service }) {
    tasks[op] = await parley.instances(service, (addresses) => emit({ event: "instances", addresses }));
  },
  stop: ({ what }) => tasks[what].close(),
};

for await (const line of createInterface({ input: process.stdin })) {
  const request = JSON.parse(line);
  try {
    emit({ id: request.id, ok: true, ...(await operations[request.op](request)) });
  } catch (error) {
    const { message, outcome, code, doubt, heldAs } = error;
    emit({ id: request.id, ok: false, error: message, outcome, type: code, doubt, held_as: heldAs });
  }
}
await parley.close();
