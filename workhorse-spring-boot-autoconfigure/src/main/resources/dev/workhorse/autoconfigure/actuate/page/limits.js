// The limits of a queue: as configured, as overridden, and who changed them.

import { html, useState } from './preact.js';
import { post } from './api.js';
import { AuditFields, Failure, openDialog, submitted } from './dialog.js';
import { number } from './format.js';
import { Table, Time } from './parts.js';
import { Act, mayAct } from './question.js';

/** @typedef {Record<string, number | string | undefined>} Values */
/** @typedef {{ key: string, label: string, period?: string }} Limit */
/** @typedef {{ at: string, by: string, reason: string, limits: Values }} Change */
/** @typedef {{ configured: Values, override: Values, effective: Values, ordered: boolean, changes: Change[] }} Tuning */

/** The bounds of the endpoint. */
export const MAX_CONCURRENCY = 10_000;
export const MAX_RATE = 1_000_000;

/** @type {Limit[]} */
const LIMITS = [
  { key: 'concurrency', label: 'Concurrency per node' },
  { key: 'totalConcurrency', label: 'Total concurrency' },
  { key: 'concurrencyPerKey', label: 'Concurrency per key' },
  { key: 'rateLimit', label: 'Total rate', period: 'ratePeriod' },
  { key: 'rateLimitPerKey', label: 'Rate per key', period: 'ratePeriodPerKey' },
];

/** @type {Record<string, string>} */
const PERIODS = { PT1S: 'second', PT1M: 'minute', PT1H: 'hour', PT24H: 'day' };

/** @param {string} period An ISO 8601 duration. */
export function periodName(period) {
  const days = Number(period.match(/^PT(\d+)H$/)?.[1]) / 24;
  return PERIODS[period] ?? (Number.isInteger(days) ? `${days} days` : period.slice(2).toLowerCase());
}

/**
 * @param {Limit} limit
 * @param {Values} values
 */
const describe = ({ key, period }, values) => values[key] && number(values[key]) + (period ? ` per ${periodName(String(values[period]))}` : '');

/** @param {Values} values */
const describeAll = (values) => LIMITS.filter(({ key }) => values[key]).map((limit) => `${limit.label} ${describe(limit, values)}`).join(', ');

/**
 * @param {Limit} limit
 * @param {Tuning} tuning
 */
const asConfigured = (limit, { configured }) => describe(limit, configured) ?? (configured.concurrency ? 'no limit' : 'unknown');

/** @param {{ name: string, label: string, period?: string }} props */
export const PeriodField = ({ name, label, period: current = 'PT1M' }) => html`
  <select name=${name} aria-label="${label}: period">
    ${[...new Set([...Object.keys(PERIODS), current])].map((period) => html`
      <option value=${period} selected=${period === current}>per ${periodName(period)}</option>`)}
  </select>`;

/** @param {{ limit: Limit, tuning: Tuning }} props */
const LimitField = ({ limit, tuning }) => html`
  <div class="limit-field">
    <label>${limit.label}
      <input type="number" min="1" max=${limit.period ? MAX_RATE : MAX_CONCURRENCY} name=${limit.key}
        placeholder=${asConfigured(limit, tuning)} defaultValue=${tuning.override[limit.key]} />
    </label>
    ${limit.period && html`<${PeriodField} name=${limit.period} label=${limit.label} period=${tuning.effective[limit.period]} />`}
  </div>`;

/** @param {{ queue: string, tuning: Tuning, close: () => void }} props */
function OverrideForm({ queue, tuning, close }) {
  const [error, setError] = useState(null);

  /** @param {import('./dialog.js').Submit} event */
  function submit(event) {
    const fields = submitted(event);
    for (const { key, period } of LIMITS) {
      if (period && !fields[key]) {
        delete fields[period];
      }
    }
    post(`limits/${queue}`, { action: 'override', ...fields }).then(close, setError);
  }

  const limits = LIMITS.filter(({ key }) => !(tuning.ordered && key === 'concurrencyPerKey'));
  return html`
    <form onSubmit=${submit}>
      <h2 id="dialog-title">Change the limits of ${queue}</h2>
      <p>Applies to all nodes until you reset it, even after a deployment. An empty field keeps the configured value.</p>
      ${limits.map((limit) => html`<${LimitField} limit=${limit} tuning=${tuning} />`)}
      <${AuditFields} />
      <${Failure} error=${error} />
      <div class="buttons">
        <button type="button" onClick=${close}>Go back</button>
        <button class="primary">Apply</button>
      </div>
    </form>`;
}

/** @param {{ queue: string, tuning: Tuning, label?: string, primary?: boolean }} props */
export function ChangeLimits({ queue, tuning, label = 'Change limits…', primary }) {
  const change = () => openDialog((close) => html`<${OverrideForm} queue=${queue} tuning=${tuning} close=${close} />`);
  return mayAct && html`<button class=${primary ? 'primary' : ''} onClick=${change}>${label}</button>`;
}

/**
 * Lists the limits in force. The slots already show the concurrency per node, so it appears only as an override.
 * @param {Tuning} tuning
 */
export function LimitSummary({ effective, override, ordered }) {
  const shown = LIMITS.filter(({ key }) => (key === 'concurrency' ? override : effective)[key] && !(ordered && key === 'concurrencyPerKey'));
  return html`
    ${ordered && html`<p>Each key in order</p>`}
    ${shown.map((limit) => html`<p>${limit.label} ${describe(limit, effective)}${override[limit.key] && html` <mark>override</mark>`}</p>`)}`;
}

/** @param {{ queue: string, tuning: Tuning }} props */
export function Limits({ queue, tuning }) {
  /** @type {{ name: string, cell: (limit: Limit) => unknown }[]} */
  const columns = [
    { name: 'limit', cell: ({ label }) => label },
    { name: 'configured', cell: (limit) => html`<${tuning.override[limit.key] ? 's' : 'span'}>${asConfigured(limit, tuning)}<//>` },
    { name: 'override', cell: (limit) => (tuning.override[limit.key] ? html`<mark>${describe(limit, tuning.override)}</mark>` : '–') },
  ];
  const reset = (/** @type {object} */ audit) => post(`limits/${queue}`, { action: 'reset', ...audit }).then(() => `${queue} uses its configured limits again.`);
  return html`
    <div class="columns">
      <section class="limits">
        <h2>Limits</h2>
        <${Table} label="Limits" columns=${columns} rows=${LIMITS} />
        ${tuning.ordered && html`<p class="hint">The jobs of each key run in order.</p>`}
        <div class="buttons">
          <${ChangeLimits} queue=${queue} tuning=${tuning} primary />
          ${Object.keys(tuning.override).length > 0 && html`
            <${Act} label="Reset…" title="Reset the limits of ${queue}?" text="All nodes return to their configuration." confirm="Reset" run=${reset} />`}
        </div>
      </section>
      <section>
        <h2>Recent changes</h2>
        ${tuning.changes.length === 0 ? html`<p class="empty">No changes yet.</p>` : html`
          <ol class="timeline">
            ${tuning.changes.map(({ at, by, reason, limits }) => html`
              <li>${describeAll(limits) || 'Reset'}<p class="details"><${Time} at=${at} /> by ${by}: ${reason}</p></li>`)}
          </ol>`}
      </section>
    </div>`;
}
