// Seals the passwords of a change that the node has refused for them, so that they never enter the history.
import { doubtOf } from '../../lib/doubts.js';
import { Decimal, toJson } from '../../lib/json.js';
import { mayAll } from '../../lib/permissions.js';
import { isSealed, looksSecret, seal } from '../config/sealed.js';
import { layerAt } from '../config/stored.js';
import { requestPlan } from './plan.js';

const PLAIN_TEXT_DOUBTS = ['plain-password', 'would-unseal'];

/** @param {import('../../lib/doubts.js').Refusal} refusal @returns {boolean} */
export function maySeal(refusal) {
  const layer = PLAIN_TEXT_DOUBTS.includes(doubtOf(refusal)) && layerAt(refusal.more.path);
  return Boolean(layer) && mayAll('write', 'config', layer.prefix);
}

/** @param {unknown} value @returns {boolean} */
const isScalar = (value) => typeof value === 'string' || value instanceof Decimal;

/** The sealing of one change. */
export class Sealing {
  /** @type {Set<string>} the entries that the node has refused */
  paths = new Set();

  /** @type {Map<string, string>} Sealing twice gives two texts, but all spellings of a name must have the same value. */
  #sealed = new Map();

  /**
   * As `requestPlan`, with the passwords sealed. A refusal names only its first entry, so the node is asked until it finds no further one.
   * @param {object} intent @param {{ source?: string, allowed: string[] }} terms @returns {Promise<object>}
   */
  async plan(intent, terms) {
    if (!this.paths.size) return requestPlan(intent, terms);
    const plain = await requestPlan(intent, { ...terms, allowed: [...terms.allowed, ...PLAIN_TEXT_DOUBTS] });
    if (!plain.release) return plain;
    for (;;) {
      const changes = [];
      for (const change of plain.release.get('changes')) changes.push(await this.#sealChange(change));
      try {
        const sealed = await requestPlan({ ...Object.fromEntries(plain.release), changes }, terms);
        return { ...sealed, comment: plain.comment };
      } catch (problem) {
        if (!maySeal(problem)) throw problem;
        const { path } = problem.more;
        if (this.paths.has(path)) throw new Error(`The console cannot tell which part of ${path} is the secret. Edit that value on the page of its service, and choose the type Secret.`, { cause: problem });
        this.paths.add(path);
      }
    }
  }

  /** @param {Map<string, unknown>} change @returns {Promise<Map<string, unknown>>} */
  async #sealChange(change) {
    const [path, value] = [change.get('path'), change.get('value')];
    if (!this.paths.has(path) || value === undefined) return change;
    const layer = layerAt(path).prefix;
    return new Map(change).set('value', await (isScalar(value) ? this.#seal(layer, value) : this.#sealMembers(layer, path, value)));
  }

  /** @param {string} layer @param {string} name @param {unknown} value @returns {Promise<unknown>} */
  async #sealMembers(layer, name, value) {
    if (isScalar(value)) return looksSecret(name, value) ? this.#seal(layer, value) : value;
    if (!(value instanceof Map || Array.isArray(value))) return value;
    const members = new Map();
    for (const [key, member] of value.entries()) members.set(key, await this.#sealMembers(layer, value instanceof Map ? key : name, member));
    return value instanceof Map ? members : [...members.values()];
  }

  /** @param {string} layer @param {string | Decimal} value @returns {Promise<string>} */
  async #seal(layer, value) {
    if (isSealed(value)) return value;
    const text = typeof value === 'string' ? value : toJson(value);
    if (!this.#sealed.has(layer + text)) this.#sealed.set(layer + text, await seal(layer, text));
    return this.#sealed.get(layer + text);
  }
}
