// The parts that pages share: buttons, dialogs, toasts, menus, tables, empty states and errors.
import { copyText } from './clipboard.js';
import { isWorthRetrying, onProbed } from './connection.js';
import { fill, h } from './dom.js';
import { icon } from './icons.js';

/** @param options icon, kind ('primary', 'danger', 'quiet', 'link'), and attributes. Without a text the label is only read out. */
export function button(text, onclick, { icon: sign, kind = '', label, ...attributes } = {}) {
  return h('button', { type: 'button', class: `button ${kind}${text ? '' : ' square'}`, onclick, 'aria-label': label, title: text ? null : label, ...attributes },
    sign && icon(sign), text && h('span', text));
}

/** @param kind 'good', 'warn', 'bad', 'accent' or nothing */
export const badge = (text, kind = '') => h('span', { class: `badge ${kind}` }, text);

export const field = (label, input, hint) => h('label.field', h('span', label), input, hint && h('small', hint));

/** What to show where there is nothing yet: what it is for, and what to do next. */
export function empty(title, text, ...actions) {
  return h('div.empty', h('h2', title), h('p', text), actions.length > 0 && h('div.actions', actions));
}

/** @param what completes the text "Loading …", such as 'the history' */
export const loading = (what = 'the page') => h('div.loading', { role: 'status' }, `Loading ${what}…`);

/** A bar with a caption, which turns red when it is nearly full. @param used from 0 to 1 */
export function meter(text, used) {
  const bar = h('b');
  bar.style.width = `${Math.min(1, used) * 100}%`;
  return h('div', { class: used > 0.9 ? 'meter low' : 'meter' }, h('span', text), h('i', { 'aria-hidden': 'true' }, bar));
}

/** An error in place of what could not be shown. @param again is called by a button, and when the outage that caused the error has ended */
export function failure(problem, again) {
  const node = h('div.empty.failed', { role: 'alert' },
    h('h2', problem.status === 403 ? 'Permission denied' : problem.title ?? 'Something went wrong'),
    h('p', problem.message, problem.happened && ` ${problem.happened}`),
    again && h('div.actions', button('Try again', again)));
  const watching = new AbortController();
  if (again && problem.isOutage) {
    onProbed(() => {
      if (node.isConnected && !isWorthRetrying(problem)) return;
      watching.abort();
      if (node.isConnected) again();
    }, watching.signal);
  }
  return node;
}

/**
 * Says what happened, for some seconds.
 * @param kind 'good' or 'bad'; bad news stay until they are closed
 * @param action [text, run] of a button, for example to undo it
 */
export function toast(text, kind = 'good', action = null) {
  const close = () => node.remove();
  const node = h('div', { class: `toast ${kind}` }, icon(kind === 'good' ? 'check' : 'warning'), h('p', text),
    action && button(action[0], () => { close(); action[1](); }), button('', close, { icon: 'close', kind: 'quiet', label: 'Close' }));
  document.getElementById('toasts').append(node);
  if (kind === 'good') setTimeout(close, action ? 15_000 : 5000);
}

/** Tells of an error, and whether it happened. Nothing when the user has left. */
export function tell(problem) {
  if (problem.name === 'AbortError') return;
  toast([problem.message, problem.happened].filter(Boolean).join(' '), 'bad');
}

/** Wraps an action so that its failure becomes a toast, and its result undefined. */
export const reportingErrors = (action) => (...given) => action(...given).catch(tell);

/** Shown in place of a view that the user may not open. */
export const notPermitted = (permission) => empty('You do not have access to this view', `You need the permission “${permission}”. An administrator can grant it.`);

const STAY_OPEN = Symbol('stay open');

/**
 * Asks something in a dialog. Escape and the button Cancel close it.
 * @param options title, body (nodes), action (the button or its text), kind of the button, wide,
 *     cancellable: false omits Cancel from a dialog that only shows something
 * @param options.act does it; the dialog stays open with the error when that throws
 * @returns what `act` gave, or undefined when it was cancelled
 */
