// The two ways back: undoing one release, and rolling back to a revision. Both resolve as `confirmChange` does.
import { fill, h } from '../../lib/dom.js';
import { count } from '../../lib/format.js';
import { askThen, field } from '../../lib/parts.js';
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

/**
 * People choose the release that went wrong, so by default the rollback reverts that release too.
 * @param options.prefixes from which the user may choose. @param options.laterIn counts the later releases within a prefix
 */
export function rollBackService({ revision, app, prefixes, laterIn }) {
  const scope = h('select', { onchange: update }, prefixes.map((prefix) => h('option', { value: prefix }, prefix === `${app}/` ? `All of ${app}` : prefix.slice(0, -1))));
  const before = h('input', { type: 'radio', name: 'point', checked: true });
  const after = h('input', { type: 'radio', name: 'point' });
  const points = h('div.plan');
  function update() {
    const later = laterIn(scope.value);
    if (!later) after.checked = false;
    before.checked = !after.checked;
    fill(points, !later ? h('p', 'The values return to what they were before this release.') : [
      h('label.tick', before, h('span', `Go back to before this release: revert it and ${count(later, 'later release')}`)),
      h('label.tick', after, h('span', `Keep this release: revert only ${count(later, 'later release')}`))]);
  }
  update();
  return askThen({
    title: `Roll back revision ${revision}`, action: 'Preview', body: [field('Environment', scope), points],
    next: () => rollBack({ prefix: scope.value }, after.checked ? revision : revision - 1),
  });
}
