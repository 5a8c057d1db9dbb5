// The doubts that only a file shows, by the rules of the command line's FileCheck. They concern only what the file changes.
import { toJson } from '../../../lib/json.js';
import { layerAt, SHARED } from '../stored.js';
import { scalarsOf, withoutIndexes } from './paths.js';

/**
 * @typedef {{ kind: string, line?: number, sentence: string }} Doubt
 * @typedef {{ prefix: string, name: string, value: unknown, text: string }} Scalar
 */

const SENTENCES_MAX = 10;
const SPACES_EXAMINED_MAX = 100;
const MISPLACED_SPACE = /^[ \t-]*(?:\w[\w.[\]/-]* *(?:[:=] *)?)?\u00a0|\u00a0 *$/;
const SPACE_IN_VALUE = /^(?:[\w.-]+:|-)?\u00a0|\u00a0$/;
const GROUP = /^spring\.profiles\.(?:include|group(?:\.([^[]+)|\[([^\]]+)\]))$/i;
const USUAL_ENVIRONMENTS = ['dev', 'development', 'local', 'test', 'qa', 'uat', 'stage', 'staging', 'preprod', 'prod', 'production'];
const ENCRYPTIONS = [
  ['ENC[AES256_GCM,', 'is encrypted with sops, and services would get the encrypted text; decrypt the file with sops -d'],
  ['{cipher}', 'is encrypted for Spring Cloud Config, and services would get the encrypted text; replace it with the output of parley config seal'],
];

/**
 * @param {string} prefix @param {{ path: string, before?: unknown, after?: unknown }[]} changes with paths relative to the prefix
 * @returns {Scalar[]} the new and changed scalars. The elements that a changed list already had are not among them.
 */
export function newScalars(prefix, changes) {
  const side = (field) => scalarsOf(changes.filter((change) => change[field] !== undefined).map((change) => [change.path, change[field]]));
  const identity = ([name, value]) => `${withoutIndexes(name)}=${toJson(value)}`;
  const former = new Set(side('before').map(identity));
  return side('after').filter((scalar) => !former.has(identity(scalar)))
    .map(([name, value]) => ({ prefix, name, value, text: typeof value === 'string' ? value : '' }));
}

/** Most lines of an INI file or an env file mean the same as properties. */
function isGarbled({ name, text }, other) {
  const telltale = { 'TOML or INI': '[', 'an env file': 'export' }[other];
  return !telltale || name.startsWith(telltale) || /^["']/.test(text);
}

function aroundSpace({ name, text }) {
  const isInValue = text.length > 1 && !text.includes('\n') && SPACE_IN_VALUE.test(text);
  return /\w{0,20}\u00a0+\w{0,20}/.exec(isInValue ? text : name)?.[0];
}

/**
 * @param {{ text: string, misnamed?: { other: string, mismatch: string } | null }} file
 * @param {Scalar[]} scalars @param misread as `settleConversions` returns it @returns {Doubt[]}
 */
export function valueDoubts({ text, misnamed }, scalars, misread) {
  // The keys of a misread file may be parts of its values, so no other sentence may name them.
  if (misnamed && scalars.some((scalar) => isGarbled(scalar, misnamed.other))) return [{ kind: 'wrong-format', sentence: `the file ${misnamed.mismatch}; rename or convert it` }];
  const lines = text.split(/\r\n?|\n/);
  const firstLine = (matches) => lines.findIndex(matches) + 1;
  const doubts = [];
  for (const [marker, explanation] of ENCRYPTIONS) {
    const scalar = scalars.find((each) => each.text.startsWith(marker));
    if (scalar) doubts.push({ kind: 'encrypted-value', line: firstLine((line) => line.includes(scalar.text.slice(0, 40))), sentence: `${scalar.name} ${explanation}` });
  }
  const spaces = scalars.map(aroundSpace).filter(Boolean).slice(0, SPACES_EXAMINED_MAX);
  const spaceLine = firstLine((line) => spaces.some((around) => line.includes(around)) && MISPLACED_SPACE.test(line));
  if (spaceLine) doubts.push({ kind: 'misread-value', line: spaceLine, sentence: 'a no-break space (U+00A0) would become part of a key or a value; replace it with an ordinary space' });
  for (const { prefix, name } of scalars) {
    const found = misread.get(prefix + name);
    if (found) doubts.push({ kind: 'misread-value', line: found.line, sentence: `YAML reads the value of ${name} as ${found.cause}; quote it to keep the text, or write a plain number` });
  }
  return doubts;
}

/** A placeholder without a default lets every service supply its own name. */
const ownName = ({ name, text }) => (name.toLowerCase() === 'spring.application.name' ? text.replace(/^\$\{[^:}]*(?::(.*))?\}$/, '$1') : '');

