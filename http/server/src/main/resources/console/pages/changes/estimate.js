// The effect of changes that are being rolled out, for which the node makes no plan.
import { layersAt, layersOf, readLayers } from '../config/stored.js';
import { changesToReplace, settingsOf } from './edits.js';

const LAYERS_MAX = 10;

/** @returns what a plan lists as affected, for the changed layers themselves and from the layers that the user may read; [] on failure */
export async function estimateEffect(changes) {
  const places = layersAt(changes.map(({ path }) => path));
  const stored = places.length <= LAYERS_MAX && await readLayers(places.flatMap(({ app, profile }) => layersOf(app, profile))).catch(() => null);
  if (!stored) return [];
  const proposed = new Map(stored.entries);
  for (const { path, after } of changes) {
    proposed.delete(path); // of two spellings of a name, the one that was written last wins
    if (after !== undefined) proposed.set(path, after);
  }
  return places.filter(({ prefix }) => stored.prefixes.includes(prefix)).map(({ app, profile }) => {
    const merged = (entries) => new Map([...settingsOf(entries, layersOf(app, profile)).values()].flat().map(({ name, value }) => [name, value]));
    const values = changesToReplace(merged(stored.entries), merged(proposed)).map(({ path, ...sides }) => ({ name: path, ...sides }));
    return { application: app, profile, values, differences: values.length, problems: [], warnings: [] };
  }).filter(({ differences }) => differences > 0);
}
