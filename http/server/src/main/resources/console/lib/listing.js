// A panel with a searchable, paged table, for lists that the API returns in one response.
import { fill, h, refill } from './dom.js';
import { number } from './format.js';
import { button, empty, loading, panel, table } from './parts.js';
import { poll } from './refresh.js';

const PAGE = 50;

/**
 * @param options title, columns (as for `table`), signal, millis (as for `poll`), nothing: what to show for an empty list,
 *     load(), which resolves to the rows, textOf(row), which gives the text to search in
 * @returns { node, reload() }
 */
export function listing({ title, columns, signal, millis, nothing, load, textOf }) {
  const what = title.toLowerCase();
  const place = h('div', loading(what));
  const search = h('input', { type: 'search', placeholder: `Search ${what}`, 'aria-label': `Search ${what}`, oninput: () => show(0) });
  const node = panel(title, place);
  node.querySelector('header').append(h('div.end', search));
  let rows = null;
  let first = 0;

  function show(from) {
    if (!rows) return;
    const wanted = search.value.trim().toLowerCase();
    const found = rows.filter((row) => textOf(row).toLowerCase().includes(wanted));
    first = from < found.length ? from : 0;
    const end = Math.min(first + PAGE, found.length);
    if (!found.length) fill(place, rows.length ? empty('Nothing found', `No ${what} match “${search.value}”.`) : nothing);
    else {
      refill(place, table(title, columns, found.slice(first, end)), found.length > PAGE && h('div.pager',
        h('span.soft', `${number(first + 1)} to ${number(end)} of ${number(found.length)}`),
        first > 0 && button('Previous page', () => show(first - PAGE)), end < found.length && button('Next page', () => show(end))));
    }
  }

  return { node, reload: poll({ what, signal, millis, place, load, draw(loaded) { rows = loaded; show(first); } }) };
}

/** The first few items of a long list, for a table cell. @param draw makes the node of one item */
export function firstFew(items, draw, most = 5) {
  return h('div.few', items.slice(0, most).map(draw), items.length > most && h('span.soft', `and ${number(items.length - most)} more`));
}
