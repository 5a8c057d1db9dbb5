// The fields in which a user enters one value: a text, JSON or a secret.
import { fill, h } from '../../lib/dom.js';
import { field } from '../../lib/parts.js';
import { accessMode, mayAll } from '../../lib/permissions.js';
import { decodeText } from '../../lib/text.js';
import { isSealed, looksSecret, seal } from '../config/sealed.js';
import { warningNotice } from './effect.js';
import { plainInput } from './plain.js';

const SECRET_BYTES_MAX = 65_536;
const PLAIN_TYPES = [['auto', 'Detect from the value'], ['text', 'Text'], ['json', 'Number, boolean or other JSON']];
const SECRET_TYPES = [['secret', 'Secret'], ['file', 'Secret from a file']];
const SEALED_HINT = 'The secret is encrypted before it is stored.';

/** As on the command line, a single line loses its line break. */
async function textOf(file) {
  if (!file.size || file.size > SECRET_BYTES_MAX) throw new Error(`${file.name} is ${file.size ? 'larger than 64 KiB, the limit for a secret' : 'empty'}.`);
  const text = decodeText(new Uint8Array(await file.arrayBuffer()), (_line, cause) => new Error(`${file.name} ${cause}, or encode a binary secret as Base64 first.`));
  return text.replace(/^([^\r\n]*)\r?\n$/, '$1');
}

function secretRisks(layer) {
  return warningNotice([
    !mayAll('write', 'config', layer) && `To store a secret, you need the permission “write config ${layer}*”.`,
    accessMode() !== 'enforce' && 'Access control is not enforced, so anyone who can reach the cluster can read this secret.',
    !isSecureContext && 'This connection does not use TLS, so the secret is sent to the node unencrypted.',
  ].filter(Boolean));
}

/**
 * @param layer gives the layer for which the value is meant
 * @param current the value to start from, if any. A secret can only be replaced by another secret.
 * @returns { node, suggestType(name), show(), read() }; `read` resolves to the value to store, which is sealed if it is a secret
 */
export function valueInput(layer, current, isSecret) {
  const plain = plainInput(isSealed(current) ? undefined : current, { onenter: () => plain.area.form.requestSubmit() });
  plain.area.rows = plain.isOneLine() ? 3 : 8;
  let isTypeChosen = isSecret || current !== undefined;
  const type = h('select', { onchange() { isTypeChosen = true; show(); } },
    [...(isSealed(current) ? [] : PLAIN_TYPES), ...SECRET_TYPES].map(([value, text]) => h('option', { value }, text)));
  const pasteError = h('p.error', { role: 'alert' });
  const secret = h('input', { type: 'password', required: true, autocomplete: 'new-password', onpaste: refuseLines, oninput: () => fill(pasteError) });
  const file = h('input', { type: 'file', required: true });
  const place = h('div.plan');

  /** A password field would silently drop the line breaks of a private key. */
  function refuseLines(event) {
    if (!event.clipboardData.getData('text').trim().includes('\n')) return;
    event.preventDefault();
    fill(pasteError, 'This secret has several lines. Choose the type “Secret from a file” to keep them.');
  }

  function show() {
    if (type.value === 'secret') fill(place, field('New secret', secret, SEALED_HINT), pasteError, secretRisks(layer()));
    else if (type.value === 'file') fill(place, field('File', file, SEALED_HINT), secretRisks(layer()));
    else fill(place, field('Value', plain.area, plain.hasSecrets ? 'Leave "(sealed)" in place to keep a secret.' : 'Shift+Enter starts a new line.'));
  }

  async function read() {
    if (type.value === 'secret') return seal(layer(), secret.value);
    if (type.value === 'file') return seal(layer(), await textOf(file.files[0]));
    return plain.read(type.value);
  }

  function suggestType(name) {
    if (isTypeChosen || plain.area.value || secret.value) return;
    type.value = looksSecret(name, 'any text') ? 'secret' : 'auto';
    show();
  }

  type.value = isSecret || isSealed(current) ? 'secret' : plain.type;
  show();
  return { node: [place, field('Type', type)], suggestType, show, read };
}
