// Requests to the node that served the console, with the user's token.
import { noteResponse, onProbed } from './connection.js';
import { session } from './session.js';
import { trackSource } from './staleness.js';

/** Where the API begins; also behind a proxy that adds a path. */
const ROOT = new URL('../..', import.meta.url);
/** A read that gets no response ends after this time, so that a dead connection cannot stop a page's refreshes for good. */
const READ_TIMEOUT_MILLIS = 60_000;
const OUTAGES = ['no-quorum', 'not-ready', 'stopping', 'timed-out'];

/** What went wrong, as the node said it (RFC 9457) or as the browser did. `outcome` is that of a write: not-applied or unknown. */
export class Problem extends Error {
  constructor({ status = 0, type = '', title = 'Something went wrong', detail = '', outcome = '', ...more }) {
    super(detail || title);
    Object.assign(this, { status, type: type.replace('urn:parley:problem:', ''), title, detail, outcome, more });
  }

  /** Whether the node was down or could not serve the store. A 5xx response without a type comes from a proxy. */
  get isOutage() {
    return this.type ? OUTAGES.includes(this.type) : !this.status || this.status >= 500;
  }

  /** A sentence that says whether it happened; empty for a read. */
  get happened() {
    if (this.outcome === 'unknown') return 'The change may have been applied. Check before you try again.';
    return this.outcome ? 'Nothing was changed.' : '';
  }
}

/** Asks the user to sign in; set by app.js. @returns whether they did */
let signIn = async () => false;
export function onUnauthenticated(ask) { signIn = ask; }

const writes = new EventTarget();

/** Until the signal, calls the listener with the path of each write that has succeeded. */
export function onWritten(listener, signal) { writes.addEventListener('written', ({ detail }) => listener(detail), { signal }); }

/** The path of something with a name that may hold anything: `at('/v1/kv', key)`. A slash is encoded, so that browsers leave dots alone. */
export function at(path, ...names) {
  return [path, ...names.map((name) => encodeURIComponent(name))].join('/');
}

/** The revision in a response's ETag. A proxy that compresses the response turns "7" into W/"7". */
export function revisionOf(answer) {
  return Number(answer.headers.get('ETag').match(/\d+/)[0]);
}

