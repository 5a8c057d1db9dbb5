"use strict";
// Runs a program's schema. If one layer writes `max-size` and another `maxSize`, the two names are one field of an
// object, but two keys of a map. A schema is opaque, so its result decides: a section that comes out with a single
// member for all spellings is typed. The schema then runs again, with the stronger layer's value under every spelling.
const { isSection, parseObject } = require("./json.js");
const { nest } = require("./values.js");

/** Stands in for a result in which every section is typed. */
const ALL_TYPED = Symbol();

/**
 * @import * as api from "../index.js"
 * @typedef {[name: string, rank: number][]} Ranks the position of each name's layer, weakest first
 * @typedef {{path: string, value: any}} Rival the value under one spelling of a name
 */

/** @type {<T>(values: {text: string, ranks?: Ranks}, schema: api.BindOptions<T>["schema"]) => Promise<T>} */
async function convert({ text, ranks }, schema) {
  const tree = () => nest(parseObject(text) ?? {});
  if (!ranks) return validate(tree(), schema);
  const strongest = new Map(ranks.flatMap(([name, rank]) => withSections(name).map((path) => [path, rank])));
  const validateAs = (/** @type {unknown} */ result) =>
    validate(merge([{ path: "", value: tree() }], result, strongest), schema);
  // The weaker layer's value may be a placeholder that is invalid on its own.
  return validateAs(await validate(tree(), schema).catch(() => validateAs(ALL_TYPED)));
}

/** @type {<T>(values: api.Values, schema: api.BindOptions<T>["schema"]) => Promise<T>} */
async function validate(values, schema) {
  if (!schema) return /** @type {any} */ (values);
  if (!("~standard" in schema)) return schema(values);
  const result = await schema["~standard"].validate(values);
  if (result.issues) throw Object.assign(new Error("the values are invalid"), { issues: result.issues });
  return result.value;
}

/**
 * Merges the values under the spellings of one name. Within one layer, the first of them wins.
 *
 * @type {(rivals: Rival[], result: any, ranks: Map<string, number>) => any}
 */
function merge(rivals, result, ranks) {
  const rankOf = (/** @type {Rival} */ { path }) => ranks.get(path) ?? 0;
  const winner = rivals.reduce((best, rival) => (rankOf(rival) > rankOf(best) ? rival : best));
  if (!isSection(winner.value)) return winner.value;
  const members = rivals.flatMap((rival) =>
    membersOf(rival.value).map((member) => ({ ...member, path: rival.path + pathOf(member.key) })),
  );
  const [spellings, fields] = [groupBySpelling(members), groupBySpelling(membersOf(result))];
  return Object.fromEntries(
    [...new Set(members.map(({ key }) => key))].map((key) => {
      const all = spellings.get(fold(key)) ?? [];
      const own = all.filter((member) => member.key === key);
      const matches = result === ALL_TYPED ? [{ value: result }] : (fields.get(fold(key)) ?? []);
      return matches.length === 1
        ? [key, merge([...new Set([...own, ...all])], matches[0].value, ranks)]
        : [key, merge(own, result?.[key], ranks)];
    }),
  );
}

/** @type {(section: unknown) => {key: string, value: unknown}[]} */
const membersOf = (section) =>
  Object.entries(isSection(section) ? section : {}).map(([key, value]) => ({ key, value }));

/** @type {<M extends {key: string}>(members: M[]) => Map<string, M[]>} */
const groupBySpelling = (members) => Map.groupBy(members, ({ key }) => fold(key));

/** @param {api.Values} tree */
function hasRivalSpellings(tree) {
  /** @type {(section: unknown, name: string) => string[]} */
  const names = (section, name) =>
    isSection(section) ? membersOf(section).flatMap(({ key, value }) => names(value, `${name}.${key}`)) : [name];
  const paths = new Set(names(tree, "").flatMap(withSections));
  return new Set([...paths].map(fold)).size < paths.size;
}

/** @type {(explained: {name: string, path: string}[], application: string, profiles: readonly string[]) => Ranks} */
function rankNames(explained, application, profiles) {
  const active = ["_base", ...(profiles.length > 0 ? profiles : ["default"])];
  const layers = active.flatMap((profile) => [`application/${profile}/`, `${application}/${profile}/`]);
  /** @type {Ranks} */
  const ranks = explained.map(({ name, path }) => [name, layers.findIndex((layer) => path.startsWith(layer))]);
  return ranks.sort((one, other) => one[1] - other[1]);
}

const fold = (/** @type {string} */ name) => name.replace(/[-_]/g, "").toLowerCase();

const pathOf = (/** @type {string} */ name) => withSections(name).at(-1) ?? "";

/** For `db.hosts[0]`, returns the paths `.db`, `.db.hosts` and `.db.hosts.0`. */
function withSections(/** @type {string} */ name) {
  let path = "";
  return (name.match(/[^.[\]]+/g) ?? []).map((key) => (path += `.${key}`));
}

exports.convert = convert;
exports.hasRivalSpellings = hasRivalSpellings;
exports.rankNames = rankNames;
