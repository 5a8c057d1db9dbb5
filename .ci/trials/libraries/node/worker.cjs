// The application for pm2. Its process dies, as CRASH says, when it has used a pool above 1000.
const { appendFileSync } = require("node:fs");
const { createServer } = require("node:http");
const { Client } = require("parley-client");

function work(pool) {
  appendFileSync("uses", `${process.pid} ${pool}\n`);
  if (pool <= 1000) return;
  if (process.env.CRASH === "kill") process.kill(process.pid, "SIGKILL");
  throw new Error("too many connections");
}

new Client().bind(process.env.APPLICATION, { profiles: ["prod"] }).then((config) => {
  setInterval(() => work(config.current.db.pool), 1500);
  // During a reload, pm2 waits for the new worker to listen.
  createServer((request, response) => response.end()).listen(Number(process.env.PORT), "127.0.0.1");
});
