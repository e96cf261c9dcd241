// Overrides the limits of a concurrency key, such as a customer, in one queue. Its plan stays as the application has set it.

import { html, useEffect, useState } from './preact.js';
import { get, post } from './api.js';
import { ConcurrencyKey } from './concurrency-key.js';
import { AuditFields, Failure, openDialog, submitted, takeFocus } from './dialog.js';
import { concurrencyText, limitText, raises, rateText } from './key-limit.js';
import { RemoveOverride } from './key-overrides.js';
import { MAX_CONCURRENCY, MAX_RATE, PeriodField } from './limits.js';
import { Table, Time } from './parts.js';
import { UntilField } from './pause-part.js';
import { mayAct } from './question.js';

/**
 * @typedef {import('./key-limit.js').Limit} Limit
 * @typedef {import('./key-limit.js').KeyLimits} KeyLimits
 * @typedef {{ id: string, queue: string, concurrencyKey: string }} Job
 * @typedef {{ outcome: string, warnings?: string[], limit: Limit, until?: string }} Result
 */

/** @type {{ name: string, cell: (row: Record<string, string | undefined>) => unknown }[]} */
const COLUMNS = [
  { name: 'limits of', cell: ({ source }) => source },
  { name: 'concurrency', cell: ({ concurrency }) => concurrency ?? '–' },
  { name: 'rate', cell: ({ rate }) => rate ?? '–' },
];

/** @param {KeyLimits} limits */
function LimitTable({ perKey, plan, override, ordered, page }) {
  const unset = page.queueIsKnown ? 'no limit' : 'unknown';
  const rows = [
    { source: 'Override', concurrency: concurrencyText(override?.limit), rate: rateText(override?.limit) },
    { source: 'Plan', concurrency: concurrencyText(plan), rate: rateText(plan) },
    { source: 'Queue', concurrency: ordered ? 'always 1, in order' : concurrencyText(perKey) ?? unset, rate: rateText(perKey) ?? unset },
  ];
  return html`<${Table} label="Limits of the key" columns=${COLUMNS} rows=${rows} />`;
}

/** @param {{ override: import('./key-overrides.js').KeyOverride, close: () => void }} props */
const CurrentOverride = ({ override, close }) => html`
  <div class="current-override">
    <p class="details">Overridden${override.until && html` until <${Time} at=${override.until} />`} by ${override.by}: ${override.reason}</p>
    <span onClick=${close}><${RemoveOverride} override=${override} /></span>
  </div>`;

/**
 * @param {HTMLFormElement} form
 * @returns {Limit}
 */
function limitIn(form) {
  const fields = new FormData(form);
  const rateLimit = Number(fields.get('rateLimit')) || undefined;
  return { concurrency: Number(fields.get('concurrency')) || undefined, rateLimit, ratePeriod: rateLimit ? String(fields.get('ratePeriod')) : undefined };
}

/** @param {{ limits: KeyLimits, first: Limit }} props */
const Fields = ({ limits: { perKey, plan, override, ordered }, first }) => html`
  ${!ordered && html`<label>Concurrency<input type="number" name="concurrency" min="1" max=${MAX_CONCURRENCY} defaultValue=${first.concurrency} /></label>`}
  <div class="limit-field">
    <label>Rate<input type="number" name="rateLimit" min="1" max=${MAX_RATE} defaultValue=${first.rateLimit} /></label>
    <${PeriodField} name="ratePeriod" label="Rate" period=${first.ratePeriod ?? plan?.ratePeriod ?? perKey.ratePeriod} />
  </div>
  <${UntilField} until=${override?.until} />`;

