// Changes that reach the clients in stages: how far they are, what the clients say, and how to start and steer them.
import { at, fetchRaw, get } from '../../lib/api.js';
import { fill, h, refill } from '../../lib/dom.js';
import { editor } from '../../lib/editor.js';
import { clock, count, duration, moment, number, seconds } from '../../lib/format.js';
import { askThen, badge, button, empty, field, loading, panel, table } from '../../lib/parts.js';
import { maySome } from '../../lib/permissions.js';
import { keepFresh } from '../../lib/refresh.js';
import { rolloutButtons } from '../changes/decisions.js';
import { publish } from '../changes/publish.js';
import { reopenButton } from '../services/parts.js';
import { changesIn, changeTable, pathsText, stageText } from './cells.js';
import { authorization } from './protection.js';
import { targetTable, untriedInRollout } from './targets.js';

const KIND = { running: 'accent', paused: 'warn', finished: 'good', stopped: 'bad', aborted: 'bad' };
const STATUS_KIND = { applied: 'good', rejected: 'bad', vanished: 'warn', passing: 'good', failing: 'bad', inconclusive: 'warn' };

export function rollouts({ place, actions, params, signal, go }) {
  const chosen = h('div.parts');
  const list = h('div', loading('roll-outs'));
  fill(place, h('div.parts', chosen, list));
  fill(actions, maySome('write', 'config') && button('New roll-out', start, { icon: 'plus', kind: 'primary' }));
  let drawn = '';
  let shown = {};

  const load = keepFresh({
    what: 'roll-outs', signal, millis: 2000, place: list, region: place,
    async refresh() {
      const { items } = await get('/v1/config-rollouts', {}, signal);
      const open = params.get('rollout') ?? items[0]?.id;
      const details = items.some(({ id }) => id === open) ? await (await fetchRaw(at('/v1/config-rollouts', open), { signal })).text() : null;
      const text = JSON.stringify([items, details]);
      if (text === drawn) return;
      drawn = text;
      showDetails(details);
      refill(list, items.length ? panel('All roll-outs', table('Roll-outs', [
        { name: 'ID', kind: 'narrow', cell: (one) => button(one.id, () => go({ rollout: one.id }), { kind: 'link', 'aria-label': `Show roll-out ${one.id}` }) },
        { name: 'Paths', kind: 'mono', cell: (one) => pathsText(one.paths) },
        { name: 'State', cell: (one) => badge(one.state, KIND[one.state]) },
        { name: 'Stage', kind: 'nowrap', cell: (one) => `${one.stage} of ${one.stages.length}` },
        { name: 'Started', cell: (one) => h('time', { datetime: one.started_at }, moment(one.started_at)) },
        { name: 'Author', cell: (one) => one.author },
        { name: 'Rejected', kind: 'number', cell: (one) => number(one.clients.rejected) },
        { name: 'Reason or comment', cell: (one) => one.reason ?? one.comment },
      ], items)) : empty('No roll-outs yet', 'A roll-out gives a change to a few instances first. If they reject it, they return to the previous value. To start one, choose “In stages” when you publish a change.'));
    },
  });

  /** The changes are drawn once for each roll-out, so that rows and values which the user expanded stay open while it advances. */
  function showDetails(json) {
    const rollout = json && JSON.parse(json);
    if (rollout?.id !== shown.id) {
      shown = { id: rollout?.id, progress: h('div'), targets: targetTable(), clients: h('section') };
      fill(chosen, rollout && h('section.panel.rollout', { 'aria-label': `Roll-out ${rollout.id}` }, shown.progress, changesOf(json), shown.targets.node, shown.clients));
    }
    chosen.hidden = !rollout;
    if (!rollout) return;
    refill(shown.progress, progress(rollout));
    shown.targets.show(rollout);
    refill(shown.clients, rollout.reports.length > 0 && [h('header', h('h3', 'Canaries')), table('Instances', [
      { name: 'Instance', kind: 'mono', cell: (report) => report.client },
      { name: 'Status', cell: (report) => badge(report.status, STATUS_KIND[report.status]) },
      { name: 'Reason', cell: (report) => report.reason },
      { name: 'Reading since revision', kind: 'number', cell: (report) => report.since },
    ], rollout.reports)]);
  }

  function progress(one) {
    return [
      h('header', h('h2', `Roll-out ${one.id}`), badge(one.state, KIND[one.state]),
        h('div.actions', rolloutButtons(one, load), reopenButton(one))),
      h('div.content',
        h('p.soft', 'Started ', h('time', { datetime: one.started_at }, moment(one.started_at)), one.author && [' by ', h('strong', one.author)], one.comment && `: ${one.comment}`),
        authorization(one),
        one.reason && h('p', { class: `notice ${KIND[one.state]}` }, one.reason, one.state === 'stopped' && ' · The change was reverted.'),
        untriedInRollout(one),
        stageList(one),
        one.healthy && h('p', 'Health query ', h('code', one.healthy), ' ', badge(one.health.status, STATUS_KIND[one.health.status]), one.health.reason && ` ${one.health.reason}`),
        h('p.soft', clientsText(one.clients)))];
  }

  async function start() {
    const path = h('input.mono', { required: true, spellcheck: 'false', placeholder: 'orders/prod/db/pool' });
    const value = editor({ label: 'New value', json: true });
    const done = await askThen({
      title: 'New roll-out', action: 'Preview', wide: true,
      body: [field('Path', path, 'To roll out several values, edit them as YAML or upload a file, and choose “In stages”.'), h('div.field', h('span', 'New value, as JSON'), value.node)],
      next() {
        if (!value.value.trim() || value.fault) throw new Error('The value is not valid JSON. Nothing was changed.');
        return publish([{ path: path.value.trim(), text: value.value }], { delivery: { staged: true } });
      },
    });
    if (done?.rollout) go({ rollout: done.rollout });
  }

  return (next) => { params = next; load(); };
}

function clientsText(clients) {
  const statuses = ['applied', 'rejected', 'silent', ...['left', 'vanished'].filter((status) => clients[status] > 0)];
  return `Read by ${count(clients.read, 'instance')}: ${statuses.map((status) => `${number(clients[status])} ${status}`).join(', ')}.`;
}

function changesOf(json) {
  const changes = changesIn(json, 'previous');
  return changes ? changeTable(changes) : h('p.content.soft', 'The values of this roll-out are no longer in the history.');
}

/** The stages as steps, followed by the step that every roll-out ends with. */
export function stageList({ stages, stage: current, state, stage_left: left }) {
  const steps = stages.map((stage, index) => {
    if (index + 1 > current) return ['', stageText(stage), state === 'finished' ? 'skipped' : left ? 'waiting' : 'not reached'];
    if (index + 1 < current || state === 'finished') return ['good', stageText(stage), `started at ${clock(stage.at)}`];
    if (state === 'running' && seconds(left) === 0) return [KIND[state], stageText(stage), 'waiting for confirmation'];
    return [KIND[state], stageText(stage), left ? `${state}, ${duration(seconds(left))} left` : state];
  });
  steps.push(state === 'finished' ? ['good', 'all instances', 'finished'] : ['', 'all instances', left ? 'waiting' : 'not reached']);
  return h('ol.stages', { 'aria-label': 'Stages' }, steps.map(([kind, name, note]) => h('li', { class: kind }, h('strong', name), h('small', note))));
}
