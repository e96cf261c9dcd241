// The search box, the filters and the order of the job list. They become part of the address.

import { html, useEffect, useLayoutEffect, useRef, useState } from './preact.js';
import { get } from './api.js';
import { Criterion, changed, without } from './criteria.js';
import { check, edited } from './fields.js';
import { link } from './route.js';
import { Field, TimeField } from './parts.js';
import { refresh } from './refresh.js';
import { STATE_CRITERIA, selectedState } from './state-counts.js';
import { SuggestingField } from './suggest.js';

/** @typedef {import('./search.js').Criteria} Criteria */

const SUGGESTED = { type: 'Type', queue: 'Queue', tag: 'Tag' };

/** @param {string} address */
function go(address) {
  if (address === location.hash) {
    refresh();
  }
  location.hash = address;
}

/**
 * Shows each criterion, except the state that the counts show, as a link that removes it.
 * @param {{ filter: Criteria }} props
 */
function ActiveCriteria({ filter }) {
  const criteria = Object.entries(without(filter, 'after', 'oldestFirst', ...(selectedState(filter) ? STATE_CRITERIA : [])));
  const list = useRef(null);
  // The link is about to be removed, and the focus would be lost.
  const keepFocus = () => list.current.focus({ preventScroll: true });
  return html`
    <div class="job-criteria" role="group" aria-label="Active filters" tabindex="-1" ref=${list} onClick=${keepFocus}>
      ${criteria.map(([name, value]) => html`
        <a key=${name} class="criterion" href=${changed(filter, { [name]: undefined })} title="Remove this filter">
          <span>${['from', 'until'].includes(name) && 'accepted '}<${Criterion} name=${name} value=${value} /></span><span class="unseen">: remove</span>
        </a>`)}
      ${criteria.length > 0 && html`<a href=${link('jobs', null, { oldestFirst: filter.oldestFirst })}>Show all</a>`}
    </div>`;
}

/**
 * Offers the names of the known nodes. The field also accepts other names, because failures outlast their node.
 * @param {{ filter: Criteria }} props
 */
function NodeField({ filter }) {
  const [nodes, setNodes] = useState([]);
  useEffect(() => {
    get('nodes').then(({ items }) => setNodes(items), () => { /* The field works without them. */ });
  }, []);
  const names = new Set(nodes.map((/** @type {{ name: string }} */ { name }) => name));
  return html`
    <label>Node<input name="node" list="node-names" autocomplete="off" defaultValue=${filter.node} /></label>
    <datalist id="node-names">${[...names].map((name) => html`<option value=${name} />`)}</datalist>`;
}

/** @param {{ filter: Criteria }} props */
export const Order = ({ filter }) => html`
  <select class="job-order" aria-label="Order" title="By when the jobs were accepted" value=${filter.oldestFirst ?? ''}
    onChange=${(/** @type {{ target: HTMLSelectElement }} */ { target }) => go(changed(filter, { oldestFirst: target.value }))}>
    <option value="">Newest first</option>
    <option value="true">Oldest first</option>
  </select>`;

/** @param {{ filter: Criteria }} props */
export function JobFilter({ filter }) {
  const [more, setMore] = useState(false);
  const form = useRef(null);
  const toggle = useRef(null);
  const version = JSON.stringify(filter);
  useLayoutEffect(() => {
    for (const field of form.current.querySelectorAll('input:not([role])')) {
      field.value = field.defaultValue;
    }
  }, [version]);

  /** @param {Event} event */
  function submit(event) {
    event.preventDefault();
    go(changed(filter, edited(form.current, filter)));
    if (document.activeElement?.closest('.filter')) {
      toggle.current.focus();
    }
    setMore(false);
  }

  /**
   * Applies a suggestion, and drops the text that the user typed to find it.
   * @type {(field: string) => (choice: import('./suggest.js').Choice, wasTyped: boolean) => void}
   */
  const choose = (field) => ({ kind, value }, wasTyped) => check(form.current) && go(
    changed(filter, { ...edited(form.current, filter), ...(wasTyped && { [field]: undefined }), [kind]: value }));

  return html`
    <form class="job-filter" role="search" ref=${form} onSubmit=${submit}>
      <div class="search-box">
        <${SuggestingField} name="q" label="Search" placeholder="Type, queue, tag, id, key, payload value or error" kinds=${Object.keys(SUGGESTED)}
          value=${filter.q} version=${version} choose=${choose('q')} />
        <button class="primary">Search</button>
        <button type="button" ref=${toggle} aria-expanded=${more} onClick=${() => setMore(!more)}>Filters</button>
      </div>
      ${more && html`
        <div class="filter">
          ${Object.entries(SUGGESTED).map(([name, label]) => html`
            <${SuggestingField} name=${name} label=${label} kinds=${[name]} value=${filter[name]} version=${version} choose=${choose(name)} />`)}
          <${Field} name="concurrencyKey" label="Concurrency key" filter=${filter} />
          <${Field} name="errorType" label="Error" filter=${filter} />
          <${NodeField} filter=${filter} />
          <${Field} name="recurringJob" label="Recurring job" filter=${filter} />
          <${Field} name="parent" label="Parent id" filter=${filter} />
          <${Field} name="group" label="Group id" filter=${filter} />
          <${Field} name="workflow" label="Workflow of job id" filter=${filter} />
          <${TimeField} name="from" label="Accepted from" filter=${filter} />
          <${TimeField} name="until" label="Accepted until" filter=${filter} />
          <button>Apply</button>
        </div>`}
    </form>
    <${ActiveCriteria} filter=${filter} />`;
}
