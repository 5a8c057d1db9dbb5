// What the views of messages have in common.
import { fill, h } from '../../lib/dom.js';
import { clock, moment } from '../../lib/format.js';
import { field, tell } from '../../lib/parts.js';

const LINES_MAX = 1000;

/** A form that asks for the name of what to open. */
export function opener(label, go, hint) {
  const name = h('input', { required: true, autocomplete: 'off' });
  return h('form.line', { onsubmit(event) { event.preventDefault(); go({ name: name.value }); } }, field(label, name), h('button.button', 'Open'), h('p.soft', hint));
}

/** Lines as they come, which follow the end while it is in sight. @returns { node, clear(), addGap(), add(at, who, text) } */
export function talk(label, nothing) {
  const list = h('ol');
  const lines = h('div.talk', { tabindex: '0', 'aria-label': label, role: 'log' }, list);
  const node = h('div', h('p.soft.content', nothing));
  return {
    node,
    clear() {
      list.replaceChildren();
      fill(node, h('p.soft.content', nothing));
    },
    addGap() {
      this.add(new Date().toISOString(), '', 'Some messages may be missing here.');
    },
    add(at, who, text) {
      if (!lines.isConnected) fill(node, lines);
      const isAtEnd = lines.scrollTop + lines.clientHeight > lines.scrollHeight - 20;
      list.append(h('li', h('time', { datetime: at, title: moment(at) }, clock(at)), h('strong', who), h('span', text)));
      while (list.children.length > LINES_MAX) list.firstChild.remove();
      if (isAtEnd) lines.scrollTop = lines.scrollHeight;
    },
  };
}

/**
 * A line to write. After a failure, the same text is sent with the same idempotency key, so that it cannot appear twice.
 * @param send gets the text and the headers; the text stays when that throws. @param before what stands before it
 */
export function writer(label, send, before = null) {
  const text = h('input', { required: true, autocomplete: 'off' });
  let attempt = null;
  return h('form.line', {
    async onsubmit(event) {
      event.preventDefault();
      if (attempt?.text !== text.value) attempt = { text: text.value, key: crypto.getRandomValues(new Uint32Array(4)).join('-') };
      await send(text.value, { 'Idempotency-Key': attempt.key }).then(() => { text.value = ''; attempt = null; }, tell);
      text.focus();
    },
  }, before, field(label, text), h('button.button.primary', 'Send'));
}
