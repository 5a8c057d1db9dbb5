// The commands that the page of a service offers for secrets, protections, freezes and deletions. Each dialog is loaded when it is first used.
import { loadModule } from '../../lib/modules.js';
import { menu, tell } from '../../lib/parts.js';
import { mayAll, maySome } from '../../lib/permissions.js';
import { mayFreeze, mayProtect, scopesOf } from './restrictions/scope.js';
import { holdsSecret, isSealed, mayOpen } from './sealed.js';
import { BASE, layerOf, SHARED } from './stored.js';

const dialog = (file, name) => (...given) => loadModule(`config/${file}`, () => import(file)).then((module) => module[name](...given)).catch(tell);

export const showSecrets = dialog('./reveal.js', 'showSecrets');
const protectLayer = dialog('./restrictions/protect.js', 'protectLayer');
const freezeLayer = dialog('./restrictions/freeze.js', 'freezeLayer');
const unfreezeLayer = dialog('./restrictions/freeze.js', 'unfreezeLayer');
const deleteEnvironment = dialog('./deletion.js', 'deleteEnvironment');
const deleteService = dialog('./deletion.js', 'deleteService');

/** @param item { path, value, name } of a stored value. @returns an item of a menu, or false */
export function secretCommand(item) {
  return holdsSecret(item.value) && mayOpen(item.path)
    && [`Show or copy ${isSealed(item.value) ? 'the' : 'a'} secret…`, () => showSecrets(item), { icon: 'access' }];
}

/** @param layer an item of GET /v1/config-overview. @returns the items of a menu */
export function environmentCommands(service, layer) {
  const { app, change } = service;
  const { profile } = layer;
  const scopes = scopesOf(app, profile);
  // An environment can also be frozen through a part of it, or through another environment that inherits from it.
  const mayUnfreeze = maySome('manage', 'config', layerOf(app, profile)) || scopes.some(mayFreeze);
  return [
    scopes.some(mayProtect) && [layer.protected ? 'Change the protection…' : 'Protect…', () => change(protectLayer(app, profile)), { icon: 'proof' }],
    layer.frozen
      ? mayUnfreeze && ['Lift the freeze…', () => change(unfreezeLayer(app, profile)), { icon: 'frozen' }]
      : scopes.some(mayFreeze) && ['Freeze…', () => change(freezeLayer(app, profile)), { icon: 'frozen' }],
    profile !== BASE && !layer.empty && mayAll('write', 'config', layerOf(app, profile))
      && ['Delete the environment…', () => change(deleteEnvironment(app, profile)), { icon: 'trash', kind: 'danger' }],
  ].filter(Boolean);
}

export function serviceMenu({ app, environments, change }) {
  return app !== SHARED && environments.some(({ empty }) => !empty) && ['read', 'write'].every((verb) => mayAll(verb, 'config', `${app}/`))
    && menu('More', [['Delete the service…', () => change(deleteService(app)), { icon: 'trash', kind: 'danger' }]], { icon: null, label: `More about ${app}` });
}
