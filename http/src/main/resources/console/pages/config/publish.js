// Publishing one value or several: what differs is shown before anything happens.
import { h } from '../../lib/dom.js';
import { ask } from '../../lib/parts.js';
import { readEntry } from './entry.js';
import { releaseForm } from './release.js';
import { diffWithoutSecrets, sealsMore } from './sealed.js';

/** What waits for a release, by path: { path, text, before }. */
export const basket = new Map();

const shownBefore = (before, after) => (before && sealsMore(before, after) ? '"(hidden)"' : before);

/** @param changes [{ path, text (null deletes it), before: { text, revision } }]. @returns whether it was published. @throws Problem */
export async function publish(changes) {
  const now = await Promise.all(changes.map(({ path }) => readEntry(path)));
  const moved = changes.filter((change, index) => change.before.revision !== now[index].revision);
  const form = releaseForm();
  const done = await ask({
    title: changes.length > 1 ? `Publish ${changes.length} values` : `${changes[0].text === null ? 'Delete' : 'Publish'} ${changes[0].path}`,
    action: 'Publish', kind: moved.length || changes[0].text === null ? 'danger' : 'primary', wide: true,
    body: [
      moved.length > 0 && h('p.notice.warn', `Somebody changed ${moved.map(({ path }) => path).join(', ')} in the meantime. The left side shows their version.`),
      changes.map(({ path, text }, index) => [changes.length > 1 && h('h3.mono', path), diffWithoutSecrets(shownBefore(now[index].text, text ?? ''), text ?? '', ['Published', text === null ? 'Deleted' : 'Yours'])]),
      form.node],
    act() {
      const revision = now[0].revision;
      const condition = revision ? { 'If-Match': `"${revision}"` } : { 'If-None-Match': '*' };
      return form.send(changes, { headers: changes.length > 1 ? {} : condition });
    },
  });
  if (done) changes.forEach(({ path }) => basket.delete(path));
  return Boolean(done);
}
