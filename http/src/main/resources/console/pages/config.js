// The configuration: its applications, values, reviews, roll-outs and schemas, and what differs between two places or times.
import { fill, h } from '../lib/dom.js';
import { choice, heading } from '../lib/parts.js';
import { applications } from './config/apps.js';
import { comparison } from './config/compare.js';
import { freezeNotices } from './config/protection.js';
import { reviews } from './config/reviews.js';
import { rollouts } from './config/rollouts.js';
import { schemas } from './config/schemas.js';
import { values } from './config/values.js';

const VIEWS = { '': applications, values, reviews, rollouts, schemas, compare: comparison };

/** An address that names a path, a prefix or a search needs no view: it leads to the values. */
const viewOf = (params) => params.get('view') ?? (['path', 'prefix', 'find'].some((name) => params.has(name)) ? 'values' : '');

export function open({ root, params, signal, go }) {
  const place = h('div.view');
  const ways = choice('Show', [['', 'Applications'], ['values', 'Values'], ['reviews', 'Reviews'], ['rollouts', 'Roll-outs'], ['schemas', 'Schemas'], ['compare', 'Compare']], viewOf(params),
    (view) => go({ ...Object.fromEntries([...params.keys()].map((name) => [name, null])), view }));
  const actions = h('span.actions');
  const head = heading('Configuration', actions);
  head.querySelector('h1').after(ways);
  root.append(head, freezeNotices(signal), place);
  let shown = { leave: new AbortController() };
  signal.addEventListener('abort', () => shown.leave.abort());

  function update(next) {
    params = next;
    const view = viewOf(next);
    if (shown.view !== view) {
      shown.leave.abort();
      shown = { view, leave: new AbortController() };
      [...ways.children].forEach((one, index) => one.setAttribute('aria-pressed', String(Object.keys(VIEWS)[index] === view)));
      fill(actions);
      fill(place);
      shown.update = (VIEWS[view] ?? values)({ place, actions, params: next, signal: shown.leave.signal, go: (changes, options) => go({ view, ...changes }, options) });
    } else shown.update?.(next);
  }
  update(params);
  return update;
}
