// The versions of a key: who changed what, and when.
import { at, get } from '../../lib/api.js';
import { diff } from '../../lib/diff.js';
import { fill, h } from '../../lib/dom.js';
import { moment } from '../../lib/format.js';
import { button, choice, failure, loading, tell, toast } from '../../lib/parts.js';
import { may } from '../../lib/permissions.js';
import { when } from '../../lib/times.js';
import { saveOver } from './save.js';

const PAGE = 30;

/** @param now the present value, which an older one can replace; of revision 0 when the key is gone. @param restored runs after that */
export function historyView(key, now, signal, restored) {
  const versions = h('ol.versions', { 'aria-label': 'Versions' });
  const difference = h('div.difference', loading('the history'));
  const items = [];
  let next = null;
  let shown = 0;
  let other = 'before';
  const further = button('Show older versions', load);

  async function load() {
    further.disabled = true;
    try {
      const page = await get(at('/v1/history', key), { limit: PAGE, before: next }, signal);
      const first = items.length === 0;
      items.push(...page.items);
      next = page.next;
      fill(versions, items.map((item, index) => h('li', entry(item, index))));
      further.hidden = !page.more;
      if (first && items.length) show(0);
      else if (first) fill(difference);
    } catch (problem) {
      if (!signal.aborted) fill(difference, failure(problem, load));
    }
    further.disabled = false;
  }

  const entry = (item, index) => h('button', { type: 'button', 'aria-pressed': 'false', onclick: () => show(index) },
    h('strong', item.type === 'delete' ? 'Deleted' : item.version === 1 ? 'Created' : 'Changed'), item.author && h('span.soft', ` by ${item.author}`),
    h('div.soft', when(item.at), `, revision ${item.revision}`));

  function show(index) {
    versions.querySelectorAll('button').forEach((one, of) => one.setAttribute('aria-pressed', String(of === index)));
    shown = index;
    const item = items[index];
    const before = other === 'now' ? item : items[index + 1];
    const after = other === 'now' ? items[0] : item;
    fill(difference,
      h('div.about', h('span.soft', `Written on ${moment(item.at)}${item.node ? ` through node ${item.node}` : ''}`),
        item.value !== undefined && item.revision !== now.revision && may('write', 'key', key) && button('Revert to this version', () => restore(item))),
      choice('Compare', [['before', 'With the previous version'], ['now', 'With the current version']], other, (which) => { other = which; show(shown); }),
      diff(textOf(before), textOf(after), [before ? `Revision ${before.revision}` : 'Before', `Revision ${after.revision}`]));
  }

  async function restore(item) {
    try {
      if (!(await saveOver(key, item.value, { ...now, type: item.content_type }))) return;
      toast(`Reverted to revision ${item.revision}`);
      restored();
    } catch (problem) {
      tell(problem);
    }
  }

  load();
  return h('div.history', h('div', versions, further), difference);
}

const textOf = (item) => item?.value ?? (item?.value_base64 ? `base64 ${item.value_base64}` : '');
