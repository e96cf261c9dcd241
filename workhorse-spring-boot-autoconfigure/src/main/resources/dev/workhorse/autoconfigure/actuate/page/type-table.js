// The figures of a period by job type. Each count leads to its jobs.

import { html, useState } from './preact.js';
import { CountedErrors } from './error.js';
import { duration, number } from './format.js';
import { PauseType } from './pause-part.js';
import { mayAct } from './question.js';
import { link } from './route.js';

/**
 * @typedef {import('./history.js').Figures & { type: string }} Row
 * @typedef {{ name: string, kind?: string, value: (row: Row) => number | undefined, format: (value: number) => string,
 *   jobs?: Record<string, string> }} Column `jobs` narrows the jobs of the type and the period.
 */

const FIRST_ROWS = 10;

/** Percentiles are exact to 10%, so a third digit would mislead. */
export function estimate(/** @type {number} */ milliseconds) {
  return milliseconds < 1 ? '<1 ms' : duration(milliseconds < 1000 ? Number(milliseconds.toPrecision(2)) : milliseconds);
}

/** Lets a long name break after a dot. */
const breakable = (/** @type {string} */ type) => type.split(/(?<=\.)/).map((part) => html`${part}<wbr />`);

const twoDigits = new Intl.NumberFormat('en', { maximumSignificantDigits: 2 });
const rate = (/** @type {number} */ value) => (value < 10 ? twoDigits.format(value) : number(Math.round(value)));

/**
 * @param {import('./history.js').Report} report
 * @returns {Column[]}
 */
function columnsOf({ from, until, stepSeconds }) {
  const steps = Math.max(1, (Math.min(Date.now(), Date.parse(until)) - Date.parse(from)) / 1000 / stepSeconds);
  /** @type {(name: string, count: import('./history.js').Count, kind: string, jobs?: Record<string, string>) => Column} */
  const counted = (name, count, kind, jobs) => ({ name, kind, jobs, value: (row) => row[count] || undefined, format: number });
  /** @type {(name: string, time: 'waitedMs' | 'ranMs') => Column[]} */
  const timed = (name, time) => [
    { name: `${name} p50`, kind: 'wide', value: (row) => row[time]?.p50, format: estimate },
    { name: `${name} p95`, value: (row) => row[time]?.p95, format: estimate }];
  return [
    counted('accepted', 'accepted', ''),
    counted('succeeded', 'succeeded', '', { state: 'succeeded', finished: 'true' }),
    { name: stepSeconds > 60 ? 'per hour' : 'per minute', kind: 'wide', value: (row) => row.succeeded / steps || undefined, format: rate },
    counted('failed', 'failed', 'bad', { state: 'failed', finished: 'true' }),
    counted('failed attempts', 'failedAttempts', 'bad', { everFailed: 'true' }),
    counted('postponed', 'postponements', 'warn', { everPostponed: 'true' }),
    ...timed('waited', 'waitedMs'),
    ...timed('ran', 'ranMs'),
  ];
}

const troubles = (/** @type {Row} */ row) => row.failed + row.failedAttempts + row.postponements;

/** @type {(one: Row, other: Row) => number} */
const worstFirst = (one, other) => Math.sign(other.failed) - Math.sign(one.failed) || troubles(other) - troubles(one)
  || other.succeeded - one.succeeded;

/** @param {{ row: Row, column: Column, jobsOf: (row: Row, criteria?: Record<string, string>) => string }} props */
function Cell({ row, column: { name, kind = '', value, format, jobs }, jobsOf }) {
  const shown = value(row);
  if (shown == null) {
    return html`<td class="number none ${kind === 'wide' ? kind : ''}">–</td>`;
  }
  return html`
    <td class="number ${kind}" data-name=${name}>
      ${jobs ? html`<a href=${jobsOf(row, jobs)} aria-label="${format(shown)} ${name}, ${row.type}">${format(shown)}</a>` : format(shown)}
    </td>`;
}

/** @param {{ report: import('./history.js').Report }} props */
export function TypeTable({ report }) {
  const [sortedBy, setSortedBy] = useState(null);
  const [showsAll, setShowsAll] = useState(false);
  const columns = columnsOf(report);
  const sorted = columns[sortedBy ?? -1];
  const rows = Object.entries(report.byType).map(([type, figures]) => ({ type, ...figures }))
    .sort((one, other) => (sorted ? (sorted.value(other) ?? -1) - (sorted.value(one) ?? -1) : worstFirst(one, other)));
  const activeUntil = Date.parse(report.until) > Date.now() ? undefined : report.until;
  /** @type {(row: Row, criteria?: Record<string, string>) => string} */
  const jobsOf = ({ type }, criteria) => link('jobs', null, { type, activeFrom: report.from, activeUntil, ...criteria });
  return rows.length > 0 && html`
    <div class="table types" role="region" aria-label="By job type" tabindex="0">
      <table>
        <thead><tr>
          <th scope="col">job type</th>
          ${columns.map((column, index) => html`
            <th scope="col" class="number ${column.kind === 'wide' ? 'wide' : ''}" aria-sort=${column === sorted ? 'descending' : undefined}>
              <button onClick=${() => setSortedBy(column === sorted ? null : index)}>${column.name}</button>
            </th>`)}
          ${mayAct && html`<th scope="col"><span class="unseen">actions</span></th>`}
        </tr></thead>
        <tbody>
          ${(showsAll ? rows : rows.slice(0, FIRST_ROWS)).map((row) => html`
            <tr key=${row.type}>
              <td class="main"><a href=${jobsOf(row)}>${breakable(row.type)}</a><${CountedErrors} ...${row} /></td>
              ${columns.map((column) => html`<${Cell} row=${row} column=${column} jobsOf=${jobsOf} />`)}
              ${mayAct && html`<td class="buttons"><${PauseType} type=${row.type} /></td>`}
            </tr>`)}
        </tbody>
      </table>
    </div>
    <p class="hint below-types">
      ${rows.length > FIRST_ROWS && html`
        <button onClick=${() => setShowsAll(!showsAll)}>${showsAll ? `Show the first ${FIRST_ROWS}` : `Show all ${number(rows.length)} types`}</button>`}
      ${report.capped && html`<span>There are too many types to list them all. The charts include the others.</span>`}
      ${report.stepSeconds > 60 && html`<span>The figures and errors include jobs that retention has removed since, so a link may find fewer.</span>`}
    </p>`;
}
