// The locks, permits and elections that are held with each lease. A lease does not list them, but each holder names its lease.
import { get } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { firstFew } from '../../lib/listing.js';
import { mayAll, maySome } from '../../lib/permissions.js';

const LISTED_MAX = 1000;
const NOUNS = { locks: 'lock', semaphores: 'semaphore', elections: 'election' };

/** @returns { claims, isComplete }; each claim is { lease, noun, name, who } */
export async function readClaims(leases, signal) {
  if (!leases.length || !maySome('read', 'lock')) return { claims: [], isComplete: false };
  const ids = new Set(leases.map(({ id }) => id));
  const pages = await Promise.all(Object.entries(NOUNS).map(async ([path, noun]) => ({ noun, ...await get(`/v1/${path}`, { limit: LISTED_MAX }, signal) })));
  const claims = pages.flatMap(({ noun, items }) => items.flatMap(({ name, leader, holders = leader ? [leader] : [] }) => holders
    .map(({ lease, owner, candidate }) => ({ lease, noun, name, who: owner ?? candidate }))));
  return { claims: claims.filter(({ lease }) => ids.has(lease)), isComplete: mayAll('read', 'lock') && !pages.some(({ more }) => more) };
}

/** @param all the result of `readClaims` */
export function claimsCell({ id }, all) {
  const claims = all.claims.filter(({ lease }) => lease === id);
  if (claims.length) return firstFew(claims, claimLine);
  return all.isComplete ? h('span.soft', 'None') : h('span.soft', { title: 'The lease may hold a lock that this page cannot list.' }, 'Unknown');
}

function claimLine({ noun, name, who }) {
  const verb = noun === 'election' ? 'leads' : 'holds';
  return h('span', `${who} ${verb} the ${noun} `, h('a.mono.inline', { href: 'coordination' }, name));
}
