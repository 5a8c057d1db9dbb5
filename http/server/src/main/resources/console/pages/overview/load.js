// Curves of the last hour, a line for each node.
import { chart, COLOURS } from '../../lib/chart.js';
import { fill, h } from '../../lib/dom.js';
import { bytes, number } from '../../lib/format.js';

/** More lines cannot be told apart. */
const NODES_MAX = 6;

const rate = (value) => `${value < 10 ? Number(value.toFixed(1)) : number(Math.round(value))}/s`;
const millis = (value) => (value < 10 ? `${value.toFixed(1)} ms` : `${number(Math.round(value))} ms`);

/** What is drawn of the answer to /v1/load. */
const MEASURES = [
  { title: 'Requests per second', format: rate, least: 1, of: (load) => load.requests.map((count) => count / load.interval_seconds) },
  { title: 'Mean latency', format: millis, least: 1, of: (load) => load.latency_micros.map((micros, at) => (load.requests[at] ? micros / 1000 : null)) },
  { title: 'Revisions per second', format: rate, least: 1, of: (load) => load.revisions.map((count) => count / load.interval_seconds) },
  { title: 'Log size', format: bytes, least: 1024, of: (load) => load.log_bytes },
];

/** @returns { node, show(loads) }; null stands for a node that did not answer, so that the others keep their colours */
export function loadCharts() {
  const charts = MEASURES.map((measure) => ({ ...measure, ...chart(measure) }));
  const legend = h('div.legend');
  return {
    node: h('div', h('div.charts', charts.map((one) => h('div.panel', one.node))), legend),
    show(all) {
      const loads = all.map((load, colour) => load && { ...load, colour }).filter(Boolean).slice(0, NODES_MAX);
      if (!loads.length) return;
      const length = Math.max(0, ...loads.map((load) => load.requests.length));
      const until = Math.max(...loads.map((load) => new Date(load.until).getTime()));
      const times = Array.from({ length }, (_, at) => until - (length - 1 - at) * loads[0].interval_seconds * 1000);
      for (const one of charts) {
        // The nodes measure within the same seconds, so their newest values stand at the same place.
        one.show(times, loads.map((load) => {
          const values = one.of(load);
          return { name: load.node, colour: load.colour, values: [...Array(length - values.length).fill(null), ...values] };
        }));
      }
      fill(legend, loads.map((load) => h('span', h('i', { class: `s${load.colour % COLOURS}` }), load.node)));
    },
  };
}
