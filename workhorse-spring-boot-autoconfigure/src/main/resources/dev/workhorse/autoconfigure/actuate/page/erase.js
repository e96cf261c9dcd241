// What the page says about an erasure: in its dialog, and on the page of an erased job.

import { html, useLayoutEffect, useRef } from './preact.js';
import { post } from './api.js';
import { many } from './format.js';
import { Time } from './parts.js';

/** @typedef {{ relatives: number, recurringJobs: string[], recurringJobsCapped: boolean, payloadsSearched: boolean }} ErasureCount */

/** Starts the name of a checkbox that selects a recurring job. */
const REMOVE = 'remove/';

/**
 * Whether a filter can stand for one person. The page does not offer to erase a whole queue.
 * @param {import('./search.js').Criteria} filter
 */
export const mayErase = ({ q, tag, ids }) => Boolean(q || tag || ids);

/** @param {{ count: ErasureCount, criteria: import('./search.js').Criteria }} props */
export function ErasureDetails({ count: { relatives, recurringJobs, recurringJobsCapped, payloadsSearched }, criteria: { q } }) {
  const hint = useRef();
  useLayoutEffect(() => {
    const { reason } = hint.current.closest('form').elements;
    const check = () => reason.setCustomValidity(q && reason.value.toLowerCase().includes(q.trim().toLowerCase())
      ? 'The reason is kept, so leave out the text that you searched for.' : '');
    reason.addEventListener('input', check);
    return () => reason.removeEventListener('input', check);
  }, [q]);
  return html`
    ${relatives > 0 && html`
      <p class="warning">This also <strong>erases ${many(relatives, 'related job')}</strong>, such as children, restarts and jobs of the same events.</p>`}
    ${q && !payloadsSearched && html`<p class="warning">Payloads are hidden from you, so jobs that have the text only there are not erased.</p>`}
    ${recurringJobs.length > 0 && html`
      <fieldset class="erase-schedules">
        <legend>Recurring jobs with this data</legend>
        ${recurringJobs.map((name) => html`<label key=${name}><input type="checkbox" name=${REMOVE + name} /> Remove ${name}</label>`)}
        ${recurringJobsCapped && html`<p class="hint">Showing the first ${recurringJobs.length}.</p>`}
      </fieldset>`}
    <p class="hint" ref=${hint}>The reason is kept, so give a ticket number and no personal data.</p>`;
}

/**
 * Removes the recurring jobs that a form selects, and returns its other fields.
 * @param {Record<string, string>} fields
 */
export async function removeSelectedSchedules(fields) {
  const audit = Object.fromEntries(Object.entries(fields).filter(([field]) => !field.startsWith(REMOVE)));
  for (const name of Object.keys(fields).filter((field) => field.startsWith(REMOVE)).map((field) => field.slice(REMOVE.length))) {
    const { outcome } = await post(`recurring-jobs/${name}`, { action: 'remove', ...audit }).catch((error) => {
      throw error.status ? refusal(`Could not remove ${name}. ${error.message}`) : error;
    });
    if (outcome !== 'removed') {
      throw refusal(`The code declares ${name}, so you can only pause it, under Recurring.`);
    }
  }
  return audit;
}

/** @param {string} message */
const refusal = (message) => Object.assign(new Error(`${message} Nothing was erased. Clear its checkbox and try again.`), { status: 409 });

/** @param {{ erasure?: { at: string, by: string, reason: string } }} props */
export const Erased = ({ erasure }) => erasure && html`
  <p class="warning erased">Its data was erased at <${Time} at=${erasure.at} /> by <strong>${erasure.by}</strong>: ${erasure.reason}</p>`;
