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
      page.items.forEach((item, index) => source.items.push({ ...item, change: changeOf(item, exact[index]) }));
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

/** @param exact the item with all the digits of its values */
function changeOf({ path, type, old_values_omitted: isUnknown }, exact) {
  const after = exact.get(type === 'rollout' ? 'reverted' : 'value');
  return { path, before: exact.get('previous'), after, deletes: type === 'delete' || (type === 'rollout' && after === undefined && !isUnknown) };
}

/** A finished roll-out appears as the release that it ended with. Of all other steps, only a stop or an abort is kept. */
function releasesOf(items) {
  const releases = new Map();
  for (const item of items.toSorted((a, b) => a.revision - b.revision).filter(({ state }) => state !== 'running' && state !== 'paused')) {
    const release = { ...item, changes: [], ...releases.get(item.revision) };
    release.changes.push(item.change);
    releases.set(item.revision, release);
  }
  return [...releases.values()].reverse();
}
