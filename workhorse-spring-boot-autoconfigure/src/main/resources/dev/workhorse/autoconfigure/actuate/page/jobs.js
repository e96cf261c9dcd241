// Finds jobs, newest first, and acts on exactly those.

import { html, useState } from './preact.js';
import { get } from './api.js';
import { BulkButton, actionsFor } from './bulk.js';
import { mayErase } from './erase.js';
import { many } from './format.js';
import { JobFilter } from './job-filter.js';
import { JobRows } from './job-rows.js';
import { JobLink, Next, State, Time } from './parts.js';
import { HowToAct, mayAct } from './question.js';
import { QueueSummary, withPauses } from './queue.js';
import { link } from './route.js';
import { MAX_LIVE_SCAN, findById, timeOf, useSearch } from './search.js';

/** @typedef {import('./search.js').Criteria} Criteria */
/** @typedef {{ queue?: import('./queue.js').Queue, exact?: import('./job-rows.js').Hit }} Data */

export const title = () => 'Jobs';

/**
 * @param {{ filter: Criteria }} route
 * @returns {Promise<Data>}
 */
export async function load({ filter: { q = '', queue } }) {
  const [queues, exact] = await Promise.all([queue ? get('queues') : null, findById(q)]);
  return { queue: queues && withPauses(queues).find((item) => item.queue === queue), exact };
}

/** @param {ReturnType<typeof useSearch>} props */
function Status({ search: { status, items, scanned, next }, stop, resume }) {
  if (status === 'done') {
    const found = items.length ? `${many(items.length, 'job')}${next ? ' on this page' : ' found'}.` : 'No jobs found.';
    return html`${found}${scanned > MAX_LIVE_SCAN && ` Searched ${many(scanned, 'job')}; search again to update.`}`;
  }
  const extent = next && html` Searched ${many(scanned, 'job')}, back to <${Time} at=${new Date(timeOf(next)).toISOString()} />. `;
  return status === 'stopped'
    ? html`Stopped.${extent} <button onClick=${resume}>Continue</button>`
    : html`Searching…${extent}${next && html`<button onClick=${stop}>Stop</button>`}`;
}

/** @param {{ filter: Criteria }} props */
const OtherSearches = ({ filter: { q, ...filter } }) => html`
  <p>
    Search for it <a href=${link('jobs', null, { ...filter, errorType: q })}>as an error name</a>
    ${' or '}<a href=${link('jobs', null, { ...filter, type: q })}>as a job type</a> instead.
  </p>`;

/** @param {{ filter: Criteria, data: Data }} props */
function Results({ filter, data }) {
  const searching = useSearch(filter, data);
  const { search } = searching;
  const [picked, setPicked] = useState([]);
  const toggle = (/** @type {string} */ id) => setPicked(
    picked.includes(id) ? picked.filter((/** @type {string} */ other) => other !== id) : [...picked, id]);
  const complete = !search.next && !filter.after;
  const scope = { ...filter, after: undefined, ids: picked.length > 0 ? picked.join(',') : filter.ids };
  const found = search.items.length > 0;
  // A recurring job may have the data although no job does.
  const erasable = mayAct && mayErase(scope) && (found || search.status === 'done');
  const actions = [...(mayAct && found ? actionsFor(filter, complete ? search.items : undefined) : []), ...(erasable ? ['erase'] : [])];
  const all = Object.values(scope).some(Boolean) ? 'All matching jobs' : 'All jobs';
  return html`
    ${search.error && html`<p class="warning" role="alert">${search.error}</p>`}
    <div class="job-toolbar">
      <p role="status"><${Status} ...${searching} /></p>
      ${actions.length > 0 && html`
        <div class="buttons">
          <span>${picked.length > 0 ? `${picked.length} selected` : found ? all : 'Recurring jobs may still have this data'}:</span>
          ${actions.map((action) => html`<${BulkButton} key=${action} action=${action} filter=${scope} onDone=${() => setPicked([])} />`)}
        </div>`}
    </div>
    ${filter.q && complete && search.status === 'done' && search.items.length === 0 && html`<${OtherSearches} filter=${filter} />`}
    ${filter.q && search.payloadsSearched === false && html`<p class="hint">Payloads are hidden from you, so they were not searched.</p>`}
    ${search.items.length > 0 && html`<${JobRows} jobs=${search.items} picked=${picked} toggle=${actions.length > 0 && toggle} />`}
    ${search.status === 'done' && html`<${Next} view="jobs" filter=${filter} page=${search} />`}`;
}

/** @param {{ route: { filter: Criteria }, data: Data }} props */
export const View = ({ route: { filter }, data }) => html`
  <h1>Jobs</h1>
  ${data.queue && html`<${QueueSummary} ...${data.queue} />`}
  <div key=${JSON.stringify(filter)}>
    <${JobFilter} filter=${filter} />
    ${data.exact && html`
      <p class="hint">This is the id of <${JobLink} id=${data.exact.id}>${data.exact.type}<//> <${State} state=${data.exact.state} holds=${data.exact.holds} /></p>`}
    <${Results} filter=${filter} data=${data} />
  </div>
  <${HowToAct} />`;
