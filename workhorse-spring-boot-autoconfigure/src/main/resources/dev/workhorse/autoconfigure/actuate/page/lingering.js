// Handlers that still run although their attempt has ended, and the button that frees their place.

import { html } from './preact.js';
import { get, post } from './api.js';
import { link } from './route.js';
import { Time } from './parts.js';
import { Act } from './question.js';

/** @typedef {{ jobId: string, queue: string, type: string, node: string, cause: string, since: string }} LingeringHandler */

/** A superseded handler often needs a moment to return, so only older ones need attention. */
const GRACE_MILLIS = 10000;

/** @type {Record<string, string>} */
const CAUSES = { superseded: 'was superseded', 'timed-out': 'timed out', stopped: 'was stopped', 'lease-lost': 'lost its lease' };

/** @param {{ jobId: string }} props */
const FreePlace = ({ jobId }) => html`
  <${Act} danger label="Free its slot…" title="Free the handler’s slot?" confirm="Free the slot"
    text="Jobs waiting for this handler can start."
    warning="The handler keeps running. Other jobs will run concurrently with it, whatever their limits or order. To stop it, restart its node."
    run=${async (/** @type {import('./recover.js').Audit} */ audit) => {
      const { outcome } = await post(`lingering-handlers/${jobId}`, { action: 'release', ...audit });
      return outcome === 'released' ? 'The slot is free.' : 'The slot was already free.';
    }} />`;

/** @param {LingeringHandler} handler */
const entry = ({ jobId, queue, type, node, cause, since }) => ({
  key: `lingering/${jobId}/${since}`,
  level: 'warn',
  what: html`<strong>A handler for ${type} has not returned</strong> – it ${CAUSES[cause] ?? cause} at <${Time} at=${since} />`,
  details: `It is still running on ${node} and occupies a slot in the queue ${queue}.`,
  buttons: html`<${FreePlace} jobId=${jobId} />`,
});

/**
 * Returns the entries for the overview.
 * @param {LingeringHandler[]} handlers
 */
export const lingering = (handlers) => handlers
  .filter(({ since }) => Date.now() - Date.parse(since) > GRACE_MILLIS)
  .map((handler) => ({
    ...entry(handler),
    buttons: html`<a class="button" href=${link('job', handler.jobId)}>View</a><${FreePlace} jobId=${handler.jobId} />`,
  }));

/**
 * Adds the entries for a job's own handlers, which can block other jobs even after it has ended.
 * @param {{ id: string }} job
 */
export async function withLingering(job) {
  /** @type {{ items: LingeringHandler[] }} */
  const { items } = await get('lingering-handlers');
  return { ...job, lingering: items.filter(({ jobId }) => jobId === job.id).map(entry) };
}
