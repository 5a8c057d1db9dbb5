// Numbers, sizes and times as people read them.

const WHOLE = new Intl.NumberFormat('en');
const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];

/** For amounts only. Revisions, tokens and ids are shown without separators, so that users can paste them. */
export const number = (value) => WHOLE.format(value);

/** 1 key, 2 keys. */
export const count = (value, one, many = `${one}s`) => `${number(value)} ${value === 1 ? one : many}`;

export function bytes(value) {
  let unit = 0;
  for (; value >= 1024 && unit < UNITS.length - 1; unit++) value /= 1024;
  return `${value >= 10 || unit === 0 ? Math.round(value) : value.toFixed(1)} ${UNITS[unit]}`;
}

/** 45 s, 12 min, 3 h, 5 d. */
export function duration(seconds) {
  if (seconds < 90) return `${Math.round(seconds)} s`;
  if (seconds < 5400) return `${Math.round(seconds / 60)} min`;
  return seconds < 172_800 ? `${Math.round(seconds / 3600)} h` : `${Math.round(seconds / 86_400)} d`;
}

/** A duration of the API, such as 1500ms or 30s, in seconds. */
export function seconds(text) {
  const [, amount, unit] = /^(\d+)(ms|s|m|h|d)$/.exec(text) ?? [0, 0, 's'];
  return Number(amount) * { ms: 0.001, s: 1, m: 60, h: 3600, d: 86_400 }[unit];
}

export function ago(time) {
  const passed = (Date.now() - new Date(time)) / 1000;
  return passed < 5 ? 'just now' : `${duration(passed)} ago`;
}

/** With seconds, in the reader's time zone. */
export const clock = (time) => new Date(time).toLocaleTimeString('en-GB');
export const moment = (time) => new Date(time).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'medium' });
