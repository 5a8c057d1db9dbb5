// Keeps the data of a page up to date. After a failure the last data stays on the page, and is marked as stale.
import { isWorthRetrying, onProbed } from './connection.js';
import { fill, repeat } from './dom.js';
import { failure } from './parts.js';
import { trackSource } from './staleness.js';

const SLOW_MILLIS = 10_000;

/**
 * Runs `refresh` now, after each outage, and every `millis` if that is given.
 * @param options.what names the data in messages, such as 'leases'
 * @param options.refresh loads and draws the data, and throws if it cannot
 * @param options.place shows the error if there is no data yet
 * @param options.region is marked while the data is stale
 * @param options.isOptional whether the page does without the data if the node refuses the request
 * @returns a function that refreshes the data at once, and never throws
 */
export function keepFresh({ what, signal, millis, refresh, place, region = place, isOptional = false }) {
  const source = trackSource(signal, region);
  let hasData = false;
  let started = 0;
  let finished = 0;
  let unresolved = null;
  const report = (reason) => source.failed(`The ${what} could not be ${hasData ? 'refreshed' : 'loaded'}. ${reason}`);

  async function reload() {
    const turn = ++started;
    unresolved = null;
    const slow = setTimeout(() => hasData && turn > finished && report('The node is slow to respond.'), SLOW_MILLIS);
    const problem = await refresh().then(() => null, (thrown) => thrown);
    clearTimeout(slow);
    if (turn < finished || signal?.aborted) return;
    finished = turn;
    if (!problem || (isOptional && problem.status >= 400 && problem.status < 500)) {
      hasData = true;
      source.succeeded();
    } else if (place && !hasData) {
      fill(place, failure(problem, reload));
    } else {
      unresolved = problem;
      report(problem.message);
    }
  }

  onProbed((hasRecovered) => (hasRecovered || (!millis && unresolved && isWorthRetrying(unresolved))) && reload(), signal);
  // The caller may use the returned function inside `refresh`, so the first run waits until the caller has it.
  queueMicrotask(() => (millis ? repeat(millis, signal, reload) : reload()));
  return reload;
}

/**
 * As `keepFresh`, with the options `load` and `draw` in place of `refresh`. A poll does not close an open menu.
 * @param options.load resolves to JSON-compatible data
 * @param options.draw gets the data whenever it has changed, and once a minute for texts that depend on the time
 */
export function poll({ load, draw, ...options }) {
  let drawn = null;
  let started = 0;
  let newest = 0;
  return keepFresh({
    ...options,
    async refresh() {
      const turn = ++started;
      const data = await load();
      if (turn < newest || options.signal?.aborted) return;
      newest = turn;
      const text = JSON.stringify([data, options.millis && new Date().getMinutes()]);
      if (text === drawn || (options.millis && drawn && document.querySelector('.menu:popover-open'))) return;
      draw(data);
      drawn = text;
    },
  });
}
