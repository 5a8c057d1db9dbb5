// Uploads a file as `parley config apply` would: the browser reads it, and the user sees its plan before anything is published.
import { h } from '../../lib/dom.js';
import { count } from '../../lib/format.js';
import { askThen, field } from '../../lib/parts.js';
import { pathsText } from '../config/cells.js';
import { applyFile } from '../config/files/apply.js';
import { FileFault } from '../config/files/faults.js';
import { relativeTo } from '../config/files/paths.js';
import { BYTES_MAX, readFile } from '../config/files/read.js';
import { asFolder, readPrefixes } from '../config/stored.js';
import { confirmChange } from './confirm.js';
import { changesToReplace } from './edits.js';
import { exactly } from './plan.js';

/**
 * @param prefix that is offered as the destination, or null to go by the name of the file
 * @param profiles that are known so far
 * @returns as `confirmChange`, with the `prefixes` of the file
 */
export function upload({ prefix, profiles }) {
  const file = h('input', { type: 'file', required: true });
  const mode = h('select', { onchange: showMode }, h('option', { value: 'name' }, 'Derive from the file name'), h('option', { value: 'prefix' }, 'A prefix that you choose'));
  const profileList = h('input', { spellcheck: 'false', value: profiles.join(','), placeholder: 'dev,prod' });
  const to = h('input', { spellcheck: 'false', value: prefix ?? '', placeholder: 'orders/prod/' });
  const profilesField = field('Environments', profileList, 'orders.yml goes to orders/_base/, and orders-prod.yml to orders/prod/ if prod is listed here.');
  const prefixField = field('Prefix', to, 'All values are stored under this prefix, regardless of the file name.');
  function showMode() {
    to.required = mode.value === 'prefix';
    profilesField.hidden = to.required;
    prefixField.hidden = !to.required;
  }
  mode.value = prefix ? 'prefix' : 'name';
  showMode();

  return askThen({
    title: 'Upload a file', action: 'Preview',
    body: [field('File', file, 'YAML, JSON or properties'), field('Destination', mode), profilesField, prefixField],
    async next() {
      const [chosen] = file.files;
      const destination = to.required ? { to: asFolder(to.value) } : { profiles: profileList.value.split(/[\s,]+/).filter(Boolean) };
      try {
        const plan = await planOf(chosen.name, new Uint8Array(await chosen.slice(0, BYTES_MAX + 1).arrayBuffer()), destination);
        const done = await confirmChange(plan);
        return done && { ...done, prefixes: plan.prefixes };
      } catch (problem) {
        throw problem instanceof FileFault ? new Error(`${chosen.name}${problem.line ? `, line ${problem.line}` : ''}: ${problem.message}. Nothing was changed.`) : problem;
      }
    },
  });
}

/** @returns the options of `confirmChange`. @throws FileFault, Problem */
export async function planOf(name, bytes, destination) {
  const { layers, warnings, untyped } = await readFile(name, bytes, destination);
  const prefixes = [...layers.keys()];
  const { revision, entries } = await readPrefixes(prefixes);
  const results = prefixes.map((prefix) => ({ prefix, ...applyFile(relativeTo(prefix, entries), layers.get(prefix), untyped) }));
  const intentOf = (variant) => exactly(changesToReplace(entries, results.flatMap((result) => [...result[variant]].map(([path, value]) => [result.prefix + path, value]))));
  const surplus = results.flatMap((result) => result.surplus.map((path) => result.prefix + path));
  return {
    title: `Upload ${name} to ${prefixes.join(', ')}`, prefixes, revision, warnings, intent: intentOf('applied'),
    option: surplus.length ? { label: `Also delete ${count(surplus.length, 'value')} missing from the file: ${pathsText(surplus)}`, intent: intentOf('pruned') } : null,
  };
}
