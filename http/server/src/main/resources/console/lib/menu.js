// The main menu. The main uses come first.
import { fill, h } from './dom.js';
import { icon } from './icons.js';
import { mayAll, maySome } from './permissions.js';

const readsSome = (...kinds) => () => kinds.some((kind) => maySome('read', kind));
const configView = (view) => ({ name: view, page: 'config', view, isAllowed: readsSome('config') });

/**
 * An entry opens pages/NAME.js, or one `view` of another `page`. Its name is also that of its icon, and its letter follows the key g.
 * `needsQuorum` is false for a page whose data stays current on a node that is cut off from the others.
 */
const GROUPS = {
  'Use the store': [
    { name: 'services', title: 'Services', letter: 's', isAllowed: readsSome('config') },
    { name: 'keys', title: 'Keys', letter: 'k', isAllowed: readsSome('key') },
    { name: 'config', title: 'Configuration', letter: 'c', isAllowed: readsSome('config') },
    { name: 'processes', title: 'Processes', letter: 'p', isAllowed: readsSome('process') },
    { name: 'coordination', title: 'Coordination', letter: 'l', isAllowed: readsSome('lock') },
    { name: 'leases', title: 'Leases', letter: 'e', isAllowed: readsSome('key') },
    { name: 'messages', title: 'Messages', letter: 'm', needsQuorum: false, isAllowed: readsSome('chat', 'channel', 'group') },
  ],
  'Change safely': [
    { ...configView('rollouts'), title: 'Roll-outs', letter: 't' },
    { ...configView('reviews'), title: 'Reviews', letter: 'v' },
    { ...configView('protections'), title: 'Protections', letter: 'f' },
    { ...configView('schemas'), title: 'Schemas', letter: 'd' },
  ],
  'Inspect and operate': [
    { name: 'overview', title: 'Overview', letter: 'o', needsQuorum: false, isAllowed: readsSome('cluster') },
    { name: 'hooks', title: 'Hooks', letter: 'h', isAllowed: readsSome('hook') },
    { name: 'proof', title: 'Proof', letter: 'r', isAllowed: readsSome('cluster', 'ledger') },
  ],
  'Control access': [
    { name: 'access', title: 'Access', letter: 'a', isAllowed: () => mayAll('read', 'access') },
    { name: 'audit', title: 'Audit log', letter: 'u', needsQuorum: false, isAllowed: () => mayAll('read', 'access') && mayAll('read', 'cluster') },
    { name: 'quotas', title: 'Quotas', letter: 'q', isAllowed: readsSome('key') },
  ],
};
const ENTRIES = Object.entries(GROUPS).flatMap(([group, entries]) => entries
  .map(({ name, page = name, view, ...entry }) => ({ needsQuorum: true, ...entry, group, name, page, view, address: view ? `${page}?view=${view}` : page })));

export const allowedEntries = () => ENTRIES.filter((entry) => entry.isAllowed());

/** The entry for an address, if there is one. Without a page in the address, the console starts at the first that the user may open. */
export function entryAt(page, view) {
  if (!page) return allowedEntries()[0] ?? ENTRIES[0];
  const candidates = ENTRIES.filter((entry) => entry.page === page);
  return candidates.find((entry) => entry.view === view) ?? candidates.find((entry) => !entry.view);
}

/**
 * On a narrow screen, the menu is folded away behind `toggle`.
 * @param base the path of the console. @returns { node, toggle, draw(), select(entry), showApprovable(count) }
 */
export function mainMenu(base) {
  const counts = [h('span.count'), h('span.count')];
  const links = new Map(ENTRIES.map((entry) => [entry, h('a', { href: base + entry.address, title: `${entry.title} (g ${entry.letter})` },
    icon(entry.name), h('span', entry.title), entry.name === 'reviews' && counts[0])]));
  const node = h('nav', { id: 'pages', 'aria-label': 'Pages' });
  const unfold = (isOpen) => toggle.setAttribute('aria-expanded', String(isOpen));
  const toggle = h('button.button.menu-toggle', { type: 'button', 'aria-expanded': 'false', 'aria-controls': 'pages', onclick: () => unfold(toggle.ariaExpanded !== 'true') },
    icon('list'), h('span', 'Menu'), counts[1]);
  node.addEventListener('keydown', ({ key }) => {
    if (key !== 'Escape') return;
    unfold(false);
    toggle.focus();
  });

  return {
    node,
    toggle,
    draw() {
      fill(node, [...Map.groupBy(allowedEntries(), ({ group }) => group)].map(([group, entries]) => h('div', { role: 'group', 'aria-label': group },
        h('p', { 'aria-hidden': 'true' }, group), entries.map((entry) => links.get(entry)))));
    },
    select(chosen) {
      links.forEach((link, entry) => { link.ariaCurrent = entry === chosen ? 'page' : null; });
      unfold(false);
    },
    showApprovable(count) {
      counts.forEach((one) => fill(one, count > 0 && [count, h('span.hidden', ' waiting for your approval')]));
    },
  };
}
