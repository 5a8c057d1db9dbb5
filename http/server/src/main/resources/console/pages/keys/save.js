// Saving when somebody else may have been faster.
import { h } from '../../lib/dom.js';
import { diff } from '../../lib/diff.js';
import { ask } from '../../lib/parts.js';
import { readKey, writeKey } from './value.js';

/**
 * Saves a text in place of the value that was read, or shows both when there is another one by now.
 * @returns whether it was saved. @throws Problem
 */
export async function saveOver(key, text, read) {
  try {
    await writeKey(key, text, read);
    return true;
  } catch (problem) {
    if (problem.type !== 'precondition-failed') throw problem;
  }
  const theirs = await readKey(key).catch((problem) => {
    if (problem.type !== 'no-such-key') throw problem;
    return { ...read, text: '', revision: 0, lease: null };
  });
  return Boolean(await ask({
    title: theirs.revision ? 'Somebody else changed this key' : 'Somebody else deleted this key',
    wide: true,
    kind: 'danger',
    action: theirs.revision ? 'Replace theirs with yours' : 'Create it again',
    body: [h('p', 'Nothing was overwritten. Cancel to continue editing, for example to merge their changes.'),
      diff(theirs.text ?? 'This value is binary.', text, [theirs.revision ? `Theirs, revision ${theirs.revision}` : 'Theirs: deleted', 'Yours'])],
    act: () => writeKey(key, text, theirs),
  }));
}
