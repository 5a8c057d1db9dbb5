// Reads a file into layers by the rules of `parley config apply`, or refuses it. ConsoleUploadBrowserTest compares the two.
import { jsonFault } from '../../../lib/editor.js';
import { Decimal, parseJson, toJson } from '../../../lib/json.js';
import { BASE, isName, isProfile, layerOf, SHARED } from '../stored.js';
import { DEPTH_MAX, FileFault, TOO_DEEP, unsupported } from './faults.js';
import { bySetting, flatten, nameOf, pathsAbove, settingOf } from './paths.js';
import { readProperties } from './properties.js';

export const BYTES_MAX = 8 << 20;

/** Spring also accepts onProfile and on_profile. */
const relaxed = (path) => settingOf(path).toLowerCase().replace(/[-_]/g, '');

const READERS = new Map([['yml', readYamlFile], ['yaml', readYamlFile], ['json', readJson], ['properties', readProperties]]);

/**
 * @param destination { to }, a prefix for the whole file, or { profiles }, the suffixes of its name that count as profiles
 * @returns { layers, warnings, untyped }: a Map from each prefix to its values by relative path, sentences, and whether the format only
 *     has strings
 * @throws FileFault
 */
export async function readFile(name, bytes, { to = null, profiles = [] }) {
  const [, stem, extension = ''] = /^(.*?)(?:\.([^.]*))?$/s.exec(name);
  const format = extension.toLowerCase();
  if (!READERS.has(format)) throw new FileFault(null, 'The console reads files that end in .yml, .yaml, .json or .properties. For TOML and env files, use parley config apply');
  if (bytes.length > BYTES_MAX) throw new FileFault(null, `The file is larger than ${BYTES_MAX >> 20} MiB`);
  const warnings = [];
  const warn = (line, sentence) => warnings.push(line ? `Line ${line}: ${sentence}` : sentence);
  const parsed = await READERS.get(format)(decode(bytes, format), warn);
  const documents = parsed.map(({ line, value }) => documentOf(line, value, format !== 'json', warn));

  const placement = to === null ? byFileName(stem, profiles, warn) : belowPrefix(to, warn);
  // Within a layer, a later document replaces the settings of an earlier one.
  const settings = new Map([[placement.own, new Map()]]);
  for (const document of documents) {
    for (const prefix of placement.prefixesOf(document)) settings.set(prefix, new Map([...(settings.get(prefix) ?? []), ...bySetting(document.values)]));
  }
  const layers = new Map([...settings].map(([prefix, layer]) => [prefix, valuesOf(layer)]));
  if ([...layers.values()].every((values) => !values.size)) throw new FileFault(null, 'The file has no entries');
  return { layers, warnings, untyped: format === 'properties' };
}

/** UTF-8 or UTF-16, with or without a byte order mark. Properties that are neither are Latin-1, as in Java. */
function decode(bytes, format) {
  const startsWith = (...mark) => mark.every((byte, index) => bytes[index] === byte);
  if (startsWith(0xff, 0xfe, 0, 0) || startsWith(0, 0) || (bytes[1] === 0 && bytes[2] === 0 && bytes[3] === 0)) throw unsupported(null, 'UTF-32');
  const encoding = startsWith(0xfe, 0xff) || bytes[0] === 0 ? 'UTF-16BE' : startsWith(0xff, 0xfe) || bytes[1] === 0 ? 'UTF-16LE' : 'UTF-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    // TextDecoder has no Latin-1: that name selects Windows-1252.
    if (format === 'properties' && encoding === 'UTF-8' && !startsWith(0xef, 0xbb, 0xbf)) return Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
    const [readable] = new TextDecoder(encoding).decode(bytes).split('\ufffd');
    throw new FileFault(readable.split('\n').length, `The text is not ${encoding}; save the file as UTF-8`);
  }
}

async function readYamlFile(text, warn) {
  return (await import('./yaml.js')).readYaml(text, warn);
}

