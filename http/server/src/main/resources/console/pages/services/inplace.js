// The editor that opens over a cell of the table.
import { fill, h } from '../../lib/dom.js';
import { plainInput } from '../changes/plain.js';

const TYPES = { text: 'Text, with or without quotes', json: 'JSON', auto: 'Text or JSON' };

/**
 * Enter or leaving the editor keeps the edit, and Escape drops it. A text that does not fit the value's type keeps the editor open.
 * @param options.value and `like` as for `plainInput`
 * @returns a promise of the new value, or of undefined if there is none
 */
export function editInPlace(element, { label, value, like }) {
  return new Promise((done) => {
    const input = plainInput(value, { like, onenter: keep });
    const hint = h('small');
    const error = h('p.error', { role: 'alert' });
    const editor = h('div.cell-editor', {
      oninput() { fill(error); fit(); },
      onkeydown(event) { if (event.key === 'Escape' && !event.isComposing) close(undefined); },
      onmousedown(event) { if (event.target !== input.area) event.preventDefault(); },
      // The editor stays open while the user looks something up in another window.
      onfocusout() { if (document.activeElement !== input.area) keep(); },
    }, input.area, error, hint);
    const frame = element.closest('.scroll-x');
    const closing = new AbortController();
    const { signal } = closing;

    function fit() {
      fill(hint, `${TYPES[input.type]} · ${input.isOneLine() ? 'Enter' : 'Ctrl+Enter'} adds it to the draft, Esc cancels`);
      input.area.style.height = '0';
      input.area.style.height = `${input.area.scrollHeight + 2}px`;
      frame.style.paddingBottom = `${Math.max(0, editor.getBoundingClientRect().bottom - frame.firstChild.getBoundingClientRect().bottom)}px`;
    }

    function keep() {
      if (signal.aborted) return;
      try {
        close(input.isUntouched() ? undefined : input.read(input.type));
      } catch (problem) {
        fill(error, problem.message);
        fit();
      }
    }

    function close(result) {
      closing.abort();
      if (editor.contains(document.activeElement)) element.focus({ preventScroll: true });
      editor.remove();
      frame.style.paddingBottom = '';
      done(result);
    }

    // The browser's buttons leave the page without taking the focus from the editor.
    addEventListener('popstate', keep, { signal, capture: true });
    addEventListener('beforeunload', (event) => { if (editor.isConnected && !input.isUntouched()) event.preventDefault(); }, { signal });
    input.area.ariaLabel = label;
    element.append(editor);
    fit();
    input.area.focus({ preventScroll: true });
    input.area.select();
    editor.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  });
}
