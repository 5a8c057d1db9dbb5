// Keys as files: lines of JSON, as parley and curl read and write them.
import { fetchRaw } from '../../lib/api.js';
import { fill, h } from '../../lib/dom.js';
import { download } from '../../lib/files.js';
import { count, number } from '../../lib/format.js';
import { ask, field, tell, toast } from '../../lib/parts.js';
import { decodeText } from '../../lib/text.js';

const LINES_PER_REQUEST = 2000;

export async function exportKeys(prefix) {
  const save = (params) => download('/v1/export', { prefix, ...params }, `${prefix || 'keys'}.ndjson`);
  // The browser may download the file by itself, and then the page sees neither a refusal nor the headers.
  const probe = await fetchRaw('/v1/export', { params: { prefix }, mayTakeLong: true });
  await probe.body.cancel();
  await save({});
  const leftOut = Number(probe.headers.get('Parley-Left-Out'));
  if (leftOut) {
    toast(`Left out ${count(leftOut, 'key')} with a lease, which an import would make permanent.`, 'good', ['Export all', () => save({ include_leased: true }).catch(tell)]);
  }
}

/** Writes each line of a bulk load. @param told gets the number done. @throws Error with the first refusal */
export async function bulk(lines, told = () => {}) {
  let applied = 0;
  for (let from = 0; from < lines.length; from += LINES_PER_REQUEST) {
    const body = lines.slice(from, from + LINES_PER_REQUEST).map((line) => (typeof line === 'string' ? line : JSON.stringify(line))).join('\n');
    const answer = await fetchRaw('/v1/bulk', { method: 'POST', body, params: { timeout: '60s' } });
    const answers = (await answer.text()).trimEnd().split('\n').map((line) => JSON.parse(line));
    const total = answers.pop();
    applied += total.applied ?? 0;
    const refused = answers.find((one) => one.type ?? one.problem);
    if (total.applied !== total.lines) {
      const why = refused?.problem ?? refused ?? {};
      throw new Error(`Line ${number(from + (refused?.line ?? 1))}: ${why.detail ?? why.title ?? 'The line was not applied.'} Applied ${number(applied)} of ${count(lines.length, 'line')}.`);
    }
    told(applied);
  }
  return applied;
}

export async function importKeys(done) {
  const file = h('input', { type: 'file', required: true, accept: '.ndjson,.jsonl,.json,.txt' });
  const progress = h('p.soft', { role: 'status' });
  const applied = await ask({
    title: 'Import keys', action: 'Import',
    body: [field('File', file, 'The file has the format of an export, with lines such as {"put":{"key":"a","value":"1"}}. Existing keys are overwritten.'), progress],
    async act() {
      const [chosen] = file.files;
      const text = decodeText(new Uint8Array(await chosen.arrayBuffer()), (line, cause) => new Error(`Line ${line} of ${chosen.name} ${cause}.`));
      const lines = text.split(/\r?\n/).filter((line) => line.trim());
      return bulk(lines, (written) => fill(progress, `${number(written)} of ${number(lines.length)}`));
    },
  });
  if (!applied) return;
  toast(`Imported ${count(applied, 'line')}`);
  done();
}
