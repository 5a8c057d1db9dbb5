// Undoes one release by publishing the values that it replaced. Later changes to other values stay.
import { fetchRaw } from '../../lib/api.js';
import { parseJson, sameJson } from '../../lib/json.js';
import { reportingErrors } from '../../lib/parts.js';
import { mayAll } from '../../lib/permissions.js';
import { pathsText } from '../config/cells.js';
import { layerAt } from '../config/stored.js';
import { confirmChange } from './confirm.js';

async function readDiff(from, to) {
  const diff = parseJson(await (await fetchRaw('/v1/config-diff', { params: { from, to, readable: true } })).text());
  return { revision: Number(diff.get('to').text), byPath: new Map(diff.get('changes').map((change) => [change.get('path'), change])) };
}

/** @param options.app the service that the user is working on. @returns as `confirmChange` */
export const undoRelease = reportingErrors(async ({ revision, app }) => {
  const [release, since] = await Promise.all([readDiff(revision - 1, revision), readDiff(revision)]);
  const changes = [...release.byPath]
    .map(([path, change]) => ({ path, before: (since.byPath.get(path) ?? change).get('to'), after: change.get('from') }))
    .filter(({ before, after }) => !sameJson(before, after));
  const overtaken = changes.map(({ path }) => path).filter((path) => since.byPath.has(path));
  if (overtaken.length) throw new Error(`Revision ${revision} cannot be undone, because a later release changed ${pathsText(overtaken)}. Undo that release first, or edit the values.`);
  const own = changes.filter(({ path }) => path.startsWith(`${app}/`));
  const title = `Undo revision ${revision}`;
  return confirmChange({
    title, app, changes, revision: since.revision, delivery: { comment: title },
    prefixes: [...new Set(changes.map(({ path }) => layerAt(path)?.prefix ?? path))].filter((prefix) => mayAll('read', 'config', prefix)),
    option: own.length > 0 && own.length < changes.length ? { label: `Undo only the changes to ${app}`, changes: own } : null,
    warnings: mayAll('read', 'config') ? [] : ['If the release also changed values that you may not read, those values stay as they are.'],
  });
});
