// The page of one service. It keeps the service's layers and instances up to date, and passes them to the open tab.
import { get } from '../../lib/api.js';
import { fill, h, refill } from '../../lib/dom.js';
import { number } from '../../lib/format.js';
import { badge, button, empty, heading, loading } from '../../lib/parts.js';
import { maySome } from '../../lib/permissions.js';
import { poll } from '../../lib/refresh.js';
import { draftOf } from '../changes/draft.js';
import { serviceMenu } from '../config/commands.js';
import { freezeNotices } from '../config/protection.js';
import { BASE, isName, SHARED } from '../config/stored.js';
import { activityTab, pendingChanges } from './activity.js';
import { newLayer, promote, upload } from './dialogs.js';
import { draftBar } from './draftbar.js';
import { environmentsTab } from './environments.js';
import { readInstances } from './fleet.js';
import { historyTab } from './history.js';
import { instancesTab, runsOldConfiguration } from './instances.js';
import { serviceLink } from './links.js';
import { inPromotionOrder, missingInstancesNotice } from './parts.js';

/** A tab gets { place, dock, service, params, signal, go }, and returns { draw(params), reload() }. The `dock` stays in view below the tab. */
const TABS = [
  { name: null, title: 'Environments', open: environmentsTab },
  { name: 'history', title: 'History', open: historyTab },
  { name: 'instances', title: 'Instances', open: instancesTab },
  { name: 'activity', title: 'Roll-outs and reviews', open: activityTab },
];

export function servicePage({ root, app, params, signal, go }) {
  const head = heading([h('a', { href: 'services' }, 'Services'), h('span.soft', ' / '), app]);
  if (!isName(app) || !maySome('read', 'config', `${app}/`)) {
    fill(root, head, notFound(app));
    return null;
  }
  /** `layers` includes the shared ones, `environments` has only the service's own, and `fleet` is null until the instances are known. */
  const service = { app, layers: [], environments: [], profiles: [], fleet: null, draft: draftOf(app), change };
  const tabs = h('nav.service-tabs', { 'aria-label': 'Parts of the service' });
  const gaps = h('div.notices', { role: 'status' });
  const place = h('div.parts', loading('the service'));
  const dock = h('div');
  const bars = h('div.dock', dock, draftBar(service, signal));
  // The table scrolls its cells clear of the bars.
  new ResizeObserver(() => root.style.setProperty('--dock', `${bars.offsetHeight}px`)).observe(bars);
  const pending = pendingChanges(service, signal);
  let shown = { leave: new AbortController() };
  let reloadInstances = null;

  const reload = poll({
    what: 'service', millis: 3000, signal, place, region: root,
    load: async () => (await get('/v1/config-overview', { application: app }, signal)).items,
    draw(layers) {
      service.layers = layers;
      service.environments = layers.filter(({ application }) => application === app).sort(inPromotionOrder);
      service.profiles = service.environments.map(({ profile }) => profile).filter((profile) => profile !== BASE);
      refill(head.querySelector('.actions'), maySome('write', 'config', `${app}/`) && actions());
      draw();
      pending.reload();
      reloadInstances ??= watchInstances();
    },
  });
  fill(root, head, app === SHARED && h('p.soft', 'Every service inherits these values.'), freezeNotices(signal, `${app}/`), pending.node, tabs, gaps, place, bars);

  function watchInstances() {
    return poll({
      what: 'instances', millis: 5000, signal,
      async load() {
        const fleet = await readInstances(app, service.profiles, signal);
        // A connected instance was last seen "now", which would make every response look like a change.
        return { ...fleet, items: fleet.items.map((item) => (item.state === 'gone' ? item : { ...item, last_seen: null })) };
      },
      draw(fleet) { service.fleet = fleet; fill(gaps, missingInstancesNotice(fleet)); draw(); },
    });
  }

  /** Waits for a dialog, and shows its result. */
  async function change(dialog) {
    if (!(await dialog)) return;
    await reload();
    [shown.view?.reload, pending.reload, reloadInstances].forEach((reloadPart) => reloadPart?.());
  }

  function actions() {
    const { profiles } = service;
    return [
      button('New environment', () => change(newLayer({ app })), { icon: 'plus' }),
      button('Upload a file…', () => change(upload({ profiles })), { icon: 'upload' }),
      profiles.length > 1 && button('Promote…', () => change(promote({ app, profiles })), { kind: 'primary' }),
      serviceMenu(service)];
  }

  function draw() {
    const tab = TABS.find(({ name }) => name === params.get('tab')) ?? TABS[0];
    const behind = service.fleet?.items.filter(runsOldConfiguration).length;
    refill(tabs, TABS.map(({ name, title }) => h('a', { href: serviceLink(app, name && { tab: name }), 'aria-current': name === tab.name && 'page' },
      title, name === 'instances' && behind > 0 && badge(`${number(behind)} behind`, 'warn'))));
    if (shown.tab !== tab) {
      shown.leave.abort();
      shown = { tab, leave: new AbortController() };
      fill(dock);
      shown.view = tab.open({ place, dock, service, params, signal: AbortSignal.any([signal, shown.leave.signal]), go });
    }
    shown.view.draw?.(params);
  }

  return (next) => {
    params = next;
    if (shown.tab) draw();
  };
}

const notFound = (app) => empty('Service not found', `There is no service named “${app}” that you may read.`);
