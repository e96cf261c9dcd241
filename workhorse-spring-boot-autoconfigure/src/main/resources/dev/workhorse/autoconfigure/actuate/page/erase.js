// Shows an erasure in its dialog and on the job's page, and removes the selected recurring jobs.

import { html, useEffect, useLayoutEffect, useRef, useState } from './preact.js';
import { get, post } from './api.js';
import { countInSteps } from './bulk-count.js';
import { HeldKeys } from './erase-keys.js';
import { many } from './format.js';
import { Lookalikes } from './lookalikes.js';
import { Tags, Time } from './parts.js';
import { findAmong } from './search.js';

/** @typedef {import('./search.js').Criteria} Criteria */
/**
 * @typedef {{ total: number, lookalikes: number, lookalikeJobs: string[], examples: string[], recurringJobs: string[],
 *   recurringJobsCapped: boolean, payloadsSearched: boolean, store?: string } & import('./erase-keys.js').KeyCount} ErasureCount
 *   An erasure in all stores has one count for each, which names it.
 */
/**
 * @typedef {{ late: number, left: ErasureCount, running: string[] }} Aftermath The occurrences that came after the count,
 *   a new count, and the type of each handler that still runs for an erased job.
 */

/** Starts the name of a checkbox that selects a recurring job. */
const REMOVE = 'remove/';

/**
 * Whether a filter can select one person's jobs. The page does not offer to erase a whole queue.
 * @param {Criteria} filter
 */
export const mayErase = ({ q, concurrencyKey, tag, ids, onlyInErrors, keyOf }) => Boolean(q || concurrencyKey || tag || ids) && !onlyInErrors && !keyOf;

/** @param {{ count: ErasureCount, q?: string }} props */
function Examples({ count: { examples, total, store }, q }) {
  const [jobs, setJobs] = useState([]);
  useEffect(() => {
    // A list does not find the text in the key of a map, or in a job that is gone.
    findAmong(examples, q, store).then((found) => (found.length > 0 ? found : findAmong(examples, undefined, store))).then(setJobs, () => { /* The count is right without them. */ });
  }, []);
  return jobs.length > 0 && html`
    <p class="hint">${total > jobs.length ? 'Some of the selected jobs' : 'Selected'}:</p>
    <ul class="erase-examples">
      ${jobs.map((/** @type {import('./job-rows.js').Hit} */ { id, type, tags, matchedBy = '', preview }) => html`
        <li key=${id}>
          ${type} <code>${id.slice(-12)}</code><${Tags} tags=${tags} />${' '}
          ${matchedBy in preview ? html`<mark>${preview[matchedBy]}</mark>` : matchedBy && html`<mark>${matchedBy} matches</mark>`}
        </li>`)}
    </ul>`;
}

/** @param {{ total: number, relatives: number }} count */
export const erasedJobs = ({ total, relatives }) => many(total, 'job') + (relatives > 0 ? ` and ${many(relatives, 'related job')}` : '');

/**
 * Shows what an erasure reaches in one store.
 * @param {{ count: ErasureCount, criteria: Criteria }} props
 */
export function ErasureDetails({ count, criteria: { q } }) {
  const { total, recurringJobs, recurringJobsCapped } = count;
  return html`
    <${HeldKeys} count=${count} />
    ${total > 0 && html`<${Examples} count=${count} q=${q} />`}
    <${Lookalikes} count=${count} />
    ${recurringJobs.length > 0 && html`
      <fieldset class="erase-schedules">
        <legend>Recurring jobs with this data</legend>
        ${recurringJobs.map((name) => html`<label key=${name}><input type="checkbox" name=${REMOVE + name} /> Remove ${name}</label>`)}
        ${recurringJobsCapped && html`<p class="hint">Showing the first ${recurringJobs.length}.</p>`}
        <p class="hint">Matching jobs that they make before their removal are erased, too.</p>
      </fieldset>`}`;
}

export const HiddenPayloads = () => html`<p class="warning">Payloads are hidden from you, so jobs that have the text only there are not erased.</p>`;

/**
 * A key may be as short as 7, which must not rule out the ticket 4711.
 * @param {string} text
 */
const asWholeWords = (text) => ` ${text.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, ' ').trim()} `;

/** @type {(reason: string, criteria: Criteria) => boolean} */
const repeatsSearch = (reason, { q, concurrencyKey }) => Boolean((q && reason.toLowerCase().includes(q.trim().toLowerCase()))
  || (concurrencyKey && asWholeWords(reason).includes(asWholeWords(concurrencyKey))));

/**
 * Shows the notes that apply to every erasure, and keeps the text and the key out of the form's reason.
 * @param {{ criteria: Criteria }} props
 */
export function ErasureNotes({ criteria: { q, concurrencyKey } }) {
  const hint = useRef();
  useLayoutEffect(() => {
    const { reason } = hint.current.closest('form').elements;
    const check = () => reason.setCustomValidity(repeatsSearch(reason.value, { q, concurrencyKey })
      ? 'The reason is kept, so leave out the text that you searched for.' : '');
    reason.addEventListener('input', check);
    return () => reason.removeEventListener('input', check);
  }, [q, concurrencyKey]);
  return html`
    <p class="hint" ref=${hint}>
      Data that a handler copied into another job, such as a parent’s log or result, stays there. Backups and your application’s logs keep theirs, too.
      The reason is kept, so give a ticket number and no personal data.
    </p>`;
}

