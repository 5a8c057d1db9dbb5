// The difference of two texts, line by line.
import { h } from './dom.js';

/** Beyond this many pairs of lines, what differs is shown as one block. */
const PAIRS_MAX = 4_000_000;

/** @returns [{ before, after }], each a line or undefined; both are there when the line is the same */
export function compare(before, after) {
  const a = before === '' ? [] : before.split('\n');
  const b = after === '' ? [] : after.split('\n');
  let start = 0;
  while (start < a.length && start < b.length && a[start] === b[start]) start++;
  let end = 0;
  while (end < a.length - start && end < b.length - start && a.at(-1 - end) === b.at(-1 - end)) end++;
  const same = (lines) => lines.map((line) => ({ before: line, after: line }));
  return [
    ...same(a.slice(0, start)),
    ...middle(a.slice(start, a.length - end), b.slice(start, b.length - end)),
    ...same(a.slice(a.length - end)),
  ];
}

/** By the longest common subsequence. */
function middle(a, b) {
  const rows = [];
  let i = 0;
  let j = 0;
  if (a.length * b.length <= PAIRS_MAX) {
    const width = b.length + 1;
    const common = new Uint32Array((a.length + 1) * width);
    for (let x = a.length - 1; x >= 0; x--) {
      for (let y = b.length - 1; y >= 0; y--) {
        common[x * width + y] = a[x] === b[y] ? common[(x + 1) * width + y + 1] + 1 : Math.max(common[(x + 1) * width + y], common[x * width + y + 1]);
      }
    }
    while (i < a.length && j < b.length) {
      if (a[i] === b[j]) rows.push({ before: a[i++], after: b[j++] });
      else if (common[(i + 1) * width + j] >= common[i * width + j + 1]) rows.push({ before: a[i++] });
      else rows.push({ after: b[j++] });
    }
  }
  while (i < a.length) rows.push({ before: a[i++] });
  while (j < b.length) rows.push({ after: b[j++] });
  return rows;
}

/** Lines that are the same are left out beyond this many around a change. */
const AROUND = 3;

/** Both texts side by side, below each other where there is no room. @param labels above the two */
export function diff(before, after, labels = ['Before', 'After']) {
  const rows = paired(compare(before, after));
  const changed = rows.map((row) => row.left !== row.right);
  if (!changed.includes(true)) return h('p.soft', 'There is no difference.');
  const near = (at) => changed.slice(Math.max(0, at - AROUND), at + AROUND + 1).includes(true);
  const lines = [];
  let numbers = [0, 0];
  let left = 0;
  rows.forEach(({ left: old, right: young }, at) => {
    numbers = [numbers[0] + (old !== undefined), numbers[1] + (young !== undefined)];
    if (!near(at)) {
      left++;
      return;
    }
    if (left) lines.push(gap(left));
    left = 0;
    lines.push(h('div', { class: changed[at] ? 'row changed' : 'row' }, side('old', old, numbers[0], changed[at]), side('new', young, numbers[1], changed[at])));
  });
  if (left) lines.push(gap(left));
  return h('div.diff', { role: 'group', 'aria-label': `${labels[0]} and ${labels[1]}` },
    h('div.row.head', h('div.half.old', labels[0]), h('div.half.new', labels[1])), lines);
}

const gap = (lines) => h('div.gap', `${lines} unchanged ${lines === 1 ? 'line' : 'lines'}`);

function side(kind, text, number, changed) {
  const there = text !== undefined;
  const mark = changed && there ? { old: '−', new: '+' }[kind] : '';
  return h('div', { class: `half ${kind}${there ? '' : ' none'}` }, h('span.line', there && number), h('span.mark', mark),
    changed && there && h('span.hidden', { old: 'removed: ', new: 'added: ' }[kind]), h('code', text ?? ''));
}

/** Puts removed lines beside the added ones that follow them. */
function paired(rows) {
  const pairs = [];
  let removed = [];
  let added = [];
  const flush = () => {
    for (let i = 0; i < Math.max(removed.length, added.length); i++) pairs.push({ left: removed[i], right: added[i] });
    removed = [];
    added = [];
  };
  for (const { before, after } of rows) {
    if (before !== undefined && after !== undefined) {
      flush();
      pairs.push({ left: before, right: after });
    } else if (before !== undefined) removed.push(before);
    else added.push(after);
  }
  flush();
  return pairs;
}
