// What differs between two prefixes, two revisions, or both.
import { fetchRaw } from '../../lib/api.js';
import { fill, h } from '../../lib/dom.js';
import { indented } from '../../lib/editor.js';
import { parseJson, toJson } from '../../lib/json.js';
import { failure, field, loading, panel } from '../../lib/parts.js';
import { diffWithoutSecrets } from './sealed.js';

export function comparison({ place, params, signal, go }) {
  const names = ['left', 'left_at', 'right', 'right_at'];
  const inputs = Object.fromEntries(names.map((name) => [name, h('input', { spellcheck: 'false', ...(name.endsWith('_at') ? { inputmode: 'numeric', pattern: '[0-9]*', placeholder: 'newest' } : { placeholder: 'everything' }) })]));
  const result = h('div.content');
  fill(place, panel('Compare',
    h('form.content.compare', { onsubmit(event) { event.preventDefault(); go(Object.fromEntries(names.map((name) => [name, inputs[name].value]))); show(); } },
      h('p.soft', 'Compare two prefixes, such as test/ and production/, or one prefix at two revisions.'),
      h('div.pair', field('First prefix', inputs.left), field('Second prefix', inputs.right), field('As of revision', inputs.left_at), field('As of revision', inputs.right_at)),
      h('button.button.primary', 'Compare')), result));

  /** Without the prefix, so that two of them can be compared. */
  async function read(prefix, revision) {
    const all = parseJson(await (await fetchRaw('/v1/config', { params: { prefix, revision: revision || null }, signal })).text());
    return indented(toJson(new Map([...all].map(([path, value]) => [path.slice(prefix.length), value]))));
  }

  async function show() {
    const [left, leftAt, right, rightAt] = names.map((name) => inputs[name].value.trim());
    fill(result, loading('the differences'));
    try {
      const [before, after] = await Promise.all([read(left, leftAt), read(right, rightAt)]);
      const label = (prefix, revision) => `${prefix || 'Everything'}, ${revision ? `revision ${revision}` : 'newest'}`;
      fill(result, diffWithoutSecrets(before, after, [label(left, leftAt), label(right, rightAt)]));
    } catch (problem) {
      if (!signal.aborted) fill(result, failure(problem, show));
    }
  }

  names.forEach((name) => { inputs[name].value = params.get(name) ?? ''; });
  if (names.some((name) => params.get(name))) show();
}
