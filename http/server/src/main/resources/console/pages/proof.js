// Proofs, checked here: that history was not rewritten, that a key has its value, and that an entry is in its ledger.
import { at, fetchRaw, get, revisionOf } from '../lib/api.js';
import { fill, h } from '../lib/dom.js';
import { moment, number } from '../lib/format.js';
import { badge, button, copyable, empty, failure, field, heading, loading, panel, table } from '../lib/parts.js';
import { mayAll, maySome } from '../lib/permissions.js';
import { continues, includes, says } from './proof/verify.js';

const KEPT = 'parley.root';
const ENTRIES = 50;

/** Bytes of a value, which is checked as a whole. */
const VALUE_SHOWN = 2000;

export function open({ root, params, signal, go }) {
  const history = h('div.content', loading('the history'));
  const key = h('input', { value: params.get('key') ?? '', placeholder: 'db/host', required: true });
  const keyProof = h('div', { role: 'status' });
  const ledgers = h('div.content', loading('ledgers'));
  const readsRoots = mayAll('read', 'cluster');
  root.append(heading('Proof'), h('div.parts',
    readsRoots && panel('History', history),
    readsRoots && maySome('read', 'key') && panel('Verify a key', h('div.content',
      h('p.soft', 'The browser computes the hashes itself and does not rely on the node.'),
      h('form.line', { onsubmit(event) { event.preventDefault(); go({ key: key.value }, { replace: true }); check(key.value); } }, field('Key', key), h('button.button.primary', 'Verify')), keyProof)),
    maySome('read', 'ledger') && panel('Ledgers', ledgers)));

  async function check(name) {
    fill(keyProof, loading('the proof'));
    try {
      fill(keyProof, await proveKey(name, signal));
    } catch (problem) {
      fill(keyProof, failure(problem, () => check(name)));
    }
  }
  const show = () => proveHistory(signal).then((parts) => fill(history, parts)).catch((problem) => !signal.aborted && fill(history, failure(problem, show)));
  if (readsRoots) show();
  if (readsRoots && key.value) check(key.value);
  showLedgers(ledgers, params, { signal, go });
  return (next) => showLedgers(ledgers, next, { signal, go });
}

/** What was checked, and whether it holds. */
const verdict = (holds, yes, no) => h('p.verdict', badge(holds ? 'verified' : 'not verified', holds ? 'good' : 'bad'), ' ', holds ? yes : no);

/** Compares the root with the one that this browser saw last, so that nobody can rewrite history unseen. */
async function proveHistory(signal) {
  const now = await get('/v1/root', {}, signal);
  const kept = JSON.parse(localStorage.getItem(KEPT) ?? 'null');
  const facts = [h('p.soft', `All ${number(now.count)} revisions are hashed into one root. Changing any revision would change the root.`), h('p', copyable(`${now.revision}:${now.count}:${now.root}`))];
  const keep = () => localStorage.setItem(KEPT, JSON.stringify({ ...now, at: new Date().toISOString() }));
  if (!kept) {
    keep();
    return [facts, h('p.soft', 'This browser remembers the root. On your next visit, it verifies that the history extends that root.')];
  }
  const { path } = kept.revision <= now.revision ? await get('/v1/proof/consistency', { from: kept.revision, to: now.revision }, signal) : { path: [] };
  const holds = continues(kept, now, path);
  if (holds) keep();
  return [facts, verdict(holds,
    `The history extends the root that this browser saw at ${moment(kept.at)}, revision ${kept.revision}.`,
    `The history does not extend the root that this browser saw at ${moment(kept.at)}. Either the history was rewritten, or this is a different cluster.`),
  !holds && button('Trust the new root', () => { keep(); location.reload(); })];
}

async function proveKey(name, signal) {
  const answer = await fetchRaw(at('/v1/kv', name), { signal });
  const header = (field) => answer.headers.get(field) ?? '';
  const version = {
    created: Number(header('Parley-Create-Revision')),
    modified: revisionOf(answer),
    version: Number(header('Parley-Version')),
    lease: Number(header('Parley-Lease') || 0),
    type: header('Content-Type'),
    value: new Uint8Array(await answer.arrayBuffer()),
  };
  const proof = await get('/v1/proof', { revision: version.modified }, signal);
  const trusted = await get('/v1/root', { revision: proof.of }, signal);
  return [
    h('pre.output', { tabindex: '0', 'aria-label': `Value of ${name}` }, new TextDecoder().decode(version.value.subarray(0, VALUE_SHOWN))),
    verdict(says(proof, name, version), `Revision ${version.modified} set ${name} to this value.`, `Revision ${version.modified} set ${name} to a different value than the node returned.`),
    verdict(includes(proof) && proof.root === trusted.root, `That revision is part of the history: its proof of ${number(proof.path.length)} hashes matches the root hash.`, 'The proof of that revision does not match the root hash.'),
  ];
}

async function showLedgers(place, params, { signal, go }) {
  if (!maySome('read', 'ledger')) return;
  const chosen = params.get('ledger');
  try {
    if (chosen) {
      fill(place, h('div.actions', button('All ledgers', () => go({ ledger: null })), h('h3', chosen)), await entries(chosen, signal));
      return;
    }
    const { items } = await get('/v1/ledgers', {}, signal);
    fill(place, items.length === 0 ? empty('No ledgers yet', 'A ledger is an append-only list that can prove that none of its entries was changed.')
      : table('Ledgers', [
        { name: 'Ledger', cell: ({ context }) => button(context, () => go({ ledger: context }), { kind: 'link' }) },
        { name: 'Entries', kind: 'number', cell: (ledger) => number(ledger.last_sequence) },
      ], items));
  } catch (problem) {
    if (!signal.aborted) fill(place, failure(problem, () => showLedgers(place, params, { signal, go })));
  }
}

/** The last entries, each with a button that checks it. */
async function entries(context, signal) {
  const path = at('/v1/ledgers', context, 'entries');
  const { count } = await get(at('/v1/ledgers', context, 'root'), {}, signal);
  const { items } = await get(path, { after: Math.max(0, count - ENTRIES), limit: ENTRIES }, signal);
  async function prove(cell, sequence) {
    const proof = await get(at(path, sequence, 'proof'), {}, signal).catch((problem) => ({ problem }));
    fill(cell, proof.problem ? badge(proof.problem.title, 'bad') : badge(includes(proof) ? 'in the ledger' : 'not in the ledger', includes(proof) ? 'good' : 'bad'));
  }
  if (items.length === 0) return empty('No entries', `Nothing has been appended to ${context} yet.`);
  return table(context, [
    { name: '#', kind: 'number', cell: (entry) => entry.sequence },
    { name: 'Time', cell: (entry) => moment(entry.at) },
    { name: 'Key', kind: 'mono', cell: (entry) => entry.key },
    { name: 'Value', kind: 'mono', cell: (entry) => (entry.value ?? 'binary').slice(0, 200) },
    { name: 'Proof', cell(entry) { const cell = h('span'); return fill(cell, button('Verify', () => prove(cell, entry.sequence))); } },
  ], items.reverse());
}
