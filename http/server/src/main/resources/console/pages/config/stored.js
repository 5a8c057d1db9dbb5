// Reads of the configuration that keep every digit, and the layout of layers.
import { at, fetchRaw, revisionOf } from '../../lib/api.js';
import { indented } from '../../lib/editor.js';
import { parseJson } from '../../lib/json.js';
import { mayAll } from '../../lib/permissions.js';

/** The profile that is always active, and the application whose layers all others inherit. */
export const BASE = '_base';
export const SHARED = 'application';

export const isName = (text) => /^[A-Za-z\d][\w.-]{0,127}$/.test(text);
export const isProfile = (text) => text === BASE || isName(text);

export const layerOf = (application, profile) => `${application}/${profile}/`;

/** The layers that a service reads in one environment, weakest first. */
export const layersOf = (app, profile) => [...new Set([BASE, profile].flatMap((name) => [layerOf(SHARED, name), layerOf(app, name)]))];

/** @returns { app, profile, prefix } of the layer that contains the path, or null */
export function layerAt(path) {
  const [app, profile, ...rest] = path.split('/');
  return rest.length > 0 && isName(app) && isProfile(profile) ? { app, profile, prefix: layerOf(app, profile) } : null;
}

/** The entry that holds the order of a layer's keys, as in LayerPath.java. It is among the paths of a release, but is no value. */
const KEY_ORDER = '~key-order-c0225cfefb6790d4';
export const isKeyOrder = (path) => path === `${layerAt(path)?.prefix}${KEY_ORDER}`;

/** The distinct layers that contain the paths. */
export const layersAt = (paths) => [...new Set(paths.map((path) => layerAt(path)?.prefix))].filter(Boolean).map(layerAt);

export const placeText = (app, profile) => `${app === SHARED ? 'the shared configuration' : app} (${profile === BASE ? 'all environments' : profile})`;

/** What users type as a prefix, with the slash that they may have left out. A slash alone stands for the whole configuration. */
export const asFolder = (text) => text.trim().replace(/([^/])$/, '$1/').replace(/^\/$/, '');

/** @returns { revision, entries }, with a Map from each path below the prefixes to its value. All prefixes are read at one revision. */
export async function readPrefixes(prefixes, signal) {
  const entries = new Map();
  let revision = null;
  for (const prefix of prefixes) {
    const answer = await fetchRaw('/v1/config', { params: { prefix, revision }, signal });
    revision ??= Number(answer.headers.get('Parley-Revision'));
    parseJson(await answer.text()).forEach((value, path) => entries.set(path, value));
  }
  return { revision, entries };
}

/** As `readPrefixes`, for those of the layers that the user may read, which the result lists as `prefixes`. */
export async function readLayers(layers) {
  const prefixes = [...new Set(layers)].filter((layer) => mayAll('read', 'config', layer));
  return { prefixes, ...(await readPrefixes(prefixes)) };
}

/** @returns { text, revision }; of revision 0 when there is none. @param revision as of which */
export async function readEntry(path, signal, revision) {
  try {
    const answer = await fetchRaw(at('/v1/config', path), { params: { revision }, signal });
    return { text: indented(await answer.text()), revision: revisionOf(answer) };
  } catch (problem) {
    if (problem.type !== 'no-such-path') throw problem;
    return { text: '', revision: 0 };
  }
}
