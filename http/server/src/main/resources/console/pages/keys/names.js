// Gives names to values: a new key, a copy, another name.
import { get } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { editor } from '../../lib/editor.js';
import { ask, field, toast } from '../../lib/parts.js';
import { transact, writeKey } from './value.js';

/** Copies or renames one key, in one revision and onto nothing else. */
export async function moveKey(verb, key, now, go, reload) {
  const name = h('input', { value: key, required: true, spellcheck: 'false' });
  const done = await ask({
    title: `${verb} ${key}`, action: verb, body: field('New name', name),
    act: async () => {
      if (name.value === key) throw new Error('Enter a name that differs from the current one.');
      const { items } = await get('/v1/kv', { start: name.value, end: `${name.value}\0`, keys_only: true });
      if (items[0]?.key === name.value) throw new Error(`The key ${name.value} already exists. Nothing was changed.`);
      const value = now.text === null ? { value_base64: await base64(now.blob) } : { value: now.text };
      const put = { put: { key: name.value, ...value, content_type: now.type, ...(now.lease && { lease: now.lease }) } };
      await transact([
        { key: name.value, target: 'version', op: '=', version: 0 },
        { key, target: 'mod_revision', op: '=', mod_revision: now.revision },
      ], verb === 'Rename' ? [put, { delete: { key } }] : [put]);
      return name.value;
    },
  });
  if (!done) return;
  toast(verb === 'Rename' ? `Renamed to ${done}` : `Copied to ${done}`);
  go({ key: done });
  reload();
}

async function base64(blob) {
  const content = new Uint8Array(await blob.arrayBuffer());
  let text = '';
  for (let i = 0; i < content.length; i += 8192) text += String.fromCharCode(...content.subarray(i, i + 8192));
  return btoa(text);
}

/** Asks for a new key. @param done gets its name */
export async function createKey(prefix, done) {
  const name = h('input', { value: prefix, required: true, spellcheck: 'false', autocomplete: 'off' });
  const type = h('select', { onchange() { value.json = type.value === 'application/json'; } }, ['text/plain', 'application/json', 'application/yaml'].map((one) => h('option', one)));
  const ttl = h('input', { placeholder: 'No expiry', pattern: '[0-9]+(s|m|h)' });
  const value = editor({ label: 'Value' });
  const made = await ask({
    title: 'New key', action: 'Create',
    body: [field('Name', name, 'Use slashes to group keys into directories.'), h('div.pair', field('Type', type), field('Time to live', ttl, 'For example 30s, 5m or 24h')), h('div.field', h('span', 'Value'), value.node)],
    async act() {
      if (value.json && value.fault) throw new Error('The value is not valid JSON. Nothing was created.');
      await writeKey(name.value, value.value, { type: type.value, revision: 0, ttl: ttl.value || null }).catch((problem) => {
        throw problem.type === 'precondition-failed' ? new Error(`The key ${name.value} already exists. Nothing was changed.`) : problem;
      });
      return name.value;
    },
  });
  if (!made) return;
  toast(`Created ${made}`);
  done(made);
}
