// Files that the browser saves.
import { addressOf, fetchRaw } from './api.js';
import { h } from './dom.js';
import { session } from './session.js';

/** Gives a Blob to the browser. */
export function save(blob, name) {
  const url = URL.createObjectURL(blob);
  offer(url, name);
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}

/** Saves what a GET answers with. Without a token the browser asks itself, so that a file of any size needs no memory. */
export async function download(path, params, name) {
  if (session.token) save(await (await fetchRaw(path, { params, mayTakeLong: true })).blob(), name);
  else offer(addressOf(path, params), name);
}

function offer(url, name) {
  h('a', { href: url, download: name.replaceAll(/[^\w.-]+/g, '-') }).click();
}
