// The search box and the filters of the job list. They become part of the address.

import { html } from './preact.js';
import { link } from './route.js';
import { Field, TimeField } from './parts.js';
import { refresh } from './refresh.js';

const STATES = ['scheduled', 'ready', 'running', 'waiting', 'retrying', 'succeeded', 'failed', 'cancelled'];
const MORE = ['tag', 'errorType', 'parent', 'group', 'workflow', 'from', 'until'];

/** @param {Event & { target: HTMLFormElement }} event */
function apply(event) {
  event.preventDefault();
  const fields = /** @type {HTMLInputElement[]} */ ([...event.target.querySelectorAll('[name]')]);
  const values = Object.fromEntries(fields.map(({ name, type, value }) => (
    [name, type === 'datetime-local' && value ? new Date(value).toISOString() : value.trim()])));
  const address = link('jobs', null, values.state === 'retrying' ? { ...values, state: null, retrying: 'true' } : values);
  if (address === location.hash) {
    refresh();
  }
  location.hash = address;
}

/** @param {Event & { target: HTMLSelectElement }} event */
const submit = (event) => event.target.form?.requestSubmit();

/** @param {{ filter: import('./search.js').Criteria }} props */
export const JobFilter = ({ filter }) => html`
  <form class="job-filter" role="search" onSubmit=${apply}>
    <div class="filter">
      <label class="search-box">Search
        <input type="search" name="q" placeholder="Id, tag, key or payload value" autocomplete="off" defaultValue=${filter.q} />
      </label>
      <label>State
        <select name="state" onChange=${submit}>
          <option value="">any</option>
          ${STATES.map((state) => html`
            <option value=${state} selected=${state === (filter.retrying ? 'retrying' : filter.state)}>${state}</option>`)}
        </select>
      </label>
      <${Field} name="type" label="Type" filter=${filter} />
      <${Field} name="queue" label="Queue" filter=${filter} />
      <button class="primary">Search</button>
      ${Object.keys(filter).length > 0 && html`<a href=${link('jobs')}>Show all</a>`}
    </div>
    <details open=${MORE.some((name) => filter[name])}>
      <summary>More filters</summary>
      <div class="filter">
        <${Field} name="tag" label="Tag" filter=${filter} />
        <${Field} name="errorType" label="Error" filter=${filter} />
        <${Field} name="parent" label="Parent id" filter=${filter} />
        <${Field} name="group" label="Group id" filter=${filter} />
        <${Field} name="workflow" label="Workflow of job id" filter=${filter} />
        <${TimeField} name="from" label="Accepted from" filter=${filter} />
        <${TimeField} name="until" label="Accepted until" filter=${filter} />
      </div>
    </details>
  </form>`;