/**
 * Removes the recurring jobs that a form selects, and returns its other fields.
 * @param {Record<string, string>} fields
 * @param {string[]} removed Receives their names, and has those of an earlier try.
 * @param {string} [store]
 */
export async function removeSelectedSchedules(fields, removed, store) {
  const audit = Object.fromEntries(Object.entries(fields).filter(([field]) => !field.startsWith(REMOVE)));
  const selected = Object.keys(fields).filter((field) => field.startsWith(REMOVE)).map((field) => field.slice(REMOVE.length));
  for (const name of selected.filter((each) => !removed.includes(each))) {
    const { outcome } = await post(`recurring-jobs/${name}`, { action: 'remove', ...audit }, store).catch((error) => {
      // An earlier try, whose answer was lost, may have removed it.
      if (error.status === 404) {
        return { outcome: 'removed' };
      }
      throw !error.mayHaveActed ? refusal(`Could not remove ${name}. ${error.message}`) : error;
    });
    if (outcome !== 'removed') {
      throw refusal(`The code declares ${name}, so you can only pause it, under Recurring.`);
    }
    removed.push(name);
  }
  return audit;
}

/** @param {string} message */
const refusal = (message) => Object.assign(new Error(`${message} Nothing was erased. Clear its checkbox and try again.`), { status: 409 });

/**
 * @param {Criteria} criteria
 * @param {string} [store]
 * @returns {Promise<ErasureCount>}
 */
async function recount(criteria, store) {
  const count = await countInSteps('bulk-actions', { ...criteria, action: 'erase' }, { store });
  await post(`bulk-actions/${count.id}`, { action: 'discard' }, store);
  return { ...count, store };
}

/**
 * Says what an erasure would reach although the list is empty, or nothing if it would reach nothing.
 * @param {Criteria} [criteria] Those of an empty list.
 * @returns {string | undefined}
 */
export function useUnlisted(criteria) {
  const key = JSON.stringify(criteria);
  const [found, setFound] = useState({});
  useEffect(() => {
    let wanted = true;
    const show = (/** @type {string | false} */ text) => wanted && setFound({ key, text });
    if (criteria) {
      recount(criteria).then(
        ({ total, lookalikes, recurringJobs }) => show((total + lookalikes > 0 && 'Other jobs, such as relatives of removed ones, may have this data')
          || (recurringJobs.length > 0 && 'Recurring jobs have this data')),
        // The dialog says why there is no count.
        () => show('Other jobs may have this data'));
    }
    return () => { wanted = false; };
  }, [key]);
  return (found.key === key && found.text) || undefined;
}

/**
 * Erases the matching jobs that the removed recurring jobs made after the count, and counts what is left.
 * @param {Criteria} criteria
 * @param {Record<string, string>} audit
 * @param {string[]} removed
 * @param {string} [store]
 * @returns {Promise<Aftermath>}
 */
export async function finishErasure(criteria, audit, removed, store) {
  const left = await recount(criteria, store);
  let late = 0;
  for (const recurringJob of left.total > 0 ? removed : []) {
    let count = await countInSteps('bulk-actions', { ...criteria, recurringJob, action: 'erase' }, { store });
    while (!count.done) {
      count = await post(`bulk-actions/${count.id}`, { action: 'proceed', ...audit }, store);
    }
    late += count.applied;
  }
  /** @type {{ items: import('./lingering.js').LingeringHandler[] }} */
  const { items } = await get('lingering-handlers', { store });
  const running = items.filter(({ cause }) => cause === 'erased').map(({ type }) => type);
  return { late, left: late > 0 ? await recount(criteria, store) : left, running };
}

/** @param {{ removed: string[], aftermath?: Aftermath, counted?: ErasureCount, audit?: Record<string, string>, busy?: boolean }} props */
export const ErasureResult = ({ removed, aftermath, counted, audit, busy }) => html`
  ${removed.length > 0 && html`<p>Removed ${many(removed.length, 'recurring job')}: <code>${removed.join(', ')}</code>.</p>`}
  ${aftermath && html`<${Remainder} ...${aftermath} />`}
  ${audit && !busy && counted && html`<${HeldKeys} count=${counted} audit=${audit} />`}`;

/** @param {Aftermath} props */
const Remainder = ({ late, left, running }) => html`
  ${late > 0 && html`<p>Also erased ${many(late, 'occurrence')} from between the count and the removal.</p>`}
  ${left.total > 0
    ? html`<p class="warning">The search <strong>still finds ${many(left.total, 'job')}</strong> to erase. Close this dialog and erase again.</p>`
    : html`<p>The search finds no more jobs to erase.</p>`}
  ${running.length > 0 && html`
    <p class="warning">
      <strong>${many(running.length, 'handler of an erased job has', 'handlers of erased jobs have')} not returned</strong>: <code>${[...new Set(running)].join(', ')}</code>.
      Such a handler can store nothing more, but has the data in memory. The overview lists those that keep running.
    </p>`}
  <${Lookalikes} count=${left} />
  ${left.recurringJobs.length > 0 && html`
    <p class="warning">These recurring jobs stay, and can store the data again: <code>${left.recurringJobs.join(', ')}</code>.</p>`}`;

/** @param {{ erasure?: { at: string, by: string, reason: string } }} props */
export const Erased = ({ erasure }) => erasure && html`
  <p class="warning erased">Its data was erased at <${Time} at=${erasure.at} /> by <strong>${erasure.by}</strong>: ${erasure.reason}</p>`;
