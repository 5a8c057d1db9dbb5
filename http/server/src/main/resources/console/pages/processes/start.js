// The dialog that registers a process: a form for the built-in kinds, or any specification as JSON.
import { at, write } from '../../lib/api.js';
import { fill, h } from '../../lib/dom.js';
import { editor } from '../../lib/editor.js';
import { ask, choice, field, toast } from '../../lib/parts.js';

const TYPES = [['singleton', 'Singleton'], ['job', 'Scheduled job'], ['json', 'JSON']];
const DESCRIPTIONS = {
  singleton: 'A singleton runs on one node at a time, and moves to another node if its node fails. To try one without any setup, choose the heartbeat.',
  job: 'A scheduled job runs at the given times, on one node only.',
  json: 'A specification can also set the redundancy, the placement and the restarts, or name a kind from a plugin.',
};

const textInput = (placeholder, attributes = {}) => h('input', { required: true, autocomplete: 'off', spellcheck: 'false', placeholder, ...attributes });

/** Each kind of work has its { title, fields, arguments() }. */
function kindsOfWork() {
  const command = textInput('report');
  const parameters = h('textarea.mono', { rows: 2, spellcheck: 'false', placeholder: 'region=eu' });
  const url = textInput('https://', { type: 'url' });
  const key = textInput('beat');
  return {
    command: {
      title: 'Run a program on a node',
      fields: [
        field('Program', command, 'The program must be defined in the nodes’ setting processes.commands.'),
        field('Parameters', parameters, 'Optional. Enter one placeholder=value on each line.')],
      arguments: () => ({ command: command.value.trim(), parameters: parametersIn(parameters.value) }),
    },
    callback: {
      title: 'Call a service',
      fields: field('URL', url, 'The host must be listed in the nodes’ setting processes.callback-hosts.'),
      arguments: () => ({ url: url.value }),
    },
    heartbeat: {
      title: 'Write a heartbeat to a key',
      fields: field('Key', key, 'Twice a second, the process writes a counter, its node and its fencing token to this key.'),
      arguments: () => ({ key: key.value }),
    },
  };
}

/** A line without an equals sign is a parameter with an empty value. */
function parametersIn(text) {
  const pairs = text.split('\n').filter((line) => line.trim()).map((line) => line.split('=')).map(([name, ...value]) => [name.trim(), value.join('=')]);
  return pairs.length ? Object.fromEntries(pairs) : undefined;
}

export async function startProcess() {
  const name = textInput(null);
  const kinds = kindsOfWork();
  const work = h('select', { onchange: drawWork });
  const schedule = textInput('0 3 * * *');
  const zone = textInput('UTC', { required: false });
  const json = editor({ label: 'Specification', json: true });
  const description = h('p.soft');
  const fields = h('div.parts');
  const workFields = h('div.parts');
  let type = 'singleton';
  /** The JSON that was last derived from the form. The user's own JSON is kept until the form changes. */
  let derived = '';

  function specification() {
    const given = kinds[work.value].arguments();
    return type === 'job'
      ? { kind: 'cron', arguments: { schedule: schedule.value.trim(), zone: zone.value.trim() || undefined, ...given } }
      : { kind: work.value, arguments: given };
  }

  function drawWork() {
    fill(workFields, kinds[work.value].fields);
  }

  function choose(next) {
    if (next === 'json' && type !== 'json') {
      const text = JSON.stringify(specification(), null, 2);
      if (text !== derived) json.value = text;
      derived = text;
    }
    type = next;
    fill(description, DESCRIPTIONS[type]);
    if (type === 'json') {
      fill(fields, json.node);
      return;
    }
    const chosen = work.value;
    fill(work, Object.entries(kinds).filter(([kind]) => type === 'singleton' || kind !== 'heartbeat')
      .map(([kind, { title }]) => h('option', { value: kind, selected: kind === chosen }, title)));
    drawWork();
    fill(fields,
      type === 'job' && h('div.pair', field('Schedule', schedule, 'A cron expression, @daily or @manual'), field('Time zone', zone, 'For example Europe/Berlin')),
      field('Work', work), workFields);
  }

  choose(type);
  const done = await ask({
    title: 'Start a process', action: 'Start', body: [h('div', choice('Type of process', TYPES, type, choose)), description, field('Name', name), fields],
    act() {
      if (type === 'json' && json.fault) throw new Error(`Line ${json.fault.line}: ${json.fault.message}`);
      return write('PUT', at('/v1/processes', name.value), { body: type === 'json' ? json.value : specification(), headers: { 'Content-Type': 'application/json' } });
    },
  });
  if (done) toast(`${name.value} is registered`);
}
