// Reads the history of several prefixes page by page, and groups it into releases.
import { fetchRaw } from '../../lib/api.js';
import { parseJson } from '../../lib/json.js';

const ITEMS_PER_PAGE = 300;

export function releaseReader(prefixes, signal) {
  /** Each source is loaded down to the revision `next`, which is 0 at the end of its history. */
  const sources = prefixes.map((prefix) => ({ prefix, items: [], next: Infinity, isTrimmed: false }));
  const frontier = () => Math.max(...sources.map(({ next }) => next));

  async function readPage(source) {
    const params = { prefix: source.prefix, readable: true, limit: ITEMS_PER_PAGE, before: source.next < Infinity && source.next };
    try {
      const text = await (await fetchRaw('/v1/config-history', { params, signal })).text();
      const page = JSON.parse(text);
      const exact = parseJson(text).get('items');
      page.items.forEach((item, index) => source.items.push({ ...item, value: exact[index].get('value') }));
      Object.assign(source, { next: page.next ?? 0, isTrimmed: 'complete_since' in page });
    } catch (problem) {
      if (problem.status !== 410) throw problem;
      Object.assign(source, { next: 0, isTrimmed: true });
    }
  }

  return {
    get hasMore() { return frontier() > 0; },
    get isTrimmed() { return sources.some(({ isTrimmed }) => isTrimmed); },
    /** Waits for all requests even if one fails, so that a retry cannot read a page twice. */
    async readMore() {
      const reads = sources.filter(({ next }) => next === frontier()).map(readPage);
      await Promise.allSettled(reads);
      await Promise.all(reads);
    },
    /** Newest first, and only as far back as all prefixes are loaded. */
    releases: () => releasesOf(sources.flatMap(({ items }) => items)).filter(({ revision }) => revision >= frontier()),
  };
}

/** A finished roll-out appears as the release that it ended with. Of all other steps, only a stop or an abort is kept. */
function releasesOf(items) {
  const stable = new Map();
  const staged = new Map();
  const releases = new Map();
  for (const item of items.toSorted((a, b) => a.revision - b.revision)) {
    const { revision, path, type, state, value } = item;
    if (state === 'running' || state === 'paused') {
      staged.set(path, value);
      continue;
    }
    const release = { ...item, changes: [], ...releases.get(revision) };
    release.changes.push({ path, before: stable.get(path), after: type === 'rollout' ? staged.get(path) : value, deletes: type === 'delete' });
    releases.set(revision, release);
    if (type !== 'rollout') stable.set(path, value);
  }
  return [...releases.values()].reverse();
}
