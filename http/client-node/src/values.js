"use strict";
const { isSection } = require("./json.js");

const REASON_CHARS_MAX = 500;
const SHARED_CHARS = 4;

/** @import { SchemaIssue, Values } from "../index.js" */

/**
 * The node's tree keeps the names of a properties file as they are: `db.pool`, `hosts[0]`. This nests them, so that a
 * program sees the same shape whatever the file's format. Deeper names keep their dots, because they are keys of maps.
 *
 * @param {Values} tree is modified
 */
function nest(tree) {
  const sent = new Map(Object.keys(tree).map((name, place) => [name, place]));
  /** For each section that gets a key, the first place among the names that lead through each of its keys. */
  const places = new Map([[tree, new Map(sent)]]);
  const note = (/** @type {Values} */ section, /** @type {string} */ key, /** @type {number} */ place) => {
    const known = places.get(section) ?? new Map();
    places.set(section, known.set(key, Math.min(place, known.get(key) ?? place)));
  };
  // Sorting puts a name before the longer names that could conflict with it.
  for (const [name, place] of [...sent].filter(([key]) => key.includes(".")).sort(([a], [b]) => (a < b ? -1 : 1))) {
    const value = tree[name];
    delete tree[name];
    const segments = name.split(".");
    let section = tree;
    for (; segments.length > 1; segments.shift()) {
      if (!Object.hasOwn(section, segments[0])) define(section, segments[0], {});
      if (!isSection(section[segments[0]])) break;
      note(section, segments[0], place);
      section = section[segments[0]];
    }
    const key = segments.join(".");
    if (Object.hasOwn(section, key)) define(tree, name, value);
    else {
      define(section, key, value);
      note(section, key, place);
    }
  }
  // An object keeps its keys in the order of their insertion, which must be the order that the node has sent.
  for (const [section, known] of places) {
    for (const [key, value] of Object.entries(section).sort(([a], [b]) => (known.get(a) ?? -1) - (known.get(b) ?? -1))) {
      delete section[key];
      define(section, key, value);
    }
  }
  return collectLists(tree);
}

/** Turns `hosts[0]`, `hosts[1]` into a list. Numbers with a gap, as in `pages[404]`, are the keys of a map and stay. */
function collectLists(/** @type {Values} */ section) {
  for (const value of Object.values(section)) if (isSection(value)) collectLists(value);
  for (const first of Object.keys(section).filter((key) => key.endsWith("[0]"))) {
    const name = first.slice(0, -3);
    if (Object.hasOwn(section, name)) continue;
    const list = [];
    for (let key = first; Object.hasOwn(section, key); key = `${name}[${list.length}]`) {
      list.push(section[key]);
      delete section[key];
    }
    define(section, name, list);
  }
  return section;
}

/** Unlike an assignment, this treats the name `__proto__` as any other. */
function define(/** @type {Values} */ section, /** @type {string} */ key, /** @type {unknown} */ value) {
  Object.defineProperty(section, key, { value, enumerable: true, writable: true, configurable: true });
}

/**
 * Words the reason for a rejection. Validators and drivers quote their input, often in part or in another letter case,
 * and any value may be a secret. Every word that shares a few consecutive characters with a value is therefore masked.
 *
 * @param {any} thrown by the program or its schema
 * @param {unknown[]} configurations those that the program may quote
 */
function reasonFor(thrown, configurations) {
  const values = scalars(configurations).flatMap((text) => [text, JSON.stringify(text).slice(1, -1)]);
  try {
    /** @type {SchemaIssue[]} */
    const issues = Array.isArray(thrown?.issues) ? thrown.issues : [{ message: String(thrown?.message || thrown) }];
    const reasons = issues.slice(0, 5).map(({ path = [], message }) => {
      const name = path.map((segment) => String(typeof segment === "object" ? segment.key : segment)).join(".");
      return (name && `${name}: `) + mask(message, values);
    });
    // Half a surrogate pair could not be percent-encoded.
    return reasons.join("; ").slice(0, REASON_CHARS_MAX).toWellFormed();
  } catch {
    return "the program threw something that is not an error";
  }
}

/** @type {(value: unknown) => string[]} */
function scalars(value) {
  if (typeof value === "object") return Object.values(value ?? {}).flatMap(scalars);
  return typeof value === "boolean" || value === undefined ? [] : [fold(String(value).trim())];
}

/** Lower case that keeps every character at its index. */
const fold = (/** @type {string} */ text) => text.replaceAll("İ", "i").toLowerCase().replaceAll("ς", "σ");

/** @type {(message: string, values: string[]) => string} */
function mask(message, values) {
  // A word that is cut off might be too short to recognise.
  const shown = message.length > REASON_CHARS_MAX ? message.slice(0, REASON_CHARS_MAX).replace(/\S*$/, "…") : message;
  const text = fold(shown);
  const isWordAt = (/** @type {number} */ index) => /[\p{L}\p{N}]/u.test(text[index] ?? "");
  const all = values.join("\0");
  const short = new Set(values.filter((value) => value.length < SHARED_CHARS));
  const quoted = new Array(text.length).fill(false);
  for (let start = 0; start < text.length; start++) {
    for (let end = start + 1; end <= Math.min(start + SHARED_CHARS, text.length); end++) {
      const piece = text.slice(start, end);
      const isQuote =
        piece.length === SHARED_CHARS
          ? all.includes(piece)
          : short.has(piece) && !isWordAt(start - 1) && !isWordAt(end);
      if (isQuote) quoted.fill(true, start, end);
    }
  }
  return shown
    .replace(/\S+/g, (word, at) => (quoted.slice(at, at + word.length).includes(true) ? "***" : word))
    .replace(/\s+/g, " ");
}

exports.nest = nest;
exports.reasonFor = reasonFor;
