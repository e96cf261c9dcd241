// A dialog that stays open while its action runs, even if the view behind it changes. Otherwise, it ends with its address.

import { html, render, useLayoutEffect, useRef } from './preact.js';
import { failureText } from './failure-text.js';
import { filledIn } from './fields.js';
import { refresh } from './refresh.js';
import { StoreHint } from './store.js';

/** @typedef {Event & { target: HTMLFormElement }} Submit */

const { who } = document.body.dataset;

/** Whether the open dialog shows the progress of an action. */
let showsProgress = false;

// After Back, a dialog would offer to act on jobs that the page no longer shows.
addEventListener('popstate', () => {
  if (!showsProgress) {
    document.querySelectorAll('dialog').forEach((dialog) => dialog.close());
  }
});

/** @param {(close: () => void) => unknown} content Must contain a heading with the id `dialog-title`. */
export function openDialog(content) {
  const dialog = document.body.appendChild(document.createElement('dialog'));
  dialog.setAttribute('aria-labelledby', 'dialog-title');
  // The browser reports `close` only with the next frame, and the content must not go on working until then.
  function close() {
    if (dialog.isConnected) {
      dialog.close();
      render(null, dialog);
      dialog.remove();
      refresh();
    }
  }
  dialog.addEventListener('cancel', close);
  dialog.addEventListener('close', close);
  render(html`<${StoreHint} />${content(close)}`, dialog);
  dialog.showModal();
}

/**
 * Keeps the dialog of a running action open, so that you see how far it got. Escape stops the action.
 * @param {unknown} running
 * @param {() => void} stop
 */
export function useStopOnEscape(running, stop) {
  useLayoutEffect(() => {
    /** @param {KeyboardEvent} event */
    function stopOnEscape(event) {
      if (event.key === 'Escape' && running) {
        event.preventDefault();
        stop();
      }
    }
    addEventListener('keydown', stopOnEscape);
    showsProgress = Boolean(running);
    return () => {
      removeEventListener('keydown', stopOnEscape);
      showsProgress = false;
    };
  }, [running]);
}

/** A `ref` for a field or button that appears after the dialog has opened. @param {HTMLElement | null} element */
export const takeFocus = (element) => element?.focus();

export const NameField = () => !who && html`<label>Your name<input name="by" required defaultValue=${localStorage.getItem('by')} /></label>`;

/** @param {{ focus?: boolean }} props Set `focus` if the fields appear after the dialog has opened. */
export function AuditFields({ focus }) {
  const reason = useRef();
  useLayoutEffect(() => {
    if (focus) {
      // Only an empty field, so that a stray Enter cannot confirm the action. A long dialog is read from its top.
      reason.current.form.querySelector('input:invalid')?.focus({ preventScroll: true });
    }
  }, []);
  return html`
    <${NameField} />
    <label>Reason<input ref=${reason} name="reason" required /></label>`;
}

/**
 * Returns the filled fields of a form, and remembers the user's name for the next one.
 * @param {Submit} event
 * @returns {Record<string, string>}
 */
export function submitted(event) {
  event.preventDefault();
  const fields = filledIn(event.target);
  if (fields.by) {
    localStorage.setItem('by', fields.by);
  }
  return fields;
}

/** @param {{ error?: import('./failure-text.js').Problem }} props */
export const Failure = ({ error }) => error && html`<p class="warning" role="alert">${failureText(error)}</p>`;
