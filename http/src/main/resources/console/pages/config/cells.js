// How tables of the configuration show values.
import { fill, h } from '../../lib/dom.js';
import { coloured } from '../../lib/editor.js';
import { number } from '../../lib/format.js';
import { icon } from '../../lib/icons.js';
import { toJson } from '../../lib/json.js';
import { button, table } from '../../lib/parts.js';
import { isSealed, withoutSecrets } from './sealed.js';

const CHARACTERS_SHOWN = 300;
const ROWS_SHOWN = 300;
const PATHS_SHOWN = 3;

/** Stands for a value that the node left out of a large answer. */
export const OMITTED = Symbol('omitted');

/** @param value as in lib/json.js, or undefined for none. @param absent what to say then */
export function valueCell(value, absent = 'not set') {
  if (value === undefined) return h('span.soft', absent);
  if (value === OMITTED) return h('span.soft', 'too large to show');
  if (isSealed(value)) return h('span.badge.sealed', icon('coordination'), 'sealed');
  const text = withoutSecrets(toJson(value));
  if (text.length <= CHARACTERS_SHOWN) return h('code.json', coloured(text));
  const cell = h('span', h('code.json', coloured(text.slice(0, CHARACTERS_SHOWN)), '… '),
    button('Show all', () => fill(cell, h('code.json', text)), { kind: 'link' }));
  return cell;
}

/** As `table`, but draws only the first rows until the user asks for all: a release can have 10,000. */
export function longTable(label, columns, rows) {
  const node = h('div.entries', table(label, columns, rows.slice(0, ROWS_SHOWN)));
  if (rows.length > ROWS_SHOWN) node.append(button(`Show all ${number(rows.length)} rows`, () => fill(node, table(label, columns, rows)), { kind: 'link' }));
  return node;
}

/** The first paths of a release, and how many follow. */
export function pathsText(paths) {
  return paths.slice(0, PATHS_SHOWN).join(', ') + (paths.length > PATHS_SHOWN ? ` and ${number(paths.length - PATHS_SHOWN)} more` : '');
}
