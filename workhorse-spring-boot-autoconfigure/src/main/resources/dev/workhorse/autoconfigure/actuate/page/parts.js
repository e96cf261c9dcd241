// Small things that several views show.

import { html } from './preact.js';
import { edited } from './fields.js';
import { fieldMinute, fullTime, time } from './format.js';
import { jobAddress, link } from './route.js';

export const Time = ({ at }) => (at ? html`<time datetime=${at} title=${fullTime(at)}>${time(at)}</time>` : '–');

/**
 * A scheduled job reads "retrying" if one of its holds is a retry or a postponement. A held job reads "held".
 * @param {{ state: string, holds?: { kind: string }[] }} props
 */
export function State({ state, holds }) {
  const shown = state === 'scheduled' && holds?.some(({ kind }) => kind === 'retry' || kind === 'postponed') ? 'retrying' : state;
  const isHeld = holds?.some(({ kind }) => kind === 'held');
  return html`<span class="state ${isHeld ? 'retrying' : shown}">${isHeld ? 'held' : shown}</span>`;
}

/** A plain click opens the job without reloading the page. */
const openJob = (id) => (event) => {
  if (!(event.ctrlKey || event.metaKey || event.shiftKey)) {
    event.preventDefault();
    location.hash = link('job', id);
  }
};

export const JobLink = ({ id, children }) => html`
  <a href=${jobAddress(id)} onClick=${openJob(id)}>${children ?? html`<code>${id.slice(-12)}</code>`}</a>`;

export const Tags = ({ tags }) => tags.map((tag) => html` <a class="tag" href=${link('jobs', null, { tag })}>${tag}</a>`);

/** A table with named columns; those with a class "wide" are left out on small screens. */
export const Table = ({ label, columns, rows, empty }) => (rows.length ? html`
  <div class="table" role="region" aria-label=${label} tabindex="0">
    <table>
      <thead><tr>${columns.map((column) => html`
        <th class=${column.kind} scope="col">${column.name || html`<span class="unseen">${column.kind === 'pick' ? 'select' : 'actions'}</span>`}</th>`)}</tr></thead>
      <tbody>
        ${rows.map((row) => html`
          <tr key=${row.key}>${columns.map((column) => html`<td class=${column.kind} data-name=${column.name}>${column.cell(row)}</td>`)}</tr>`)}
      </tbody>
    </table>
  </div>` : html`<p class="empty">${empty}</p>`);

/** Fields that become part of the address. They have defaults, not values, so that an update leaves what is typed. */
export function Filter({ view, filter, children }) {
  function apply(event) {
    event.preventDefault();
    const fields = [...event.target.elements].filter(({ name }) => name);
    const applied = Object.fromEntries(fields.map(({ name }) => [name, filter[name]]));
    location.hash = link(view, null, { ...applied, ...edited(event.target, filter) });
  }
  return html`
    <form class="filter" role="search" onSubmit=${apply} key=${JSON.stringify(filter)}>
      ${children}<button>Filter</button>
      ${Object.keys(filter).length > 0 && html`<a href=${link(view)}>Show all</a>`}
    </form>`;
}

/**
 * The text for an empty list. With a filter, it must not claim that there is nothing at all.
 * @type {(filter: object | undefined, text: string) => string}
 */
export const unlessFiltered = (filter, text) => (Object.keys(filter ?? {}).some((name) => name !== 'after') ? 'Nothing matches this filter.' : text);

export const Field = ({ name, label, filter }) => html`<label>${label}<input name=${name} defaultValue=${filter[name]} /></label>`;

export const TimeField = ({ name, label, filter }) => html`
  <label>${label}<input type="datetime-local" name=${name} defaultValue=${fieldMinute(filter[name] ?? NaN)} /></label>`;

const MINUTE = 60_000;

/** A time field takes whole minutes, and rounding down could give a time that has passed. @param {number} at */
export const roundedUp = (at) => fieldMinute(Math.ceil(at / MINUTE) * MINUTE);

/** @param {{ name: string, label: string, at?: number, required?: boolean }} props */
export const FutureTime = ({ name, label, at, required }) => html`
  <label>${label}<input type="datetime-local" name=${name} min=${roundedUp(Date.now() + 1)} required=${required} defaultValue=${at && roundedUp(at)} /></label>`;

export const Next = ({ view, filter, page, first = 'Latest', next = 'Older' }) => html`
  <p class="pages">
    ${filter.after && html`<a href=${link(view, null, { ...filter, after: null })}>${first}</a>`}
    ${page.next && html`<a href=${link(view, null, { ...filter, after: page.next })}>${next}</a>`}
  </p>`;
