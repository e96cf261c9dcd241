// Asks who does something and why, once, then does it and says what became of it.

import { html, useLayoutEffect, useRef, useState } from './preact.js';
import { actionsEnabled, mayAct } from './access.js';
import { NameField, submitted } from './dialog.js';
import { failureText } from './failure-text.js';
import { refresh } from './refresh.js';
import { StoreHint } from './store.js';

const { who } = document.body.dataset;

export { mayAct };

let ask;
let say;

/** Shows the result of an action whose dialog has closed. */
export const announce = (message) => say(message);

/**
 * Ask before something is done. It has a title, a text that says what happens, an optional warning, the label of the
 * button, and run({ by, reason }), which does it and returns a message. Set danger if it cannot be undone. The values of
 * optional fields are passed to run, too. Set recordedIn if no timeline records it, and keeps to 'name' or 'nothing'
 * if the reason is not recorded.
 */
export const act = (action) => ask({ ...action });

/** A button that asks before it acts; where nothing can be changed there is none. */
export const Act = ({ label, primary, ...action }) => mayAct && html`
  <button class=${action.danger ? 'danger' : primary ? 'primary' : ''} onClick=${() => act(action)}>${label}</button>`;

/** Says how to allow actions, where there would be some. */
export const HowToAct = () => !mayAct && (actionsEnabled ? html`<p class="hint">You have read-only access.</p>` : html`
  <p class="hint">To enable actions, set <code>management.endpoint.workhorse.access=unrestricted</code>.</p>`);

/** The dialog, and the message of the last action. */
export function Question() {
  const [action, setAction] = useState(null);
  const [message, setMessage] = useState(null);
  const dialog = useRef();
  ask = setAction;
  say = setMessage;
  useLayoutEffect(() => {
    if (action) {
      dialog.current.showModal();
    }
  }, [action]);

  async function run(event) {
    const audit = submitted(event);
    dialog.current.close();
    setMessage('Working…');
    try {
      setMessage(await action.run(audit));
    } catch (error) {
      setMessage(failureText(error, { isRepeatable: false }));
    }
    refresh();
  }

  // The browser reports a close only with the next frame, when another question may be open already.
  const forget = () => setAction((asked) => (asked === action ? null : asked));

  return html`
    <div class="message" role="status">
      ${message && html`<p>${message} <button aria-label="Close the message" onClick=${() => setMessage(null)}>×</button></p>`}
    </div>
    ${action && html`
      <dialog key=${action} ref=${dialog} aria-labelledby="question" onClose=${forget}>
        <${StoreHint} />
        <form onSubmit=${run}>
          <h2 id="question">${action.title}</h2>
          <p>${action.text}</p>
          ${action.danger && html`<p class="danger">This cannot be undone.</p>`}
          ${action.warning && html`<p class="warning">${action.warning}</p>`}
          ${action.fields}
          ${action.keeps !== 'nothing' && html`
            <${NameField} />
            ${!action.keeps && html`<label>Reason<input name="reason" required autofocus /></label>`}
            <p class="hint">Recorded in ${action.recordedIn ?? 'the timeline'}${who && ` as ${who}`}.</p>`}
          <div class="buttons">
            <button type="button" autofocus=${Boolean(action.keeps)} onClick=${() => dialog.current.close()}>Go back</button>
            <button class=${action.danger ? 'primary danger' : 'primary'}>${action.confirm}</button>
          </div>
        </form>
      </dialog>`}`;
}
