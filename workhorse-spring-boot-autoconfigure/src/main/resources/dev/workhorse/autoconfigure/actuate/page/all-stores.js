// Asks all job stores at once, and names those that could not answer.

import { html } from './preact.js';
import { many } from './format.js';

/**
 * @template T
 * @typedef {{ items: (T & { store: string })[], searched: string[], unavailable: { store: string, problem: string }[] }} Answers
 */

/** Stands for all stores in a request. */
export const ALL_STORES = '*';

/** @param {{ answers: Answers<unknown>, advice: string }} props */
export const Coverage = ({ answers: { searched, unavailable }, advice }) => (unavailable.length === 0
  ? html`<p class="hint">Searched ${many(searched.length, 'store')}.</p>`
  : html`
    <div class="warning missed-stores" role="alert">
      <strong>Could not search ${unavailable.length} of ${many(searched.length + unavailable.length, 'store')}.</strong> ${advice}
      <ul>${unavailable.map(({ store, problem }) => html`<li key=${store}><strong>${store}</strong>: ${problem}</li>`)}</ul>
    </div>`);
