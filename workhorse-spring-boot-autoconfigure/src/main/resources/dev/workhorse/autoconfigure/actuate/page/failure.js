// The link between a dead letter and the job that runs its failure handler.
import { html } from './preact.js';
import { get } from './api.js';
import { JobLink } from './parts.js';

/** @typedef {{ id: string, state: string, dismissed: boolean, createdAt: string }} FailureJob */
/** @typedef {{ state: string, finishedAt?: string, failureJob?: string, failureOf?: string, compensated: boolean, failure?: FailureJob }} Job */

/** @type {Record<string, string>} */
const ENDS = { succeeded: 'has succeeded', cancelled: 'was cancelled', failed: 'has failed, too' };

/**
 * Adds the state of a job's failure job.
 * @param {Job} job
 */
export const withFailure = async (job) => (job.failureJob ? { ...job, failure: await get(`jobs/${job.failureJob}`) } : job);

/**
 * Whether its failure job keeps a dead letter from running again.
 * @param {Job} job
 */
export const awaitsFailureJob = ({ failure }) => Boolean(
  failure && (failure.state === 'failed' ? !failure.dismissed : !ENDS[failure.state]));

/** @param {Job} job */
function consequence(job) {
  if (job.state === 'cancelled') {
    return job.compensated && 'Steps of this job were undone.';
  }
  if (awaitsFailureJob(job)) {
    return job.failure?.state === 'failed' ? 'Run that one again or dismiss it before you recover this job.'
      : 'Until then, this job cannot run again.';
  }
  return job.compensated && 'Steps of this job were undone, so it can only start over.';
}

/**
 * A job that was run again and then cancelled may still have the failure job of its earlier failure.
 * @param {Job} job
 */
const isOfThisEnd = ({ state, finishedAt, failure }) => state === 'failed'
  || (state === 'cancelled' && Date.parse(failure?.createdAt ?? '') >= Date.parse(finishedAt ?? ''));

/** @param {{ id: string, state: string }} failure */
export const FailureJobState = ({ id, state }) => html`<${JobLink} id=${id}>failure job<//> ${ENDS[state] ?? 'has not finished'}`;

/** @param {{ job: Job }} props */
export function Failure({ job }) {
  const { failure, failureOf, compensated } = job;
  if (failureOf) {
    return html`<p>It runs the failure handler for <${JobLink} id=${failureOf}>a job that failed or was cancelled<//>.</p>`;
  }
  return (failure || compensated) && html`
    <p>${failure && html`${isOfThisEnd(job) ? 'Its' : 'After an earlier failure, its'}${' '}
      <${FailureJobState} ...${failure} />. `}${consequence(job)}</p>`;
}
