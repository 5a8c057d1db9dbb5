// Creates a service or an environment. Either exists as soon as it has a value.
import { h } from '../../lib/dom.js';
import { askThen, field } from '../../lib/parts.js';
import { maySome } from '../../lib/permissions.js';
import { BASE, isName, isProfile, layerOf, SHARED } from '../config/stored.js';
import { editValue } from './value.js';

/** @returns as `confirmChange`, with the `app` and the `profile` */
export function newLayer({ app: known } = {}) {
  const service = h('input', { required: true, spellcheck: 'false', placeholder: 'orders' });
  const environment = h('input', { required: true, spellcheck: 'false', placeholder: 'staging' });
  return askThen({
    title: known ? `New environment for ${known}` : 'New service', action: 'Add the first value',
    body: [
      !known && field('Service', service, `All services inherit the values of “${SHARED}”.`),
      field('Environment', environment, `All environments inherit the values of “${BASE}”.`)],
    async next() {
      const [app, profile] = [known ?? service.value.trim(), environment.value.trim()];
      if (!isName(app) || !isProfile(profile)) throw new Error('A name must start with a letter or digit, and may contain only letters, digits, dots, dashes and underscores.');
      if (!maySome('write', 'config', layerOf(app, profile))) throw new Error(`You need the permission “write config ${layerOf(app, profile)}*”.`);
      const done = await editValue({ app, profile });
      return done && { ...done, app, profile };
    },
  });
}
