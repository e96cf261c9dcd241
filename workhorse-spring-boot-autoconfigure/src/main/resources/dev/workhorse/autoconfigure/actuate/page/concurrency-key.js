// Shows a concurrency key, and leads to its jobs.

import { html } from './preact.js';
import { get } from './api.js';
import { link } from './route.js';

/**
 * Quotes a key whose spaces or line breaks could not be seen otherwise.
 * @param {{ value: string }} props
 */
export const ConcurrencyKey = ({ value }) => html`
  <code class="concurrency-key">${/^[\s"]|\s$|\p{Cc}/u.test(value) ? JSON.stringify(value) : value}</code>`;

/** @param {{ value: string, jobId?: string }} props A key that may be masked needs the id of one of its jobs. */
export const KeyLink = ({ value, jobId }) => html`
  <a href=${link('jobs', null, jobId ? { keyOf: jobId } : { concurrencyKey: value })} title="Show all jobs of this key"><${ConcurrencyKey} value=${value} /></a>`;

/**
 * Reads the key of a job, unless it is masked. The search reports a missing job.
 * @param {string} jobId
 * @returns {Promise<string | undefined>}
 */
export const visibleKeyOf = (jobId) => get(`diagnoses/${jobId}`).then(({ concurrencyKey, page }) => (page?.keyVisible ? concurrencyKey : undefined), () => undefined);
