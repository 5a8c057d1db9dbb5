// A text field with line numbers, which colours JSON or another syntax and says what is wrong with it. Tab leaves it, as in every other field.
import { calmly, fill, h } from './dom.js';

const TOKEN = /("(?:\\.|[^"\\\n])*"?)(\s*:)?|\b(true|false|null)\b|(-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?)/g;

/** The text as nodes, with a colour for each kind of token. */
export function coloured(text) {
  const nodes = [];
  let done = 0;
  for (const found of text.matchAll(TOKEN)) {
    const [whole, string, colon, word, number] = found;
    const kind = string ? (colon ? 'name' : 'string') : word ? 'word' : number && 'number';
    nodes.push(text.slice(done, found.index), h(`span.json-${kind}`, string ?? whole));
    done = found.index + (string ?? whole).length;
  }
  return [...nodes, text.slice(done)];
}

/** A JSON text with an indent of two spaces. Every token stays as it is, also numbers that JavaScript cannot hold. */
export function indented(json) {
  const tokens = json.match(/"(?:\\.|[^"\\])*"|[[\]{},:]|[^\s[\]{},:"]+/g) ?? [];
  let depth = 0;
  let text = '';
  tokens.forEach((token, at) => {
    const isEmpty = /[[{]/.test(tokens[at - 1]?.[0] ?? '') && tokens[at - 1].length === 1;
    if (/^[\]}]$/.test(token)) {
      depth--;
      if (!isEmpty) text += `\n${'  '.repeat(depth)}`;
    } else if (isEmpty || tokens[at - 1] === ',') text += `\n${'  '.repeat(depth)}`;
    text += token === ':' ? ': ' : token;
    if (/^[[{]$/.test(token)) depth++;
  });
  return text;
}

/** What is wrong with a JSON text: { line, message }, or null. */
export function jsonFault(text) {
  try {
    JSON.parse(text);
    return null;
  } catch (failure) {
    const message = failure.message.replace(/^JSON\.parse: /, '').replace(/ in JSON at position.*| \(line.*/s, '');
    const position = / at position (\d+)/.exec(failure.message);
    const line = position ? text.slice(0, Number(position[1])).split('\n').length : Number(/line (\d+)/.exec(failure.message)?.[1] ?? text.split('\n').length);
    return { line, message };
  }
}

/** As jsonFault, but with the remedy for a text without quotes, of which browsers only name a character. */
function valueFault(text) {
  const fault = jsonFault(text);
  return fault && !/["[{]/.test(text) ? { ...fault, message: 'The value must be JSON, so a string needs double quotes' } : fault;
}

const JSON_SYNTAX = { colour: (lines, from, to) => lines.slice(from, to).map(coloured), fault: valueFault, opensBlock: /[[{]\s*$/ };

/**
 * @param options label, value, json (whether to colour and check), readonly, onchange(value)
 * @param options.syntax instead of json: { colour(lines, from, to), which gives nodes for each of those lines; fault(text), as jsonFault;
 *     opensBlock, a pattern for lines after which the indent grows }
 * @returns { node, value, json, fault, focus() }; value and json can be set
 */
export function editor({ label, value = '', json = false, syntax = null, readonly = false, onchange = () => {} }) {
  // Only the lines in sight have colours and numbers, however long the text is. No token of JSON goes over the end of a line.
  const colours = h('pre');
  const numbers = h('pre');
  const note = h('p.note', { role: 'status' });
  const text = h('textarea', {
    'aria-label': label, spellcheck: 'false', autocapitalize: 'off', autocomplete: 'off', wrap: 'off', readonly, value,
    oninput() { split(); check(); onchange(text.value); }, onscroll: draw, onkeydown: indent,
  });
  const node = h('div', { class: readonly ? 'editor reading' : 'editor' },
    h('div.sheet', h('div.numbers', { 'aria-hidden': 'true' }, numbers), h('div.area', h('div.colours', { 'aria-hidden': 'true' }, colours), text)), note);
  let lines = [];
  let fault = null;
  const rules = () => syntax ?? (json ? JSON_SYNTAX : null);

  function split() {
    lines = text.value.split('\n');
    numbers.parentElement.style.width = `calc(${Math.max(3, String(lines.length).length)}ch + 1.25rem)`;
    draw();
  }
  function draw() {
    const height = parseFloat(getComputedStyle(text).lineHeight) || 20;
    const first = Math.floor(text.scrollTop / height);
    const seen = lines.slice(first, first + Math.ceil(text.clientHeight / height) + 1);
    node.classList.toggle('plain', !rules());
    fill(colours, rules()?.colour(lines, first, first + seen.length).map((line) => [line, '\n']));
    fill(numbers, seen.map((_, at) => h('span', { class: fault?.line === first + at + 1 ? 'wrong' : null }, `${first + at + 1}\n`)));
    const top = first * height - text.scrollTop;
    colours.style.transform = `translate(${-text.scrollLeft}px, ${top}px)`;
    numbers.style.transform = `translateY(${top}px)`;
  }
  function judge() {
    const before = fault?.line;
    fault = rules() && text.value.trim() ? rules().fault(text.value) : null;
    fill(note, fault && `Line ${fault.line}: ${fault.message}`);
    if (fault?.line !== before) draw();
  }
  const check = calmly(300, judge);
  /** A new line begins as far in as the last one. */
  function indent(event) {
    if (event.key !== 'Enter' || event.ctrlKey || event.metaKey || readonly) return;
    const before = text.value.slice(text.value.lastIndexOf('\n', text.selectionStart - 1) + 1, text.selectionStart);
    const space = /^[ \t]*/.exec(before)[0] + ((syntax ?? JSON_SYNTAX).opensBlock.test(before) ? '  ' : '');
    event.preventDefault();
    document.execCommand('insertText', false, `\n${space}`); // keeps what can be undone
  }
  split();
  judge();
  new ResizeObserver(draw).observe(text);
  return {
    node,
    focus: () => text.focus(),
    get fault() { judge(); return fault; },
    get value() { return text.value; },
    set value(next) { text.value = next; split(); judge(); },
    get json() { return json; },
    set json(next) { json = next; draw(); judge(); },
  };
}
