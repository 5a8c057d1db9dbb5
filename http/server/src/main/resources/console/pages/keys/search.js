// One search in names and values. The node looks at a part of the store for each request, so it can be stopped.
import { get } from '../../lib/api.js';
import { fill, h } from '../../lib/dom.js';
import { count } from '../../lib/format.js';
import { icon } from '../../lib/icons.js';
import { longList } from '../../lib/list.js';
import { button, empty, failure } from '../../lib/parts.js';

const ROW_HEIGHT = 48;

/** More are looked for only when somebody asks. */
const FOUND_PER_TURN = 500;

export function searchList({ find, prefix, signal, choose, close }) {
  const found = [];
  const list = longList({
    label: `Keys that contain ${find}`, rowHeight: ROW_HEIGHT,
    row: (at) => h('div.found', h('div', marked(found[at].key, find)), h('div.soft', found[at].excerpt ? marked(found[at].excerpt.replace(/\s+/g, ' '), find) : 'The name matches')),
    onopen: (at) => choose(found[at]),
  });
  const state = h('div.state', { role: 'status' });
  const place = h('div.place', state, list.node);
  let next = null;

  async function run() {
    const turn = new AbortController();
    const stopped = AbortSignal.any([signal, turn.signal]);
    const until = found.length + FOUND_PER_TURN;
    let more = true;
    const tell = (text, ...buttons) => fill(state, h('span', text), h('span.end', buttons));
    const summary = () => `${count(found.length, 'key')} found${prefix ? ` under ${prefix}` : ''}`;
    try {
      while (more && found.length < until) {
        tell(`Searching, ${summary()}`, button('Stop', () => turn.abort()));
        const page = await get('/v1/kv', { contains: find, prefix, keys_only: true, limit: 200, after: next }, stopped);
        found.push(...page.items);
        list.setCount(found.length);
        ({ next, more } = page);
      }
    } catch (problem) {
      if (signal.aborted) return;
      if (!turn.signal.aborted) {
        fill(place, failure(problem, () => { fill(place, state, list.node); run(); }));
        return;
      }
    }
    if (found.length === 0 && !more) fill(place, empty('Nothing found', `No name or value contains “${find}”${prefix ? ` under ${prefix}` : ''}.`, button('Clear the search', close)));
    else tell(summary(), more && button('Find more', run), button('', close, { icon: 'close', kind: 'quiet', label: 'Close the search' }));
  }
  run();
  return place;
}

/** The text with each place that was found marked. */
function marked(text, find) {
  const nodes = [];
  const low = text.toLowerCase();
  const wanted = find.toLowerCase();
  let at = 0;
  for (let hit = low.indexOf(wanted); hit >= 0 && low.length === text.length; hit = low.indexOf(wanted, at)) {
    nodes.push(text.slice(at, hit), h('mark', text.slice(hit, hit + wanted.length)));
    at = hit + wanted.length;
  }
  return [...nodes, text.slice(at)];
}
