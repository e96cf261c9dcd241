// The error and the log lines of a failed attempt.

import { html } from './preact.js';
import { errorLabel } from './error.js';
import { many } from './format.js';

/** @typedef {{ attempt: number, type: string, message?: string, stack?: string, cause?: string, log?: string[], droppedLines?: number }} Attempt */

const MASKED = '******';

/** @param {Attempt & { open: boolean }} props */
export const AttemptLog = ({ attempt, log = [], droppedLines = 0, open }) => log.length > 0 && html`
  <details open=${open}>
    <summary>log of attempt ${attempt}, ${droppedLines ? `last ${log.length} of ` : ''}${many(log.length + droppedLines, 'line')}</summary>
    <pre tabindex="0">${log.every((line) => line === MASKED) ? MASKED : log.join('\n')}</pre>
  </details>`;

/** @param {Attempt} props */
export const AttemptError = ({ type, cause, message, stack }) => html`
  <p><code title=${type}>${errorLabel({ errorType: type, cause })}${message && `: ${message}`}</code></p>
  ${stack && stack !== MASKED && html`<details><summary>stack trace, ${many(stack.split('\n').length, 'line')}</summary><pre tabindex="0">${stack}</pre></details>`}`;
