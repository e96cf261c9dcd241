// Shows how an hour, a day or a week went: over time, and by job type.

import { html } from './preact.js';
import { get } from './api.js';
import { Chart } from './chart.js';
import { duration, many, number } from './format.js';
import { day, isDay, periodName } from './period.js';
import { link } from './route.js';
import { TypeTable, estimate } from './type-table.js';

/**
 * @typedef {{ p50: number, p95: number }} Percentiles
 * @typedef {'accepted' | 'repeated' | 'succeeded' | 'failed' | 'failedAttempts' | 'postponements'} Count
 * @typedef {Record<Count, number> & import('./error.js').ErrorCounts & { waitedMs?: Percentiles, ranMs?: Percentiles }} Figures
 * @typedef {import('./period.js').Period & { total: Figures, overTime: Figures[], byType: Record<string, Figures>,
 *   capped: boolean }} Report
 * @typedef {{ last?: string, from?: string, until?: string }} Filter
 */

const RECENT = [
  { last: undefined, label: 'Hour', name: 'The last hour' },
  { last: '1d', label: 'Day', name: 'The last 24 hours' },
  { last: '7d', label: 'Week', name: 'The last 7 days' },
];

const DAYS_KEPT = 8;

const [SECOND, MINUTE, HOUR, DAY] = [1000, 60_000, 3_600_000, 86_400_000];

/** Half of each value is also a round time. */
const ROUND_TIMES = [
  10, 20, 50, 100, 200, 500, ...[1, 2, 4, 10, 20, 40].flatMap((times) => [times * SECOND, times * MINUTE]),
  ...[1, 2, 4, 8, 12].map((hours) => hours * HOUR), DAY].sort((one, other) => one - other);

const compact = new Intl.NumberFormat('en', { notation: 'compact' });

/** @type {import('./chart.js').Scale} */
const COUNTS = {
  counts: true,
  format: number,
  short: (value) => compact.format(value),
  top(highest) {
    const unit = 10 ** Math.floor(Math.log10(Math.max(1, highest)));
    return 2 * unit * Math.max(1, Math.ceil(highest / unit / 2));
  },
};

/** @type {import('./chart.js').Scale} */
const TIMES = {
  counts: false,
  format: estimate,
  short: duration,
  top: (highest) => ROUND_TIMES.find((time) => time >= highest) ?? 2 * DAY * Math.ceil(highest / DAY / 2),
};

/**
 * @param {Filter} filter
 * @returns {Promise<Report | { refusal: string }>} A wrong period in the address must not hide the issues.
 */
export const loadHistory = ({ last, from, until }) => get('history', { last, from, until })
  .catch((error) => (error.status === 400 ? { refusal: error.message } : Promise.reject(error)));

/** @param {{ report: Report }} props */
function Charts({ report }) {
  const { overTime, total } = report;
  const per = report.stepSeconds > 60 ? 'per hour' : 'per minute';
  const lastIsPartial = Date.parse(report.until) > Date.now();
  /** @type {(count: Count, name: string, one?: string) => import('./chart.js').Series} */
  const bars = (count, name, one = name) => (
    { name, kind: count, shape: 'bars', values: overTime.map((step) => step[count]), total: many(total[count], one, name) });
  const line = (/** @type {Count} */ count) => ({ ...bars(count, count), shape: 'line', lastIsPartial });
  const waits = (/** @type {'p50' | 'p95'} */ name) => ({
    name,
    kind: name,
    shape: 'line',
    values: overTime.map(({ waitedMs }) => waitedMs?.[name] ?? null),
    total: `${name} ${estimate(total.waitedMs?.[name] ?? 0)}`,
  });
  const failures = [
    bars('failedAttempts', 'failed attempts', 'failed attempt'),
    bars('failed', 'failed jobs', 'failed job'),
    { ...bars('postponements', 'postponements', 'postponement'), base: overTime.map((step) => Math.max(step.failedAttempts, step.failed)) }];
  return html`
    <div class="charts">
      <${Chart} title="Jobs ${per}" period=${report} scale=${COUNTS} empty="No jobs" focusable
        series=${[bars('succeeded', 'succeeded'), line('accepted'), line('repeated')]} />
      <${Chart} title="Failures ${per}" period=${report} scale=${COUNTS} empty="No failures" series=${failures} />
      <${Chart} title="Wait from due to started" period=${report} scale=${TIMES} empty="No job started" series=${[waits('p95'), waits('p50')]} />
    </div>`;
}

/** @param {{ from: string }} props */
function OtherDays({ from }) {
  const [before, after] = [day(from, -1), day(from, 1)];
  return html`
    ${before.until > Date.now() - DAYS_KEPT * DAY && html`<a href=${before.href} aria-label=${before.name}>‹ ${before.label}</a>`}
    ${after.from < Date.now() && html`<a href=${after.href} aria-label=${after.name}>${after.label} ›</a>`}`;
}

/** @param {{ report: Report }} props */
const Details = ({ report }) => (report.overTime.length > 0
  ? html`<${Charts} report=${report} /><${TypeTable} report=${report} />`
  : html`<p class="empty">There are figures only for the last ${DAYS_KEPT} days.</p>`);

/** @param {{ filter: Filter, report: Report | { refusal: string } }} props */
export function History({ filter: { last, from, until }, report }) {
  const chosen = from && until ? { from, until } : undefined;
  const recent = from || until ? undefined : RECENT.find((choice) => choice.last === last);
  return html`
    <section class="history">
      <div class="period">
        <h2 aria-live="polite">${'refusal' in report ? 'Choose a period' : recent?.name ?? periodName(chosen ?? report)}</h2>
        ${chosen && isDay(chosen) && html`<${OtherDays} from=${chosen.from} />`}
        ${last === '7d' && html`<span class="details">Choose a day in a chart to see it alone.</span>`}
        <nav aria-label="Period">
          ${RECENT.map((choice) => html`
            <a href=${link('overview', null, { last: choice.last })} aria-current=${choice === recent ? 'true' : undefined}>${choice.label}</a>`)}
        </nav>
      </div>
      ${'refusal' in report ? html`<p class="hint" role="alert">${report.refusal}</p>` : html`<${Details} report=${report} />`}
    </section>`;
}
