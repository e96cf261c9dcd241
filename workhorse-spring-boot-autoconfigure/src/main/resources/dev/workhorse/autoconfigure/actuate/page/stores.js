// All job stores with their issues and totals, the worst first.

import { html } from './preact.js';
import { get } from './api.js';
import { errorLabel } from './error.js';
import { count, many } from './format.js';
import { situation } from './incidents.js';
import { Table, Time } from './parts.js';
import { withRetrying } from './retrying.js';
import { link } from './route.js';
import { store, storeQuery } from './store.js';
import { StoreSearch } from './store-search.js';
import { UrgencyLabel, byUrgency, urgencyOf } from './urgency.js';

/**
 * @typedef {import('./retrying.js').Counts} Counts
 * @typedef {{ name: string, jobs?: Counts, retrying?: { count: number }, problem?: string, slow?: boolean, total?: boolean,
 *   issues?: import('./incidents.js').Issue[], issueCount?: number, lastAnsweredAt?: string }} Row
 */

export const title = () => 'Stores';

export const load = () => get('stores');

/** @param {Row} row */
function Issues({ name, problem, slow, issues = [], issueCount = 0, lastAnsweredAt, total }) {
  if (problem) {
    return slow ? html`<span class="details">No answer yet</span>` : html`<span class="state failed">unavailable</span> ${problem}`;
  }
  if (issueCount === 0 && !lastAnsweredAt) {
    return !total && html`<span class="details">No issues</span>`;
  }
  return html`
    <ul class="store-issues">
      ${lastAnsweredAt && html`<li><${UrgencyLabel} urgency="attention" /> Slow to answer. This row is from <${Time} at=${lastAnsweredAt} />.</li>`}
      ${byUrgency(issues).map((issue) => html`
        <li>
          <${UrgencyLabel} urgency=${urgencyOf(issue)} />${' '}
          <a href=${storeQuery(name) + (issue.kind === 'stuck-workflows' ? link('workflows') : '')}>${issue.summary}</a>
          ${situation(issue) === 'queue-paused' && html` <span class="details">by ${issue.details.source === 'operator' ? 'an' : 'its'} ${issue.details.source}</span>`}
          ${issue.details?.errorType && html` <span class="details">${errorLabel(issue.details)}</span>`}
        </li>`)}
      ${issueCount > issues.length && html`<li><a href=${storeQuery(name)}>and ${issueCount - issues.length} more</a></li>`}
    </ul>`;
}

/** @type {{ name: string, kind?: string, cell: (row: Row) => unknown }[]} */
const columns = [
  { name: 'store', cell: ({ name, total }) => html`<strong>${total ? name : html`<a href=${storeQuery(name)}>${name}</a>`}</strong>` },
  { name: 'issues', kind: 'main', cell: Issues },
  ...['ready', 'running', 'retrying', 'scheduled', 'waiting', 'failed'].map((state) => ({
    name: state,
    kind: ['scheduled', 'waiting'].includes(state) ? 'number wide' : 'number',
    cell: (/** @type {Row} */ { jobs, retrying }) => (jobs ? count(withRetrying(jobs, retrying?.count)[state]) : '–'),
  })),
];

/** @param {Row[]} items */
function verdict(items) {
  const troubled = items.filter(({ problem, slow, issueCount }) => (problem && !slow) || issueCount).length;
  const late = items.filter(({ slow }) => slow).length;
  const caveat = late ? `; ${late} ${late === 1 ? 'is' : 'are'} slow to answer` : '';
  if (troubled) {
    return `${troubled} of ${many(items.length, 'store')} ${troubled === 1 ? 'needs' : 'need'} attention${caveat}`;
  }
  return items.length ? `No store ${late ? 'has reported an issue' : 'needs attention'}${caveat}` : 'Stores';
}

/** @param {{ data: { items: Row[], totals: Counts, retrying: { count: number }, worstFirst: string[] } }} properties */
export function View({ data: { items, totals, retrying, worstFirst } }) {
  const total = { name: `Total of ${many(items.filter(({ jobs }) => jobs).length, 'store')}`, jobs: totals, retrying, total: true };
  const ranked = [...items].sort((first, second) => worstFirst.indexOf(first.name) - worstFirst.indexOf(second.name));
  return html`
    <h1 aria-live="polite">${verdict(items)}</h1>
    ${items.length > 0 && html`<${StoreSearch} />`}
    <div class="stores">
      <${Table} label="Stores" columns=${columns} rows=${(items.length ? [total, ...ranked] : []).map((row) => ({ key: row.name, ...row }))}
        empty="The application has no stores yet." />
    </div>`;
}

/** Names the current store in the header, and leads back to the list. */
export const CurrentStore = () => store && html`<span><a href=${location.pathname}>Stores</a> / <strong>${store}</strong></span>`;
