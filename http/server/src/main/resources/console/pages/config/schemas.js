// The schemas that values must follow.
import { at, fetchRaw, get, write } from '../../lib/api.js';
import { fill, h } from '../../lib/dom.js';
import { allowing, insisting } from '../../lib/doubts.js';
import { editor, indented } from '../../lib/editor.js';
import { ask, button, confirm, empty, field, loading, panel, table, tell, toast } from '../../lib/parts.js';
import { mayAll, maySome } from '../../lib/permissions.js';
import { keepFresh } from '../../lib/refresh.js';
import { sendProtected } from './protection.js';

const mayChange = (prefix) => mayAll('write', 'schema', prefix) || mayAll('manage', 'config', prefix);

export function schemas({ place, actions, signal }) {
  const list = h('div', loading('schemas'));
  fill(place, panel('Schemas', list));
  fill(actions, (maySome('write', 'schema') || maySome('manage', 'config')) && button('New schema', () => edit('', '{\n  "type": "object"\n}'), { icon: 'plus', kind: 'primary' }));

  const load = keepFresh({
    what: 'schemas', signal, place: list,
    async refresh() {
      const { items } = await get('/v1/config-schemas', {}, signal);
      fill(list, items.length ? table('Schemas', [
        { name: 'Prefix', kind: 'mono', cell: ({ prefix }) => prefix },
        { name: 'Revision', kind: 'number', cell: (one) => one.mod_revision },
        { name: '', cell: ({ prefix }) => h('span.actions', mayChange(prefix) ? [button('Edit', () => open(prefix), { 'aria-label': `Edit ${prefix}` }), button('Delete…', () => remove(prefix), { kind: 'danger', 'aria-label': `Delete ${prefix}` })]
          : button('View', () => open(prefix), { 'aria-label': `View ${prefix}` })) },
      ], items) : empty('No schemas yet', 'A JSON Schema rejects invalid values before any instance sees them.'));
    },
  });

  const open = (prefix) => fetchRaw(at('/v1/config-schemas', prefix), { signal }).then((answer) => answer.text())
    .then((text) => (mayChange(prefix) ? edit : view)(prefix, indented(text))).catch(tell);
  const view = (prefix, value) => ask({ title: `Schema of ${prefix}`, action: 'Done', cancellable: false, wide: true, body: editor({ label: 'Schema', value, json: true, readonly: true }).node });

  async function edit(prefix, text) {
    const name = h('input', { value: prefix, required: true, readonly: prefix !== '', spellcheck: 'false' });
    const schema = editor({ label: 'Schema', value: text, json: true });
    const done = await ask({
      title: prefix ? `Schema of ${prefix}` : 'New schema', action: 'Save', wide: true, body: [field('Prefix', name), schema.node],
      act: () => insisting((kinds) => sendProtected((override) => write('PUT', at('/v1/config-schemas', name.value), {
        params: { ...override, ...allowing(kinds) }, body: schema.value, headers: { 'Content-Type': 'application/json' },
      }))),
    });
    if (done) toast('Saved the schema');
    load();
  }

  async function remove(prefix) {
    if (await confirm({ title: `Delete the schema of ${prefix}?`, text: 'New values will no longer be validated against this schema.', action: 'Delete', act: () => sendProtected((params) => write('DELETE', at('/v1/config-schemas', prefix), { params })) })) load();
  }
}
