// Relative times, such as "5 s ago". They advance by themselves, so they stay true on a page whose data does not change or is stale.
import { h, repeat } from './dom.js';
import { ago, moment } from './format.js';

export const when = (time) => h('time.relative', { datetime: time, title: moment(time), 'aria-live': 'off' }, ago(time));

export function advanceTimes(signal) {
  repeat(1000, signal, () => document.querySelectorAll('time.relative').forEach((node) => {
    const text = ago(node.dateTime);
    if (text !== node.textContent) node.textContent = text;
  }));
}
