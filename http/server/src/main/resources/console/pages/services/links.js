// Addresses of services, including the replacements for addresses of earlier releases.
import { isName, isProfile } from '../config/stored.js';

export const serviceLink = (service, more = {}) => `services?${new URLSearchParams({ service, ...more })}`;
export const configLink = (query) => `config?${new URLSearchParams(query)}`;
export const rolloutLink = (id) => configLink({ view: 'rollouts', rollout: id });
export const reviewLink = (id) => configLink({ view: 'reviews', review: id });

/** Where a link to the former views Applications and Compare leads now; null for all other addresses of the page Configuration. */
export function replacementOf(params) {
  if (params.get('view') === 'compare') return comparisonLink(params);
  const [app, profile, further, target] = ['app', 'profile', 'with', 'to'].map((name) => params.get(name));
  if (!app) return null;
  if (params.get('tab') === 'yaml') return configLink({ view: 'values', yaml: `${app}/${profile ?? '_base'}/` });
  return serviceLink(app, { ...(profile && { show: [profile, target].filter(Boolean).join() }), ...(further && { with: further }) });
}

function comparisonLink(params) {
  const [[app, left = ''], [otherApp, right = '']] = ['left', 'right'].map((side) => (params.get(side) ?? '').split('/'));
  if (isName(app) && app === otherApp) {
    if (params.get('left_at') || params.get('right_at')) return serviceLink(app, { tab: 'history' });
    if (isProfile(left) && isProfile(right)) return serviceLink(app, { show: `${left},${right}`, only: 'differences' });
  }
  return app ? configLink({ view: 'values', find: params.get('left') }) : 'services';
}
