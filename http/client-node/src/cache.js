"use strict";
const { randomUUID } = process.getBuiltinModule("node:crypto");
const fs = process.getBuiltinModule("node:fs/promises");
const path = process.getBuiltinModule("node:path");
const { messageOf } = require("./errors.js");
const { parseObject } = require("./json.js");

const FORMAT = 1;

/**
 * @typedef {object} Snapshot
 * @property {string} text the node's JSON
 * @property {boolean} isEmpty whether the application had no entries
 * @property {import("./schema.js").Ranks} [ranks] only if some name has several spellings
 */

/** The file with the last stable values. Its failures are only warnings, because the program can run without it. */
class Cache {
  #file;
  #subject;
  #warn;
  #writes = Promise.resolve();

  /**
   * @param {string | undefined} file
   * @param {string} subject the application and its profiles
   * @param {(message: string) => void} warn
   */
  constructor(file, subject, warn) {
    this.#file = file && path.resolve(file);
    this.#subject = subject;
    this.#warn = warn;
  }

  /** @returns {Promise<Snapshot | undefined>} */
  async load() {
    if (!this.#file) return undefined;
    try {
      const { format, subject, text, isEmpty, ranks } = parseObject(await fs.readFile(this.#file, "utf8")) ?? {};
      if (format === FORMAT && subject === this.#subject && typeof text === "string" && parseObject(text))
        return { text, isEmpty, ranks };
      this.#warn(
        `ignoring the cache ${this.#file}, which is damaged or belongs to other profiles or another application`,
      );
    } catch (error) {
      if (/** @type {NodeJS.ErrnoException} */ (error).code !== "ENOENT")
        this.#warn(`cannot read the cache: ${messageOf(error)}`);
    }
    return undefined;
  }

  /** Replaces the file atomically, or deletes it if there is no snapshot. Calls take effect in their order. */
  store(/** @type {Snapshot | undefined} */ snapshot) {
    const file = this.#file;
    if (!file) return this.#writes;
    const { text, isEmpty, ranks } = snapshot ?? {};
    const content = snapshot && JSON.stringify({ format: FORMAT, subject: this.#subject, text, isEmpty, ranks });
    return (this.#writes = this.#writes
      .then(() => (content ? replace(file, content) : fs.rm(file, { force: true })))
      .catch((error) => this.#warn(`cannot update the cache: ${messageOf(error)}`)));
  }
}

/** @type {(file: string, content: string) => Promise<void>} */
async function replace(file, content) {
  await fs.mkdir(path.dirname(file), { recursive: true, mode: 0o700 });
  const temporary = `${file}.${randomUUID()}.tmp`;
  try {
    await fs.writeFile(temporary, content, { flag: "wx", mode: 0o600, flush: true });
    await fs.rename(temporary, file);
  } finally {
    await fs.rm(temporary, { force: true });
  }
}

exports.Cache = Cache;
