// Reads a file into layers by the rules of `parley config apply`, or refuses it. ConsoleUploadBrowserTest compares the two.
import { jsonFault } from '../../../lib/editor.js';
import { Decimal, parseJson, toJson } from '../../../lib/json.js';
import { loadModule } from '../../../lib/modules.js';
import { decodeText } from '../../../lib/text.js';
import { BASE, isName, isProfile, layerOf } from '../stored.js';
import { otherFormat } from './apparent.js';
import { DEPTH_MAX, FileFault, TOO_DEEP, unsupported } from './faults.js';
import { explainInvisible } from './invisible.js';
import { areMapKeys, bySetting, flatten, nameOf, pathsAbove, scalarsOf, settingOf } from './paths.js';
import { readProperties } from './properties.js';

export const BYTES_MAX = 8 << 20;
const LINES_MAX = 250_000;

/** Spring also accepts onProfile and on_profile. */
const relaxed = (path) => settingOf(path).toLowerCase().replace(/[-_]/g, '');

const READERS = new Map([['yml', readYamlFile], ['yaml', readYamlFile], ['json', readJson], ['jsonc', readJson], ['properties', readProperties]]);

/**
 * @param destination { to }, a prefix for the whole file, or { profiles }, the suffixes of its name that count as profiles
 * @returns { layers, warnings, untyped }: a Map from each prefix to its values by relative path, sentences, and whether the format only
 *     has strings. The other fields are for conversions.js and doubts.js, which judge the file against the stored values.
 * @throws FileFault
 */
export async function readFile(name, bytes, { to = null, profiles = [] }) {
  const [, stem, extension = ''] = /^(.*?)(?:\.([^.]*))?$/s.exec(name);
  const format = extension.toLowerCase();
  if (!READERS.has(format)) throw new FileFault(null, 'The console reads files that end in .yml, .yaml, .json, .jsonc or .properties. For TOML and env files, use parley config apply');
  const other = otherFormat(bytes, format);
  if (bytes.length > BYTES_MAX) throw new FileFault(null, `The file is larger than ${BYTES_MAX >> 20} MiB`);
  const isJson = READERS.get(format) === readJson;
  if (to === null && isJson && /\.schema$/i.test(stem)) throw unsupported(null, 'uploading the schema of a service');
  const text = decodeText(bytes, (line, cause) => new FileFault(line, `The text ${cause}`));
  // Apollo exports a namespace without items as an empty list.
  if (format === 'properties' && text.trim() === '[]') throw new FileFault(null, 'The file has no entries');
  if (text.split('\n', LINES_MAX + 2).length > LINES_MAX + 1) throw new FileFault(null, `The file has more than ${LINES_MAX} lines`);
  const warnings = [];
  const warn = (line, sentence) => warnings.push(line ? `Line ${line}: ${sentence}` : sentence);
  const mismatch = `looks like ${other}, but is read as a .${format} file`;
  const parse = async (source, report = () => {}) => (other ? readMisnamed(source, format, mismatch) : READERS.get(format)(source, report));
  const parsed = await parse(text, warn).catch(async (fault) => { throw await explainInvisible(fault, text, parse); });
  const documents = parsed.map(({ line, value, conversions }) => ({ ...documentOf(line, value, !isJson, warn), conversions }));

  const placement = to === null ? byFileName(stem, profiles) : belowPrefix(to);
  if (to === null && placement.own.endsWith(`/${BASE}/`)) checkOrder(documents, warn);
  // Within a layer, a later document replaces the settings of an earlier one.
  const settings = new Map([[placement.own, new Map()]]);
  const conversions = new Map();
  for (const document of documents) {
    for (const prefix of placement.prefixesOf(document)) {
      settings.set(prefix, withDocument(settings.get(prefix) ?? new Map(), document));
      for (const [scalar] of scalarsOf(document.values)) {
        if (document.conversions?.has(scalar)) conversions.set(prefix + scalar, document.conversions.get(scalar));
        else conversions.delete(prefix + scalar);
      }
    }
  }
  const layers = new Map([...settings].map(([prefix, layer]) => [prefix, valuesOf(layer)]));
  if ([...layers.values()].every((values) => !values.size)) throw new FileFault(null, 'The file has no entries');
  return {
    layers, warnings, untyped: format === 'properties', text, conversions, own: placement.own,
    // The JSON parser refuses other formats, so a file that it accepts has such text only in a comment.
    misnamed: other && !isJson ? { other, mismatch } : null,
    skipped: documents.filter((document) => !placement.prefixesOf(document).length),
  };
}

/** The parser's own warnings are dropped, because they would quote what it takes for keys, which may be parts of values. */
async function readMisnamed(text, format, mismatch) {
  try {
    return await READERS.get(format)(text, () => {});
  } catch (fault) {
    throw fault instanceof FileFault ? new FileFault(fault.line, `${fault.message}; the file ${mismatch}`) : fault;
  }
}

function withDocument(layer, { line, values }) {
  for (const [setting, members] of bySetting(values)) {
    if (layer.has(setting) && areMapKeys([...layer.get(setting).keys(), ...members.keys()])) throw unsupported(line, `merging the numeric keys of the map ${setting} from several documents`);
    layer.set(setting, members);
  }
  return layer;
}

async function readYamlFile(text) {
  return (await loadModule('yaml', () => import('./yaml.js'))).readYaml(text);
}

