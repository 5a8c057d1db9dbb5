"use strict";
const fs = process.getBuiltinModule("node:fs/promises");
const os = process.getBuiltinModule("node:os");
const { isGeneratorFunction } = process.getBuiltinModule("node:util").types;
const { ParleyError } = require("./errors.js");

const NAME = /^[A-Za-z0-9][\w.-]{0,127}$/;
const LABEL = /^([A-Za-z0-9][A-Za-z0-9.-]{0,252}\/)?[A-Za-z0-9][\w.-]{0,127}=[A-Za-z0-9][\w.-]{0,127}$/;
const NAME_RULE = "1 to 128 letters, digits, dots, dashes or underscores, starting with a letter or digit";
const TOKEN_LINE = /^(?:Authorization: Bearer ([!-~]+)|(e[wy][\w-]*\.[\w-]*\.[\w-]*))$/;
/** @type {Record<string, string | undefined>} */
const ENCODING_BY_MARK = { fffe: "utf-16le", feff: "utf-16be" };
const TEXT = { name: "text", fatal: true };
/** Only the ASCII blocks of a PEM file count, so the comments between them may be in another encoding. */
const PEM = { name: "PEM", fatal: false };

/** @typedef {ReturnType<typeof resolveSettings>} Settings */

/**
 * @param {import("../index.js").ClientOptions} options
 * @param {Record<string, string | undefined>} env
 */
function resolveSettings(options, env) {
  const endpoints = options.endpoints ?? (env.PARLEY_ENDPOINT?.trim() || "127.0.0.1:7070").split(",");
  if (!Array.isArray(endpoints) || endpoints.length === 0) throw new TypeError("endpoints must be a list of URLs");
  const [envName, ...envLabels] = (env.PARLEY_CLIENT ?? "").split(",").map((part) => part.trim());
  const name = checkName(
    "the instance's name",
    options.name ?? (envName || (NAME.test(os.hostname()) ? os.hostname() : "client")),
  );
  const given = [...envLabels, ...Object.entries(options.labels ?? {}).map((label) => label.join("="))];
  const labels = [...new Map(given.map((label) => [label.split("=")[0], label])).values()];
  if (!labels.every((label) => LABEL.test(label)))
    throw new TypeError(`a label and its value must each be ${NAME_RULE}`);
  const caFile = options.caFile ?? env.PARLEY_CA_FILE;
  const certificateFile = options.certificateFile ?? env.PARLEY_CERTIFICATE_FILE;
  return {
    endpoints: endpoints.map((text) => parseEndpoint(text, caFile || certificateFile ? "https" : "http")),
    name,
    identity: [name, ...labels].join(","),
    // The cluster recognises a repeated write only for a limited time.
    timeout: checkDuration("timeout", options.timeout ?? 30_000, 1000, 120_000),
    accessFile: options.accessFile ?? env.PARLEY_ACCESS_FILE,
    caFile,
    certificateFile,
    certificateKeyFile: options.certificateKeyFile ?? env.PARLEY_CERTIFICATE_KEY_FILE,
    certificatePasswordFile: options.certificatePasswordFile ?? env.PARLEY_CERTIFICATE_PASSWORD_FILE,
    // The process of the cluster whose program this is.
    process: env.PARLEY_PROCESS && env.PARLEY_TOKEN ? { name: env.PARLEY_PROCESS, token: env.PARLEY_TOKEN } : undefined,
  };
}

/** @type {(text: string, defaultScheme: string) => URL} */
function parseEndpoint(text, defaultScheme) {
  if (text.includes("@")) throw new TypeError("an endpoint must not contain credentials; use PARLEY_ACCESS_FILE");
  const url = URL.parse(text.includes("://") ? text.trim() : `${defaultScheme}://${text.trim()}`);
  if (url && /^https?:$/.test(url.protocol)) return url;
  throw new TypeError(`an endpoint must be a URL such as http://127.0.0.1:7070, but is "${text}"`);
}

/** @type {(what: string, name: string) => string} */
function checkName(what, name) {
  if (typeof name === "string" && NAME.test(name)) return name;
  throw new TypeError(`${what} must be ${NAME_RULE}, but is "${name}"`);
}

/** @type {(what: string, value: unknown) => void} */
function checkFunction(what, value) {
  if (typeof value !== "function") throw new TypeError(`${what} must be a function`);
  if (isGeneratorFunction(value)) throw new TypeError(`${what} must not be a generator, whose body would never run`);
}

/** @type {(what: string, duration: number, min: number, max: number) => number} */
function checkDuration(what, duration, min, max) {
  if (typeof duration === "number" && duration >= min && duration <= max) return Math.ceil(duration);
  throw new RangeError(`${what} must be ${min} to ${max} milliseconds, but is ${duration}`);
}

/**
 * Reads the files for each request, so that they can be replaced while the program runs.
 *
 * @typedef {Awaited<ReturnType<typeof readCredentials>>} Credentials
 * @param {Settings} settings
 */
async function readCredentials(settings) {
  const access = await read("PARLEY_ACCESS_FILE", settings.accessFile);
  const line = access?.trim().split("\n")[0].trim().match(TOKEN_LINE);
  if (line === null) {
    const expected = "one line: Authorization: Bearer parley_…, or a JWT";
    throw new ParleyError("bad-credentials", `the access file ${settings.accessFile} must contain ${expected}`);
  }
  const ca = await read("PARLEY_CA_FILE", settings.caFile, PEM);
  // Node.js would take an empty file as a request to trust the public authorities.
  if (ca?.includes("CERTIFICATE-----") === false) {
    throw new ParleyError("bad-credentials", `the CA file ${settings.caFile} contains no certificate in PEM format`);
  }
  const cert = await read("PARLEY_CERTIFICATE_FILE", settings.certificateFile, PEM);
  const key = (await read("PARLEY_CERTIFICATE_KEY_FILE", settings.certificateKeyFile, PEM)) ?? cert;
  const password = await read("PARLEY_CERTIFICATE_PASSWORD_FILE", settings.certificatePasswordFile);
  // The CA file may hold an intermediate authority without its root.
  const tls = { ca, allowPartialTrustChain: ca !== undefined, cert, key, passphrase: password?.split(/\r?\n/)[0] };
  return { token: line?.[1] ?? line?.[2], tls };
}

/** @type {(variable: string, file: string | undefined, format?: typeof TEXT) => Promise<string | undefined>} */
async function read(variable, file, { name, fatal } = TEXT) {
  if (!file) return undefined;
  const bytes = await fs.readFile(file).catch((error) => {
    // A token in place of a file's name is an easy mistake to make.
    const shown = /Bearer |^parley_|^e[wy][\w-]*\.[\w-]*\./.test(file) ? "(it looks like a token)" : file;
    throw new ParleyError("bad-credentials", `cannot read ${variable} ${shown}: ${error.code}`);
  });
  try {
    const text = new TextDecoder(ENCODING_BY_MARK[bytes.toString("hex", 0, 2)] ?? "utf-8", { fatal }).decode(bytes);
    if (!text.includes("\0")) return text;
  } catch {
    // Refused below.
  }
  const cause = `is not ${name} in UTF-8, or in UTF-16 with a byte order mark`;
  throw new ParleyError("bad-credentials", `${variable} ${file} ${cause}; save it as ${name} in UTF-8`);
}

exports.checkDuration = checkDuration;
exports.checkFunction = checkFunction;
exports.checkName = checkName;
exports.readCredentials = readCredentials;
exports.resolveSettings = resolveSettings;
