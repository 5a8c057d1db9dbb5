// Reads and writes YAML with the library "yaml". Import this module only when it is needed: the library is as large as the console.
//
// `parley config apply` reads YAML 1.1 with SnakeYAML, and a file must give the same values here. So the library only provides the syntax
// tree, in which every scalar is text. This module resolves scalars, aliases and merge keys by SnakeYAML's rules, and refuses the rare
// syntax that the two parsers read differently.
import { Decimal, sameJson } from '../../../lib/json.js';
import { isAlias, isMap, isScalar, isSeq, LineCounter, parseAllDocuments, stringify, visit } from '../../../webjars/yaml/index.js';
import { DEPTH_MAX, FileFault, TOO_DEEP, unsupported } from './faults.js';
import { memberName } from './paths.js';
import { isText, resolvePlain } from './scalars.js';

const ALIASES_MAX = 100;
const EXPANDED_CHARACTERS_MAX = 8 << 20;
const STRING_TAG = 'tag:yaml.org,2002:str';

/** Characters that YAML forbids, or that end a line in version 1.1 but not in 1.2. */
const UNPORTABLE = /[^\t\n\x20-\x7e\xa0-\u2027\u202a-\ud7ff\ue000-\ufefe\uff00-\ufffd\u{10000}-\u{10ffff}]/u;

/**
 * @returns [{ line, value, conversions }], with one Map as the value of each document that is not empty. The conversions are the unquoted
 *     scalars that are not read as they are written, by their names.
 * @throws FileFault
 */
export function readYaml(source) {
  const text = source.replace(/\r\n?/g, '\n');
  const lineAt = (offset) => text.slice(0, offset).split('\n').length;
  const character = UNPORTABLE.exec(text);
  if (character) throw unsupported(lineAt(character.index), `the character U+${character[0].codePointAt(0).toString(16).toUpperCase().padStart(4, '0')} outside of an escape`);
  const directive = /^%(?:YAML|TAG)\s/m.exec(text);
  if (directive) throw unsupported(lineAt(directive.index), 'YAML directives');

  const lines = new LineCounter();
  const documents = syntaxTrees(text, lines);
  const reader = new TreeReader(text, (offset) => lines.linePos(offset).line);
  const [stray] = documents.errors ?? [];
  if (stray) throw new FileFault(lineAt(stray.pos[0]), causeOf(stray));
  return documents.map((document) => reader.document(document)).filter(({ value }) => value !== null);
}

/** The library's message without the offending text, which may be part of a password. */
function causeOf({ code, message }) {
  if (code === 'TAG_RESOLVE_FAILED') return 'The tag is not supported; quote text that begins with !';
  if (code === 'BAD_SCALAR_START') return 'A value begins with a character that YAML reserves; quote the value';
  return message.replace(/(?:(?<=\w): |(?<=escape sequence) ).*/s, '');
}

function syntaxTrees(text, lineCounter) {
  try {
    return parseAllDocuments(text, { schema: 'failsafe', uniqueKeys: false, prettyErrors: false, lineCounter });
  } catch (problem) {
    // The library recurses without a limit, so thousands of levels overflow the stack. Firefox calls that an InternalError.
    throw problem instanceof RangeError || problem.name === 'InternalError' ? new FileFault(null, TOO_DEEP) : problem;
  }
}

/** Whether the last quote of a quoted scalar closes it, rather than being part of an escape. */
const isClosed = (quoted) => quoted.slice(1).replace(quoted.startsWith('"') ? /\\./gs : /''/g, 'x').endsWith(quoted[0]);

/** Turns the syntax trees of one file into values. */
class TreeReader {
  #aliases = 0;
  #characters = 0;
  #targets = new Map();
  #conversions = new Map();

  constructor(text, lineAt) { Object.assign(this, { text, lineAt }); }

