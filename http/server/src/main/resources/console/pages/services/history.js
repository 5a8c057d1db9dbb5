// The releases that changed a service or the shared layers: who made each one, when and why.
import { fill, h, refill } from '../../lib/dom.js';
import { count, moment } from '../../lib/format.js';
import { button, empty, failure, loading } from '../../lib/parts.js';
import { may, mayAll, maySome } from '../../lib/permissions.js';
import { when } from '../../lib/times.js';
import { withOrderText } from '../config/cells.js';
import { nameOf } from '../config/files/paths.js';
import { authorization } from '../config/protection.js';
import { BASE, layerOf, layersAt, SHARED } from '../config/stored.js';
import { rollBackService, undoRelease } from './dialogs.js';
import { rolloutLink } from './links.js';
import { changeLine, reopenButton, searchField } from './parts.js';
import { releaseReader } from './releases.js';

const RELEASES_PER_STEP = 25;
const CHANGES_SHOWN = 5;
/** A page of a busy store's history can be empty, so one step may need several. */
const PAGES_PER_STEP = 20;

export function historyTab({ place, service, signal }) {
  const prefixes = [...new Set([`${service.app}/`, `${SHARED}/`])].filter((prefix) => maySome('read', 'config', prefix));
  const search = searchField('Search authors, comments and names', '', load);
  const environment = h('select', { 'aria-label': 'Environment', onchange: load },
    h('option', { value: '' }, 'All environments'), service.profiles.map((profile) => h('option', profile)));
  const list = h('ol.releases', { 'aria-label': 'Releases' });
  const footer = h('div');
  fill(place, h('section.panel', { 'aria-label': 'History' }, h('header.service-tools', search, environment, h('span.end', button('Refresh', reload))), list, footer));
  let reader;
  let limit = RELEASES_PER_STEP;
  let isLoading = false;

  function matches({ author, comment, reason, changes }) {
    const text = [author, comment, reason, ...changes.map(({ path }) => nameOf(path))].join('\n').toLowerCase();
    return text.includes(search.value.trim().toLowerCase())
      && (!environment.value || changes.some(({ path }) => [environment.value, BASE].includes(path.split('/')[1])));
  }

  /** @returns how many of the loaded releases match */
  function drawList() {
    const all = reader.releases();
    const found = all.filter(matches);
    refill(list, found.slice(0, limit).map((release) => releaseItem(service, release, environment.value, all)));
    return found.length;
  }

  async function load() {
    let found = drawList();
    if (isLoading) return;
    isLoading = true;
    try {
      for (let pages = 0; found < limit && reader.hasMore && pages < PAGES_PER_STEP; pages++) {
        fill(footer, loading('the history'));
        await reader.readMore();
        found = drawList();
      }
      fill(footer, found > limit || reader.hasMore
        ? h('div.pager', button('Show older releases', () => { limit += RELEASES_PER_STEP; load(); }))
        : [!found && empty('No releases found', 'The history has no matching release.'), reader.isTrimmed && h('p.pager', h('span.soft', 'Some older releases may no longer be in the history.'))]);
    } catch (problem) {
      if (!signal.aborted) fill(footer, failure(problem, load));
    }
    isLoading = false;
  }

  function reload() {
    reader = releaseReader(prefixes, signal);
    load();
  }

  reload();
  return { reload };
}

/**
 * What the user may roll back: the layers that a release changed, which may be shared or empty now, the other layers, and the whole service.
 * The first prefix is the narrowest that reverts the release, as far as the list shows it.
 */
function rollbackScopes({ app, environments }, changes, shownProfile) {
  const layers = layersAt(changes.map(({ path }) => path));
  const own = layers.filter((layer) => layer.app === app);
  const narrowest = own.find(({ profile }) => profile === shownProfile)?.prefix ?? (own.length > 1 || !layers.length ? `${app}/` : (own[0] ?? layers[0]).prefix);
  return [...new Set([narrowest, ...layers.map(({ prefix }) => prefix), ...environments.map(({ profile }) => layerOf(app, profile)), `${app}/`])]
    .filter((prefix) => mayAll('write', 'config', prefix));
}

const isWithin = (prefix, { rollout, changes }) => !rollout && changes.some(({ path }) => path.startsWith(prefix));

/** @param shownProfile the environment to which the list is limited, if any. @param all the releases that are loaded */
function releaseItem(service, release, shownProfile, all) {
  const { app, change } = service;
  const { revision, at, author, comment, changes, rollout } = release;
  const linesOf = (some) => some.map((one) => changeLine(one, app));
  const lines = h('ul.change-lines', linesOf(changes.slice(0, CHANGES_SHOWN)),
    changes.length > CHANGES_SHOWN && h('li', button(`Show all ${count(changes.length, 'change')}`, () => fill(lines, linesOf(changes)), { kind: 'link' })));
  const title = rollout
    ? [h('a.inline', { href: rolloutLink(rollout) }, `Roll-out ${rollout}`), ` was ${release.state} and reverted`]
    : comment ?? `Changed ${withOrderText(changes.map(({ path }) => path), ({ length }) => count(length, 'value'))}`;
  const prefixes = rollbackScopes(service, changes, shownProfile);
  const laterIn = (prefix) => all.filter((other) => other.revision > revision && isWithin(prefix, other)).length;
  return h('li', { class: rollout && 'reverted' },
    h('div', h('h2', title),
      h('p.soft', author && [h('strong', author), ' · '], `${moment(at)} (`, when(at), ')', ` · revision ${revision}`),
      release.reason && h('p', release.reason), authorization(release), lines),
    h('span.actions', rollout ? reopenButton({ id: rollout, state: release.state, paths: changes.map(({ path }) => path) }, app) : [
      changes.every(({ path }) => may('write', 'config', path))
        && button('Undo…', () => change(undoRelease({ revision, app })), { label: `Undo revision ${revision}` }),
      prefixes.some((prefix) => isWithin(prefix, release))
        && button('Roll back…', () => change(rollBackService({ revision, app, prefixes, laterIn })), { label: `Roll back revision ${revision}` })]));
}
