// The whole configuration. Each of its views is an entry of the menu.
import { h } from '../lib/dom.js';
import { heading } from '../lib/parts.js';
import { freezeNotices } from './config/protection.js';
import { protections } from './config/restrictions/view.js';
import { reviews } from './config/reviews.js';
import { rollouts } from './config/rollouts.js';
import { schemas } from './config/schemas.js';
import { values } from './config/values.js';

const VIEWS = { values, reviews, rollouts, protections, schemas };

export function open({ root, entry: { title, view = 'values' }, params, signal, go }) {
  const place = h('div.view');
  const actions = h('span.actions');
  root.append(heading(title, actions), place);
  if (view !== 'protections') place.before(freezeNotices(signal));
  return VIEWS[view]({ place, actions, params, signal, go });
}
