// The list of services, and the page of one service. The API calls a service an application, and an environment a profile.
import { fill } from '../lib/dom.js';
import { loadModule } from '../lib/modules.js';
import { failure, loading } from '../lib/parts.js';
import { serviceList } from './services/list.js';

export function open({ root, params, signal, go }) {
  let shown = { leave: new AbortController() };

  async function update(next) {
    params = next;
    const app = params.get('service') || null;
    if (shown.app === app) {
      shown.update?.(params);
      return;
    }
    shown.leave.abort();
    shown = { app, leave: new AbortController() };
    const viewSignal = AbortSignal.any([signal, shown.leave.signal]);
    document.title = `${app ?? 'Services'} · Parley`;
    fill(root, loading());
    try {
      // The list does not wait for the modules of a service's page.
      const view = app ? (await loadModule('service', () => import('./services/service.js'))).servicePage : serviceList;
      if (!viewSignal.aborted) shown.update = view({ root, app, params, signal: viewSignal, go });
    } catch (problem) {
      if (!viewSignal.aborted) fill(root, failure(problem, problem.isOutage ? reopen : () => location.reload()));
    }
  }

  function reopen() {
    shown.app = undefined;
    update(params);
  }

  update(params);
  return update;
}
