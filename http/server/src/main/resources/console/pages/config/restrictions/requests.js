// Reads and writes protections and freezes.
import { get, write } from '../../../lib/api.js';
import { allowing, insisting } from '../../../lib/doubts.js';
import { isSameScope, scopeName } from './scope.js';

export const PROTECTIONS = { path: '/v1/config-protections', noun: 'protection' };
export const FREEZES = { path: '/v1/config-freezes', noun: 'freeze' };

export const readAll = async ({ path }, signal) => (await get(path, {}, signal)).items;

/**
 * The API has no condition for these writes, so the console compares first. That misses only a change between the two requests.
 * @param scopes some environments, or one prefix
 * @param shown the protection or freeze that the user has seen; undefined if the user creates one
 */
export const writeUnlessChanged = (method, kind, scopes, { shown, params, body }) => insisting(async (allowed) => {
  const all = await readAll(kind);
  for (const scope of scopes) {
    const current = all.find((other) => isSameScope(other, scope));
    if (JSON.stringify(current) !== JSON.stringify(shown)) {
      const happened = !current ? 'somebody has removed' : `${current.author || 'somebody'} has ${shown ? 'changed' : 'already set'}`;
      throw new Error(`Nothing was saved, because ${happened} the ${kind.noun} of ${scopeName(scope)}. Cancel to see the current state.`);
    }
  }
  const [{ prefix }] = scopes;
  await write(method, kind.path, {
    params: { ...(prefix === undefined ? { profiles: scopes.map(({ profile }) => profile).join() } : { prefix }), ...params, ...allowing(allowed) },
    body, headers: { 'Parley-Author': 'console' },
  });
});
