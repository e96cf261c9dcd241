// The form for a payload that a person types: the answer to a signal, or the payload of a new job. It keeps what was typed
// until the server has accepted it.

import { html, useLayoutEffect, useRef, useState } from './preact.js';
import { Field, Members, kindOf, shownDraft, toJson } from './answer-form.js';
import { typedJson } from './answer-text.js';
import { AuditFields, Failure, submitted } from './dialog.js';
import { announce } from './question.js';
import { draftOf, indented } from './stored-payload.js';

/** @typedef {import('./answer-form.js').Schema} Schema */
/** @typedef {Error & { status?: number, explanation?: unknown }} Refused Its `explanation` is shown instead of its message. */

/**
 * @param {string} message
 * @param {unknown} [explanation]
 * @returns {Refused}
 */
export const refusal = (message, explanation) => Object.assign(new Error(message), { status: 400, explanation });

/**
 * @param {object} props
 * @param {Schema} props.schema
 * @param {string} [props.stored] the JSON text to fill the form with
 * @param {string} props.label
 * @param {(fields: Record<string, string>) => Promise<unknown>} props.send gets the payload and the audit, and returns the message to show
 * @param {() => void} props.close
 * @param {string} props.hint
 * @param {string} props.confirm the text of the button
 * @param {string} props.working the text of the button while the form is sent
 * @param {boolean} [props.mayBeEmpty] whether a payload that can be any JSON is optional, as for a handler that takes none
 * @param {boolean} [props.leavesFocus] whether the focus stays where it is when the form appears
 * @param {unknown} [props.children] further fields, shown below the payload
 */
export function PayloadForm({ schema, stored, label, send, close, hint, confirm, working, mayBeEmpty, leavesFocus, children }) {
  const [original] = useState(() => (stored ? draftOf(schema, stored) : undefined));
  const [draft, setDraft] = useState(original);
  // A stored payload that the fields cannot show in full is edited as JSON, so that no part of it is dropped.
  const needsJson = stored && !original;
  const [json, setJson] = useState(() => (needsJson ? indented(stored) : null));
  const [{ busy, error }, setState] = useState({});
  const form = useRef();
  const keepsFocus = useRef(leavesFocus);
  useLayoutEffect(() => {
    // The button lost the focus when it was disabled, so it gets the focus back if the refusal names no field.
    const target = error ? '[aria-invalid="true"], .unplaced input, button.primary' : 'input, select, textarea';
    if (!busy && !keepsFocus.current) {
      form.current.querySelector(target)?.focus();
    }
    keepsFocus.current = false;
  }, [error, json === null]);

  /** @param {import('./dialog.js').Submit} event */
  async function submit(event) {
    const fields = submitted(event);
    setState({ busy: true });
    try {
      announce(await send({ ...fields, payload: (json ? typedJson(json, schema) : toJson(schema, draft, true, original)) ?? 'null' }));
      close();
    } catch (failure) {
      setState({ error: failure });
    }
  }

  const keepsNull = json === null && draft?.json === 'null';
  const shared = { label, path: 'payload', required: !keepsNull && !(mayBeEmpty && kindOf(schema) === 'json'), refused: error };
  const toggle = () => setJson(json === null ? toJson(schema, draft, true, original) ?? '' : null);
  const isObject = kindOf(schema) === 'object';
  return html`
    <form ref=${form} onSubmit=${submit}>
      ${json !== null && html`<${Field} ...${shared} schema=${{}} draft=${json} onChange=${setJson} />`}
      ${json === null && !('default' in schema) && html`
        <${isObject ? Members : Field} ...${shared} schema=${schema} draft=${isObject ? shownDraft(draft) : draft} onChange=${setDraft} />`}
      ${children}
      <div class="unplaced">${error?.explanation ?? html`<${Failure} error=${error} />`}</div>
      <div class="audit"><${AuditFields} /></div>
      <p class="hint">${hint}</p>
      <div class="buttons">
        ${kindOf(schema) !== 'json' && !needsJson && html`
          <button type="button" class="mode" onClick=${toggle}>${json === null ? 'Edit as JSON' : 'Discard the JSON'}</button>`}
        <button type="button" onClick=${close}>Go back</button>
        <button class="primary" disabled=${busy}>${busy ? working : confirm}</button>
      </div>
    </form>`;
}
