// Deletes a service or one of its environments. Each resolves as `confirmChange` does.
import { get } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { count } from '../../lib/format.js';
import { askThen, field } from '../../lib/parts.js';
import { confirmChange } from '../changes/confirm.js';
import { warningNotice } from '../changes/effect.js';
import { editing } from '../changes/plan.js';
import { readInstances } from '../services/fleet.js';
import { holdsSecret } from './sealed.js';
import { layerOf, readPrefixes, SHARED } from './stored.js';

/** Why deleting could harm running programs. @param profile is undefined for the whole service */
async function risksOf(app, profile) {
  if (app === SHARED) return [`Every service inherits these values in ${profile}.`];
  const { items, unreachable, truncated } = await readInstances(app, profile ? [profile] : []);
  const connected = items.filter(({ state, profiles }) => state !== 'gone' && (!profile || profiles.split(',').includes(profile)));
  return [
    connected.length > 0 && `${count(connected.length, 'connected instance')}, such as ${connected[0].client}, will lose these values and keep only inherited ones.`,
    (unreachable.length > 0 || truncated) && 'Not all instances could be listed, so some may still use these values.',
  ].filter(Boolean);
}

/** A roll-out that only adds entries would not conflict with the deletion, and would bring the environment back. */
async function requireNoRollout(app, prefix) {
  const { items } = await get('/v1/config-overview', { application: app });
  const rollout = items.filter((layer) => layerOf(layer.application, layer.profile).startsWith(prefix))
    .flatMap(({ rollouts }) => rollouts).find(({ state }) => state === 'running' || state === 'paused');
  if (rollout) throw new Error(`Roll-out ${rollout.id} is changing ${prefix}. Wait for it to end, or abort it.`);
}

/** Says what goes and what remains, and then shows the preview. The user must type the name if much is at stake. */
async function confirmDeletion({ app, profile, remains, intentOf }) {
  const name = profile ? `${app}/${profile}` : app;
  const prefix = `${name}/`;
  const title = `Delete the ${profile ? 'environment' : 'service'} ${name}`;
  const [{ revision, entries }, risks] = await Promise.all([readPrefixes([prefix]), risksOf(app, profile), requireNoRollout(app, prefix)]);
  const secrets = [...entries.values()].filter(holdsSecret).length;
  const typed = (!profile || risks.length > 0) && h('input.mono', { required: true, spellcheck: 'false', autocomplete: 'off' });
  return askThen({
    title: `${title}?`, action: 'Preview the deletion', kind: 'danger',
    body: [
      h('p', `This deletes ${count(entries.size, 'entry', 'entries')}${secrets ? ` (${secrets} with secrets)` : ''} in one release. You can undo it in the service's history.`),
      warningNotice(risks), h('p', remains), typed && field(`Type ${name} to confirm`, typed)],
    async next() {
      if (typed && typed.value.trim() !== name) throw new Error(`That is not the name ${name}. Nothing was deleted.`);
      await requireNoRollout(app, prefix);
      return confirmChange({ title, app, intent: intentOf(entries), prefixes: [prefix], revision, warnings: risks });
    },
  });
}

export const deleteService = (app) => confirmDeletion({
  app, intentOf: () => ({ remove: { application: app } }),
  remains: ["The service's own schema is deleted too. Its history, keys, locks and hooks remain. So do its users, roles, protections and the schemas of its prefixes, ",
    'until an administrator runs ', h('code', `parley service delete ${app}`), '.'],
});

export const deleteEnvironment = (app, profile) => confirmDeletion({
  app, profile, intentOf: (entries) => editing([...entries.keys()].map((path) => ({ path }))),
  remains: `The history, roles, schemas and protections remain. An instance that asks for ${profile} still gets the values that it inherits.`,
});
