// All values below a prefix as one YAML text to edit.
import { fill, h } from '../../lib/dom.js';
import { insisting } from '../../lib/doubts.js';
import { editor } from '../../lib/editor.js';
import { parseJson, sameJson, toJson } from '../../lib/json.js';
import { loadModule } from '../../lib/modules.js';
import { button, failure, loading, tell, toast } from '../../lib/parts.js';
import { maySome } from '../../lib/permissions.js';
import { confirmChange } from '../changes/confirm.js';
import { changesBetween, changesToReplace } from '../changes/edits.js';
import { editing } from '../changes/plan.js';
import { pathsText } from './cells.js';
import { colourYaml } from './files/colours.js';
import { settleConversions, stackOf } from './files/conversions.js';
import { newScalars, requireNoDoubts, valueDoubts } from './files/doubts.js';
import { FileFault } from './files/faults.js';
import { nest, relativeTo } from './files/paths.js';
import { arranged, editedOrder, readOrder, sameInOrder } from './order.js';
import { holdsSecret, placeholders, secretsHint } from './sealed.js';
import { readLayers, readPrefixes } from './stored.js';
import { rolloutNotices, watchRollouts } from './underway.js';

/** What was edited and not published, by prefix: { text, entries, order }, with the entries and the order that the text was made from. */
const drafts = new Map();
addEventListener('beforeunload', (event) => { if (drafts.size) event.preventDefault(); });

export function textView({ place, actions, prefix, signal, published }) {
  const readonly = !maySome('write', 'config', prefix);
  const notices = h('div', { role: 'status' });

  async function readValues() {
    const read = await readPrefixes([prefix], signal);
    return { entries: read.entries, order: await readOrder(prefix, read, signal) };
  }

  async function load() {
    fill(place, loading('the values'));
    fill(actions);
    try {
      const [yaml, { entries, order }] = await Promise.all([loadModule('yaml', () => import('./files/yaml.js')), drafts.get(prefix) ?? readValues()]);
      if (!signal.aborted) edit(yaml, entries, order);
    } catch (problem) {
      if (!signal.aborted) fill(place, failure(problem, load));
    }
  }

  function edit({ readYaml, writeYaml }, entries, order) {
    const { tree: nested, entriesOf } = nest(entries, prefix);
    const tree = arranged(nested, order);
    const { hide, restore } = placeholders(toJson(tree));
    const original = writeYaml(parseJson(hide(toJson(tree))));

    function read(source) {
      const [first, second] = readYaml(source);
      if (second) throw new FileFault(second.line, 'The editor accepts only one YAML document');
      return first ?? { value: new Map(), conversions: new Map() };
    }

    function fault(source) {
      try {
        read(source);
        return null;
      } catch (problem) {
        return { line: problem.line ?? 1, message: problem.message };
      }
    }

    const text = editor({
      label: `YAML of ${prefix}`, readonly, value: drafts.get(prefix)?.text ?? original, syntax: { colour: colourYaml, fault, opensBlock: /:\s*[|>]?[-+]?\s*$/ },
      onchange(value) {
        if (value === original) drafts.delete(prefix);
        else drafts.set(prefix, { text: value, entries, order });
      },
    });

    /** Only the user's own edits are applied, so what others have changed in the meantime stays. */
    async function save() {
      if (text.fault) throw new Error(`Line ${text.fault.line}: ${text.fault.message}. Nothing was changed.`);
      const warnings = [];
      const parsed = read(text.value);
      const values = relativeTo(prefix, entriesOf(parseJson(restore(toJson(parsed.value)))));
      const conversions = new Map([...parsed.conversions].map(([name, conversion]) => [prefix + name, conversion]));
      const { entries: stored } = await readLayers(conversions.size ? stackOf(prefix) : []);
      const misread = settleConversions(new Map([[prefix, values]]), conversions, stored, (line, sentence) => warnings.push(`Line ${line}: ${sentence}`));
      const edits = changesToReplace(entriesOf(tree), new Map([...values].map(([path, value]) => [prefix + path, value])), sameInOrder);
      const doubts = valueDoubts({ text: text.value }, newScalars(prefix, edits.map((each) => ({ ...each, path: each.path.slice(prefix.length) }))), misread);
      await insisting(async (allowed) => requireNoDoubts('The text', doubts, allowed));
      const now = await readPrefixes([prefix], signal);
      const changes = changesBetween(now.entries, edits.map(({ path, after }) => [path, after]), sameInOrder);
      const newOrder = order ? await editedOrder(prefix, tree, parsed.value) : undefined;
      if (!changes.length && !newOrder) {
        toast('There are no changes to publish');
        return;
      }
      const overwritten = changes.filter(({ path, before }) => !sameJson(before, entries.get(path))).map(({ path }) => path);
      if (overwritten.length) warnings.unshift(`Somebody changed ${pathsText(overwritten)} while you were editing. “Before” shows their version.`);
      if (!(await confirmChange({ title: `Publish ${prefix}`, intent: editing(changes, newOrder), isFile: true, prefixes: [prefix], revision: now.revision, warnings }))) return;
      discard();
      published();
    }

    fill(actions, !readonly && [button('Discard', discard), button('Preview…', () => save().catch(tell), { kind: 'primary' })]);
    fill(place, notices,
      h('p.hint.soft', 'These are the values stored under ', h('code', prefix || '/'), readonly ? '. You may read them, but not change them.' : `. Removing a key deletes its value. Comments ${order ? 'are' : 'and the order of keys are'} not stored.`),
      !readonly && holdsSecret(tree) && secretsHint(), text.node);
  }

  function discard() {
    drafts.delete(prefix);
    load();
  }

  load();
  watchRollouts(signal, (active) => fill(notices, rolloutNotices(active, (path) => path.startsWith(prefix))));
}
