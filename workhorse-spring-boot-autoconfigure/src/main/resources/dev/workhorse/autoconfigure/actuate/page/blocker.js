// Finds the issue about the job that a late ordered queue or a retrying parent waits for, so that both can share a row.

import { get } from './api.js';

/** @typedef {import('./incidents.js').Issue} Issue */
/** @typedef {{ type: string, errorType?: string, cause?: string, held: boolean }} Blocker */

/** If a job is gone, the issue that has waited for it keeps its own row. @param {string} id */
const diagnose = (id) => get(`diagnoses/${id}`).catch(() => undefined);

/** @param {Issue} issue */
async function blockerId({ kind, culprit, advice, details }) {
  if (kind === 'retrying' && advice.remedy === 'look-at-children') {
    /** @type {import('./children.js').Child[] | undefined} */
    const children = (await diagnose(details.latestJob))?.children.items;
    return children?.find(({ state }) => state === 'failed')?.id;
  }
  return culprit?.measure === 'order' ? culprit.jobId : undefined;
}

/**
 * Adds the type and the last error of the job that an issue's jobs wait for.
 * @param {Issue} issue
 * @returns {Promise<Issue>}
 */
export async function withBlocker(issue) {
  const id = await blockerId(issue);
  const job = id && await diagnose(id);
  if (!job) {
    return issue;
  }
  const held = job.holds.some((/** @type {{ kind: string }} */ { kind }) => kind === 'held');
  return { ...issue, blocker: { type: job.type, errorType: job.errors.at(-1)?.type, cause: job.failedAttempts.at(-1)?.cause, held } };
}

/** @type {(issue: Issue, blocker: Blocker) => boolean} */
const hasItsError = ({ details }, { errorType, cause }) => details.errorType === errorType && (details.cause ?? null) === (cause ?? null);

/** @type {(issue: Issue, all: Issue[]) => Issue | undefined} */
export function issueOfBlocker({ kind, queue, blocker }, all) {
  // A parent is retried because its child has failed, and a queue is late while its first job is retried.
  const blockerKind = kind === 'retrying' ? 'failed' : 'retrying';
  return blocker && all.find((other) => other.type === blocker.type
    && (other.kind === 'unhandled' || (other.kind === 'held' && blocker.held) ? other.queue === queue : other.kind === blockerKind && hasItsError(other, blocker)));
}
