"use strict";
const { checkCall } = require("./arguments.js");

const DETAILS = ["status", "inDoubt", "cause", "missing", "violations", "doubt", "heldAs"];

class ParleyError extends Error {
  /**
   * @param {string} code
   * @param {string} message
   * @param {{status?: number, inDoubt?: boolean, cause?: unknown, missing?: string, violations?: string[],
   *   doubt?: string, heldAs?: import("../index.js").ParleyError["heldAs"]}} [details]
   */
  constructor(code, message, details = {}) {
    checkCall("new ParleyError(code, message, details)", arguments, DETAILS);
    const { status, inDoubt = false, cause, missing, violations = [], doubt, heldAs } = details;
    super(inDoubt ? `${message} (the write may have been applied)` : message, cause === undefined ? {} : { cause });
    // Programs recognise an aborted call by this name, as they do with Node.js's own modules.
    this.name = code === "aborted" ? "AbortError" : "ParleyError";
    this.code = code;
    this.status = status;
    this.missingPermission = missing;
    this.violations = violations;
    this.doubt = doubt;
    this.heldAs = heldAs;
    /** @type {"unknown" | "not-applied"} */
    this.outcome = inDoubt ? "unknown" : "not-applied";
  }
}

/** @param {AbortSignal} signal */
function aborted(signal, inDoubt = false) {
  return new ParleyError("aborted", "the call was aborted", { inDoubt, cause: signal.reason });
}

/** @type {(error: unknown, ...codes: string[]) => boolean} */
const hasCode = (error, ...codes) => error instanceof ParleyError && codes.includes(error.code);

/** @type {(error: unknown) => string} */
const messageOf = (error) => (error instanceof Error ? error.message : String(error));

exports.ParleyError = ParleyError;
exports.aborted = aborted;
exports.hasCode = hasCode;
exports.messageOf = messageOf;
