// Marks data that could not be refreshed: the data loses its colours, and a banner above the page gives the reason and the data's age.
//
// An outage of the node marks the whole page, without any help from that page. A single source of data that fails while the node works,
// such as a poll or a stream, marks only its own region.
import { currentOutage, onProbed } from './connection.js';
import { fill, h, repeat } from './dom.js';
import { duration, moment } from './format.js';
import { icon } from './icons.js';

const banner = h('div.banner');
/** Each source that is failing, with its { text, since, region }. */
const failing = new Map();
/** `currentAt` is the last time at which the page could be refreshed, and null if it was opened during an outage. */
let page = { root: null, needsQuorum: true, currentAt: null };
let drawn = '';
let marked = [];

/** For a claim about the present, such as "healthy". Inside stale data, `otherwise` is shown in its place. */
export const whileCurrent = (claim, otherwise) => [h('span.if-current', claim), otherwise && h('span.if-stale', otherwise)];

function isPageStale() {
  const outage = currentOutage();
  return Boolean(outage && (outage.isUnreachable || page.needsQuorum));
}

/** @param needsQuorum false for a page whose data the node also serves without a quorum */
export function trackPage(root, needsQuorum) {
  page = { root, needsQuorum, currentAt: null };
  update();
}

/**
 * Lets one source of data report its state, until the signal.
 * @param region the element that shows the data, if there is one
 * @returns { succeeded(), failed(text) }
 */
export function trackSource(signal, region) {
  let since = null;
  const source = {
    succeeded() {
      since = Date.now();
      if (failing.delete(source)) draw();
    },
    failed(text) {
      if (signal?.aborted) return;
      failing.set(source, { text, since, region });
      draw();
    },
  };
  signal?.addEventListener('abort', source.succeeded);
  return source;
}

function update() {
  if (!isPageStale()) page.currentAt = Date.now();
  draw();
}

function draw() {
  const outage = currentOutage();
  const sources = isPageStale() ? [] : [...failing.values()];
  marked.forEach((region) => region.classList.remove('stale'));
  marked = [isPageStale() && page.root, ...sources.map(({ since, region }) => since && region)].filter(Boolean);
  marked.forEach((region) => region.classList.add('stale'));
  const lines = [
    ...outage ? [{ title: `${outage.title}. `, text: outage.detail, ...isPageStale() && { since: page.currentAt, subject: 'This page' } }] : [],
    ...new Map(sources.map(({ text, since }) => [text, { text, since }])).values()];
  // Screen readers announce an alert each time that it is drawn.
  if (JSON.stringify(lines) !== drawn) fill(banner, lines.map(line));
  drawn = JSON.stringify(lines);
  banner.querySelectorAll('time').forEach((age) => fill(age, duration((Date.now() - new Date(age.dateTime)) / 1000)));
}

function line({ title, text, since, subject }) {
  const age = since && h('time', { datetime: new Date(since).toISOString(), title: `Since ${moment(since)}`, 'aria-live': 'off' });
  return h('p', { role: 'alert' }, icon('warning'), h('span', title && h('strong', title), text, ' ',
    age ? h('strong', `${subject ?? 'That data'} has not been refreshed for `, age, '.') : subject && `${subject} cannot be refreshed.`));
}

/** @returns the banner, which is empty while all data is current */
export function stalenessBanner(signal) {
  onProbed(update, signal);
  repeat(1000, signal, draw);
  return banner;
}