export function ask({ title, body, action = 'OK', kind = 'primary', wide = false, cancellable = true, act = () => true }) {
  return new Promise((done) => {
    let result;
    const error = h('p.error', { role: 'alert' });
    let isBusy = false;
    const submit = action instanceof Node ? action : h('button', { class: `button ${kind}` }, action);
    const form = h('form', {
      async onsubmit(event) {
        event.preventDefault();
        if (isBusy) return;
        isBusy = true;
        submit.ariaDisabled = 'true';
        fill(error);
        try {
          const outcome = (await act()) ?? true;
          if (outcome !== STAY_OPEN) {
            result = outcome;
            dialog.close();
          }
        } catch (problem) {
          fill(error, [problem.message, problem.happened].filter(Boolean).join(' '));
          error.scrollIntoView({ block: 'nearest' });
        }
        isBusy = false;
        submit.ariaDisabled = null;
      },
    }, h('header', h('h2', title), button('', () => dialog.close(), { icon: 'close', kind: 'quiet', label: 'Close' })),
    h('div.body', body, error),
    h('footer', cancellable && button('Cancel', () => dialog.close()), submit));
    const dialog = h('dialog', { class: wide ? 'wide' : null, 'aria-label': title, onclose() { dialog.remove(); done(result); } }, form);
    document.body.append(dialog);
    dialog.showModal();
    (dialog.querySelector('.body input, .body textarea, .body select') ?? submit).focus({ preventScroll: true });
  });
}

/** As `ask`, for a form that leads to another dialog. Cancelling the `next` dialog returns to the form, which keeps its input. */
export const askThen = ({ next, ...options }) => ask({ ...options, act: async () => (await next()) ?? STAY_OPEN });

/** Asks whether to do something that cannot be undone. @param text says what it breaks. @returns as `ask` */
export function confirm({ title, text, action, act }) {
  return ask({ title, body: h('p', text), action, kind: 'danger', act });
}

/** A button that opens a list of commands. @param items [text, run, { icon, kind }], null for a line between them, false to skip */
export function menu(text, items, options = {}) {
  const list = h('div.menu', { popover: 'auto', role: 'menu', onkeydown: move });
  const opener = button(text, () => {
    fill(list, items.map((item) => (item === null ? h('hr') : item && entry(item))));
    list.showPopover();
    place();
    list.querySelector('button')?.focus();
  }, { icon: 'more', 'aria-haspopup': 'menu', ...options });
  function entry([name, run, { icon: sign, kind = '' } = {}]) {
    return h('button', { type: 'button', role: 'menuitem', class: kind, onclick() { list.hidePopover(); opener.focus(); run(); } }, sign && icon(sign), name);
  }
  function place() {
    const at = opener.getBoundingClientRect();
    const left = Math.max(8, Math.min(at.left, innerWidth - list.offsetWidth - 8));
    const below = at.bottom + list.offsetHeight + 8 < innerHeight;
    list.style.left = `${left}px`;
    list.style.top = `${below ? at.bottom + 4 : Math.max(8, at.top - list.offsetHeight - 4)}px`;
  }
  function move(event) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    const all = [...list.querySelectorAll('button')];
    all.at((all.indexOf(document.activeElement) + step) % all.length).focus();
  }
  return h('span.has-menu', opener, list);
}

/**
 * A table. For more than some hundred rows use list.js.
 * @param columns [{ name, cell(row), kind }], kind 'number' aligns right, 'mono' is for keys and ids, 'wide' gets a whole line on a phone
 */
export function table(label, columns, rows) {
  return h('div.scroll-x', { tabindex: '0', role: 'region', 'aria-label': `${label}, table` },
    h('table', h('thead', h('tr', columns.map((column) => h('th', { scope: 'col', class: column.kind }, column.name || h('span.hidden', 'Actions'))))),
      h('tbody', rows.map((row) => h('tr', columns.map((column) => h('td', { class: column.kind, 'data-name': column.name || null }, column.cell(row))))))));
}

/** Buttons of which one is chosen. @param choices [[value, text, icon]] */
export function choice(label, choices, value, onchoose) {
  const buttons = choices.map(([name, text, sign]) => h('button', {
    type: 'button', 'aria-pressed': String(name === value), 'aria-label': sign ? text : null, title: sign ? text : null,
    onclick() {
      buttons.forEach((one) => one.setAttribute('aria-pressed', String(one === this)));
      onchoose(name);
    },
  }, sign ? icon(sign) : text));
  return h('div.choice', { role: 'group', 'aria-label': label }, buttons);
}

/** Puts a text on the clipboard, and says so. */
export async function copy(text) {
  if (await copyText(text)) toast('Copied');
  else toast('The browser did not allow copying. Select the text, and copy it yourself.', 'bad');
}

/** A text for the clipboard, with a button that puts it there. @param what names the text in the label of the button */
export function copyable(text, what = text) {
  return h('span.copyable', h('code', text), button('', () => copy(text), { icon: 'copy', kind: 'quiet', label: `Copy ${what}` }));
}

/** The head of a page. @param actions buttons and the like, at its end */
export const heading = (title, ...actions) => h('header.heading', h('h1', title), h('div.actions', actions));

/** A framed part of a page. */
export const panel = (title, ...content) => h('section.panel', { 'aria-label': title }, h('header', h('h2', title)), content);
