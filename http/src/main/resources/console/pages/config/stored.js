// Reads of the configuration that keep every digit, and the layout of layers.
import { fetchRaw } from '../../lib/api.js';
import { parseJson } from '../../lib/json.js';

/** The profile that is always active, and the application whose layers all others inherit. */
export const BASE = '_base';
export const SHARED = 'application';

export const isName = (text) => /^[A-Za-z\d][\w.-]{0,127}$/.test(text);
export const isProfile = (text) => text === BASE || isName(text);

export const layerOf = (application, profile) => `${application}/${profile}/`;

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
