// Prints the pool size of the application "orders" at the start and after each change. Needs Node.js 18 or newer.
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

async function* follow(application, profile) {
  const { PARLEY_ENDPOINT = "http://127.0.0.1:7070", PARLEY_ACCESS_FILE } = process.env;
  const nodes = PARLEY_ENDPOINT.split(",");
  const headers = { Prefer: "wait=10" };
  if (PARLEY_ACCESS_FILE) headers.Authorization = readFileSync(PARLEY_ACCESS_FILE, "utf8").replace("Authorization:", "").trim();
  for (let turn = 0; ; ) {
    const node = nodes[turn % nodes.length];
    try {
      const url = `${node}/v1/config-apps/${application}?profiles=${profile}&secrets=open`;
      const response = await fetch(url, { headers, signal: AbortSignal.timeout(15_000) });
      if (response.status === 304) continue;
      if (!response.ok) throw new Error(await response.text());
      const config = await response.json();
      headers["If-None-Match"] = response.headers.get("ETag");
      yield config;
    } catch (error) {
      console.error(`${node}: ${error.cause ?? error}`);
      turn++;
      await sleep(1000);
    }
  }
}

for await (const config of follow("orders", "prod")) console.log(`pool ${config["db.pool"]}`);
