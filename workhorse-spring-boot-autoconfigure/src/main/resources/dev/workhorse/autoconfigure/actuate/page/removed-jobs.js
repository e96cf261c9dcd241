// Explains an empty list of a past period, with the errors that the history has kept.

import { html, useEffect, useState } from './preact.js';
import { get } from './api.js';
import { changed, without } from './criteria.js';
import { CountedErrors } from './error.js';

/** @typedef {import('./search.js').Criteria} Criteria */

/**
 * Whether the history has counted jobs that this search would find if they were stored.
 * @param {import('./history.js').Figures} figures
 * @param {Criteria} filter
 */
function hadJobs({ failedAttempts, postponements }, filter) {
  const { everFailed, everPostponed, ...others } = without(filter, 'type', 'activeFrom', 'activeUntil');
  const counted = (everPostponed ? 0 : failedAttempts) + (everFailed ? 0 : postponements);
  return Object.keys(others).length === 0 && counted > 0;
}

/** @param {{ filter: Criteria }} props */
export function RemovedJobs({ filter }) {
  const { type, activeFrom: from, activeUntil: until } = filter;
  const [figures, setFigures] = useState(undefined);
  useEffect(() => {
    if (type && from) {
      // The history widens other periods to whole steps, and would then count other jobs.
      const fits = (/** @type {import('./history.js').Report} */ report) => Date.parse(report.from) >= Date.parse(from)
        && (!until || Date.parse(report.until) <= Date.parse(until));
      get('history', { from, until }).then((report) => fits(report) && setFigures(report.byType[type]), () => { /* The hint is right without them. */ });
    }
  }, []);
  if (figures && hadJobs(figures, filter)) {
    return html`
      <p>Retention has removed the jobs of this period, unless they were purged.${figures.errors.length > 0 && ' The history has kept their errors:'}</p>
      <${CountedErrors} ...${figures} />`;
  }
  return html`
    <p class="hint">
      ${filter.state === 'failed' ? html`
        They may have been run again, or retention may have removed them.${' '}
        <a href=${changed(filter, { state: undefined, finished: undefined, everFailed: 'true' })}>Show all jobs with a failure in this period</a>.`
        : 'Retention may have removed the jobs of this period. The overview keeps their figures and errors for eight days.'}
    </p>`;
}
