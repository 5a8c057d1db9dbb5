"use strict";
const { checkCall, checkEnding } = require("./arguments.js");
const { BIND_OPTIONS } = require("./binding.js");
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
async function fakeBinding(first, options = {}) {
  checkCall("fakeBinding(values, options)", arguments, BIND_OPTIONS);
  const { schema, onChange } = options;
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
      checkCall("binding.set(values)", arguments);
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
      checkCall("binding.reject(reason)", arguments);
      rejections.push(reason);
      return false;
    },
    async close() {
      checkEnding("binding.close()", arguments);
    },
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
