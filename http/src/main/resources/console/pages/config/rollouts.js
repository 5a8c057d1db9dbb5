// Changes that reach the clients in stages: how far they are, what the clients say, and how to steer them.
import { at, get, write } from '../../lib/api.js';
import { fill, h, refill, repeat } from '../../lib/dom.js';
import { duration, number, seconds } from '../../lib/format.js';
import { ask, badge, button, empty, failure, field, loading, panel, table, toast } from '../../lib/parts.js';

const KIND = { running: 'accent', paused: 'warn', finished: 'good', stopped: 'bad', aborted: 'bad' };
const EFFECT = {
  pause: 'The clients keep the value that they have, and no further stage begins.',
  continue: 'The stage goes on for the time that it had left.',
  finish: 'All clients get the new value at once.',
  abort: 'All clients get the former value back at once.',
};

export function rollouts({ place, params, signal, go }) {
  const list = h('div.parts', loading('Roll-outs'));
  fill(place, list);
  let drawn = '';

  async function load() {
    try {
      const { items } = await get('/v1/config-rollouts', {}, signal);
      const open = params.get('rollout') ?? items[0]?.id;
      const details = items.some(({ id }) => id === open) ? await get(at('/v1/config-rollouts', open), {}, signal) : null;
      const text = JSON.stringify([items, details]);
      if (text === drawn) return;
      drawn = text;
      refill(list, items.length ? [
        details && shown(details),
        panel('All roll-outs', table('Roll-outs', [
          { name: 'Paths', kind: 'mono', cell: (one) => button(one.paths.join(', '), () => go({ rollout: one.id }), { kind: 'link' }) },
          { name: 'State', cell: (one) => badge(one.state, KIND[one.state]) },
          { name: 'Stage', cell: (one) => `${one.stage} of ${one.stages.length}` },
          { name: 'Applied', kind: 'number', cell: (one) => number(one.clients.applied) },
          { name: 'Refused', kind: 'number', cell: (one) => number(one.clients.rejected) },
          { name: 'Why', cell: (one) => one.reason ?? one.comment },
        ], items)),
      ] : empty('No roll-outs yet', 'When you publish a value, name stages such as 10% for 5m: some clients get it first, and all get the former one back if they refuse it.'));
    } catch (problem) {
      if (!signal.aborted) fill(list, failure(problem, load));
    }
  }

  function shown(one) {
    const verbs = { running: ['pause', 'finish', 'abort'], paused: ['continue', 'finish', 'abort'] }[one.state] ?? [];
    const node = panel(one.paths.join(', '),
      h('div.content',
        one.reason && h('p', one.reason),
        h('p', one.stages.map((stage, index) => [badge(`${stage.percent}%${stage.labels ? ` of ${stage.labels}` : ''} for ${stage.for}`, index + 1 === one.stage ? 'accent' : index < one.stage ? 'good' : ''), ' ']), one.stage_left && `${duration(seconds(one.stage_left))} left`),
        h('p.soft', `${number(one.clients.read)} clients have read it: ${number(one.clients.applied)} applied, ${number(one.clients.rejected)} refused, ${number(one.clients.silent)} silent.`)),
      one.reports.length > 0 && table('Clients', [
        { name: 'Client', kind: 'mono', cell: (report) => report.client },
        { name: 'Says', cell: (report) => badge(report.status, { applied: 'good', rejected: 'bad' }[report.status]) },
        { name: 'Reads it since revision', kind: 'number', cell: (report) => report.since },
      ], one.reports));
    node.querySelector('header').append(badge(one.state, KIND[one.state]),
      h('div.actions', verbs.map((verb) => button(`${verb[0].toUpperCase()}${verb.slice(1)}…`, () => steer(one, verb), { kind: verb === 'abort' ? 'danger' : '' }))));
    return node;
  }

  async function steer({ id, paths }, verb) {
    const comment = h('input', { maxlength: 1000 });
    const name = verb[0].toUpperCase() + verb.slice(1);
    const done = await ask({
      title: `${name} the roll-out of ${paths.join(', ')}?`, action: name, kind: verb === 'abort' ? 'danger' : 'primary', body: [h('p', EFFECT[verb]), field('Comment', comment)],
      act: () => write('POST', `${at('/v1/config-rollouts', id)}:${verb}`, { params: { comment: comment.value || null }, headers: { 'Parley-Author': 'console' } }),
    });
    if (done) toast(`The roll-out is ${done.state}`);
    load();
  }

  repeat(2000, signal, load);
  return (next) => { params = next; load(); };
}
