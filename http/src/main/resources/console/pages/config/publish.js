// Publishing one value or several: what differs is shown before anything happens.
import { write } from '../../lib/api.js';
import { diff } from '../../lib/diff.js';
import { h } from '../../lib/dom.js';
import { ask, field, toast } from '../../lib/parts.js';
import { readEntry } from './entry.js';

/** What waits for a release, by path: { path, text, before }. */
export const basket = new Map();

const STAGE = /^(\d+)\s*%\s*(?:of\s+(\S+)\s+)?for\s+(\d+[smhd])$/;

/** "10% for 5m, 50% of zone=a for 1h" as the API takes it. */
function stages(text) {
  return text.split(/,\s+/).map((part) => {
    const [, percent, labels, length] = STAGE.exec(part.trim()) ?? [];
    if (!percent) throw new Error(`${part || 'An empty stage'} is no stage. Write for example 10% for 5m. Nothing was published.`);
    return { percent: Number(percent), ...(labels && { labels }), for: length };
  });
}

/** Values go as they were written, also numbers that JavaScript cannot hold. */
function bodyOf(changes, more) {
  const each = changes.map(({ path, text }) => `{"path":${JSON.stringify(path)},${text === null ? '"delete":true' : `"value":${text}`}}`);
  return `{"changes":[${each.join(',')}],${JSON.stringify(more).slice(1)}`;
}

/** @param changes [{ path, text (null deletes it), before: { text, revision } }]. @returns whether it was published. @throws Problem */
export async function publish(changes) {
  const now = await Promise.all(changes.map(({ path }) => readEntry(path)));
  const moved = changes.filter((change, index) => change.before.revision !== now[index].revision);
  const comment = h('input', { maxlength: 1000, placeholder: 'Why?' });
  const applied = h('select', [['none', 'Do not wait'], ['majority', 'A majority of the nodes'], ['all', 'All nodes']].map(([value, text]) => h('option', { value }, text)));
  const plan = h('input', { spellcheck: 'false', placeholder: 'All at once' });
  const done = await ask({
    title: changes.length > 1 ? `Publish ${changes.length} values` : `${changes[0].text === null ? 'Delete' : 'Publish'} ${changes[0].path}`,
    action: 'Publish', kind: moved.length || changes[0].text === null ? 'danger' : 'primary', wide: true,
    body: [
      moved.length > 0 && h('p.notice.warn', `Somebody changed ${moved.map(({ path }) => path).join(', ')} meanwhile. The left side is theirs.`),
      changes.map(({ path, text }, index) => [changes.length > 1 && h('h3.mono', path), diff(now[index].text, text ?? '', ['Published', text === null ? 'Deleted' : 'Yours'])]),
      field('Comment', comment), h('div.pair', field('Wait until it is applied by', applied), field('Stages', plan, 'To some clients first: 10% for 5m, 50% of zone=a for 1h'))],
    async act() {
      const inStages = plan.value.trim();
      const body = bodyOf(changes, { comment: comment.value, ...(inStages && { stages: stages(inStages) }) });
      const revision = now[0].revision;
      const condition = changes.length > 1 ? {} : revision ? { 'If-Match': `"${revision}"` } : { 'If-None-Match': '*' };
      return write('POST', inStages ? '/v1/config-rollouts' : '/v1/config-releases', {
        body, params: inStages ? {} : { applied: applied.value }, headers: { 'Content-Type': 'application/json', 'Parley-Author': 'console', ...condition },
      });
    },
  });
  if (!done) return false;
  changes.forEach(({ path }) => basket.delete(path));
  if (done.stages) toast(`The roll-out ${done.id} has begun`);
  else toast(`Published as revision ${done.revision}${done.pending ? `. Not yet applied by ${done.pending.join(', ')}` : ''}`);
  return true;
}
