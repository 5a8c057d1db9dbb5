// Checks what a node says against what it proves, as docs/reference/proofs.md describes. Nothing is believed but the hashes.
import { sha256 } from '../../lib/sha256.js';

const TEXT = new TextEncoder();
const KEYS = 1;
const PUT = 1;

export const hex = (bytes) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
export const unhex = (text) => Uint8Array.from(text.match(/../g) ?? [], (pair) => parseInt(pair, 16));

const leafOf = (content) => sha256(Uint8Array.of(0), content);
const inner = (left, right) => sha256(Uint8Array.of(1), left, right);
const rootOf = (count, top) => hex(sha256(Uint8Array.of(2), long(count), top));

function long(value) {
  const bytes = new DataView(new ArrayBuffer(8));
  bytes.setBigUint64(0, BigInt(value));
  return new Uint8Array(bytes.buffer);
}

/** Two bytes of length, then the text. */
function sized(text) {
  const bytes = TEXT.encode(text);
  return [Uint8Array.of(bytes.length >> 8, bytes.length & 255), bytes];
}

/** The hash of a version of a key. @param version { created, modified, version, lease, type, value (bytes) } */
function itemOf(key, { created, modified, version, lease, type, value }) {
  return hex(sha256(Uint8Array.of(3), Uint8Array.of(KEYS), ...sized(key), long(created), long(modified), long(version), long(lease), ...sized(type), value));
}

/** What the leaf of a revision says: { revision, changes: [{ keyspace, key (bytes), item }] }. */
function readLeaf(content) {
  const view = new DataView(content.buffer, content.byteOffset, content.length);
  let at = 16;
  const take = (length) => content.subarray(at, (at += length));
  const sizedBytes = () => take(view.getUint16((at += 2) - 2));
  sizedBytes(); // the node
  sizedBytes(); // the author
  const changes = Array.from({ length: view.getUint32((at += 4) - 4) }, () => {
    const keyspace = take(1)[0];
    const key = sizedBytes();
    return { keyspace, key: hex(key), item: take(1)[0] === PUT ? hex(take(32)) : null };
  });
  return { revision: Number(view.getBigUint64(0)), changes };
}

/** Whether the path leads from the content of a leaf to the root. @param proof { content, index, count, path, root } */
export function includes({ content, index, count, path, root }) {
  const length = count <= 1 ? 0 : Math.ceil(Math.log2(count));
  if (index < 0 || index >= count || path.length !== length) return false;
  let node = leafOf(unhex(content));
  if (count === 1) node = inner(node, node);
  for (let level = 0; level < length; level++) {
    const sibling = unhex(path[level]);
    const own = Math.floor(index / 2 ** level);
    const isLeft = own % 2 === 0;
    // The last of a level has no sibling, and is paired with itself.
    if (isLeft && own === Math.floor((count - 1) / 2 ** level) && path[level] !== hex(node)) return false;
    node = isLeft ? inner(node, sibling) : inner(sibling, node);
  }
  return rootOf(count, node) === root;
}

/** Whether the leaf of a proof says that the key has this version. */
export function says(proof, key, version) {
  const leaf = readLeaf(unhex(proof.content));
  const item = itemOf(key, version);
  const name = hex(TEXT.encode(key));
  return leaf.revision === version.modified && leaf.changes.some((change) => change.keyspace === KEYS && change.key === name && change.item === item);
}

/** The top over complete subtrees. @param peaks [{ level, hash }], largest first */
function topOf(count, peaks) {
  if (count === 0) return sha256();
  const left = [...peaks];
  let { level, hash } = left.pop();
  for (const height = count === 1 ? 1 : Math.ceil(Math.log2(count)); level < height; level++) {
    hash = left.at(-1)?.level === level ? inner(left.pop().hash, hash) : inner(hash, hash);
  }
  return hash;
}

/** The powers of two that add up to the number, largest first. */
function powers(count) {
  const levels = [];
  for (let level = 52; level >= 0; level--) if (Math.floor(count / 2 ** level) % 2) levels.push(level);
  return levels;
}

/** Whether the tree of `later` goes on from that of `earlier`. @param earlier,later { count, root } @param path of /v1/proof/consistency */
export function continues(earlier, later, path) {
  const levels = powers(earlier.count);
  if (earlier.count > later.count || path.length < levels.length) return false;
  const peaks = levels.map((level, at) => ({ level, hash: unhex(path[at]) }));
  if (rootOf(earlier.count, topOf(earlier.count, peaks)) !== earlier.root) return false;
  let { count } = earlier;
  for (const hash of path.slice(levels.length)) {
    if (count >= later.count) return false;
    let level = Math.floor(Math.log2(later.count - count));
    if (count > 0) level = Math.min(level, powers(count).at(-1));
    count += 2 ** level;
    peaks.push({ level, hash: unhex(hash) });
    while (peaks.length > 1 && peaks.at(-1).level === peaks.at(-2).level) {
      const right = peaks.pop();
      const left = peaks.pop();
      peaks.push({ level: left.level + 1, hash: inner(left.hash, right.hash) });
    }
  }
  return count === later.count && rootOf(count, topOf(count, peaks)) === later.root;
}
