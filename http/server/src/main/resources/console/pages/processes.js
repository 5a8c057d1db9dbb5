// What the cluster runs, where, and what it prints.
import { at, follow, get, write } from '../lib/api.js';
import { fill, h, refill } from '../lib/dom.js';
import { moment, number } from '../lib/format.js';
import { ask, badge, button, confirm, empty, failure, field, heading, loading, menu, panel, table, tell, toast } from '../lib/parts.js';
import { may, mayAll, maySome } from '../lib/permissions.js';
import { poll } from '../lib/refresh.js';
import { whileCurrent } from '../lib/staleness.js';
import { when } from '../lib/times.js';
import { startProcess } from './processes/start.js';

const STATES = { running: 'good', finished: 'good', failed: 'bad', orphaned: 'bad', starting: 'warn', pending: 'warn', stopping: 'warn' };
const LINES_MAX = 2000;

export function open({ root, params, signal, go }) {
  const list = h('div', loading('processes'));
  const output = h('div');
  root.append(heading('Processes', maySome('write', 'process') && button('Start a process', () => startProcess().then(refresh), { icon: 'plus', kind: 'primary' })),
    h('div.parts', panel('Processes', list), output));
  const refresh = poll({
    what: 'processes', signal, millis: 3000, place: list,
    load: async () => (await get('/v1/processes', { consistency: 'stale', limit: 1000 }, signal)).items,
    draw: (items) => refill(list, items.length === 0 ? nothing() : rows(items, go, refresh)),
  });

  let leave = new AbortController();
  signal.addEventListener('abort', () => leave.abort());
  function update(next) {
    leave.abort();
    leave = new AbortController();
    const name = next.get('output');
    fill(output, name && logs(name, leave.signal, () => go({ output: null })));
  }
  update(params);
  return update;
}

const nothing = () => empty('No processes yet', 'The cluster keeps a process running, and starts it on another node if its node fails. A cron job runs on only one node.');

function rows(items, go, changed) {
  return table('Processes', [
    { name: 'Name', cell: (process) => [h('strong', process.name), ' ', h('span.soft', process.kind), process.kind === 'cron' && schedule(process.specification.arguments)] },
    { name: 'State', cell: status },
    { name: 'Node', cell: ({ node, instances }) => node ?? instances?.map((one) => one.node).join(', ') ?? '–' },
    { name: 'Restarts', kind: 'number', cell: ({ restarts }) => number(restarts ?? 0) },
    { name: 'Started', cell: ({ started_at: since }) => (since ? when(since) : '–') },
    { name: 'Last run', cell: lastRun },
    { name: 'Next run', cell: ({ next_run: due }) => (due ? h('time', { datetime: due }, moment(due)) : '–') },
    { name: 'Output', cell: ({ name }) => button('Show', () => go({ output: name }), { 'aria-label': `Show the output of ${name}` }) },
    { name: '', cell: (process) => may('write', 'process', process.name) && commands(process, changed) },
  ], items);
}

/** @param {{schedule: string, zone?: string}} job */
const schedule = (job) => h('div.soft', h('code', job.schedule), ` ${job.zone ?? 'UTC'}`);

/** @param {{state: string, warning?: string, last_failure: ?string}} process */
function status({ state, warning, last_failure: lastFailure }) {
  if (warning) return [badge(state === 'running' ? 'failing' : state, 'bad'), h('div.bad-text', warning)];
  return [whileCurrent(badge(state, STATES[state]), badge(`was ${state}`)), lastFailure && h('div.soft', `Last failure: ${lastFailure}`)];
}

/** @param {{last_run?: {at: string, succeeded: boolean}, run_requested?: boolean}} job */
function lastRun({ last_run: run, run_requested: isRequested }) {
  return [
    run ? [run.succeeded ? 'succeeded ' : 'failed ', when(run.at)] : '–',
    isRequested && h('div.soft', 'A run is requested'),
  ];
}

function commands({ name, kind }, changed) {
  const path = at('/v1/processes', name);
  const restart = () => write('POST', `${path}:restart`).then(() => toast(`${name} is restarting`), tell);
  const run = () => write('POST', `${path}:run`).then(() => toast(`Requested a run of ${name}`), tell);
  return menu('', [
    kind === 'cron' && ['Run now', () => run().then(changed)],
    ['Restart', () => restart().then(changed)],
    ['Move to another node…', () => move(name, path).then(changed)],
    ['Stop…', () => stop(name, path).then(changed)],
    null,
    ['Delete…', () => remove(name, path).then(changed), { icon: 'trash', kind: 'danger' }],
  ], { label: `Actions for ${name}`, kind: 'quiet' });
}

async function move(name, path) {
  const { members } = mayAll('read', 'cluster') ? await get('/v1/members') : { members: [] };
  const node = h('select', h('option', { value: '' }, 'Let the cluster choose'), members.map(({ id }) => h('option', id)));
  const done = await ask({
    title: `Move ${name}`, action: 'Move', body: field('Destination', node, 'The process stops on its current node before it starts on the new one.'),
    act: () => write('POST', `${path}:migrate`, { body: node.value ? { node: node.value } : {} }),
  });
  if (done) toast(`${name} is moving`);
}

async function stop(name, path) {
  const done = await confirm({ title: `Stop ${name}?`, action: 'Stop', text: 'The process stays registered, but does not run until you restart it.', act: () => write('POST', `${path}:stop`) });
  if (done) toast(`${name} is stopping`);
}

async function remove(name, path) {
  const done = await confirm({
    title: `Delete ${name}?`, action: 'Delete',
    text: 'The process is stopped and its specification is deleted. Any further writes from it are refused.',
    act: () => write('DELETE', path),
  });
  if (done) toast(`Deleted ${name}`);
}

/** The last lines, and each new one. It follows the end while the end is in sight. */
function logs(name, signal, close) {
  const lines = h('pre.output', { tabindex: '0', 'aria-label': `Output of ${name}` });
  const place = panel(`Output of ${name}`, lines);
  place.querySelector('header').append(h('div.end', button('', close, { icon: 'close', kind: 'quiet', label: 'Close the output' })));
  // This stream cannot be resumed: each connection begins with the last lines again.
  const shown = new Set();
  follow(at('/v1/processes', name, 'logs'), { lines: 500 }, {
    signal,
    told({ data }) {
      const id = `${data.node} ${data.line} ${data.at}`;
      if (shown.has(id)) return;
      shown.add(id);
      if (shown.size > LINES_MAX) shown.delete(shown.values().next().value);
      const isAtEnd = lines.scrollTop + lines.clientHeight > lines.scrollHeight - 20;
      lines.append(h('span', { class: data.stream === 'stderr' ? 'bad-text' : null }, `${data.text}\n`));
      while (lines.childNodes.length > LINES_MAX) lines.firstChild.remove();
      if (isAtEnd) lines.scrollTop = lines.scrollHeight;
    },
  }).catch((problem) => fill(lines, failure(problem)));
  return place;
}
