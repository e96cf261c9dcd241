// All job stores with their totals, those with a problem first.

import { html } from './preact.js';
import { get } from './api.js';
import { count, many } from './format.js';
import { Table } from './parts.js';
import { store, storeQuery } from './store.js';

/** @typedef {Record<string, { count: number, capped: boolean }>} Counts */
/** @typedef {{ name: string, jobs?: Counts, problem?: string, total?: boolean }} Row */

export const title = () => 'Stores';

export const load = () => get('stores');

/** @param {Row} row */
const name = (row) => (row.total ? html`<strong>${row.name}</strong>` : html`
  <a href=${storeQuery(row.name)}>${row.name}</a>${row.problem && html` <span class="state failed">unavailable</span> ${row.problem}`}`);

const columns = [
  { name: 'store', kind: 'main', cell: name },
  ...['ready', 'running', 'scheduled', 'waiting', 'failed'].map((state) => (
    { name: state, kind: 'number', cell: (/** @type {Row} */ { jobs }) => (jobs ? count(jobs[state]) : '–') })),
];

/** @param {{ data: { items: Row[], totals: Counts } }} properties */
export function View({ data: { items, totals } }) {
  const counted = items.filter(({ jobs }) => jobs);
  const total = { name: `Total of ${many(counted.length, 'store')}`, jobs: totals, total: true };
  const rows = items.length ? [total, ...items.filter(({ jobs }) => !jobs), ...counted] : [];
  return html`
    <h1>Stores</h1>
    <${Table} label="Stores" columns=${columns} rows=${rows.map((row) => ({ key: row.name, ...row }))}
      empty="The application has no stores yet." />`;
}

/** Names the current store in the header, and leads back to the list. */
export const CurrentStore = () => store && html`<span><a href=${location.pathname}>Stores</a> / <strong>${store}</strong></span>`;
