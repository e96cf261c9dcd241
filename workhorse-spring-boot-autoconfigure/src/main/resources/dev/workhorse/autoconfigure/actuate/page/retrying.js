// Jobs that keep failing or are postponed, but have attempts left: the first sign that a provider is down.

import { html } from './preact.js';
import { BulkButton } from './bulk.js';
import { ErrorText } from './error.js';
import { many, number } from './format.js';
import { JobLink, Time } from './parts.js';

/**
 * @typedef {import('./error.js').Failure & { type: string, errorName: string, jobs: number, highestAttempt: number,
 *   highestPostponements: number, firstAt: string, latestJob: string, nextAttemptAt?: string, failedAttempts: number[] }} Group
 */

/** @param {{ values: number[], capped: boolean }} props */
function FailedAttempts({ values, capped }) {
  const top = Math.max(1, ...values);
  const total = values.reduce((sum, value) => sum + value, 0);
  const label = `${capped ? `${number(total)}+ failed attempts` : many(total, 'failed attempt')} in the last hour`;
  return html`
    <figure class="bars">
      <svg aria-hidden="true" viewBox="0 0 ${values.length} ${top}" preserveAspectRatio="none">
        ${values.map((value, minute) => value > 0 && html`<rect x=${minute} y=${top - value} width="0.8" height=${value} />`)}
      </svg>
      <figcaption>${label}</figcaption>
    </figure>`;
}

/** @param {number} count */
const times = (count) => (count > 1 ? many(count, 'time') : 'once');

/**
 * Returns the parts of an entry for the overview.
 * @param {Group} group
 * @param {boolean} capped Whether the group has only some of the jobs.
 */
export function retrying(group, capped) {
  const { type, errorName, jobs, highestAttempt, highestPostponements: postponements, firstAt, latestJob, nextAttemptAt, failedAttempts } = group;
  const filter = { retrying: 'true', type, errorType: errorName };
  const facts = [highestAttempt > 0 && `failed ${times(highestAttempt)}`, postponements > 0 && `been postponed ${times(postponements)}`].filter(Boolean);
  // The two figures of a group may come from different jobs.
  const mixed = jobs > 1 && facts.length > 1;
  const who = (jobs === 1 && 'It') || (mixed && 'One job') || (Math.max(highestAttempt, postponements) > 1 && 'The worst job') || 'Each job';
  return {
    after: html` – <${ErrorText} ...${group} />`,
    facts: html`Since ${capped && 'at least '}<${Time} at=${firstAt} />. ${who} has ${facts.join(mixed ? ', and one has ' : ' and ')} so far.${
      nextAttemptAt && html` The next attempt starts at <${Time} at=${nextAttemptAt} />.`} <${JobLink} id=${latestJob}>Latest ${highestAttempt > 0 ? 'failure' : 'postponement'}<//>`,
    figure: highestAttempt > 0 && html`<${FailedAttempts} values=${failedAttempts} capped=${capped} />`,
    jobs: filter,
    retry: html`<${BulkButton} action="run-now" label="Retry all now…" filter=${filter} />`,
  };
}

/** @typedef {Record<string, { count: number, capped: boolean }>} Counts */

/**
 * Moves the jobs that wait for a retry out of the scheduled ones.
 * @param {Counts} jobs
 * @param {number} [waiting]
 * @returns {Counts}
 */
export function withRetrying(jobs, waiting = 0) {
  const { count = 0, capped = false } = jobs.scheduled ?? {};
  return { ...jobs, scheduled: { count: Math.max(0, count - waiting), capped }, retrying: { count: waiting, capped: capped && waiting >= count } };
}
