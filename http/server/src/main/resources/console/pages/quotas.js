// Quotas on prefixes of keys, and how much of each is used.
import { at, get } from '../lib/api.js';
import { h } from '../lib/dom.js';
import { bytes, number } from '../lib/format.js';
import { listing } from '../lib/listing.js';
import { ask, badge, button, confirm, empty, field, heading, menu, meter, toast } from '../lib/parts.js';
import { mayAll, maySome } from '../lib/permissions.js';
import { writeVersion } from '../lib/versioned.js';

const UNITS = [['bytes', 1], ['KiB', 2 ** 10], ['MiB', 2 ** 20], ['GiB', 2 ** 30]];

export function open({ root, signal }) {
  const { node, reload } = listing({
    title: 'Quotas',
    signal,
    millis: 5000,
    load: async () => (await get('/v1/quotas', {}, signal)).quotas,
    textOf: ({ name }) => name,
    nothing: empty('No quotas', 'A quota keeps one service from filling the store. This list shows the quotas on prefixes that you may read.'),
    columns: [
      { name: 'Prefix', kind: 'mono', cell: ({ name, counting }) => [name, counting && [' ', badge('still counting', 'warn')]] },
      { name: 'Keys', cell: (quota) => usage(quota.keys_used, quota.keys, number) },
      { name: 'Size', cell: (quota) => usage(quota.bytes_used, quota.bytes, bytes) },
      {
        name: '',
        cell: (quota) => mayAll('manage', 'key', quota.name.replace(/\*$/, '')) && menu('', [
          ['Edit…', () => edit(quota).then(reload), { icon: 'edit' }],
          ['Delete…', () => remove(quota).then(reload), { icon: 'trash', kind: 'danger' }],
        ], { label: `Actions for ${quota.name}`, kind: 'quiet' }),
      },
    ],
  });
  root.append(heading('Quotas', maySome('manage', 'key') && button('New quota', () => edit({}).then(reload), { icon: 'plus', kind: 'primary' })), h('div.parts', node));
}

function usage(used, limit, format) {
  if (limit === undefined) return h('div.meter', `${format(used)} used, no limit`);
  return meter(`${format(used)} of ${format(limit)} used`, limit ? used / limit : 1);
}

async function edit(quota) {
  const [, factor] = quota.bytes ? UNITS.findLast(([, size]) => quota.bytes % size === 0) : UNITS[2];
  const prefix = h('input.mono', { required: true, autocomplete: 'off', spellcheck: 'false', placeholder: 'orders/' });
  const keys = h('input', { type: 'number', min: 0, value: quota.keys, placeholder: 'No limit' });
  const size = h('input', { type: 'number', min: 0, step: 'any', value: quota.bytes && quota.bytes / factor, placeholder: 'No limit' });
  const unit = h('select', UNITS.map(([text, value]) => h('option', { value, selected: value === factor }, text)));
  const name = () => quota.name ?? prefix.value.trim().replace(/\*?$/, '*');
  const done = await ask({
    title: quota.name ? `Edit the quota on ${quota.name}` : 'New quota',
    action: quota.name ? 'Save' : 'Create',
    body: [!quota.name && field('Prefix', prefix, 'The quota covers all keys that begin with this text. Enter * to cover every key.'),
      field('Maximum number of keys', keys), h('div.pair', field('Maximum size', size), field('Unit', unit)),
      h('p.soft', 'The size includes keys and values. Writes that would exceed a limit are refused.')],
    act() {
      if (!keys.value && !size.value) throw new Error('Enter a maximum number of keys, a maximum size, or both.');
      const body = { keys: keys.value ? keys.valueAsNumber : undefined, bytes: size.value ? Math.round(size.valueAsNumber * unit.value) : undefined };
      return writeVersion('PUT', at('/v1/quotas', name()), { what: `The quota on ${name()}`, revision: quota.revision, body });
    },
  });
  if (done) toast(`Saved the quota on ${name()}`);
}

async function remove({ name, revision }) {
  const done = await confirm({
    title: `Delete the quota on ${name}?`,
    text: 'The keys are kept, and this quota no longer limits them.',
    action: 'Delete',
    act: () => writeVersion('DELETE', at('/v1/quotas', name), { what: `The quota on ${name}`, revision }),
  });
  if (done) toast(`Deleted the quota on ${name}`);
}
