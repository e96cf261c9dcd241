// Jobs that keep failing but have attempts left: the first sign that a provider is down.

import { html } from './preact.js';
import { BulkButton } from './bulk.js';
import { ErrorText } from './error.js';
import { many, number } from './format.js';
import { JobLink, Time } from './parts.js';
import { link } from './route.js';

/**
 * @typedef {import('./error.js').Failure & { type: string, errorName: string, jobs: number, highestAttempt: number,
 *   firstAt: string, latestJob: string, nextAttemptAt?: string, failedAttempts: number[] }} Group
 * @typedef {{ items: Group[], capped: boolean }} Groups
 */

/**
 * An occasional retry is normal.
 * @param {Group} group
 */
const isIncident = ({ jobs, highestAttempt }) => jobs >= 10 || highestAttempt >= 3;

/** @param {{ values: number[] }} props */
function FailedAttempts({ values }) {
  const top = Math.max(1, ...values);
  const label = `${many(values.reduce((sum, value) => sum + value, 0), 'failed attempt')} in the last hour`;
  return html`
    <figure class="bars">
      <svg aria-hidden="true" viewBox="0 0 ${values.length} ${top}" preserveAspectRatio="none">
        ${values.map((value, minute) => value > 0 && html`<rect x=${minute} y=${top - value} width="0.8" height=${value} />`)}
      </svg>
      <figcaption>${label}</figcaption>
    </figure>`;
}

/**
 * Returns the entries for the overview.
 * @param {Groups} groups
 */
export const incidents = ({ items, capped }) => items.filter(isIncident).map((group) => {
  const { type, errorName, jobs, highestAttempt, firstAt, latestJob, nextAttemptAt, failedAttempts } = group;
  const filter = { retrying: 'true', type, errorType: errorName };
  return {
    key: `retrying/${type}/${errorName}`,
    level: 'bad',
    what: html`<strong>${number(jobs)}${capped && '+'} × ${type} ${jobs === 1 ? 'is' : 'are'} being retried</strong><br />
      <${ErrorText} ...${group} />`,
    details: html`Since <${Time} at=${firstAt} />, ${highestAttempt > 1 && 'up to '}${many(highestAttempt, 'attempt')} each${
      nextAttemptAt && html`, next at <${Time} at=${nextAttemptAt} />`}. <${JobLink} id=${latestJob}>Latest failure<//>`,
    figure: html`<${FailedAttempts} values=${failedAttempts} />`,
    buttons: html`<a class="button" href=${link('jobs', null, filter)}>View</a>
      <${BulkButton} action="run-now" label="Retry all now…" primary filter=${filter} />`,
  };
});

/** @param {Groups} groups */
export function OccasionalRetries({ items }) {
  const jobs = items.filter((group) => !isIncident(group)).reduce((sum, group) => sum + group.jobs, 0);
  return jobs > 0 && html` <a href=${link('jobs', null, { retrying: 'true' })}>${many(jobs, 'job is', 'jobs are')} on a first or second retry</a>.`;
}
