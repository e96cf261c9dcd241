// Finds the issue about the job that blocks an ordered key, so that the late queue can share its row.

import { get } from './api.js';

/** @typedef {import('./incidents.js').Issue} Issue */
/** @typedef {{ type: string, errorType?: string, cause?: string }} Blocker */

/**
 * Adds the type and the last error of the job that a late queue waits for. If that job is gone, the queue keeps its own row.
 * @param {Issue} issue
 * @returns {Promise<Issue>}
 */
export async function withBlocker(issue) {
  const job = issue.culprit?.measure === 'order' && await get(`diagnoses/${issue.culprit.jobId}`).catch(() => undefined);
  return job ? { ...issue, blocker: { type: job.type, errorType: job.errors.at(-1)?.type, cause: job.failedAttempts.at(-1)?.cause } } : issue;
}

/** @type {(details: import('./error.js').Failure, blocker: Blocker) => boolean} */
const hasSameError = (details, { errorType, cause }) => details.errorType === errorType && (details.cause ?? null) === (cause ?? null);

/** @type {(late: Issue, all: Issue[]) => Issue | undefined} */
export const issueOfBlocker = ({ queue, blocker }, all) => blocker && all.find((other) => other.type === blocker.type
  && (other.kind === 'retrying' ? hasSameError(other.details, blocker) : other.kind === 'unhandled' && other.queue === queue));
