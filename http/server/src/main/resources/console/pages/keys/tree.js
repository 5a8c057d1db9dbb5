// The keys below a prefix, as a tree that opens level by level or as one list. Loaded as far as somebody looks.
import { follow, get } from '../../lib/api.js';
import { currentOutage, onProbed } from '../../lib/connection.js';
import { calmly, fill, h } from '../../lib/dom.js';
import { icon } from '../../lib/icons.js';
import { longList } from '../../lib/list.js';
import { button, empty, failure, loading } from '../../lib/parts.js';

const PAGE = 1000;
const ROW_HEIGHT = 28;

/** Rows that are loaded before somebody sees them. */
const AHEAD = 300;

/** Stands for every row that is not loaded yet. */
const PENDING = { pending: true };

/** @param reveal the key or folder that is chosen; the way to it opens */
export function keyTree({ prefix, flat, signal, choose, go, reveal }) {
  const newRoot = () => ({ folder: prefix, depth: -1, children: [], open: true });
  let root = newRoot();
  const place = h('div.place', loading('keys'));
  let rows = [];
  const list = longList({
    label: 'Keys',
    rowHeight: ROW_HEIGHT,
    tree: true,
    row: (at) => draw(rows[at]),
    about: (at) => ({ 'aria-level': (rows[at].depth ?? 0) + 1, 'aria-expanded': rows[at].folder ? String(Boolean(rows[at].open)) : null }),
    onopen(at) {
      if (rows[at].pending) return;
      if (rows[at].folder) toggle(rows[at]);
      choose(rows[at]);
    },
    onkey(key, at) {
      const row = rows[at];
      if (key === 'ArrowRight' && row.folder && !row.open) toggle(row);
      else if (key === 'ArrowLeft' && row.open) toggle(row);
      else if (key === 'ArrowLeft' && row.parent !== root && row.parent) list.select(rows.indexOf(row.parent));
      else return false;
      return true;
    },
    onrange(first, last) {
      // The folder whose unloaded part is in sight, or soon will be.
      for (let at = first; at < Math.min(rows.length, last + AHEAD); at++) {
        if (rows[at].pending) {
          more(rows[at].of);
          return;
        }
      }
    },
  });

  function draw(row) {
    if (row.pending) return h('span.pending');
    const line = [icon(row.folder ? 'folder' : 'file'), h('span.name', row.name), row.lease && h('span.end.soft', { title: 'Has a lease' }, icon('clock'))];
    const arrow = h('span.arrow', row.folder && icon(row.open ? 'down' : 'right'));
    const space = h('span');
    space.style.width = `${row.depth * 16}px`;
    return [space, !flat && arrow, line];
  }

  function toggle(folder) {
    folder.open = !folder.open;
    if (folder.open && !folder.children) {
      folder.children = [];
      more(folder);
    }
    flatten();
  }

  async function more(folder) {
    if (folder.loading || folder.done) return;
    folder.loading = true;
    try {
      const page = await get('/v1/kv', { prefix: folder.folder, delimiter: flat ? null : '/', keys_only: true, limit: PAGE, after: folder.next }, signal);
      if (!folder.parent && folder !== root) return; // The tree is being loaded again.
      const nodes = page.items.map((item) => nodeOf(item, folder));
      folder.children.push(...nodes);
      folder.next = page.next;
      folder.done = !page.more;
      if (page.more && folder.total === undefined && !page.items.some((item) => item.prefix)) {
        folder.total = (await get('/v1/kv', { prefix: folder.folder, count_only: true }, signal).catch(() => ({}))).count;
      }
      folder.loading = false;
      if (folder === root && folder.done && rows.length === 0 && folder.children.length === 0) showNothing();
      else if (!replace(folder, nodes)) flatten();
      open(folder);
    } catch (problem) {
      folder.loading = false;
      if (signal.aborted) return;
      if (folder === root && folder.children.length === 0) fill(place, failure(problem, () => more(root)));
      else folder.done = !problem.isOutage;
    }
  }

  /** Puts rows in place of those that stood for them, which costs less than to draw up the whole list. @returns whether that was possible */
  function replace(folder, nodes) {
    const at = rows.findIndex((row) => row.pending && row.of === folder);
    if (folder.done || at < 0 || rows[at + nodes.length]?.of !== folder) return false;
    nodes.forEach((node, offset) => { rows[at + offset] = node; });
    list.refresh();
    return true;
  }

  /** Goes on with the way to what is chosen, once. */
  function open(folder) {
    const at = reveal ? folder.children.find((child) => (child.folder ? reveal.startsWith(child.folder) : child.key === reveal)) : null;
    if (!at) return;
    if (at.folder && at.folder !== reveal) {
      if (!at.open) toggle(at);
      return;
    }
    reveal = null;
    list.select(rows.indexOf(at));
  }

  function nodeOf(item, parent) {
    const whole = item.prefix ?? item.key;
    const name = flat ? whole : whole.slice(parent.folder.length) || '""';
    return { folder: item.prefix, key: item.prefix ? undefined : item.key, name: item.prefix ? name.slice(0, -1) || '""' : name, depth: parent.depth + 1, lease: item.lease, parent };
  }

  /** What is open, in the order that it is shown. */
  function flatten() {
    const next = [];
    const add = (folder) => {
      for (const child of folder.children) {
        next.push(child);
        if (child.open && child.children) add(child);
      }
      if (!folder.done) {
        const pending = { ...PENDING, of: folder, depth: folder.depth + 1 };
        const left = Math.max(1, (folder.total ?? 0) - folder.children.length);
        for (let i = 0; i < left; i++) next.push(pending);
      }
    };
    add(root);
    const chosen = rows[list.chosen];
    rows = next;
    if (!list.node.isConnected) fill(place, list.node);
    list.setCount(rows.length);
    if (chosen && !chosen.pending && rows[list.chosen] !== chosen) list.select(rows.indexOf(chosen));
  }

  /** Adds or takes away a key that somebody has made or deleted, where its folder is loaded so far. */
  function changed({ type, key, version }) {
    if (type === 'put' && version !== 1) return;
    for (let folder = root; folder?.children;) {
      const slash = flat ? -1 : key.indexOf('/', folder.folder.length);
      const whole = slash < 0 ? key : key.slice(0, slash + 1);
      const of = (child) => child.folder ?? child.key;
      const place = folder.children.findIndex((child) => of(child) >= whole);
      const there = place >= 0 && of(folder.children[place]) === whole;
      if (type === 'delete' && there && slash < 0) folder.children.splice(place, 1);
      if (type === 'put' && !there && (place >= 0 || folder.done)) {
        folder.children.splice(place < 0 ? folder.children.length : place, 0, nodeOf(slash < 0 ? { key: whole } : { prefix: whole }, folder));
      }
      const next = there && slash >= 0 ? folder.children[place] : null;
      if (type === 'delete' && next) prune(next);
      folder = next;
    }
    later();
  }

  /** Takes a folder away when nothing is left in it. */
  async function prune(folder) {
    if (folder.checking) return;
    folder.checking = true;
    await new Promise((done) => setTimeout(done, 500));
    folder.checking = false;
    const left = await get('/v1/kv', { prefix: folder.folder, keys_only: true, limit: 1 }, signal).catch(() => null);
    const place = folder.parent.children.indexOf(folder);
    if (left?.items.length !== 0 || place < 0) return;
    folder.parent.children.splice(place, 1);
    later();
  }

  const later = calmly(200, flatten);

  function showNothing() {
    fill(place, prefix
      ? empty('No keys with this prefix', `No key begins with “${prefix}”.`, button('Show all keys', () => go({ prefix: null })))
      : empty('No keys yet', ['Create the first one here, or from a terminal: ', h('code', 'parley kv put greeting hello')]));
  }

  /** Loads the tree again, and opens the way to the chosen row. */
  function reload() {
    reveal ??= rows[list.chosen]?.key ?? rows[list.chosen]?.folder;
    root = newRoot();
    more(root);
  }

  more(root);
  // Drawing the list loads the folders that an outage has left pending.
  onProbed(() => !currentOutage() && rows.some(({ pending }) => pending) && list.refresh(), signal);
  follow('/v1/watch', { prefix, keys_only: true }, { signal, told: ({ data }) => data.events?.forEach(changed), missed: reload })
    .catch(() => { /* the list is as it was loaded */ });
  return place;
}
