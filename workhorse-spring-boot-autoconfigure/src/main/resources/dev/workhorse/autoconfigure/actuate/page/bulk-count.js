// Counts the jobs of a bulk action in short requests, so that none outlasts the timeout of a proxy.

import { post } from './api.js';

/** @typedef {import('./bulk.js').Count} Count */
/**
 * @typedef {object} Options
 * @property {string} [store] Names the job store while the page shows all of them.
 * @property {string} [from] The id of an unfinished count to continue.
 * @property {(unfinished: Count) => void} [onProgress]
 * @property {() => boolean | undefined} [isStopped]
 */

const COUNT_FROM = 'page.countFrom';

/** During an upgrade, a load balancer may choose older nodes several times in a row. */
const MAX_REFUSALS = 20;

/**
 * @param {string} id
 * @param {string} [store]
 */
export const discard = (id, store) => post(`bulk-actions/${id}`, { action: 'discard' }, store).catch(() => { /* It expires anyway. */ });

/**
 * @param {string} path
 * @param {object} body
 * @param {string} [store]
 * @returns {Promise<(Count & { page?: { countFrom: string } }) | undefined>} Nothing if only nodes of 0.11.0 or earlier have answered.
 */
async function askNewerNode(path, body, store) {
  for (let refusals = 0; refusals < MAX_REFUSALS; refusals++) {
    try {
      return await post(path, body, store);
    } catch (error) {
      if (!(/** @type {Error} */ (error)).message.includes(`'${COUNT_FROM}' is not supported`)) {
        throw error;
      }
    }
  }
  return undefined;
}

/**
 * Returns the finished count, or nothing if it was stopped.
 * @param {string} path
 * @param {object} body
 * @param {Options} [options]
 * @returns {Promise<any>}
 */
export async function countInSteps(path, body, { store, from, onProgress, isStopped } = {}) {
  let unfinished = from;
  while (!isStopped?.()) {
    const count = await askNewerNode(path, { ...body, [COUNT_FROM]: unfinished ?? 'start' }, store);
    if (!count) {
      break;
    }
    if (!count.page) {
      return count;
    }
    unfinished = count.page.countFrom;
    onProgress?.(count);
  }
  if (unfinished) {
    discard(unfinished, store);
  }
  // An older node counts all jobs in one request.
  return isStopped?.() ? undefined : post(path, body, store);
}
