// The buttons for dead letters: run them again in place, start them over as new jobs, or dismiss them.

import { html } from './preact.js';
import { post } from './api.js';
import { many, number } from './format.js';
import { link } from './route.js';
import { Act } from './question.js';

/** @typedef {'retry' | 'redrive' | 'dismiss'} Action */
/** @typedef {{ by?: string, reason: string }} Audit */
/** @typedef {(action: Action, audit: Audit) => Promise<unknown>} Run Sends an action and returns the message to show. */
/** @typedef {{ type: string, errorName: string, jobs: number, latestAt: string }} Group */

/** @param {number} [jobs] */
const subject = (jobs) => (jobs ? many(jobs, 'job') : 'the job');

/** @param {{ jobs?: number, run: Run }} props Leave out `jobs` on the page of a single job. */
export const RunAgain = ({ jobs, run }) => html`
  <${Act} primary label=${jobs ? `Run ${number(jobs)} again…` : 'Run again…'} title=${`Run ${subject(jobs)} again?`} confirm="Run again"
    text="A job keeps its id and continues at the step that failed. Parents and children that failed with it run again too."
    run=${(/** @type {Audit} */ audit) => run('retry', audit)} />`;

/** @param {{ jobs?: number, run: Run }} props */
export const StartOver = ({ jobs, run }) => html`
  <${Act} danger label="Start over…" title=${`Start ${subject(jobs)} over?`} confirm="Start over"
    text="A new job with a new id repeats every step and every child, including those that succeeded."
    warning="Payments, emails and other effects can happen twice. To continue at the failed step, choose “Run again”."
    run=${(/** @type {Audit} */ audit) => run('redrive', audit)} />`;

/** @param {{ jobs?: number, run: Run }} props */
export const Dismiss = ({ jobs, run }) => html`
  <${Act} label="Dismiss…" title=${`Dismiss ${subject(jobs)}?`} confirm="Dismiss"
    text="A dismissed job stays failed but no longer needs attention. You can still find it under Jobs and run it again."
    run=${(/** @type {Audit} */ audit) => run('dismiss', audit)} />`;

/**
 * Says what an action did.
 * @param {Action} action
 * @param {number} jobs
 * @param {string} [type]
 */
function report(action, jobs, type) {
  if (action === 'dismiss') {
    return `${many(jobs, 'job')} dismissed.`;
  }
  return html`${many(jobs, 'job')} will ${action === 'retry' ? 'run again' : 'start over'}. <a href=${link('jobs', null, { type })}>Watch</a>`;
}

/**
 * Acts on a group as it was shown, without the jobs that have failed since.
 * @param {Group} group
 * @param {{ queue?: string, from?: string }} [filter] The filter that the group was found with.
 * @returns {Run}
 */
export const onGroup = ({ type, errorName: errorType, latestAt }, { queue, from } = {}) => async (action, audit) => {
  const until = new Date(Date.parse(latestAt) + 1).toISOString();
  const { jobs } = await post('dead-letters', { action, type, errorType, queue: queue || undefined, from: from || undefined, until, ...audit });
  return report(action, jobs, type);
};

/**
 * Acts on picked jobs, oldest first: ids sort by the time of acceptance.
 * @param {string[]} ids
 * @param {string} [type]
 * @returns {Run}
 */
export const onPicked = (ids, type) => async (action, audit) => {
  // One request id, so that a job that was retried with a relative is not retried twice.
  const requestId = action === 'retry' ? crypto.getRandomValues(new Uint32Array(4)).join('-') : null;
  let total = 0;
  for (const id of [...ids].sort()) {
    const { outcome, jobs } = await post(`dead-letters/${id}`, { action, requestId, ...audit });
    total += jobs ?? Number(outcome === 'created' || outcome === 'dismissed');
  }
  return report(action, total, type);
};
