// The edits of a service that the user has not published yet. A draft can contain passwords, so it is kept only in memory.
import { sameJson } from '../../lib/json.js';

const keyOf = ({ profile, name }) => `${profile}/${name}`;

/**
 * An edit is { profile, name, value, seen }. An undefined value deletes the name, and `seen` is the value that the user started from.
 * An item is the environment's present { value, isOwn } for a name, or undefined. Every change of the draft raises the event `change`.
 */
class Draft extends EventTarget {
  #edits = new Map();

  get edits() { return [...this.#edits.values()]; }

  editOf(cell) { return this.#edits.get(keyOf(cell)); }

  put(cell, value) { this.putAll([{ cell, value }]); }

  /** Forgets a cell's edit instead if the environment already has the value. */
  putAll(values) {
    for (const { cell: { profile, name, item }, value } of values) {
      const edit = { profile, name, value, seen: item?.value };
      const earlier = this.editOf(edit);
      if (isFulfilled(edit, item)) this.#edits.delete(keyOf(edit));
      else this.#edits.set(keyOf(edit), earlier ? { ...earlier, value } : edit);
    }
    this.dispatchEvent(new Event('change'));
  }

  /** A cell that was edited again in the meantime keeps its newer edit. */
  remove(edits) {
    edits.filter((edit) => edit && this.editOf(edit) === edit).forEach((edit) => this.#edits.delete(keyOf(edit)));
    this.dispatchEvent(new Event('change'));
  }
}

const isFulfilled = ({ value }, item) => sameJson(value, item?.isOwn ? item.value : undefined);

/** Whether publishing the edit would replace a value that the user did not see when making it. */
export const isOvertaken = (edit, item) => !sameJson(edit.seen, item?.value) && !isFulfilled(edit, item);

const drafts = new Map();
addEventListener('beforeunload', (event) => { if ([...drafts.values()].some(({ edits }) => edits.length)) event.preventDefault(); });

export function draftOf(app) {
  if (!drafts.has(app)) drafts.set(app, new Draft());
  return drafts.get(app);
}
