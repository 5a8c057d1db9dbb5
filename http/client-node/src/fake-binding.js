"use strict";
const { ParleyError } = require("./errors.js");
const { stringify } = require("./json.js");
const { convert } = require("./schema.js");
const { reasonFor } = require("./values.js");

/** @import * as api from "../index.js" */

/**
 * @template T
 * @param {api.Values} first
 * @param {api.BindOptions<T>} [options]
 */
async function fakeBinding(first, { schema, onChange } = {}) {
  /** @type {T} */
  let current;
  /** @type {string[]} */
  const rejections = [];
  /** @type {api.FakeBinding<T>} */
  const binding = {
    get current() {
      return current;
    },
    rejections,
    async set(values) {
      const text = stringify(treeOf(values));
      try {
        const config = await convert({ text }, schema);
        await onChange?.(config);
        current = config;
      } catch (cause) {
        throw new ParleyError("rejected", `rejected the configuration: ${reasonFor(cause, [])}`, { cause });
      }
    },
    reject(reason) {
      rejections.push(reason);
      return false;
    },
    async close() {},
    async [Symbol.asyncDispose]() {},
  };
  await binding.set(first);
  return binding;
}

/** Makes a level for each slash of a path, as a node does. */
function treeOf(/** @type {api.Values} */ values) {
  /** @type {(section: api.Values | undefined, keys: string[], value: unknown) => api.Values} */
  const withValue = (section, [key, ...rest], value) => ({
    ...section,
    [key]: rest.length > 0 ? withValue(section?.[key], rest, value) : value,
  });
  // Sorting puts a section before the paths that add to it.
  const paths = Object.keys(values).sort();
  return paths.reduce((tree, path) => withValue(tree, path.split("/"), values[path]), {});
}

exports.fakeBinding = fakeBinding;
