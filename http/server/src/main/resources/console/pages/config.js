// The whole configuration: its values by path, and its reviews, roll-outs and schemas.
import { fill, h } from '../lib/dom.js';
import { choice, heading } from '../lib/parts.js';
import { freezeNotices } from './config/protection.js';
import { reviews } from './config/reviews.js';
import { rollouts } from './config/rollouts.js';
import { schemas } from './config/schemas.js';
import { values } from './config/values.js';
import { replacementOf } from './services/links.js';

const VIEWS = { values, reviews, rollouts, schemas };

const viewOf = (params) => params.get('view') ?? 'values';

export function open({ root, params, signal, go }) {
  const replacement = replacementOf(params);
  if (replacement) {
    location.replace(replacement);
    return null;
  }
  const place = h('div.view');
  const ways = choice('Show', [['values', 'Values'], ['reviews', 'Reviews'], ['rollouts', 'Roll-outs'], ['schemas', 'Schemas']], viewOf(params),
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