  document(document) {
    const [error] = document.errors;
    if (error) throw new FileFault(this.lineAt(error.pos[0]), causeOf(error));
    this.#check(document);
    this.#conversions = new Map();
    const value = this.#value(document.contents, 0, '');
    const line = document.contents ? this.#line(document.contents) : 1;
    if (value !== null && !(value instanceof Map)) throw new FileFault(line, 'The top level must consist of keys with values');
    return { line, value, conversions: this.#conversions };
  }

  #line(node) { return this.lineAt(node.range[0]); }

  /** Visits every node once, in the order of the text, and finds the node that each alias stands for. */
  #check(document) {
    const anchors = new Map();
    visit(document, {
      Node: (_, node, ancestors) => {
        node.range ??= ancestors.at(-1).range; // the library gives none to the mapping in [a: b]
        if (ancestors.length > 2 * DEPTH_MAX + 1) throw new FileFault(this.#line(node), TOO_DEEP);
        this.#checkSyntax(node, ancestors.some(({ flow }) => flow));
        if (node.anchor) anchors.set(node.anchor, node);
        if (!isAlias(node)) return;
        const target = anchors.get(node.source);
        if (!target) throw new FileFault(this.#line(node), 'An alias has no anchor; quote text that begins with *');
        if (ancestors.includes(target)) throw new FileFault(this.#line(node), 'An alias is part of its own value');
        if (++this.#aliases > ALIASES_MAX) throw new FileFault(this.#line(node), `The file has more than ${ALIASES_MAX} aliases`);
        this.#targets.set(node, target);
      },
    });
  }

  /** Refuses what SnakeYAML reads differently, and two mistakes that the library overlooks. */
  #checkSyntax(node, inBrackets) {
    const line = this.#line(node);
    const [start, end] = node.range;
    const written = isScalar(node) ? this.text.slice(start, end) : '';
    if (node.tag && !(node.tag === STRING_TAG && isScalar(node))) throw unsupported(line, 'tags other than !!str');
    if (node.anchor && !/^[\w-]+$/.test(node.anchor)) throw unsupported(line, 'anchors with punctuation in their names');
    if (node.type === 'PLAIN' && inBrackets && /^:|:$|\?/.test(written)) throw unsupported(line, 'unquoted text with : or ? within brackets');
    if (node.type?.startsWith('BLOCK') && /^[|>][-+]?\d/.test(written)) throw unsupported(line, 'text blocks with an indentation indicator');
    if (node.type === 'QUOTE_DOUBLE' && /\\\n[ \t]*\n/.test(written)) throw unsupported(line, 'an empty line after an escaped line break');
    if (node.type?.startsWith('QUOTE') && !isClosed(written)) throw new FileFault(line, 'The closing quote is missing');
    if (isSeq(node) && !node.flow && /\S:[ \t]+$/.test(this.text.slice(this.text.lastIndexOf('\n', start) + 1, start))) throw new FileFault(line, 'A list cannot start on the line of its key; quote a dash that is meant as text');
  }

  #resolved(node) { return this.#targets.get(node) ?? node; }

  #value(written, depth, name, isMerged = false) {
    const node = this.#resolved(written);
    if (!node) return null;
    if (depth >= DEPTH_MAX && !isScalar(node)) throw new FileFault(this.#line(node), TOO_DEEP);
    this.#charge(node);
    if (isMap(node)) return this.#mapping(node, depth, name);
    return isSeq(node) ? node.items.map((item, index) => this.#value(item, depth + 1, isMerged ? name : memberName(name, `[${index}]`))) : this.#scalar(node, name);
  }

  /** Aliases of aliases grow exponentially, so the size limit of a file also applies to its expansion. */
  #charge(node) {
    this.#characters += 1 + (node.source?.length ?? 1);
    if (this.#characters > EXPANDED_CHARACTERS_MAX) throw new FileFault(this.#line(node), 'With its aliases expanded, the file is larger than 8 MiB');
  }

  /** A mapping's own keys win over merged ones, and earlier merged mappings win over later ones. */
  #mapping(node, depth, parent) {
    const members = new Map();
    const own = new Set();
    for (const pair of node.items) {
      const keyNode = this.#resolved(pair.key);
      if (!isScalar(keyNode) || (keyNode.type === 'PLAIN' && keyNode.source === '')) throw unsupported(this.#line(keyNode ?? node), 'keys that are missing, or are lists or mappings');
      this.#charge(keyNode);
      const key = this.#text(keyNode);
      const merges = key === '<<' && keyNode.type === 'PLAIN' && !keyNode.tag;
      if (own.has(key)) throw new FileFault(this.#line(pair.key), `The key ${key} occurs twice`);
      own.add(key);
      const value = this.#value(pair.value, depth + 1, merges ? parent : memberName(parent, key), merges);
      if (!merges) members.set(key, value);
      else {
        for (const source of Array.isArray(value) ? value : [value]) {
          if (!(source instanceof Map)) throw new FileFault(this.#line(keyNode), 'Only mappings can be merged with <<');
          source.forEach((member, name) => { if (!members.has(name)) members.set(name, member); });
        }
      }
    }
    return members;
  }

  #scalar(node, name) {
    if (node.type !== 'PLAIN' || node.tag) return this.#text(node);
    const line = this.#line(node);
    const { value, changed } = resolvePlain(node.source, line);
    if (changed) this.#conversions.set(name, { line, typed: node.source, value });
    return value;
  }

  /** The library ends a block scalar with a line break even if the file ends without one. SnakeYAML does not. */
  #text(node) {
    const endsFile = node.type.startsWith('BLOCK') && node.range[1] >= this.text.length && !this.text.endsWith('\n');
    if (!endsFile) return node.source;
    if (/\n[ \t]*$/.test(this.text)) throw unsupported(this.#line(node), 'a text block that ends the file with a line of spaces');
    return node.source.replace(/\n$/, '');
  }
}

/** Writes numbers, booleans and null. The library also quotes every string that `test` matches, because it would be read as one of them. */
const NOT_TEXT = {
  tag: 'tag:yaml.org,2002:float', default: true,
  identify: (value) => value instanceof Decimal || typeof value === 'boolean' || value === null,
  test: { test: (text) => text === '<<' || !isText(text) },
  stringify: ({ value }) => (value instanceof Decimal ? value.text : String(value)),
};

/** Writes strings without quotes where possible. If the text would then be read back differently, all strings are written as in JSON. */
export function writeYaml(tree) {
  if (!tree.size) return '';
  const options = { schema: 'failsafe', customTags: [NOT_TEXT], aliasDuplicateObjects: false, lineWidth: 0, blockQuote: 'literal', doubleQuotedAsJSON: true };
  const readable = stringify(tree, options);
  if (readsAs(readable, tree)) return readable;
  return stringify(tree, { ...options, defaultKeyType: 'QUOTE_DOUBLE', defaultStringType: 'QUOTE_DOUBLE' })
    .replace(new RegExp(UNPORTABLE, 'gu'), (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

function readsAs(text, tree) {
  try {
    return sameJson(tree, readYaml(text)[0]?.value);
  } catch {
    return false;
  }
}
