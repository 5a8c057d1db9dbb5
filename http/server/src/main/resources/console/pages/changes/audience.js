// The instances that read a change, and how many of them the stages of a roll-out reach.
import { count, number } from '../../lib/format.js';
import { BASE, layerAt, layerOf, SHARED } from '../config/stored.js';
import { readInstances } from '../services/fleet.js';

/** Each request makes the node ask all other nodes, and a shared layer can have hundreds of services. */
const SERVICES_MAX = 50;

export const labelsOf = (text = '') => text.split(',').map((label) => label.trim()).filter(Boolean);

/** @param effect of a plan. @returns { instances: [{ target, labels, isConnected }], isComplete } */
export async function readAudience(paths, effect) {
  const places = paths.map(layerAt);
  const layers = new Set(places.map((place) => place?.prefix));
  const readers = [...places.filter((place) => place && place.app !== SHARED), ...(effect?.affected ?? []).map(({ application, profile }) => ({ app: application, profile }))];
  const services = [...Map.groupBy(readers, ({ app }) => app)];
  let isComplete = places.every(Boolean) && effect?.omitted === 0 && services.length <= SERVICES_MAX;
  const lists = await Promise.all(services.slice(0, SERVICES_MAX).map(async ([app, environments]) => {
    const fleet = await readInstances(app, [...new Set(environments.flatMap(({ profile }) => profile.split(',')))]).catch(() => null);
    if (!fleet || fleet.truncated || fleet.unreachable.length) isComplete = false;
    const isChanged = (profile) => layers.has(layerOf(app, profile)) || layers.has(layerOf(SHARED, profile));
    return fleet?.items.filter(({ profiles }) => [BASE, ...profiles.split(',')].some(isChanged)).map((item) => ({ ...item, target: `${app}/${item.profiles}` })) ?? [];
  }));
  return { instances: lists.flat().map(({ target, labels, state }) => ({ target, labels: labelsOf(labels), isConnected: state !== 'gone' })), isComplete };
}

/** The chance of each instance, in percent, that the stage selects it. A number of instances applies to each target. */
function sharesOf(stage, instances) {
  const matches = ({ labels }) => labelsOf(stage.labels).every((label) => labels.includes(label));
  const byTarget = Map.groupBy(instances.filter(matches), ({ target }) => target);
  return instances.map((instance) => (matches(instance) ? stage.percent ?? Math.min(100, 100 * stage.instances / byTarget.get(instance.target).length) : 0));
}

/**
 * How far a roll-out has come after the last of these stages. A percentage selects instances by a hash of the roll-out's id, which is
 * not known yet, so its result is an estimate.
 * @returns { text, isRisky }, where a risky stage may not test the change on any further instance
 */
export function reachOf(stages, instances) {
  const sharesOfStages = stages.map((stage) => sharesOf(stage, instances));
  const sharesAfter = (end) => instances.map((instance, index) => Math.max(0, ...sharesOfStages.slice(0, end).map((shares) => shares[index])));
  // Rounded, so that three thirds make a whole instance.
  const expected = (shares) => Math.round(shares.reduce((sum, share) => sum + share, 0)) / 100;
  const shares = sharesAfter(stages.length);
  const added = expected(shares) - expected(sharesAfter(stages.length - 1));
  const about = stages.some(({ percent }) => percent % 100) && shares.some((share) => share % 100) ? 'about ' : '';
  // A percentage takes at least one instance of each target.
  const reached = expected(shares) > 0 ? Math.max(1, Math.round(expected(shares))) : 0;
  const reach = `Reaches ${about}${number(reached)} of ${count(instances.length, 'instance')}${stages.length > 1 ? ', including earlier stages' : ''}.`;
  if (added >= 1 || (stages.length === 1 && reached > 0)) return { text: reach, isRisky: false };
  return { text: `${reach} This stage ${added ? 'may add' : 'adds'} no instance${reached ? '' : ', which can pause the roll-out'}.`, isRisky: true };
}