function readJson(text) {
  if (!text.trim()) return [];
  const fault = jsonFault(text);
  if (fault) throw new FileFault(fault.line, fault.message);
  let depth = 0;
  for (const [token] of text.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{}]/g)) {
    if (token.length === 1) depth += '[{'.includes(token) ? 1 : -1;
    if (depth > DEPTH_MAX) throw new FileFault(null, TOO_DEEP);
  }
  const value = parseJson(text, (key, offset) => { throw new FileFault(text.slice(0, offset).split('\n').length, `The key ${key} occurs twice`); });
  if (!(value instanceof Map)) throw new FileFault(1, 'The top level must consist of keys with values');
  return [{ line: 1, value }];
}

/** @returns { line, values, profiles }, with the profiles that spring.config.activate.on-profile lists, and the values without that key */
function documentOf(line, tree, selectsProfiles, warn) {
  const values = new Map();
  const profiles = new Set();
  for (const [path, value] of flatten(tree, '')) {
    const setting = selectsProfiles && relaxed(path);
    const json = toJson(value);
    if (setting === 'spring.config.activate.oncloudplatform') throw unsupported(line, `documents with ${nameOf(path)}`);
    if (setting === 'spring.profiles' && value !== null) throw new FileFault(line, 'spring.profiles is obsolete; write spring.config.activate.on-profile instead');
    if (/(?<!\\)(?:\\\\)*\\ud[89a-f]/.test(JSON.stringify(path) + json)) throw new FileFault(null, `${path} contains half of a surrogate pair, which is not a Unicode character`);
    if (json.includes('"{cipher}')) warn(null, `${path} is encrypted for Spring Cloud Config, and Parley serves it without decrypting it.`);
    if (setting === 'spring.config.activate.onprofile') profilesIn(value, line).forEach((profile) => profiles.add(profile));
    else values.set(path, value);
  }
  return { line, values, profiles: [...profiles] };
}

function profilesIn(value, line) {
  const texts = (Array.isArray(value) && value.length ? value : [value]).map((item) => (item instanceof Decimal ? item.text : item));
  const profiles = texts.flatMap((text) => (typeof text === 'string' ? text.split(',') : [''])).map((profile) => profile.replace(/^ +| +$/g, ''));
  if (!profiles.every(isProfile)) throw new FileFault(line, `spring.config.activate.on-profile must list names of profiles, without expressions such as !prod, but is ${toJson(value)}`);
  return profiles;
}

function belowPrefix(prefix, warn) {
  return {
    own: prefix,
    prefixesOf({ line, profiles }) {
      if (profiles.length) warn(line, `The document for the profile ${profiles.join(', ')} is left out, because the destination is one prefix.`);
      return profiles.length ? [] : [prefix];
    },
  };
}

/** The longest suffix that is a listed profile wins. Without one, the whole name is the application. */
function byFileName(stem, listed, warn) {
  const [suffix] = listed.filter((profile) => stem.endsWith(`-${profile}`)).sort((a, b) => b.length - a.length);
  const [app, profile] = suffix ? [stem.slice(0, -suffix.length - 1), suffix] : [stem, BASE];
  if (!isName(app) || !isProfile(profile)) throw new FileFault(null, 'The file name must begin with the name of an application; rename the file, or choose one prefix as its destination');
  if (app.includes('-') && (!suffix || app.startsWith(`${SHARED}-`))) warn(null, `The file is read as the application ${app}. If its name ends in a profile, cancel and list that profile.`);
  return {
    own: layerOf(app, profile),
    prefixesOf({ line, profiles }) {
      if (!profiles.length || (profile !== BASE && profiles.includes(profile))) return [layerOf(app, profile)];
      if (profile !== BASE) throw new FileFault(line, `A document for ${profiles.join(', ')} in the file of ${profile} applies only if both profiles are active, which no layer can express`);
      return profiles.map((each) => layerOf(app, each));
    },
  };
}

/** The command line picks among spellings of one name, and respells paths that lie below others. The console leaves both to it. */
function valuesOf(settings) {
  const values = new Map([...settings.values()].flatMap((setting) => [...setting]));
  for (const [setting, members] of settings) {
    const names = new Set([...members.keys()].map(nameOf));
    if (names.size < members.size || (names.size > 1 && names.has(setting))) throw unsupported(null, `files that set ${setting} in two ways`);
  }
  for (const path of values.keys()) {
    const above = pathsAbove(path).find((other) => values.has(other));
    if (above !== undefined) throw unsupported(null, `files that set both ${above} and ${path}`);
  }
  return values;
}
