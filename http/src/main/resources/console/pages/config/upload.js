// Uploads a file as `parley config apply` would: the browser reads it, and the user sees its plan before anything is published.
import { h } from '../../lib/dom.js';
import { count } from '../../lib/format.js';
import { ask, field } from '../../lib/parts.js';
import { pathsText } from './cells.js';
import { applyFile } from './files/apply.js';
import { FileFault } from './files/faults.js';
import { relativeTo } from './files/paths.js';
import { BYTES_MAX, readFile } from './files/read.js';
import { changesToReplace, review } from './plan.js';
import { asFolder, readPrefixes } from './stored.js';

/**
 * @param prefix that is offered as the destination, or null to go by the name of the file
 * @param profiles that are known so far
 * @returns the prefixes that were published, or undefined if the user cancelled
 */
export async function upload({ prefix, profiles }) {
  const file = h('input', { type: 'file', required: true });
  const mode = h('select', { onchange: showMode }, h('option', { value: 'name' }, 'The layers that the file names'), h('option', { value: 'prefix' }, 'One prefix'));
  const profileList = h('input', { spellcheck: 'false', value: profiles.join(','), placeholder: 'dev,prod' });
  const to = h('input', { spellcheck: 'false', value: prefix ?? '', placeholder: 'orders/prod/' });
  const profilesField = field('Profiles', profileList, 'orders.yml goes to orders/_base/, and orders-prod.yml to orders/prod/ if prod is listed here.');
  const prefixField = field('Prefix', to, 'The whole file goes below this prefix, whatever its name is.');
  function showMode() {
    to.required = mode.value === 'prefix';
    profilesField.hidden = to.required;
    prefixField.hidden = !to.required;
  }
  mode.value = prefix ? 'prefix' : 'name';
  showMode();

  const plan = await ask({
    title: 'Upload a file', action: 'Show the plan',
    body: [field('File', file, 'YAML, JSON or properties'), field('Destination', mode), profilesField, prefixField],
    async act() {
      const [chosen] = file.files;
      const destination = to.required ? { to: asFolder(to.value) } : { profiles: profileList.value.split(/[\s,]+/).filter(Boolean) };
      try {
        return await planOf(chosen.name, new Uint8Array(await chosen.slice(0, BYTES_MAX + 1).arrayBuffer()), destination);
      } catch (problem) {
        throw problem instanceof FileFault ? new Error(`${chosen.name}${problem.line ? `, line ${problem.line}` : ''}: ${problem.message}. Nothing was changed.`) : problem;
      }
    },
  });
  return plan && (await review(plan)) && plan.prefixes;
}

/** @returns the options of `review`. @throws FileFault, Problem */
export async function planOf(name, bytes, destination) {
  const { layers, warnings, untyped } = await readFile(name, bytes, destination);
  const prefixes = [...layers.keys()];
  const { revision, entries } = await readPrefixes(prefixes);
  const results = prefixes.map((prefix) => ({ prefix, ...applyFile(relativeTo(prefix, entries), layers.get(prefix), untyped) }));
  const changesTo = (variant) => changesToReplace(entries, results.flatMap((result) => [...result[variant]].map(([path, value]) => [result.prefix + path, value])));
  const surplus = results.flatMap((result) => result.surplus.map((path) => result.prefix + path));
  return {
    title: `${name} → ${prefixes.join(', ')}`, prefixes, revision, warnings, changes: changesTo('applied'),
    option: surplus.length ? { label: `Also delete ${count(surplus.length, 'value')} that the file does not have: ${pathsText(surplus)}`, changes: changesTo('pruned') } : null,
  };
}
