// The warnings before an abort. Each is shown only if it applies to one of the selected jobs.

import { html } from './preact.js';
import { many } from './format.js';

/** @typedef {{ ending: number, uninterruptible: number, transactional: number, unpausedTypes: string[], typesPausable: boolean }} Preview */

/** With more types than this, one pause of the queue is quicker. */
const MAX_TYPES = 3;

/**
 * Behind a load balancer, a node of 0.7.0 may have counted the jobs, and sent no preview.
 * @type {Preview}
 */
const UNKNOWN = { ending: 0, uninterruptible: 0, transactional: 0, unpausedTypes: [], typesPausable: false };

/** @param {Preview} preview */
const whatToPause = ({ unpausedTypes: types, typesPausable }) => (typesPausable && types.length <= MAX_TYPES
  ? `the ${types.length > 1 ? 'types' : 'type'} ${types.join(', ')}` : 'the queue');

/** @param {{ total: number, preview?: Preview }} props */
export function AbortWarnings({ total, preview = UNKNOWN }) {
  const { ending, uninterruptible, transactional, unpausedTypes } = preview;
  return html`
    ${unpausedTypes.length > 0 && html`<p>If ${total > 1 ? 'they' : 'it'} would hang again, pause ${whatToPause(preview)} first.</p>`}
    ${ending < total && html`
      <p class="warning">Work outside of steps happens again.
        ${transactional === total ? ' The job’s transaction is rolled back.' : ' A handler’s own @Transactional may still commit.'}</p>`}
    ${ending > 0 && html`<p class="warning">${many(ending, 'job')} will end instead, because of a cancellation or a deadline.</p>`}
    ${uninterruptible > 0 && html`
      <p class="warning">${many(uninterruptible, 'job runs', 'jobs run')} on Workhorse 0.6.0 or earlier, which does not interrupt handlers.</p>`}`;
}
