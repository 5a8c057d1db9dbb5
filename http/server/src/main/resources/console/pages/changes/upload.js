// Uploads a file as `parley config apply` would: the browser parses it, and the user sees the node's plan before anything is published.
import { h } from '../../lib/dom.js';
import { count } from '../../lib/format.js';
import { askThen, field } from '../../lib/parts.js';
import { pathsText } from '../config/cells.js';
import { FileFault } from '../config/files/faults.js';
import { BYTES_MAX, readFile } from '../config/files/read.js';
import { asFolder } from '../config/stored.js';
import { confirmChange } from './confirm.js';
import { requestPlan } from './plan.js';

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
  const applying = (prune) => ({ layers: [...layers].map(([prefix, values]) => ({ prefix, prune, files: [{ name, syntax: untyped ? 'properties' : 'typed', values }] })) });
  const compare = (prune) => requestPlan({ apply: { ...applying(prune), compare_only: true } });
  const deletedBy = (plan) => plan.layers.flatMap(({ prefix, values }) => values.filter(({ type }) => type === 'delete').map(({ path }) => prefix + path));
  const compared = await compare(false);
  const replaced = new Set(deletedBy(compared));
  // The node refuses to prune the whole configuration.
  const surplus = prefixes.includes('') ? [] : deletedBy(await compare(true)).filter((path) => !replaced.has(path));
  return {
    title: `Upload ${name} to ${prefixes.join(', ') || '/'}`, prefixes, revision: compared.revision, warnings, intent: { apply: applying(false) },
    option: surplus.length ? { label: `Also delete ${count(surplus.length, 'value')} missing from the file: ${pathsText(surplus)}`, intent: { apply: applying(true) } } : null,
  };
}
