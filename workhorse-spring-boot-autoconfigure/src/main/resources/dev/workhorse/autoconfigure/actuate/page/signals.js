// The jobs that wait for a signal or an answer, and the signals that a job has received.
import { html } from './preact.js';
import { Answer } from './answer.js';
import { get } from './api.js';
import { many } from './format.js';
import { JobLink, Table, Tags, Time } from './parts.js';
import { HowToAct } from './question.js';
import { link } from './route.js';
import { MaskedHint, ValueList, isMasked, leaves } from './value-list.js';

/**
 * @typedef {{ jobId: string, type: string, step: string, signal: string, since: string, until?: string, tags: string[],
 *   payloadExcerpt?: unknown, questionId?: string, questionExcerpt?: unknown, question?: unknown }} Wait
 * @typedef {import('./value-list.js').Leaf} Leaf
 * @typedef {Wait & { about: Leaf[] }} Row
 * @typedef {{ filter: Record<string, string> }} Route
 */

const MAX_VALUES = 5;
const MAX_VALUE_LENGTH = 48;
const MAX_SIGNALS = '25';

/** @param {unknown} excerpt */
const shownValues = (excerpt) => (excerpt === undefined || isMasked(excerpt) ? [] : leaves(excerpt));

/**
 * Adds the values of each payload. Those that other jobs share come last, so that similar jobs can be told apart.
 * @param {Wait[]} waits
 */
function withValues(waits) {
  const rows = waits.map((wait) => ({ ...wait, key: wait.jobId, about: shownValues(wait.payloadExcerpt) }));
  const distinct = new Map();
  for (const { path, text } of rows.flatMap(({ about }) => about)) {
    distinct.set(path, (distinct.get(path) ?? new Set()).add(text));
  }
  rows.forEach(({ about }) => about.sort((one, other) => distinct.get(other.path).size - distinct.get(one.path).size));
  return rows;
}

/** @param {Leaf[]} values */
const firstValues = (values) => html`
  ${values.slice(0, MAX_VALUES).map(({ path, text }) => html`
    <span><span class="details">${path}</span> ${text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}…` : text}</span>`)}
  ${values.length > MAX_VALUES && html`<span class="details">and more</span>`}`;

/** @param {Row} row */
function about({ about: values, questionExcerpt, tags }) {
  const asked = shownValues(questionExcerpt);
  return html`
    ${asked.length > 0 && html`<div class="about"><b>Asks</b>${firstValues(asked)}</div>`}
    <div class="about">${asked.length > 0 && values.length > 0 && html`<b>Job</b>`}${firstValues(values)}<${Tags} tags=${tags} /></div>`;
}

/** @type {{ name: string, kind?: string, cell: (row: Row) => unknown }[]} */
const COLUMNS = [
  { name: 'job', cell: ({ jobId, type }) => html`<${JobLink} id=${jobId}>${type} <code>${jobId.slice(-12)}</code><//>` },
  { name: 'about', kind: 'main', cell: about },
  { name: 'signal or question', cell: ({ signal, step }) => html`${signal}${step !== signal && html` <span class="details">(${step})</span>`}` },
  { name: 'since', kind: 'wide', cell: ({ since }) => html`<${Time} at=${since} />` },
  { name: 'waits', cell: ({ until }) => html`until <${Time} at=${until} />` },
  { name: '', cell: (wait) => html`<${Answer} wait=${wait} />` },
];

export const title = () => 'Signals';

/** @param {Route} route */
export const load = ({ filter }) => get('signal-waits', filter);

/** @param {{ route: Route, data: { items: Wait[], next?: string } }} props */
export const View = ({ route, data: { items, next } }) => html`
  <h1>Waiting for a signal or an answer</h1>
  <${Table} label="Waiting jobs" columns=${COLUMNS} rows=${withValues(items)}
    empty=${next ? 'None on this page.' : 'No job is waiting for a signal or an answer.'} />
  <p class="pages">
    ${route.filter.after && html`<a href=${link('signals')}>Oldest</a>`}
    ${next && html`<a href=${link('signals', null, { after: next })}>Newer</a>`}
  </p>
  ${items.some(({ payloadExcerpt, questionExcerpt }) => isMasked(payloadExcerpt) || isMasked(questionExcerpt)) && html`<${MaskedHint} />`}
  ${items.length > 0 && html`<${HowToAct} />`}`;

/**
 * Whether a timeline's entry is for something that the job was sent.
 * @param {{ kind: string }} entry
 */
export const isSent = ({ kind }) => kind === 'signal' || kind === 'answer';

/**
 * Adds the signal or answer that a job waits for, and the latest ones that it was sent.
 * @param {{ id: string, state: string, finishedAt?: string, timeline: { kind: string }[] }} job
 */
export async function withSignalWait(job) {
  // A question stays open while its job is held, or was woken early.
  const mayAsk = !job.finishedAt && job.timeline.some(({ kind }) => kind === 'question');
  const [waits, sent] = await Promise.all([
    job.state === 'waiting' || mayAsk ? get(`signal-waits/${job.id}`) : null,
    job.timeline.some(isSent) ? get(`signals/${job.id}`, { size: MAX_SIGNALS }) : null,
  ]);
  return { ...job, signalWait: waits?.items[0], signals: sent?.items };
}

/**
 * A job that has succeeded never reads the signals that came after its last wait, although their senders were told that they were accepted.
 * @param {{ job: { state: string, erasure?: object, signals?: { signal: string, step?: string, discarded?: boolean }[] } }} props
 */
export function UnreadSignals({ job: { state, erasure, signals = [] } }) {
  const unread = signals.filter(({ step, discarded }) => !step && !discarded);
  // An erasure removes the steps that have read them.
  return state === 'succeeded' && !erasure && unread.length > 0 && html`
    <p class="warning unread">
      The job ended without reading ${many(unread.length, 'signal')}: <code>${[...new Set(unread.map(({ signal }) => signal))].join(', ')}</code>.
      ${' '}Check whether the sender still expects an effect.
    </p>`;
}

/** @param {{ wait?: Wait }} props */
export const SignalWait = ({ wait }) => wait && html`
  <ul class="concerns" aria-label=${wait.questionId ? 'Open question' : 'Awaited signal'}><li>
    <div>
      <p>Waiting for the ${wait.questionId ? 'answer to the question' : 'signal'} <code>${wait.signal}</code> until <${Time} at=${wait.until} />.</p>
      ${wait.question !== undefined && html`<${ValueList} label="Question" value=${wait.question} />`}
    </div>
    <div class="buttons"><${Answer} wait=${wait} /></div>
  </li></ul>`;
