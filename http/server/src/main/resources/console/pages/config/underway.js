// Tells views of values which of their paths are being rolled out.
import { get } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { keepFresh } from '../../lib/refresh.js';
import { pathsText } from './cells.js';

/** Calls `changed` with a Map from path to roll-out whenever a running or paused roll-out starts, advances or ends. */
export function watchRollouts(signal, changed) {
  let last = '[]';
  keepFresh({
    what: 'roll-outs', signal, millis: 2000, isOptional: true,
    async refresh() {
      const { items } = await get('/v1/config-rollouts', {}, signal);
      const active = items.filter(({ state }) => state === 'running' || state === 'paused');
      const state = JSON.stringify(active.map((rollout) => [rollout.id, rollout.state, rollout.stage]));
      if (state === last) return;
      last = state;
      changed(new Map(active.flatMap((rollout) => rollout.paths.map((path) => [path, rollout]))));
    },
  });
}

const addressOf = ({ id }) => `config?view=rollouts&rollout=${id}`;

/** One notice for each active roll-out that changes a path which the view `shows`. */
export function rolloutNotices(active, shows) {
  return [...new Set(active.values())].filter(({ paths }) => paths.some(shows)).map((rollout) => rolloutNotice(rollout, pathsText(rollout.paths.filter(shows))));
}

function rolloutNotice(rollout, subject) {
  return h('p.notice.warn', h('span',
    h('a', { href: addressOf(rollout) }, `Roll-out ${rollout.id}`),
    ` of ${subject} is under way${rollout.state === 'paused' ? ' and paused' : ''}, at stage ${rollout.stage} of ${rollout.stages.length}. This page shows the previous values until the roll-out finishes.`));
}