/** Blanks out comments and trailing commas, so that the lines keep their numbers. */
function strictJson(source) {
  const text = source.replace(/"[^"\\]*(?:\\.[^"\\]*)*"?|(\/\/[^\r\n]*|\/\*.*?\*\/)|\/\*.*/gs, (token, comment) => (comment ? comment.replace(/[^\n]/g, ' ') : token));
  return text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"?|[[{]\s*,|,(?=\s*[\]}])/gs, (token) => (token === ',' ? ' ' : token));
}

function readJson(source) {
  const text = strictJson(source);
  if (!text.trim()) return [];
  const fault = jsonFault(text);
  // Browsers quote the text around an unexpected token, which may be a password.
  if (fault) throw new FileFault(fault.line, /"|token/.test(fault.message) ? 'Expected a JSON value; text needs double quotes' : fault.message);
  let depth = 0;
  for (const [token] of text.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{}]/g)) {
    if (token.length === 1) depth += '[{'.includes(token) ? 1 : -1;
    if (depth > DEPTH_MAX) throw new FileFault(null, TOO_DEEP);
  }
  const value = parseJson(text, (key, offset) => { throw new FileFault(text.slice(0, offset).split('\n').length, `The key ${key} occurs twice`); });
  if (!(value instanceof Map)) throw new FileFault(1, 'The top level must consist of keys with values');
  return [{ line: 1, value }];
}

/** @returns { line, values, profiles, isLegacy }: the values without the condition, its profiles, and whether it is spring.profiles */
function documentOf(line, tree, selectsProfiles, warn) {
  const values = new Map();
  const profiles = new Set();
  const conditions = new Set();
  for (const [path, value] of flatten(tree, '')) {
    const setting = selectsProfiles && /^spring/i.test(path) && relaxed(path);
    const json = toJson(value);
    if (setting === 'spring.config.activate.oncloudplatform') throw unsupported(line, `documents with ${nameOf(path)}`);
    if (setting === 'spring.config.import' && value !== null) {
      const locations = [value].flat().join(',').split(',');
      if (!locations.every((location) => /^\s*(?:optional:)?(?!optional:)[\w-]+:/.test(location))) throw unsupported(line, 'importing files with spring.config.import');
      warn(line, 'spring.config.import is stored but not followed.');
    }
    if (/(?<!\\)(?:\\\\)*\\ud[89a-f]/.test(JSON.stringify(path) + json)) throw new FileFault(null, `${path} contains half of a surrogate pair, which is not a Unicode character`);
    if (setting === 'spring.config.activate.onprofile' || (setting === 'spring.profiles' && value !== null)) {
      conditions.add(setting);
      profilesIn(value, line).forEach((profile) => profiles.add(profile));
    } else values.set(path, value);
  }
  if (conditions.size > 1) throw new FileFault(line, 'A document has both spring.profiles and spring.config.activate.on-profile; remove one');
  return { line, values, profiles: [...profiles], isLegacy: conditions.has('spring.profiles') };
}

/** Spring lets the last active document win, whereas layers rank by profile. The command line reconciles the two orders. */
function checkOrder(documents, warn) {
  const conditional = new Map();
  let hasWarned = false;
  for (const { line, values, profiles, isLegacy } of documents) {
    for (const [setting, members] of bySetting(values)) {
      const earlier = conditional.get(setting);
      const json = toJson([...members.values()]);
      if (earlier && !earlier.isLegacy && !profiles.length) throw unsupported(line, `a document that overrides ${setting} of an earlier document for a profile`);
      if (!profiles.length) continue;
      if (earlier && earlier.isLegacy !== isLegacy) throw unsupported(line, 'files that mix spring.profiles with spring.config.activate.on-profile');
      if (earlier && !isLegacy && !hasWarned && earlier.json !== json && !profiles.includes(earlier.profile)) {
        warn(line, `The documents for ${earlier.profile} and ${profiles[0]} both set ${setting}. A program that activates several profiles must name them in the order of their documents.`);
        hasWarned = true;
      }
      conditional.set(setting, { profile: profiles[0], json, isLegacy });
    }
  }
}

function profilesIn(value, line) {
  const texts = (Array.isArray(value) && value.length ? value : [value]).map((item) => (item instanceof Decimal ? item.text : item));
  const profiles = texts.flatMap((text) => (typeof text === 'string' ? text.split(/[,|]/) : [''])).map((profile) => profile.replace(/^[ ()]+|[ ()]+$/g, ''));
  if (!profiles.every(isProfile)) throw new FileFault(line, `The condition ${toJson(value)} cannot be stored in a layer; list the profiles to which the document applies, or use parley config apply --skip-documents`);
  return profiles;
}

const belowPrefix = (prefix) => ({ own: prefix, prefixesOf: ({ profiles }) => (profiles.length ? [] : [prefix]) });

/** The longest suffix that is a listed profile wins. Without one, the whole name is the application. */
function byFileName(stem, listed) {
  const [suffix] = listed.filter((profile) => stem.endsWith(`-${profile}`) || stem.endsWith(`.${profile}`)).sort((a, b) => b.length - a.length);
  const [app, profile] = suffix ? [stem.slice(0, -suffix.length - 1), suffix] : [stem, BASE];
  if (!isName(app) || !isProfile(profile)) throw new FileFault(null, 'The file name must begin with the name of a service; rename the file, or choose a prefix as its destination');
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
