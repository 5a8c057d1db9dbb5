"use strict";
// Translates a transaction into the body of POST /v1/txn.
const { checkOptions } = require("./arguments.js");
const { stringify } = require("./json.js");
const { checkKey, checkRevision, contentTypeOf } = require("./wire.js");

/** @import * as api from "../index.js" */

/** @param {api.Transaction} transaction */
function encodeTransaction(transaction) {
  checkOptions("a transaction", transaction, ["when", "then", "otherwise"]);
  const { when = [], then = [], otherwise = [] } = transaction;
  if (![when, then, otherwise].every(Array.isArray)) throw new TypeError("when, then and otherwise must be arrays");
  // Unlike map, Array.from also visits the holes of an array.
  const [success, failure] = [Array.from(then, encodeOperation), Array.from(otherwise, encodeOperation)];
  return stringify({ compare: Array.from(when, encodeCondition), success, failure });
}

/** @param {api.Condition} condition */
function encodeCondition(condition) {
  checkOptions("a condition", condition, ["key", "revision", "value"]);
  const key = checkKey(condition.key);
  if ("revision" in condition === "value" in condition) {
    throw new TypeError("a condition needs either a revision, which is 0 for a missing key, or a value");
  }
  return "revision" in condition
    ? {
        key,
        op: "=",
        target: "mod_revision",
        mod_revision: checkRevision("a condition's revision", condition.revision),
      }
    : { key, op: "=", target: "value", ...encodeValue(condition.value) };
}

/** @param {api.Operation} operation */
function encodeOperation(operation) {
  checkOptions("an operation", operation, ["put", "value", "delete", "get"]);
  const size = Object.keys(operation).length;
  if ("put" in operation && "value" in operation && size === 2) {
    const { put, value } = operation;
    return { put: { key: checkKey(put), content_type: contentTypeOf(value), ...encodeValue(value) } };
  }
  if ("delete" in operation && size === 1) return { delete: { key: checkKey(operation.delete) } };
  if ("get" in operation && size === 1) return { get: { key: checkKey(operation.get) } };
  throw new TypeError("an operation must be { put: key, value }, { delete: key } or { get: key }");
}

/** @param {string | Uint8Array} value */
function encodeValue(value) {
  contentTypeOf(value);
  return typeof value === "string" ? { value: value.toWellFormed() } : { value_base64: value.toBase64() };
}

exports.encodeTransaction = encodeTransaction;
