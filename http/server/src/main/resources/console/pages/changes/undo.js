// The two ways back: undoing one release, and rolling back to a revision. Both resolve as `confirmChange` does.
import { h } from '../../lib/dom.js';
import { askThen, field } from '../../lib/parts.js';
import { layerOf } from '../config/stored.js';
import { confirmChange } from './confirm.js';

/** @param options.app the service that the user is working on */
export function undoRelease({ revision, app }) {
  const prefix = `${app}/`;
  const isOwn = (path) => path.startsWith(prefix);
  return confirmChange({
    title: `Undo revision ${revision}`, app, intent: { undo: { revision } },
    option: {
      label: `Undo only the changes to ${app}`, intent: { undo: { revision, prefix } },
      isUseless: ({ paths }) => paths.every(isOwn) || !paths.some(isOwn),
    },
  });
}

/** @param scope { path } or { prefix } */
export function rollBack(scope, revision) {
  return confirmChange({ title: `Roll back ${scope.path ?? scope.prefix} to revision ${revision}`, intent: { rollback: { ...scope, revision } } });
}

/** @param options.prefixes the layers of the service, or the whole service, from which the user may choose; `profile` is preselected */
export function rollBackService({ revision, app, prefixes, profile }) {
  const scope = h('select', prefixes.map((prefix) => h('option', { value: prefix, selected: prefix === layerOf(app, profile) },
    prefix === `${app}/` ? `All of ${app}` : prefix.slice(0, -1))));
  return askThen({
    title: `Roll back to revision ${revision}`, action: 'Preview',
    body: field('Environment', scope, 'It gets the values that it had right after this release. All later changes to it are discarded.'),
    next: () => rollBack({ prefix: scope.value }, revision),
  });
}
