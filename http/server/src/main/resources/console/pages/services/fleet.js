// Reads the instances of a service without asking for any that the user may not see.
import { at, get } from '../../lib/api.js';
import { mayAll } from '../../lib/permissions.js';
import { BASE, layerOf } from '../config/stored.js';

const PAGES_MAX = 20;

/** @param profiles where to look if the user may not read the whole service. @returns { items, unreachable, truncated } */
export async function readInstances(app, profiles, signal) {
  const selections = mayAll('read', 'config', `${app}/`)
    ? [null]
    : profiles.filter((profile) => profile !== BASE && mayAll('read', 'config', layerOf(app, profile)));
  const lists = await Promise.all(selections.map((profile) => readPages(app, profile, signal)));
  const pages = lists.flat();
  return {
    items: [...new Map(pages.flatMap(({ items }) => items).map((item) => [`${item.client},${item.profiles}`, item])).values()],
    unreachable: [...new Set(pages.flatMap(({ unreachable }) => unreachable))],
    truncated: lists.some((list) => list.at(-1).more),
  };
}

async function readPages(app, profiles, signal) {
  const pages = [];
  do {
    pages.push(await get(at('/v1/config-instances', app), { profiles, limit: 1000, after: pages.at(-1)?.next }, signal));
  } while (pages.at(-1).more && pages.length < PAGES_MAX);
  return pages;
}
