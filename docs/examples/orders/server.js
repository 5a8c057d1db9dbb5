// A service that knows nothing of Parley. It reads environment variables, and its arguments are the port and address to listen on.
// It fills its connection pool after the first request, so too large a pool crashes it only some seconds after it has become ready.
const http = require("node:http");

const pool = Number(process.env.DB_POOL);
if (!(pool >= 1)) {
  console.error(`the pool needs at least one connection, not ${process.env.DB_POOL}`);
  process.exit(1);
}

function fillPool() {
  if (pool > 100) {
    console.error(`the database allows 1 to 100 connections, not ${pool}`);
    process.exit(1);
  }
}

const server = http.createServer((request, response) => response.end(`pool ${pool}\n`));
server.once("request", () => setTimeout(fillPool, 5000));
server.listen(Number(process.argv[2] ?? 0), process.argv[3] ?? "127.0.0.1", () => console.log(`serving with a pool of ${pool}`));
