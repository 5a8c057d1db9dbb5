// Elements without markup: every string becomes a text node, so what users wrote can never run.

const SVG = 'http://www.w3.org/2000/svg';
const SVG_TAGS = new Set(['svg', 'path', 'g', 'circle', 'rect', 'line', 'polyline', 'text']);

/**
 * Makes an element: h('button.primary', { type: 'button', onclick: save }, 'Save').
 * The name may carry classes. Objects are attributes; functions in them listen to events. null, undefined and false are left out.
 */
export function h(name, ...parts) {
  const [tag, ...classes] = name.split('.');
  const node = SVG_TAGS.has(tag) ? document.createElementNS(SVG, tag) : document.createElement(tag || 'div');
  if (classes.length) node.setAttribute('class', classes.join(' '));
  for (const part of parts) add(node, part);
  return node;
}

function add(node, part) {
  if (part === null || part === undefined || part === false || part === true) return;
  if (part instanceof Node) node.append(part);
  else if (Array.isArray(part)) part.forEach((one) => add(node, one));
  else if (typeof part === 'object') Object.entries(part).forEach(([name, value]) => set(node, name, value));
  else node.append(String(part));
}

function set(node, name, value) {
  if (value === null || value === undefined || value === false) return;
  if (typeof value === 'function') node.addEventListener(name.slice(2), value);
  else if (name === 'value' || name === 'checked' || name === 'indeterminate') node[name] = value;
  else if (name === 'class') node.classList.add(...String(value).split(' ').filter(Boolean));
  else node.setAttribute(name, value === true ? '' : value);
}

/** Puts these in place of everything in the node. */
export function fill(node, ...parts) {
  node.replaceChildren();
  parts.forEach((part) => add(node, part));
  return node;
}

/** As `fill`, for what is drawn again and again: the keyboard stays on the button of the same name, and tables stay where they were scrolled. */
export function refill(node, ...parts) {
  const nameOf = (button) => button.getAttribute('aria-label') ?? button.textContent;
  const name = node.contains(document.activeElement) && nameOf(document.activeElement);
  const scrolled = [...node.querySelectorAll('.scroll-x')].map((one) => one.scrollLeft);
  fill(node, ...parts);
  node.querySelectorAll('.scroll-x').forEach((one, index) => { one.scrollLeft = scrolled[index] ?? 0; });
  if (name) [...node.querySelectorAll('button, a, .scroll-x')].find((one) => nameOf(one) === name)?.focus({ preventScroll: true });
  return node;
}

/** Runs the function when nothing has asked for it during `millis`. */
export function calmly(millis, run) {
  let timer = 0;
  return (...given) => {
    clearTimeout(timer);
    timer = setTimeout(() => run(...given), millis);
  };
}

/** Runs the function now and every `millis`, while the page is seen and until the signal. A run that lasts delays the next one. */
export function repeat(millis, signal, run) {
  let timer = 0;
  const turn = async () => {
    clearTimeout(timer);
    if (!document.hidden) await run();
    if (!signal.aborted) timer = setTimeout(turn, millis);
  };
  const seen = () => { if (!document.hidden) turn(); };
  document.addEventListener('visibilitychange', seen, { signal });
  signal.addEventListener('abort', () => clearTimeout(timer));
  return turn();
}
