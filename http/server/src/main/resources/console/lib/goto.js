// A field that leads anywhere: pages by their name, keys by how they begin, and the search for everything else.
import { get } from './api.js';
import { calmly, fill, h } from './dom.js';
import { icon } from './icons.js';
import { mayAll, maySome } from './permissions.js';

const MATCHES_SHOWN = 8;

/** @param pages [{ name, title }]. @param visit opens an address such as 'keys?key=a' */
export function openGoto(pages, visit) {
  if (document.querySelector('dialog.goto')) return;
  let places = [];
  let chosen = 0;
  let services = [];
  const list = h('ul', { id: 'places', role: 'listbox', 'aria-label': 'Results' });
  const input = h('input', {
    role: 'combobox', 'aria-expanded': 'true', 'aria-controls': 'places', 'aria-label': 'Go to', autocomplete: 'off', spellcheck: 'false',
    placeholder: 'Go to a page, service or key', oninput() { show([]); keys(); }, onkeydown: press,
  });
  const dialog = h('dialog.goto', { 'aria-label': 'Go to', onclose() { dialog.remove(); }, onclick(event) { if (event.target === dialog) dialog.close(); } }, input, list);

  function show(found) {
    const text = input.value.trim();
    places = [
      ...pages.filter(({ title }) => title.toLowerCase().includes(text.toLowerCase())).map(({ name, title }) => ({ sign: name, text: title, to: name })),
      ...services.filter((name) => text && name.toLowerCase().includes(text.toLowerCase())).slice(0, MATCHES_SHOWN)
        .map((name) => ({ sign: 'layers', text: name, to: `services?service=${name}` })),
      ...found.map((key) => ({ sign: 'file', text: key, to: `keys?key=${encodeURIComponent(key)}`, mono: true })),
      ...(text && mayAll('read', 'key') ? [{ sign: 'search', text: `Search keys and their values for “${text}”`, to: `keys?find=${encodeURIComponent(text)}` }] : []),
    ];
    chosen = 0;
    draw();
  }
  function draw() {
    fill(list, places.map((place, at) => h('li', { id: `place-${at}`, role: 'option', 'aria-selected': String(at === chosen), class: place.mono ? 'mono' : null, onclick: () => open(place) }, icon(place.sign), place.text)));
    input.setAttribute('aria-activedescendant', `place-${chosen}`);
    list.children[chosen]?.scrollIntoView({ block: 'nearest' });
  }
  const keys = calmly(120, async () => {
    const prefix = input.value.trim();
    const page = prefix && mayAll('read', 'key', prefix) && (await get('/v1/kv', { prefix, keys_only: true, limit: MATCHES_SHOWN }).catch(() => null));
    if (page && prefix === input.value.trim()) show(page.items.map((item) => item.key));
  });
  function press(event) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (event.key === 'Enter' && places[chosen]) open(places[chosen]);
    else if (step) {
      chosen = (chosen + step + places.length) % places.length;
      draw();
    } else return;
    event.preventDefault();
  }
  function open(place) {
    dialog.close();
    visit(place.to);
  }
  document.body.append(dialog);
  dialog.showModal();
  show([]);
  if (maySome('read', 'config')) {
    get('/v1/config-apps').then(({ applications }) => {
      services = applications.map(({ name }) => name);
      if (input.value) input.dispatchEvent(new Event('input'));
    }, () => { /* pages and keys can still be found */ });
  }
}
