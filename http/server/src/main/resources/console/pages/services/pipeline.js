// Warns that a pipeline manages a layer, because its next run can overwrite a change that was made in the console.
import { at, get } from '../../lib/api.js';
import { ago } from '../../lib/format.js';
import { mayAll } from '../../lib/permissions.js';
import { layerOf } from '../config/stored.js';

/** @returns { author, at, revision }, or null */
export async function lastPipelineWrite(app, profile) {
  if (!mayAll('read', 'config', layerOf(app, profile))) return null;
  return (await get(at('/v1/config-overview', app), { profiles: profile })).pipeline ?? null;
}

export const pipelineSentence = (layer, { author, at: time }) =>
  `A pipeline${author && ` (${author})`} last wrote ${layer} ${ago(time)}. Make your change in its files too, or its next run may overwrite it.`;
