// Uploads a file as `parley config apply` would: the browser parses it, and the user sees the node's plan before anything is published.
import { h } from '../../lib/dom.js';
import { insisting } from '../../lib/doubts.js';
import { count } from '../../lib/format.js';
import { parseJson } from '../../lib/json.js';
import { askThen, field } from '../../lib/parts.js';
import { pathsText } from '../config/cells.js';
import { settleConversions, stackOf } from '../config/files/conversions.js';
import { groupDoubt, groupMembers, layerDoubts, newScalars, requireNoDoubts, valueDoubts } from '../config/files/doubts.js';
import { FileFault } from '../config/files/faults.js';
import { BYTES_MAX, readFile } from '../config/files/read.js';
import { asFolder, BASE, layerAt, layerOf, readLayers, SHARED } from '../config/stored.js';
import { confirmChange } from './confirm.js';
import { requestPlan } from './plan.js';

/** Each member costs requests, and no reader can list more environments. */
const GROUP_MEMBERS_MAX = 32;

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
        const bytes = new Uint8Array(await chosen.slice(0, BYTES_MAX + 1).arrayBuffer());
        const plan = await insisting((allowed) => planOf(chosen.name, bytes, destination, allowed));
        const done = await confirmChange(plan);
        return done && { ...done, prefixes: plan.prefixes };
      } catch (problem) {
        throw problem instanceof FileFault ? new Error(`${chosen.name}${problem.line ? `, line ${problem.line}` : ''}: ${problem.message}. Nothing was changed.`) : problem;
      }
    },
  });
}

const hasEntries = async (prefixes) => (await readLayers(prefixes)).entries.size > 0;

/** The service that the file would create, if its name ends in no listed environment. */
async function newServiceOf({ own }, { to = null }) {
  const layer = to === null && layerAt(own);
  return layer && layer.profile === BASE && layer.app !== SHARED && !(await hasEntries([own])) && !(await hasEntries([`${layer.app}/`])) ? layer.app : null;
}

/** A node serves only the environments that a reader names, which matters if a member of a group has values. */
async function groupDoubts(layers, scalars, profiles = []) {
  const doubts = [];
  for (const group of groupMembers(scalars).slice(0, GROUP_MEMBERS_MAX)) {
    const { app, member } = group;
    const prefixes = [layerOf(app, member), layerOf(SHARED, member)];
    if (layers.get(prefixes[0])?.size || (app === SHARED && profiles.includes(member)) || await hasEntries(prefixes)) doubts.push(groupDoubt(group));
  }
  return doubts;
}

/** @param compared the node's comparison of the file with its layers */
async function doubtsAbout(file, destination, compared, misread) {
  const parsed = (value) => (value === undefined ? value : parseJson(JSON.stringify(value)));
  const scalars = compared.layers.flatMap(({ prefix, values }) => newScalars(prefix, values.map(({ path, from, to }) => ({ path, before: parsed(from), after: parsed(to) }))));
  if (compared.layers.every(({ values }) => values.every(({ type }) => type === 'keep'))) return [];
  return [
    ...valueDoubts(file, scalars, misread),
    ...layerDoubts(scalars, await newServiceOf(file, destination), destination.profiles ?? []),
    ...file.skipped.map(({ line, profiles }) => ({
      kind: 'skipped-document', line, sentence: `the document for ${profiles.join(', ')} would be left out, because the destination is a single prefix; derive the destination from the file name`,
    })),
    ...await groupDoubts(file.layers, scalars, destination.profiles),
  ];
}

/**
 * @param allowed the kinds of doubts on which the user has insisted
 * @returns the options of `confirmChange`. @throws FileFault, Problem, or the refusal of a doubtful file
 */
export async function planOf(name, bytes, destination, allowed = []) {
  const file = await readFile(name, bytes, destination);
  const { layers, warnings, untyped, conversions } = file;
  const prefixes = [...layers.keys()];
  const { entries: stored } = await readLayers(conversions.size ? prefixes.flatMap(stackOf) : []);
  const misread = settleConversions(layers, conversions, stored, (line, sentence) => warnings.push(`Line ${line}: ${sentence}`));
  const applying = (prune, withOrder) => ({
    layers: [...layers].map(([prefix, values]) => ({
      prefix, prune, files: [{ name, syntax: untyped ? 'properties' : 'typed', values }], ...(withOrder && { order: [...values.keys()] }),
    })),
  });
  const compare = (prune) => requestPlan({ apply: { ...applying(prune), compare_only: true } });
  const deletedBy = (plan) => plan.layers.flatMap(({ prefix, values }) => values.filter(({ type }) => type === 'delete').map(({ path }) => prefix + path));
  const compared = await compare(false).catch((problem) => {
    // The keys of a misread file clash with stored ones, and deleting those would be the wrong remedy.
    const all = [...layers].flatMap(([prefix, values]) => newScalars(prefix, [...values].map(([path, after]) => ({ path, after }))));
    if (file.misnamed && problem.status === 409) requireNoDoubts(name, valueDoubts(file, all, misread), allowed);
    throw problem;
  });
  requireNoDoubts(name, await doubtsAbout(file, destination, compared, misread), allowed);
  const replaced = new Set(deletedBy(compared));
  // The node refuses to prune the whole configuration.
  const surplus = prefixes.includes('') ? [] : deletedBy(await compare(true)).filter((path) => !replaced.has(path));
  // A node of version 1.5 would refuse the order.
  const intent = (prune) => ({ apply: applying(prune, compared.keeps_order) });
  return {
    title: `Upload ${name} to ${prefixes.join(', ') || '/'}`, prefixes, revision: compared.revision, warnings, intent: intent(false),
    option: surplus.length ? { label: `Also delete ${count(surplus.length, 'value')} missing from the file: ${pathsText(surplus)}`, intent: intent(true) } : null,
  };
}
