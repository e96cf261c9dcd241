// The buttons for dead letters: run them again in place, start them over as new jobs, or dismiss them.

import { html } from './preact.js';
import { BulkButton } from './bulk.js';
import { ConsequencesFor } from './consequences.js';
import { count } from './format.js';
import { AlreadyCopied } from './new-job.js';
import { Act } from './question.js';

/** @typedef {'retry' | 'redrive' | 'dismiss'} Action */
/** @typedef {{ by?: string, reason: string }} Audit */
/** @typedef {(action: Action, audit: Audit) => Promise<unknown>} Run Sends an action and returns the message to show. */
/** @typedef {{ type: string, errorName: string, jobs: number, latestAt: string }} Group */

/** @param {{ copy?: string }} props */
const OldPayload = ({ copy }) => html`<${AlreadyCopied} copy=${copy}>This repeats the work with the original payload.<//>`;

/** @param {{ run: Run, id: string, copy?: string }} props */
export const RunAgain = ({ run, id, copy }) => html`
  <${Act} primary=${!copy} label="Run again…" title="Run the job again?" confirm="Run again"
    text="A job keeps its id and continues at the step that failed. Parents and children that failed with it run again too."
    fields=${html`<${OldPayload} copy=${copy} /><${ConsequencesFor} action="retry" id=${id} />`}
    run=${(/** @type {Audit} */ audit) => run('retry', audit)} />`;

/** @param {{ run: Run, copy?: string }} props */
export const StartOver = ({ run, copy }) => html`
  <${Act} danger label="Start over…" title="Start the job over?" confirm="Start over"
    text="A new job with a new id repeats every step and every child, including those that succeeded."
    warning="Payments, emails and other effects can happen twice. To continue at the failed step, choose “Run again”."
    fields=${html`<${OldPayload} copy=${copy} />`}
    run=${(/** @type {Audit} */ audit) => run('redrive', audit)} />`;

/** @param {{ run: Run, final?: boolean }} props */
export const Dismiss = ({ run, final }) => html`
  <${Act} label="Dismiss…" title="Dismiss the job?" confirm="Dismiss"
    text=${final ? 'A dismissed failure job cannot run again. Its failed job can then run again, so check what the handler has undone.'
      : 'A dismissed job stays failed but no longer needs attention. You can still find it under Jobs and run it again.'}
    run=${(/** @type {Audit} */ audit) => run('dismiss', audit)} />`;

/**
 * The filter of a group as it was shown, without the jobs that have failed since.
 * @param {Group} group
 * @param {{ queue?: string, from?: string }} [filter] The filter that the group was found with.
 */
export const ofGroup = ({ type, errorName: errorType, latestAt }, { queue, from } = {}) => (
  { type, errorType, queue, from, until: new Date(Date.parse(latestAt) + 1).toISOString() });

/** @param {{ jobs: number, capped?: boolean, filter: import('./search.js').Criteria, deadLetters?: boolean, primary?: boolean }} props */
export const RunAllAgain = ({ jobs, capped, ...props }) => html`
  <${BulkButton} primary action="retry" label=${`Run ${count({ count: jobs, capped })} again…`} ...${props} />`;
