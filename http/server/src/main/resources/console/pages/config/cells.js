// How tables of the configuration show values.
import { fill, h } from '../../lib/dom.js';
import { count, number } from '../../lib/format.js';
import { icon } from '../../lib/icons.js';
import { parseJson, toJson } from '../../lib/json.js';
import { button, table } from '../../lib/parts.js';
import { breakable, breakableJson } from './breaks.js';
import { showSecrets } from './commands.js';
import { isSealed, looksSecret, mayOpen, sealsMore, withoutSecrets } from './sealed.js';
import { isKeyOrder, layerAt } from './stored.js';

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
  if (text.length <= CHARACTERS_SHOWN) return h('code.json', breakableJson(text));
  const cell = h('span', h('code.json', breakableJson(text.slice(0, CHARACTERS_SHOWN)), '… '),
    button('Show all', () => fill(cell, h('code.json', text)), { kind: 'link' }));
  return cell;
}

/** As `valueCell`, for a current value, whose secret the user may be allowed to see. @param item as for `showSecrets` */
export function storedCell(item, attributes = {}) {
  if (!isSealed(item.value) || !mayOpen(item.path)) return valueCell(item.value);
  return h('button.badge.sealed', { type: 'button', title: 'Show or copy the secret', 'aria-haspopup': 'dialog', onclick: () => showSecrets(item), ...attributes },
    icon('coordination'), 'sealed');
}

/** As `table`, but draws only the first rows until the user asks for all: a release can have 10,000. */
export function longTable(label, columns, rows) {
  const node = h('div.entries', table(label, columns, rows.slice(0, ROWS_SHOWN)));
  if (rows.length > ROWS_SHOWN) node.append(button(`Show all ${number(rows.length)} rows`, () => fill(node, table(label, columns, rows)), { kind: 'link' }));
  return node;
}

/** Words the paths of a release as ValuePaths.java does. @param naming words those of the values */
export function withOrderText(paths, naming) {
  const { values = [], orders = [] } = Object.groupBy(paths, (path) => (isKeyOrder(path) ? 'orders' : 'values'));
  if (!orders.length) return naming(values);
  return values.length ? `${naming(values)} and the order of keys` : `the order of keys under ${layerAt(orders[0]).prefix}${orders.length > 1 ? ' and elsewhere' : ''}`;
}

/** The first paths of a release, and how many follow. */
export function pathsText(paths) {
  return withOrderText(paths, (values) => values.slice(0, PATHS_SHOWN).join(', ') + (values.length > PATHS_SHOWN ? ` and ${number(values.length - PATHS_SHOWN)} more` : ''));
}

/** A stage of a roll-out in words, such as "50% of zone=a for 10 min". */
export function stageText({ instances, percent, labels, for: length }) {
  const audience = instances ? `${count(instances, 'instance')} of each target${labels ? ` with ${labels}` : ''}`
    : `${percent < 100 ? `${percent}% of ` : ''}${labels || 'all instances'}`;
  return `${audience} for ${length.replace(/m$/, 'min').replace(/\d+/, '$& ')}`;
}

/** The name of a value within its layer, regardless of its spelling. */
const spellingFree = (path) => path.split('/').slice(2).join('').toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');

/** Tests whether an old value may be the plain text of a secret that these changes seal, perhaps under another name. */
function sealedBy(changes) {
  const seals = ({ before = null, after = null }) => after === OMITTED || sealsMore(before === OMITTED ? '' : toJson(before), toJson(after));
  const names = new Set(changes.filter(seals).map(({ path }) => spellingFree(path)));
  return ({ path, before }) => names.size > 0 && before !== undefined && before !== OMITTED && (names.has(spellingFree(path)) || looksSecret(path, before));
}

const inheritance = ({ inherited_from: layer }) => layer && h('small.soft', ` inherited from ${layer.slice(0, -1)}`);

/** The columns Before and After for these changes, with what to say in each if there is no value. */
export function valueColumns(changes, noneBefore, noneAfter) {
  const isHidden = sealedBy(changes);
  return [
    { name: 'Before', cell: (change) => [isHidden(change) ? h('span.soft', 'hidden') : valueCell(change.before, noneBefore), inheritance(change)] },
    { name: 'After', cell: ({ before, after }) => [valueCell(after, noneAfter), isSealed(before) && isSealed(after) && before !== after && h('span.soft', ' replaced')] },
  ];
}

/** @param changes of stored entries: [{ path, before, after }] */
export function changeTable(changes) {
  return longTable('Changes', [{ name: 'Path', kind: 'mono', cell: ({ path }) => breakable(isKeyOrder(path) ? `${layerAt(path).prefix} (order of keys)` : path) }, ...valueColumns(changes, 'no entry', 'deleted')], changes);
}

/** A field of an object from `parseJson`, which the node may have left out because of its size. */
export const valueIn = (object, field) => (object.has(`${field}_omitted`) ? OMITTED : object.get(field));

/** The changes of a review or a roll-out, or null if its JSON text lacks their values. @param old the field that has the old value */
export function changesIn(json, old) {
  const changes = parseJson(json).get('changes');
  if (!changes?.every((change) => change.has('value') || change.has('delete'))) return null;
  return changes.map((change) => ({ path: change.get('path'), before: valueIn(change, old), after: change.get('value') }));
}

/** What a review or a roll-out changes, in a few words. The list of reviews names only the first paths of a large one. */
export function subjectText({ paths, count: total, schemas = [] }) {
  return [total > paths.length ? withOrderText(paths, (values) => `${values[0]} and ${number(total - paths.length + values.length - 1)} more`) : pathsText(paths),
    schemas.length > 0 && `the schema of ${pathsText(schemas.map(({ prefix }) => prefix || 'all paths'))}`].filter(Boolean).join('; ');
}

/** The schemas that a review sets or deletes, if any. Only a review that is not closed has their texts, and only for their readers. */
export function schemaTable(json) {
  const schemas = parseJson(json).get('schemas') ?? [];
  const hasTexts = (item) => ['schema', 'current', 'current_omitted'].some((field) => item.has(field));
  return schemas.length > 0 && longTable('Schemas', [
    { name: 'Schema of', kind: 'mono', cell: (item) => item.get('prefix') || 'all paths' },
    { name: 'Before', cell: (item) => valueCell(valueIn(item, 'current'), hasTexts(item) ? 'no schema' : 'not shown') },
    { name: 'After', cell: (item) => [valueCell(item.get('schema'), item.has('delete') ? 'deleted' : 'not shown'),
      item.get('force') && h('div.bad-text', 'Applies even if stored values violate it.')] },
  ], schemas);
}
