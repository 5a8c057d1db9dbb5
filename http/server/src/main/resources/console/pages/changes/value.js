// Adds, edits and deletes one value of a service's environment. Both functions resolve as `confirmChange` does, and report their own errors.
import { h } from '../../lib/dom.js';
import { sameJson } from '../../lib/json.js';
import { askThen, field, reportingErrors } from '../../lib/parts.js';
import { layerOf, layersOf, placeText, readLayers } from '../config/stored.js';
import { confirmChange, pipelineNotice } from './confirm.js';
import { changesToDelete, entryFor, settingsOf } from './edits.js';
import { valueInput } from './input.js';
import { exactly } from './plan.js';

async function readValue(app, profile, name) {
  const layers = layersOf(app, profile);
  const stored = await readLayers(layers);
  return { ...stored, leaf: [...settingsOf(stored.entries, layers).values()].flat().find((leaf) => leaf.name === name) };
}

/** @param options.name as the service sees it, such as db.pool; without it, the user adds a value. @param options.path in the layer, for a new name */
export const editValue = reportingErrors(async ({ app, profile, name, path, secret = false }) => {
  const layer = layerOf(app, profile);
  const { leaf } = name ? await readValue(app, profile, name) : {};
  const input = valueInput(layer, leaf?.value, secret);
  const newName = h('input.mono', { required: true, pattern: '.*\\S.*', spellcheck: 'false', placeholder: 'db.pool', oninput: () => input.suggestType(newName.value.trim()) });
  input.suggestType(name ?? '');
  return askThen({
    title: name ? `Edit ${name} in ${placeText(app, profile)}` : `Add a value to ${placeText(app, profile)}`,
    action: 'Preview',
    body: [
      pipelineNotice([layer]),
      leaf && leaf.layer !== layer && h('p.soft', `This value is inherited from ${leaf.layer.slice(0, -1)}. Your change overrides it in ${layer.slice(0, -1)} only.`),
      !name && field('Name', newName, 'Use dots to group values into sections.'), input.node],
    async next() {
      const wanted = name ?? newName.value.trim().replaceAll('/', '.');
      const value = await input.read();
      const { entries, prefixes, revision, leaf: now } = await readValue(app, profile, wanted);
      return confirmChange({
        title: `Set ${wanted} in ${placeText(app, profile)}`, prefixes, revision,
        intent: { set: entryFor(entries, layer, wanted, value, path ?? now?.path) },
        warnings: name && !sameJson(leaf?.value, now?.value) ? [`Somebody changed ${name} while you were editing. “Before” shows their version.`] : [],
      });
    },
  });
});

export const deleteValue = reportingErrors(async ({ app, profile, name }) => {
  const { entries, prefixes, revision, leaf } = await readValue(app, profile, name);
  const changes = changesToDelete(entries, layerOf(app, profile), name);
  if (!changes.length) throw new Error(`${name} is not set in ${placeText(app, profile)}.${leaf ? ` It is inherited from ${leaf.layer.slice(0, -1)}.` : ''}`);
  return confirmChange({ title: `Delete ${name} from ${placeText(app, profile)}`, intent: exactly(changes), prefixes, revision });
});
