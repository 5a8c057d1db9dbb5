// One value: to read or to edit, with what its clients said, and its history.
import { follow } from '../../lib/api.js';
import { calmly, fill, h } from '../../lib/dom.js';
import { editor } from '../../lib/editor.js';
import { parseJson } from '../../lib/json.js';
import { button, choice, copyable, empty, loading, tell, toast } from '../../lib/parts.js';
import { may, mayAll } from '../../lib/permissions.js';
import { keepFresh } from '../../lib/refresh.js';
import { basket, publish } from '../changes/publish.js';
import { editValue } from '../changes/value.js';
import { clients } from './clients.js';
import { secretCommand } from './commands.js';
import { nameOf } from './files/paths.js';
import { history } from './history.js';
import { isSealed, placeholders, secretsHint, withoutSecrets } from './sealed.js';
import { layerAt, readEntry } from './stored.js';
import { rolloutNotices, watchRollouts } from './underway.js';

/** What was edited and not published, by path: { text, before }. */
const drafts = new Map();
addEventListener('beforeunload', (event) => { if (drafts.size || basket.size) event.preventDefault(); });

export function entryView(place, path, params, { signal, go, tools }) {
  const facts = h('div.facts');
  const actions = h('div.actions');
  const notice = h('div', { role: 'status' });
  const rollout = h('div', { role: 'status' });
  const content = h('div.content', loading('the value'));
  let tab = params.get('tab') ?? '';
  let now = null;
  const layer = layerAt(path);
  const said = clients(path, signal, () => now?.revision ?? 0);
  const ways = choice('View', [['', 'Value'], ['clients', 'Reports'], ['history', 'History']], tab, (next) => go({ tab: next }));
  fill(place, h('header.title', button('', () => go({ path: null, tab: null }), { icon: 'right', kind: 'quiet back', label: 'Back to the list' }), copyable(path), actions), facts, rollout, said.notice, notice, ways, content);

  const load = keepFresh({
    what: 'value', signal, place: content,
    async refresh() {
      const read = await readEntry(path, signal);
      if (now?.revision === read.revision) return;
      const editing = now && tab === 'edit';
      if (editing) fill(notice, h('p.notice.warn', 'Somebody changed this value while you were editing it. You will see both versions before you publish.'));
      now = read;
      said.refresh();
      if (!editing) draw();
    },
  });

  function draw() {
    [...ways.children].forEach((one, index) => one.setAttribute('aria-pressed', String(['', 'clients', 'history'][index] === (tab === 'edit' ? '' : tab))));
    fill(facts, now.revision ? h('span', `revision ${now.revision}`) : h('span', 'not published'));
    fill(notice);
    const mayWrite = may('write', 'config', path);
    const stored = parseJson(now.text || 'null');
    const maySeal = layer && mayAll('write', 'config', layer.prefix);
    const [secretText, showSecret] = secretCommand({ path, value: stored }) || [];
    fill(actions, showSecret && button(secretText, showSecret), mayWrite && [now.revision > 0 && button('Delete…', () => send(null), { kind: 'danger' }),
      isSealed(stored) ? maySeal && button('Replace the secret…', enterSecret, { kind: 'primary' }) : button('Edit', () => go({ tab: 'edit' }), { kind: 'primary' })]);
    if (tab === 'edit' && mayWrite && !isSealed(stored)) edit(maySeal && !(stored instanceof Map));
    else if (tab === 'clients') fill(content, said.node);
    else if (tab === 'history') fill(content, history(path, signal, load));
    else if (now.revision) fill(content, editor({ label: 'Value', value: withoutSecrets(now.text), json: true, readonly: true }).node);
    else fill(content, empty('Value not found', 'The value was deleted or never existed. Its history shows any earlier versions.'));
  }

  function edit(offersSecret) {
    const draft = drafts.get(path) ?? now.text;
    const { hide, restore } = placeholders(draft);
    const text = editor({ label: 'Value', value: hide(draft), json: true, onchange: (value) => drafts.set(path, restore(value)) });
    const checked = () => {
      if (!text.value.trim() || text.fault) throw new Error('The value is not valid JSON. Nothing was published.');
      return restore(text.value);
    };
    const attempt = (run) => () => { try { run(checked()); } catch (problem) { tell(problem); } };
    fill(actions, button('Cancel', () => { drafts.delete(path); go({ tab: null }); }),
      offersSecret && button('Enter a secret…', enterSecret),
      button('Add to release', attempt((value) => {
        basket.set(path, { path, text: value, before: now });
        drafts.delete(path);
        tools();
        toast('Added to your next release. Nothing is published yet.');
        go({ tab: null });
      })),
      button('Publish…', attempt(send), { kind: 'primary' }));
    fill(content, hide(draft) !== draft && secretsHint(), text.node);
    text.focus();
  }

  /** @param text null deletes it */
  async function send(text) {
    if (await publish([{ path, text, before: now }]).catch(tell)) published();
  }

  async function enterSecret() {
    const inLayer = path.slice(layer.prefix.length);
    if (await editValue({ ...layer, name: nameOf(inLayer), path: inLayer, secret: true })) published();
  }

  function published() {
    drafts.delete(path);
    tools();
    now = null;
    tab = '';
    go({ tab: null });
    load();
  }

  watchRollouts(signal, (active) => fill(rollout, rolloutNotices(active, (other) => other === path)));
  follow('/v1/config-watch', { path }, { signal, told: calmly(100, load), missed: load }).catch(() => { /* the value is as it was loaded */ });
  return (next) => {
    if ((next.get('tab') ?? '') === tab) return;
    tab = next.get('tab') ?? '';
    if (now) draw();
  };
}
