// Publishes entries that were edited by path, as JSON texts.
import { h } from '../../lib/dom.js';
import { mayAll } from '../../lib/permissions.js';
import { pathsText } from '../config/cells.js';
import { diffWithoutSecrets, sealsMore } from '../config/sealed.js';
import { readEntry, readPrefixes } from '../config/stored.js';
import { confirmChange } from './confirm.js';
import { parseValue } from './plain.js';
import { editing } from './plan.js';

/** The edits that the user has collected for one release, by path. */
export const basket = new Map();

/** A table cell is too small for a value of several lines. The old text is left out if it may contain what is now being sealed. */
function lineDiff(path, before, after) {
  return before.includes('\n') && after && !sealsMore(before, after) && h('div.plan', h('code', path), diffWithoutSecrets(before, after));
}

/**
 * @param edits [{ path, text, before }], where a null text deletes the path, and `before` is the entry that the user started from, if any
 * @param options of `confirmChange`
 * @returns as `confirmChange`. @throws Problem
 */
export async function publish(edits, options = {}) {
  // A header can guard only one entry. Several are guarded from a revision that is read before their values, so no change goes unnoticed.
  const prefixes = edits.length > 1 ? edits.map(({ path }) => path).filter((path) => mayAll('read', 'config', path)) : [];
  const { revision } = await readPrefixes(prefixes.slice(0, 1));
  const now = await Promise.all(edits.map(({ path }) => readEntry(path)));
  const overtaken = edits.filter(({ before }, index) => before && before.revision !== now[index].revision).map(({ path }) => path);
  const condition = now[0].revision ? { 'If-Match': `"${now[0].revision}"` } : { 'If-None-Match': '*' };
  const changes = edits.map(({ path, text }) => ({ path, after: parseValue(text) }));
  const [first] = changes;
  const isSet = edits.length === 1 && first.after !== undefined;
  const done = await confirmChange({
    title: edits.length > 1 ? `Publish ${edits.length} values` : `${edits[0].text === null ? 'Delete' : 'Publish'} ${edits[0].path}`,
    intent: isSet ? { set: { path: first.path, value: first.after, if_revision: now[0].revision } } : editing(changes),
    headers: edits.length > 1 ? {} : condition, prefixes, revision,
    warnings: overtaken.length ? [`Somebody changed ${pathsText(overtaken)} while you were editing. “Before” shows their version.`] : [],
    details: edits.map(({ path, text }, index) => lineDiff(path, now[index].text, text)),
    ...options,
  });
  if (done) edits.forEach(({ path }) => basket.delete(path));
  return done;
}
