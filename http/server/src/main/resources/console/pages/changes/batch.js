// Publishes the draft of a service as one release, review or roll-out.
import { h } from '../../lib/dom.js';
import { count } from '../../lib/format.js';
import { ask, reportingErrors } from '../../lib/parts.js';
import { breakable } from '../config/breaks.js';
import { longTable, valueCell } from '../config/cells.js';
import { layerOf, layersOf, placeText, readLayers } from '../config/stored.js';
import { readMerged, valuesIn } from '../services/merged.js';
import { environmentName } from '../services/parts.js';
import { confirmChange } from './confirm.js';
import { draftOf, isOvertaken } from './draft.js';
import { assigning } from './plan.js';

/** @returns the edits whose values somebody has changed, each with the present value as `now` */
async function overtakenOf(app, profiles, edits) {
  const merged = new Map(await Promise.all(profiles.map(async (profile) => [profile, valuesIn(app, await readMerged(app, profile))])));
  const itemOf = ({ profile, name }) => merged.get(profile).get(name);
  return edits.filter((edit) => isOvertaken(edit, itemOf(edit))).map((edit) => ({ ...edit, now: itemOf(edit)?.value }));
}

function confirmOverwriting(overtaken) {
  return ask({
    title: `Somebody changed ${count(overtaken.length, 'value')} that you edited`, action: 'Overwrite with my draft', kind: 'danger', wide: true,
    body: h('div.plan', h('p', 'To keep their value, cancel and undo your edit. Otherwise, the preview follows.'), longTable('Values that changed', [
      { name: 'Name', kind: 'mono', cell: ({ name, profile }) => [breakable(name), h('span.soft', ` in ${environmentName(profile)}`)] },
      { name: 'When you edited', cell: ({ seen }) => valueCell(seen) },
      { name: 'Now', cell: ({ now }) => valueCell(now) },
      { name: 'Your draft', cell: ({ value }) => valueCell(value, 'deleted') },
    ], overtaken)),
  });
}

/** Keeps the draft unless the node has accepted it. @returns as `confirmChange` */
export const publishDraft = reportingErrors(async ({ app }) => {
  const draft = draftOf(app);
  const { edits } = draft;
  const profiles = [...new Set(edits.map(({ profile }) => profile))];
  // The release is refused if a layer changes after this read. The check for earlier changes comes second, so that none slips in between.
  const { prefixes, revision } = await readLayers(profiles.flatMap((profile) => layersOf(app, profile)));
  const overtaken = await overtakenOf(app, profiles, edits);
  if (overtaken.length && !(await confirmOverwriting(overtaken))) return undefined;
  const done = await confirmChange({
    title: `Publish ${count(edits.length, 'change')} to ${profiles.length > 1 ? app : placeText(app, profiles[0])}`, app, prefixes, revision,
    intent: assigning(edits.map((edit) => ({ ...edit, layer: layerOf(app, edit.profile) }))),
  });
  if (done) draft.remove(edits);
  return done;
});
