// Handlers that still run although their attempt has ended, and the button that frees their place.

import { html } from './preact.js';
import { get, post } from './api.js';
import { Time } from './parts.js';
import { Act } from './question.js';

/** @typedef {{ jobId: string, queue: string, type: string, node: string, cause: string, since: string }} LingeringHandler */

/** @type {Record<string, string>} */
const CAUSES = { superseded: 'was superseded', 'timed-out': 'timed out', stopped: 'was stopped', erased: 'was erased', 'lease-lost': 'lost its lease' };

/** @param {{ jobId: string }} props */
const FreePlace = ({ jobId }) => html`
  <${Act} danger label="Free its slot…" title="Free the handler’s slot?" confirm="Free the slot"
    text="Jobs waiting for this handler can start."
    warning="The handler keeps running. Other jobs will run concurrently with it, whatever their limits or order. To stop it, restart its node."
    run=${async (/** @type {import('./recover.js').Audit} */ audit) => {
      const { outcome } = await post(`lingering-handlers/${jobId}`, { action: 'release', ...audit });
      return outcome === 'released' ? 'The slot is free.' : 'The slot was already free.';
    }} />`;

/**
 * Returns the parts of an entry.
 * @param {LingeringHandler} handler
 */
export const lingering = ({ jobId, queue, node, cause, since }) => ({
  after: html` – it ${CAUSES[cause] ?? cause} at <${Time} at=${since} />`,
  details: `It is still running on ${node} and occupies a slot in the queue ${queue}.`,
  buttons: html`<${FreePlace} jobId=${jobId} />`,
});

/** @param {LingeringHandler} handler */
const entry = (handler) => (
  { key: handler.since, level: 'warn', summary: `A handler for ${handler.type} has not returned`, ...lingering(handler) });

/**
 * Adds the entries for a job's own handlers, which can block other jobs even after it has ended.
 * @param {{ id: string }} job
 */
export async function withLingering(job) {
  /** @type {{ items: LingeringHandler[] }} */
  const { items } = await get('lingering-handlers');
  return { ...job, lingering: items.filter(({ jobId }) => jobId === job.id).map(entry) };
}
