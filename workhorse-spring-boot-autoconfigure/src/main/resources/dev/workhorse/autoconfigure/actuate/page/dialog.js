// A dialog that stays open while its action runs, even if the view behind it changes.

import { html, render, useLayoutEffect, useRef } from './preact.js';
import { failureText } from './failure-text.js';
import { refresh } from './refresh.js';
import { StoreHint } from './store.js';

/** @typedef {Event & { target: HTMLFormElement }} Submit */

const { who } = document.body.dataset;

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
 * Lets Escape stop a running action but keep the dialog open, so that you see how far it got.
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
    return () => removeEventListener('keydown', stopOnEscape);
  }, [running]);
}

/** A `ref` for a field or button that appears after the dialog has opened. @param {HTMLElement | null} element */
export const takeFocus = (element) => element?.focus();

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
    ${!who && html`<label>Your name<input name="by" required maxlength="60" defaultValue=${localStorage.getItem('by')} /></label>`}
    <label>Reason<input ref=${reason} name="reason" required maxlength="60" /></label>`;
}

/**
 * Returns the filled fields of a form, and remembers the user's name for the next one.
 * @param {Submit} event
 * @returns {Record<string, string>}
 */
export function submitted(event) {
  event.preventDefault();
  const fields = Object.fromEntries([...new FormData(event.target)].map(([name, value]) => [name, String(value)]).filter(([, value]) => value));
  if (fields.by) {
    localStorage.setItem('by', fields.by);
  }
  return fields;
}

/** @param {{ error?: Error & { status?: number } }} props */
export const Failure = ({ error }) => error && html`<p class="warning" role="alert">${failureText(error)}</p>`;
