// The dialogs for one value: for a new name, a secret or another type. They report their own errors.
import { h } from '../../lib/dom.js';
import { sameJson } from '../../lib/json.js';
import { ask, askThen, field, reportingErrors } from '../../lib/parts.js';
import { layerOf, layersOf, placeText, readLayers } from '../config/stored.js';
import { environmentName } from '../services/parts.js';
import { confirmChange, pipelineNotice } from './confirm.js';
import { draftOf } from './draft.js';
import { settingsOf } from './edits.js';
import { valueInput } from './input.js';
import { assigning } from './plan.js';

async function readValue(app, profile, name) {
  const layers = layersOf(app, profile);
  const stored = await readLayers(layers);
  return { ...stored, leaf: [...settingsOf(stored.entries, layers).values()].flat().find((leaf) => leaf.name === name) };
}

/** Asks for a name unless it is known. @returns { node, read() } */
function nameInput(known, input) {
  const read = () => known ?? name.value.trim().replaceAll('/', '.');
  const name = h('input.mono', { required: true, pattern: '.*\\S.*', spellcheck: 'false', placeholder: 'db.pool', oninput: () => input.suggestType(read()) });
  return { node: !known && field('Name', name, 'Use dots to group values into sections.'), read };
}

/**
 * Adds an edit to the service's draft.
 * @param options.profiles from which the user may choose. @param options.name and its `value`; without them, the user adds a value
 * @param options.itemOf gives the present item for a profile and a name
 * @returns { profile, name }, or undefined if the user cancelled
 */
export function draftValue({ app, profiles, name, value, secret = false, itemOf }) {
  const profile = h('select', { onchange: () => input.show() }, profiles.map((each) => h('option', { value: each }, environmentName(each))));
  const input = valueInput(() => layerOf(app, profile.value), value, secret);
  const wanted = nameInput(name, input);
  return ask({
    title: `${name ? `Edit ${name} in` : 'Add a value to'} ${profiles.length > 1 ? app : placeText(app, profiles[0])}`, action: 'Add to the draft',
    body: [wanted.node, profiles.length > 1 && field('Environment', profile), input.node],
    async act() {
      const cell = { profile: profile.value, name: wanted.read() };
      draftOf(app).put({ ...cell, item: itemOf(cell.profile, cell.name) }, await input.read());
      return cell;
    },
  });
}

/**
 * Publishes one value where there is no table, and so no draft.
 * @param options.name as the service sees it, such as db.pool; without it, the user adds a value. @param options.path in the layer, for a new name
 * @returns as `confirmChange`
 */
export const editValue = reportingErrors(async ({ app, profile, name, path, secret = false }) => {
  const layer = layerOf(app, profile);
  const { leaf } = name ? await readValue(app, profile, name) : {};
  const input = valueInput(() => layer, leaf?.value, secret);
  const newName = nameInput(name, input);
  return askThen({
    title: name ? `Edit ${name} in ${placeText(app, profile)}` : `Add a value to ${placeText(app, profile)}`,
    action: 'Preview',
    body: [
      pipelineNotice([layer]),
      leaf && leaf.layer !== layer && h('p.soft', `This value is inherited from ${leaf.layer.slice(0, -1)}. Your change overrides it in ${layer.slice(0, -1)} only.`),
      newName.node, input.node],
    async next() {
      const wanted = newName.read();
      const value = await input.read();
      const { prefixes, revision, leaf: now } = await readValue(app, profile, wanted);
      return confirmChange({
        title: `Set ${wanted} in ${placeText(app, profile)}`, prefixes, revision,
        intent: assigning([{ layer, name: wanted, value, path }]),
        warnings: name && !sameJson(leaf?.value, now?.value) ? [`Somebody changed ${name} while you were editing. “Before” shows their version.`] : [],
      });
    },
  });
});
