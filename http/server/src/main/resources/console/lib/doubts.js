// Changes that are refused as doubtful, by the node or by the reader of a file. Such a refusal names its kind in the field `allow`.
import { h } from './dom.js';
import { ask } from './parts.js';

/** @typedef {Error & { more?: { allow?: string, path?: string } }} Refusal */

/** A node's last sentence is for commands and scripts. */
const HOW_TO_INSIST = / To (?:make the change anyway|insist), add (?:--)?allow\b[^.]*\.$/;

/** @param {Refusal} problem @returns {string | undefined} the kind, if the user may insist */
export const doubtOf = (problem) => problem.more?.allow;

/** @param {Refusal} refusal @returns {string} */
export const doubtText = (refusal) => refusal.message.replace(HOW_TO_INSIST, '');

/** @param {string[]} kinds @returns {{ allow: string | null }} the parameter of a request that insists on them */
export const allowing = (kinds) => ({ allow: kinds.join() || null });

/**
 * The box must be ticked first, so that a second click or a held Enter key does not insist.
 * @param {Refusal} refusal @returns {Promise<true | undefined>}
 */
export function askToInsist(refusal) {
  return ask({
    title: 'Is this what you meant?', action: 'Continue anyway', kind: 'danger',
    body: [h('p.notice.bad', doubtText(refusal)),
      h('label.tick', h('input', { type: 'checkbox', required: true }), h('span', 'I mean this, wherever it occurs in this change'))],
  });
}

/**
 * Makes an attempt, and another one for each doubt on which the user insists.
 * @template T @param {(kinds: string[]) => Promise<T>} attempt @returns {Promise<T>}
 * @throws the refusal if the user does not insist
 */
export async function insisting(attempt) {
  const kinds = [];
  for (;;) {
    try {
      return await attempt(kinds);
    } catch (problem) {
      const kind = doubtOf(problem);
      if (!kind || kinds.includes(kind)) throw problem;
      problem.message = doubtText(problem);
      if (!(await askToInsist(problem))) throw problem;
      kinds.push(kind);
    }
  }
}