/**
 * @param {Scalar[]} scalars @param {string | null} newService the service that the file's name would create
 * @param {string[]} profiles the known environments @returns {Doubt[]}
 */
export function layerDoubts(scalars, newService, profiles) {
  const sentences = scalars.filter((scalar) => layerAt(scalar.prefix)?.app === SHARED && !['', SHARED].includes(ownName(scalar)))
    .map(({ prefix }) => `the file sets spring.application.name, but would fill ${prefix}, which every service reads; name the file after its service, or choose the layer of that service as its prefix`);
  if (newService && !scalars.some((scalar) => ownName(scalar) === newService)) {
    const known = [...profiles, ...USUAL_ENVIRONMENTS].map((name) => name.toLowerCase());
    const environment = [...newService.matchAll(/[-.]/g)].map(({ index }) => newService.slice(index + 1))
      .find((suffix) => known.includes(suffix.toLowerCase()) || newService === `${SHARED}-${suffix}`);
    if (/^(?:appsettings|values)(?:[-.]|$)/.test(newService) || profiles.includes(newService)) sentences.push(`the file would create the service ${newService}; name the file after its service, or choose a prefix`);
    else if (environment) sentences.push(`the file would create the service ${newService}; if ${environment} is an environment, add it to the list of environments`);
  }
  return sentences.map((sentence) => ({ kind: 'wrong-layer', sentence }));
}

/**
 * @param {Scalar[]} scalars
 * @returns {{ app: string, setting: string, member: string }[]} the profiles that these values add to spring.profiles.group or include
 */
export function groupMembers(scalars) {
  return scalars.flatMap(({ prefix, name, text }) => {
    const setting = withoutIndexes(name);
    const [match, dotted, bracketed] = GROUP.exec(setting) ?? [];
    const members = match && layerAt(prefix) ? text.split(',').map((member) => member.trim()) : [];
    return members.filter((member) => member !== (dotted ?? bracketed)).map((member) => ({ app: layerAt(prefix).app, setting, member }));
  });
}

/** @param {{ setting: string, member: string }} group whose member has values @returns {Doubt} */
export const groupDoubt = ({ setting, member }) => ({
  kind: 'profile-group', sentence: `Parley does not follow ${setting}, so readers would miss the values of ${member}; move these values, or let the readers list ${member} among their environments`,
});

/**
 * @param {string} source what messages call the file @param {Doubt[]} doubts @param {string[]} allowed the kinds on which the user has insisted
 * @throws the refusal of the first other kind, in the form of a node's refusal
 */
export function requireNoDoubts(source, doubts, allowed) {
  const kind = doubts.find((doubt) => !allowed.includes(doubt.kind))?.kind;
  if (!kind) return;
  const sentences = new Set(doubts.filter((doubt) => doubt.kind === kind).map(({ line, sentence }) => `${source}${line ? `, line ${line}` : ''}: ${sentence}.`));
  throw Object.assign(new Error([...sentences].slice(0, SENTENCES_MAX).join(' ')), { more: { allow: kind } });
}
