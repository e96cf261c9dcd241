// Names an error the way that the error filters accept it.

import { html } from './preact.js';
import { simpleName } from './format.js';

/** @typedef {{ errorType?: string | null, cause?: string | null, errorMessage?: string | null }} Failure */

const MAX_MESSAGE = 200;

/** @param {Failure} failure */
export const errorLabel = ({ errorType, cause }) => simpleName(errorType ?? 'no error') + (cause ? ` caused by ${cause}` : '');

/** @param {string} message */
const shorten = (message) => (message.length > MAX_MESSAGE ? `${message.slice(0, MAX_MESSAGE)}…` : message);

/** @param {Failure} failure */
export const ErrorText = (failure) => html`
  <code title=${failure.errorType}>${errorLabel(failure)}${failure.errorMessage && `: ${shorten(failure.errorMessage)}`}</code>`;
