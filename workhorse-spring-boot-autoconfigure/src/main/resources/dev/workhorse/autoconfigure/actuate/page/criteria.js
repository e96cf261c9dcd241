// Names the criteria of a search, for the filter and for the dialog of an action.

import { html, useEffect, useState } from './preact.js';
import { get } from './api.js';
import { ConcurrencyKey } from './concurrency-key.js';
import { many, time } from './format.js';
import { link } from './route.js';

/** @typedef {import('./search.js').Criteria} Criteria */

/** @type {Record<string, string>} */
const NAMES = {
  q: 'search', errorType: 'error', parent: 'children of', group: 'members of', workflow: 'workflow of', recurringJob: 'runs of',
  node: 'on node', activeFrom: 'active from', activeUntil: 'active until', startedBy: 'started no later than',
};

/** @type {Record<string, string>} */
const FLAGS = {
  retrying: 'being retried', waitingToRun: 'waiting to run', finished: 'finished', everFailed: 'with a failure', everPostponed: 'with a postponement',
  onlyInErrors: 'in error messages',
};

const TIMES = ['from', 'until', 'activeFrom', 'activeUntil', 'startedBy'];

/**
 * Shows the key that a job has now. The job is named too, because the key may be masked.
 * @param {{ jobId: string }} props
 */
function KeyOf({ jobId }) {
  const [key, setKey] = useState(undefined);
  useEffect(() => {
    get(`diagnoses/${jobId}`).then(({ concurrencyKey }) => setKey(concurrencyKey), () => { /* The search reports a missing job. */ });
  }, []);
  return html`concurrency key <b>${key}</b> of job ${jobId.slice(-12)}`;
}

/** @param {{ name: string, value: string }} props */
export function Criterion({ name, value }) {
  if (name === 'ids') {
    return html`<b>${many(value.split(',').length, 'selected job')}</b>`;
  }
  if (name === 'concurrencyKey') {
    return html`concurrency key <b><${ConcurrencyKey} value=${value} /></b>`;
  }
  if (name === 'keyOf') {
    return html`<${KeyOf} key=${value} jobId=${value} />`;
  }
  if (Object.hasOwn(FLAGS, name)) {
    return html`<b>${FLAGS[name]}</b>`;
  }
  const shown = TIMES.includes(name) && !isNaN(Date.parse(value)) ? time(value) : value;
  return html`${Object.hasOwn(NAMES, name) ? NAMES[name] : name} <b>${shown}</b>`;
}

/**
 * Leaves out empty criteria, and the given ones.
 * @param {Criteria} filter
 * @param {string[]} names
 * @returns {Criteria}
 */
export const without = (filter, ...names) => Object.fromEntries(Object.entries(filter).filter(([name, value]) => value && !names.includes(name)));

/**
 * The address of the first page of the job list, with some criteria changed.
 * @param {Criteria} filter
 * @param {Criteria} changes
 */
export function changed(filter, changes) {
  const next = { ...filter, ...changes };
  return link('jobs', null, { ...next, onlyInErrors: next.q && next.onlyInErrors, after: undefined });
}
