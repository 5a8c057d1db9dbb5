// A small chart of one measure over time, a line for each series.
import { fill, h } from './dom.js';
import { clock } from './format.js';
import { whileCurrent } from './staleness.js';

const WIDTH = 600;
const HEIGHT = 120;

/** Of lines, in style.css as s0 and so on. */
export const COLOURS = 6;

/**
 * @param options title, format(value), least: the top of the scale is never below it
 * @returns { node, show(times, series) }; times in milliseconds, series [{ name, values, colour }] with null where nothing is known
 */
export function chart({ title, format, least = 1 }) {
  const now = h('span', 'Loading…');
  const plot = h('svg', { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: 'none', 'aria-hidden': 'true' });
  const hair = h('div.hair', { hidden: true });
  const tip = h('div.tip', { hidden: true });
  const top = h('span.top');
  const scale = h('div.scale');
  const area = h('div.plot', { onpointermove: point, onpointerleave() { hair.hidden = tip.hidden = true; } }, plot, top, hair, tip);
  const node = h('figure.chart', h('figcaption', h('span', title), now), area, scale);
  let times = [];
  let series = [];

  function show(newTimes, newSeries) {
    [times, series] = [newTimes, newSeries];
    const highest = Math.max(least, ...series.flatMap((one) => one.values.filter((value) => value !== null)));
    const x = (at) => (times.length > 1 ? ((times[at] - times[0]) / (times.at(-1) - times[0])) * WIDTH : 0);
    const y = (value) => HEIGHT - 2 - (value / highest) * (HEIGHT - 14);
    fill(plot, [0.5, 1].map((part) => h('line.grid', { x1: 0, x2: WIDTH, y1: y(highest * part), y2: y(highest * part) })),
      series.map((one, at) => h('path', { class: `series s${(one.colour ?? at) % COLOURS}`, d: line(one.values, x, y) })));
    fill(top, `Scale: 0 to ${format(highest)}`);
    const last = series.map((one) => one.values.findLast((value) => value !== null)).filter((value) => value !== undefined);
    fill(now, last.length ? [h('strong', format(Math.max(...last))), whileCurrent(' now', ` at ${clock(times.at(-1))}`), last.length > 1 && ' (highest node)'] : 'No data yet');
    fill(scale, times.length > 1 && [h('span', `From ${clock(times[0]).slice(0, 5)}`), h('span', `to ${clock(times.at(-1)).slice(0, 5)}`)]);
  }

  function point(event) {
    if (times.length < 2) return;
    const box = area.getBoundingClientRect();
    const part = Math.max(0, Math.min(1, (event.clientX - box.left) / box.width));
    const wanted = times[0] + part * (times.at(-1) - times[0]);
    const at = times.reduce((best, time, index) => (Math.abs(time - wanted) < Math.abs(times[best] - wanted) ? index : best), 0);
    fill(tip, h('time', clock(times[at])), series.map((one, index) => one.values[at] !== null && one.values[at] !== undefined
      && h('div', h('i', { class: `s${(one.colour ?? index) % COLOURS}` }), `${one.name} `, h('b', format(one.values[at])))));
    hair.hidden = tip.hidden = false;
    hair.style.left = `${part * 100}%`;
    tip.style.left = `${part * 100}%`;
    tip.classList.toggle('left', part > 0.6);
  }
  return { node, show };
}

/** Goes on over places where nothing is known. */
function line(values, x, y) {
  const known = values.flatMap((value, at) => (value === null ? [] : [`${x(at).toFixed(1)} ${y(value).toFixed(1)}`]));
  return known.length ? `M${known.join('L')}` : '';
}
