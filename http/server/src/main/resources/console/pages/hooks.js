// Hooks, which send events to a URL.
import { at, get, write } from '../lib/api.js';
import { fill, h, refill } from '../lib/dom.js';
import { allowing, insisting } from '../lib/doubts.js';
import { count, moment } from '../lib/format.js';
import { ask, badge, button, confirm, empty, field, heading, loading, menu, table, toast } from '../lib/parts.js';
import { may, maySome } from '../lib/permissions.js';
import { poll } from '../lib/refresh.js';
import { when } from '../lib/times.js';

const POLL_MILLIS = 3000;
const FORMATS = { json: 'JSON, for a program', slack: 'Slack', mattermost: 'Mattermost', teams: 'Microsoft Teams', 'google-chat': 'Google Chat', discord: 'Discord' };

export function open({ root, signal }) {
  const list = h('div.panel', loading('hooks'));
  const show = (hooks) => refill(list, hooks.length === 0
    ? empty('No hooks yet', 'A hook posts events to another program, for example when a node leaves the cluster.')
    : table('Hooks', [
      { name: 'Hook', cell: ({ id }) => h('strong', id) },
      { name: 'Events', kind: 'mono', cell: ({ event }) => event.replaceAll(',', ', ') },
      { name: 'Limited to', cell: ({ prefix, profiles = [] }) => h('span', profiles.map((profile) => badge(profile)), prefix && h('code', prefix)) },
      { name: 'URL', kind: 'mono', cell: ({ url, url_hidden: isHidden }) => (isHidden ? url.replace('#hidden', '…') : url) },
      { name: 'Format', cell: ({ format = 'json', warning }) => h('span', badge(format, warning ? 'warn' : undefined), warning && ` ${warning}`) },
      { name: 'Delivery', cell: (hook) => [delivery(hook), losses(hook)] },
      { name: '', cell: (hook) => may('manage', 'hook', hook.id) && menu('', [['Edit…', () => edit(hook).then(load)], ['Send a test…', () => sendTest(hook.id)], ['Delete…', () => remove(hook.id).then(load), { icon: 'trash', kind: 'danger' }]], { label: `Actions for ${hook.id}`, kind: 'quiet' }) },
    ], hooks));
  const load = poll({ what: 'hooks', signal, millis: POLL_MILLIS, place: list, load: async () => (await get('/v1/hooks', {}, signal)).hooks, draw: show });
  fill(root, heading('Hooks', maySome('manage', 'hook') && button('New hook', () => edit({ event: '*' }).then(load), { icon: 'plus', kind: 'primary' })), list);
}

function delivery({ silent, last_result: last, missed_events: missed }) {
  if (silent) return h('span', badge('blocked', 'warn'), ` ${silent}`);
  if (!last) return badge('no result yet');
  // A last call that succeeded must not hide a loss.
  if (last.delivered && missed) return null;
  const title = `Node ${last.node} sent ${last.event} on ${moment(last.at)}.`;
  return h('span', { title }, last.delivered ? badge('delivered', 'good') : [badge('failing, will retry', 'bad'), ` ${last.error}`]);
}

function losses({ missed_events: missed, last_missed_at: lastMissed }) {
  return missed > 0 && h('div', badge(`missed ${count(missed, 'event')}`, 'bad'), ' The last one was dropped ', when(lastMissed), '. Saving the hook resets the count.');
}

async function edit(hook) {
  const id = h('input', { value: hook.id ?? '', required: true, disabled: Boolean(hook.id) });
  const event = h('input', { value: hook.event, required: true });
  const url = h('input', { type: 'url', value: hook.url_hidden ? '' : hook.url ?? '', required: true, placeholder: 'https://' });
  const chosen = hook.id ? hook.format ?? 'json' : '';
  const format = h('select', Object.entries({ '': 'Choose by the URL', ...FORMATS }).map(([value, text]) => h('option', { value, selected: value === chosen }, text)));
  const consoleUrl = h('input', { type: 'url', value: hook.console_url ?? '', placeholder: location.origin });
  const profiles = h('input', { value: hook.profiles?.join(', ') ?? '', spellcheck: 'false' });
  const prefix = h('input', { value: hook.prefix ?? '', spellcheck: 'false' });
  const done = await ask({
    title: hook.id ? `Edit ${hook.id}` : 'New hook', action: 'Save',
    body: [
      field('Name', id),
      field('URL', url, 'Each event is sent to this address in a POST request.'),
      field('Format', format, 'A chat receives a sentence and a link. A program receives the whole event.'),
      field('Events', event, 'Enter names such as config_changed or node_left, separated by commas. Enter * for all events, which includes config_changed only if you set environments or a prefix below.'),
      field('Environments', profiles, 'Optional. Limits the hook to the configuration of these environments, such as prod.'),
      field('Prefix', prefix, 'Optional. Limits the hook to the configuration paths that begin with this text.'),
      field('Address for links', consoleUrl, 'Optional. Chat messages link to the console at this address.'),
    ],
    act: () => insisting((kinds) => write('PUT', at('/v1/hooks', id.value), {
      params: allowing(kinds),
      body: {
        event: event.value, url: url.value, priority: hook.priority, prefix: prefix.value.trim() || undefined, profiles: profiles.value.match(/[^\s,]+/g) ?? undefined,
        format: format.value || undefined, ...(format.value !== 'json' && { console_url: consoleUrl.value || location.origin }),
      },
      headers: hook.revision ? { 'If-Match': `"${hook.revision}"` } : { 'If-None-Match': '*' },
    })),
  });
  if (done) toast(`Saved ${id.value}`);
}

async function sendTest(id) {
  const done = await ask({
    title: `Test ${id}`, action: 'Send',
    body: [h('p', 'The receiver gets one test message now.')],
    act: async () => {
      const { delivered, error, body } = await write('POST', `${at('/v1/hooks', id)}:test`);
      if (!delivered) throw new Error(`The message was not delivered: ${[error, body].filter(Boolean).join(': ')}`);
    },
  });
  if (done) toast(`The receiver of ${id} accepted the message`);
}

async function remove(id) {
  const done = await confirm({ title: `Delete ${id}?`, text: 'Events that have not been delivered to this hook yet are discarded.', action: 'Delete', act: () => write('DELETE', at('/v1/hooks', id)) });
  if (done) toast(`Deleted ${id}`);
}
