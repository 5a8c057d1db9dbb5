// mortal APPLICATION STYLE: ends as its input says. ../README.md describes it.
import { once } from "node:events";
import { Client } from "parley-client";

const [application, style] = process.argv.slice(2);
const parley = new Client();
await parley.bind(application, { profiles: ["prod"], onChange: ({ db }) => console.log(`pool ${db.pool}`) });
const signals = style === "careful" ? ["SIGTERM", "SIGINT"].map((signal) => once(process, signal).then(() => "0")) : [];
let code;
try {
  code = JSON.parse(await Promise.race([once(process.stdin, "data"), ...signals]));
} finally {
  if (style === "careful") await parley.close();
}
process.exit(code);
