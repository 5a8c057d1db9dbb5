// A service that knows nothing of Parley. It reads environment variables, and it cannot start with too large a pool.
// Its argument is the port to listen on.
const http = require("node:http");

const pool = Number(process.env.DB_POOL);
if (!(pool >= 1 && pool <= 100)) {
  console.error(`the database allows 1 to 100 connections, not ${process.env.DB_POOL}`);
  process.exit(1);
}

const server = http.createServer((request, response) => response.end(`pool ${pool}\n`));
server.listen(Number(process.argv[2] ?? 0), "127.0.0.1", () => console.log(`serving with a pool of ${pool}`));
