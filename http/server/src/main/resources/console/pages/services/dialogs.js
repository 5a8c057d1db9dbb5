// The dialogs that change a service. Each is loaded when it is first used, so that the pages open sooner.
import { loadModule } from '../../lib/modules.js';
import { tell } from '../../lib/parts.js';

const dialog = (file, name) => (options) => loadModule(`changes/${file}`, () => import(`../changes/${file}`)).then((module) => module[name](options), tell);

export const draftValue = dialog('value.js', 'draftValue');
export const newLayer = dialog('layer.js', 'newLayer');
export const promote = dialog('promote.js', 'promote');
export const publishDraft = dialog('batch.js', 'publishDraft');
export const reopenRollout = dialog('reopen.js', 'reopenRollout');
export const rollBackService = dialog('undo.js', 'rollBackService');
export const undoRelease = dialog('undo.js', 'undoRelease');
export const upload = dialog('upload.js', 'upload');