/** @param {{ job: Job, limits: KeyLimits, suggested?: number, onDone: (result: Result) => void, close: () => void }} props */
function OverrideForm({ job, limits, suggested, onDone, close }) {
  // An override replaces the previous one, so the form starts with that.
  const first = { ...limits.override?.limit, ...suggested && { concurrency: suggested } };
  const [entered, setEntered] = useState(first);
  const [{ busy, incomplete, error }, setState] = useState({});
  /** @param {{ currentTarget: HTMLFormElement }} event */
  const read = ({ currentTarget }) => setEntered(limitIn(currentTarget));

  /** @param {import('./dialog.js').Submit} event */
  function submit(event) {
    const { by, reason, until } = submitted(event);
    const limit = limitIn(event.target);
    if (!limit.concurrency && !limit.rateLimit) {
      setState({ incomplete: true });
    } else if (!busy) {
      setState({ busy: true });
      post(`key-limits/${job.queue}`, { action: 'override', keyOf: job.id, ...limit, until, by, reason })
        .then((answer) => onDone({ ...answer, limit, until }), (failure) => setState({ error: failure }));
    }
  }

  return html`
    <form onSubmit=${submit} onInput=${read} onChange=${read}>
      <p class="hint">In each column, the first limit applies. If the plan’s rate has another period, it applies too.
        ${' '}Only your application changes the plan.
        ${' '}An empty field overrides nothing. While a key has limits, all keys of its queue take turns.</p>
      <${Fields} limits=${limits} first=${first} />
      <div role="status">${raises(entered, limits).map((text) => html`<p class="warning">${text}</p>`)}</div>
      <${AuditFields} focus />
      ${incomplete && html`<p class="warning" role="alert">Enter ${limits.ordered ? 'a rate' : 'a concurrency, a rate or both'}.</p>`}
      <${Failure} error=${error} />
      <div class="buttons">
        <button type="button" onClick=${close}>Go back</button>
        <button class="primary">${busy ? 'Working…' : 'Apply'}</button>
      </div>
    </form>`;
}

/** @param {{ job: Job, result: Result, close: () => void }} props */
const Overridden = ({ job, result: { outcome, warnings = [], limit, until }, close }) => html`
  <h2 id="dialog-title">${outcome === 'overridden' ? 'The limits are overridden' : 'The key already had this override'}</h2>
  <div role="status">
    <p>In the queue <b>${job.queue}</b>, the key <${ConcurrencyKey} value=${job.concurrencyKey} /> has ${limitText(limit)} until${' '}
      ${until ? html`<${Time} at=${until} />` : 'you remove the override'}.</p>
    ${warnings.map((text) => html`<p class="warning">${text}</p>`)}
  </div>
  <p class="hint">Running jobs finish. Overrides are listed under Queues.</p>
  <div class="buttons"><button ref=${takeFocus} onClick=${close}>Close</button></div>`;

/** @param {{ job: Job, suggested?: number, close: () => void }} props */
function SlowDownDialog({ job, suggested, close }) {
  const [{ limits, error }, setLoaded] = useState({});
  const [result, setResult] = useState();
  useEffect(() => {
    get(`key-limits/${job.queue}`, { keyOf: job.id }).then((found) => setLoaded({ limits: found }), (failure) => setLoaded({ error: failure }));
  }, []);
  return html`
    <div class="slow-down">
      ${result ? html`<${Overridden} job=${job} result=${result} close=${close} />` : html`
        <h2 id="dialog-title">Override this key’s limits?</h2>
        <p class="bulk-scope">The key <${ConcurrencyKey} value=${job.concurrencyKey} /> in the queue <b>${job.queue}</b></p>
        ${limits ? html`
          <${LimitTable} ...${limits} />
          ${limits.override && html`<${CurrentOverride} override=${limits.override} close=${close} />`}
          <${OverrideForm} job=${job} limits=${limits} suggested=${suggested} onDone=${setResult} close=${close} />` : html`
          ${error ? html`<${Failure} error=${error} />` : html`<p class="hint" role="status">Reading its limits…</p>`}
          <div class="buttons"><button onClick=${close}>Go back</button></div>`}`}
    </div>`;
}

/**
 * Names the key by its job, so that it may be masked.
 * @param {{ job: Job, suggested?: number, label?: string }} props The dialog starts with the `suggested` concurrency.
 */
export const SlowDown = ({ job, suggested, label = 'Slow down…' }) => mayAct && html`
  <button onClick=${() => openDialog((close) => html`<${SlowDownDialog} job=${job} suggested=${suggested} close=${close} />`)}>${label}</button>`;
