// Names an error the way that the error filters accept it.

import { html } from './preact.js';
import { number, simpleName } from './format.js';

/** @typedef {{ errorType?: string | null, cause?: string | null, errorMessage?: string | null }} Failure */
/** @typedef {{ errors: { name: string, count: number }[], otherErrors: number }} ErrorCounts */

const MAX_MESSAGE = 200;

/** @param {Failure} failure */
export const errorLabel = ({ errorType, cause }) => simpleName(errorType ?? 'no error') + (cause ? ` caused by ${cause}` : '');

/** @param {string} message */
const shorten = (message) => (message.length > MAX_MESSAGE ? `${message.slice(0, MAX_MESSAGE)}…` : message);

/** @param {Failure} failure */
export const ErrorText = (failure) => html`
  <code title=${failure.errorType}>${errorLabel(failure)}${failure.errorMessage && `: ${shorten(failure.errorMessage)}`}</code>`;

/** @param {ErrorCounts} figures */
export const CountedErrors = ({ errors, otherErrors }) => errors.length > 0 && html`
  <ul class="counted-errors" aria-label="Errors">
    ${errors.map(({ name, count }) => html`<li key=${name}>${number(count)} × <code title=${name}>${name.replace(/^\S+/, simpleName)}</code></li>`)}
    ${otherErrors > 0 && html`<li>${number(otherErrors)} × others</li>`}
  </ul>`;
