// An Express service that fails two seconds after it has been given a pool above 1000.
//   service <application> <profile> <port> <cache-file>
const express = require("express");
const { Client } = require("parley-client");
const { z } = require("zod");

async function main(application, profile, port, cacheFile) {
  const parley = new Client();
  let failsAt = Infinity;
  const config = await parley.bind(application, {
    profiles: [profile],
    schema: z.object({ db: z.object({ pool: z.int() }) }),
    onChange: ({ db }) => (failsAt = db.pool > 1000 ? Date.now() + 2000 : Infinity),
    healthCheck: () => Date.now() < failsAt,
    cacheFile,
  });

  const app = express().get("/", (request, response) => response.json({ pool: config.current.db.pool }));
  const server = app.listen(Number(port), "127.0.0.1", (error) => {
    if (error) throw error;
  });
  process.once("SIGTERM", async () => {
    server.close();
    await parley.close();
    server.closeAllConnections();
  });
}

main(...process.argv.slice(2)).catch((error) => {
  console.error(error);
  process.exitCode = 1;
});
