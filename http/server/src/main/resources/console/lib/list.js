// A list of any length of which only the rows in sight are elements.
import { fill, h } from './dom.js';

/** Rows kept ready above and below those in sight. */
const SPARE = 8;

/** Browsers cannot scroll further than this; longer lists are scaled. */
const HEIGHT_MAX = 8_000_000;

/**
 * Works by mouse, and by keyboard with the arrows, Page, Home, End and Enter.
 * @param options label, rowHeight (pixels), row(index) which gives nodes, onopen(index),
 *     onrange(first, last), told which rows are in sight, for lists that are loaded by and by,
 *     tree: whether it is one; then about(index) gives the attributes of a row and onkey(key, index) says whether it took an arrow
 * @returns { node, chosen, setCount(count), refresh(), select(index) }
 */
export function longList({ label, rowHeight, row, onopen = () => {}, onrange = () => {}, tree = false, about = () => ({}), onkey = () => false }) {
  let count = 0;
  let chosen = -1;
  let waiting = false;
  const inner = h('div.rows');
  const node = h('div.long-list', { tabindex: '0', role: tree ? 'tree' : 'listbox', 'aria-label': label, onscroll: later, onkeydown: press }, inner);
  const id = `list-${Math.random().toString(36).slice(2)}`;

  const full = () => count * rowHeight;
  const shown = () => Math.min(full(), HEIGHT_MAX);
  /** Pixels of the list per pixel that is scrolled. */
  const scale = () => (shown() > node.clientHeight ? (full() - node.clientHeight) / (shown() - node.clientHeight) : 1);

  function draw() {
    waiting = false;
    const top = node.scrollTop * scale();
    const first = Math.max(0, Math.floor(top / rowHeight) - SPARE);
    const last = Math.min(count, Math.ceil((top + node.clientHeight) / rowHeight) + SPARE);
    const rows = [];
    for (let at = first; at < last; at++) {
      const line = h('div.item', {
        id: `${id}-${at}`, role: tree ? 'treeitem' : 'option', 'aria-selected': String(at === chosen), 'aria-posinset': at + 1, 'aria-setsize': count,
        onclick() { select(at); onopen(at); },
      }, about(at), row(at));
      line.style.height = `${rowHeight}px`;
      line.style.transform = `translateY(${at * rowHeight - top + node.scrollTop}px)`;
      rows.push(line);
    }
    fill(inner, rows);
    onrange(first, last);
  }

  function later() {
    if (!waiting) requestAnimationFrame(draw);
    waiting = true;
  }

  function select(at) {
    chosen = at;
    node.setAttribute('aria-activedescendant', at < 0 ? '' : `${id}-${at}`);
    if (at >= 0) {
      const top = node.scrollTop * scale();
      if (at * rowHeight < top) node.scrollTop = (at * rowHeight) / scale();
      else if ((at + 1) * rowHeight > top + node.clientHeight) node.scrollTop = ((at + 1) * rowHeight - node.clientHeight) / scale();
    }
    later();
  }

  function press(event) {
    const page = Math.max(1, Math.floor(node.clientHeight / rowHeight) - 1);
    const steps = { ArrowDown: 1, ArrowUp: -1, PageDown: page, PageUp: -page, Home: -count, End: count };
    if (chosen >= 0 && onkey(event.key, chosen)) later();
    else if (event.key === 'Enter' && chosen >= 0) onopen(chosen);
    else if (event.key in steps && count > 0) select(Math.max(0, Math.min(count - 1, chosen + steps[event.key])));
    else return;
    event.preventDefault();
  }

  new ResizeObserver(later).observe(node);
  return {
    node,
    select,
    refresh: later,
    get chosen() { return chosen; },
    setCount(next) {
      count = next;
      inner.style.height = `${shown()}px`;
      later();
    },
  };
}
