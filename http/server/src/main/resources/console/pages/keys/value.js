// Reading and writing one key.
import { at, fetchRaw, revisionOf, write } from '../../lib/api.js';

export const pathOf = (key) => at('/v1/kv', key);

/** Who writes, for the history. With rights it is the user whatever is said here. */
const AUTHOR = { 'Parley-Author': 'console' };

/** @returns { text (null when it is no UTF-8), size, blob, type, revision, created, version, lease } */
export async function readKey(key, signal) {
  const answer = await fetchRaw(pathOf(key), { signal });
  const content = await answer.arrayBuffer();
  const header = (name) => answer.headers.get(name);
  let text = null;
  try {
    text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(content);
  } catch { /* other bytes */ }
  return {
    text, size: content.byteLength, blob: new Blob([content]), type: header('Content-Type') ?? '', revision: revisionOf(answer),
    created: Number(header('Parley-Create-Revision')), version: Number(header('Parley-Version')), lease: header('Parley-Lease'),
  };
}

/** @param revision that is replaced, 0 when the key must not exist @throws Problem 412 when somebody was faster */
export function writeKey(key, body, { type, revision, lease, ttl }) {
  const condition = revision ? { 'If-Match': `"${revision}"` } : { 'If-None-Match': '*' };
  return write('PUT', pathOf(key), { body, params: { lease, ttl }, headers: { 'Content-Type': type || 'text/plain', ...condition, ...AUTHOR } });
}

export function deleteKey(key, revision) {
  return write('DELETE', pathOf(key), { headers: { 'If-Match': `"${revision}"`, ...AUTHOR } });
}

/** One revision, if nothing has changed since. @returns the revision. @throws Problem */
export async function transact(compare, success) {
  const answer = await write('POST', '/v1/txn', { body: { compare, success, failure: [] }, headers: AUTHOR });
  if (!answer.succeeded) throw Object.assign(new Error('Somebody changed one of these keys in the meantime. Nothing was changed.'), { title: 'Conflicting change' });
  return answer.revision;
}

export const looksLikeJson = (text, type) => /json/.test(type) || /^\s*[[{]/.test(text);