/** The URL of a path of the API. */
export function addressOf(path, params = {}) {
  const url = new URL(path.replace(/^\//, ''), ROOT);
  for (const [name, value] of Object.entries(params)) {
    if (value !== undefined && value !== null && value !== false) url.searchParams.set(name, value === true ? 'true' : value);
  }
  return url;
}

async function send(method, path, { params, body, headers = {}, signal, mayTakeLong = false } = {}, again = true) {
  const changes = method !== 'GET';
  const all = new Headers(headers);
  const token = all.has('Authorization') ? '' : await session.authorize();
  if (token) all.set('Authorization', `Bearer ${token}`);
  // A proxy that merges slashes or resolves dots would turn one key into another. With this header, the node refuses such a request.
  if (/\/[/.]/.test(path.replaceAll('%2F', '/'))) all.set('Parley-Path', path.split('?')[0]);
  const deadline = new AbortController();
  const timer = changes || mayTakeLong ? 0 : setTimeout(() => deadline.abort(), READ_TIMEOUT_MILLIS);
  let answer;
  try {
    answer = await fetch(addressOf(path, params), { method, body, headers: all, signal: AbortSignal.any([deadline.signal, signal].filter(Boolean)), cache: 'no-store' });
  } catch (failure) {
    if (signal?.aborted) throw failure;
    throw new Problem({ title: 'No connection', detail: 'The node did not respond.', outcome: changes ? 'unknown' : '' });
  } finally {
    clearTimeout(timer);
  }
  noteResponse();
  if (answer.ok && changes) writes.dispatchEvent(new CustomEvent('written', { detail: path }));
  if (answer.ok) return answer;
  // A response that is not JSON comes from a proxy, which may have forwarded the request before it failed.
  const details = await answer.json().catch(() => ({ outcome: changes && answer.status >= 500 ? 'unknown' : '' }));
  const problem = new Problem({ status: answer.status, title: answer.statusText || `HTTP ${answer.status}`, ...details });
  // The user may have signed in while this request was under way.
  if (answer.status === 401 && again && !headers.Authorization && (session.token !== token || (await signIn(problem)))) {
    return send(method, path, { params, body, headers, signal, mayTakeLong }, false);
  }
  throw problem;
}

/** @returns the JSON of a GET. @throws Problem */
export async function get(path, params, signal) {
  return (await send('GET', path, { params, signal })).json();
}

/** @returns the Response, for its headers and bodies that are no JSON. @param options as for `write`, method and mayTakeLong. @throws Problem */
export function fetchRaw(path, { method = 'GET', ...options } = {}) {
  return send(method, path, options);
}

/**
 * A write. Objects are sent as JSON, everything else as it is.
 * @param options params, body, headers, signal
 * @returns the JSON of the answer, null when there is none. @throws Problem whose outcome says whether it happened
 */
export async function write(method, path, options = {}) {
  const { body, headers = {} } = options;
  const plain = body && Object.getPrototypeOf(body) === Object.prototype;
  const answer = await send(method, path, {
    ...options,
    body: plain ? JSON.stringify(body) : body,
    headers: plain ? { 'Content-Type': 'application/json', ...headers } : headers,
  });
  const text = await answer.text();
  return text && answer.headers.get('Content-Type')?.includes('json') ? JSON.parse(text) : null;
}

/** What this page follows at the moment, each { path, params }. */
export const streams = new Set();

/**
 * Follows a stream of events until the signal, and goes on where it was after each break. The header with the token could not be sent by
 * an EventSource.
 *
 * A hidden tab closes its streams and resumes them when it is shown, because all tabs share six HTTP/1.1 connections to a node.
 * @param told gets { event, id, data }, data being parsed JSON
 * @param state is told 'live' or 'waiting'
 * @param missed is called when the stream is live after a break whose events cannot be replayed, so that the page can load its data again
 * @throws Problem when asking again would not help
 */
export async function follow(path, params, { signal, told, state = () => {}, missed = () => {} }) {
  const stream = { path, params };
  streams.add(stream);
  signal.addEventListener('abort', () => streams.delete(stream));
  let connection = new AbortController();
  let wake = () => {};
  const interrupt = () => {
    connection.abort();
    wake();
  };
  signal.addEventListener('abort', interrupt);
  document.addEventListener('visibilitychange', interrupt, { signal });
  // The pause before the next attempt may be long, and a connection from before the outage may be dead.
  onProbed((hasRecovered) => hasRecovered && interrupt(), signal);
  const source = trackSource(signal);
  let last = '';
  let log = null;
  let pause = 500;
  for (let isFirst = true; !signal.aborted; isFirst = false) {
    if (document.hidden) {
      await new Promise((done) => { wake = done; });
      continue;
    }
    connection = new AbortController();
    let isLive = false;
    try {
      const headers = { Accept: 'text/event-stream, application/problem+json;q=0.5', ...(last && { 'Last-Event-ID': last }) };
      const answer = await send('GET', path, { params, headers, signal: connection.signal });
      const formerLog = log;
      log = answer.headers.get('Parley-Log') ?? log;
      // The cluster's data has been replaced, so the last id means nothing any more.
      if (last && formerLog && log !== formerLog) {
        last = '';
        connection.abort();
        continue;
      }
      source.succeeded();
      state('live');
      if (!isFirst && !last) missed();
      pause = 500;
      isLive = true;
      for await (const message of messages(answer.body)) {
        if (message.id) last = message.id;
        if (!('data' in message)) continue;
        if (message.event === 'lagged' && 'compacted_revision' in message.data) last = '';
        if (message.event === 'closing') break;
        told(message);
      }
    } catch (failure) {
      if (connection.signal.aborted) continue;
      // The node has compacted the history since the last event, so the stream starts again from the present.
      if (failure.status === 410 && last) last = '';
      else if (failure instanceof Problem && failure.status >= 400 && failure.status < 500 && failure.status !== 429) {
        source.succeeded();
        throw failure;
      } else if (failure instanceof Problem) source.failed(`Live updates are interrupted. ${failure.message}`);
    }
    if (signal.aborted) return;
    // The data was current until the stream broke.
    if (isLive) source.succeeded();
    state('waiting');
    await new Promise((done) => {
      wake = done;
      setTimeout(done, pause);
    });
    pause = Math.min(pause * 2, 10_000);
  }
}

async function* messages(body) {
  let rest = '';
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  try {
    for (;;) {
      const { value, done } = await reader.read();
      if (done) return;
      const blocks = (rest + value).split('\n\n');
      rest = blocks.pop();
      yield* blocks.map(parsed);
    }
  } finally {
    reader.cancel().catch(() => {});
  }
}

function parsed(block) {
  const message = { event: 'message', id: '' };
  const data = [];
  for (const line of block.split('\n')) {
    const colon = line.indexOf(':');
    if (colon <= 0) continue;
    const value = line.slice(colon + 1).replace(/^ /, '');
    if (line.startsWith('data')) data.push(value);
    else if (line.startsWith('event')) message.event = value;
    else if (line.startsWith('id')) message.id = value;
  }
  return data.length ? { ...message, data: JSON.parse(data.join('\n')) } : message;
}
