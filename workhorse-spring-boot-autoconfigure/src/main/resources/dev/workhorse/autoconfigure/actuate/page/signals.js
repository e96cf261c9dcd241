// The jobs that wait for a signal, and the dialog that answers them.
import { html } from './preact.js';
import { get, post } from './api.js';
import { JobLink, Table, Time } from './parts.js';
import { Act, HowToAct } from './question.js';
import { link } from './route.js';

/** @typedef {{ jobId: string, type: string, step: string, signal: string, since: string, until?: string }} Wait */
/** @typedef {{ filter: Record<string, string> }} Route */

const LOOK_EVERY_MS = 250;
const MAX_LOOKS = 20;

/** @type {Record<string, string>} */
const OUTCOMES = {
  replayed: 'This answer had already been sent.',
  conflict: 'Not sent: somebody has already given a different answer.',
  'not-waiting': 'Not sent: the job is no longer waiting for this answer.',
  'already-finished': 'Not sent: the job has ended.',
  'too-many-signals': 'Not sent: the job has reached its limit of 1,000 signals.',
};

/** @param {{ target: HTMLInputElement }} event */
function requireJson({ target }) {
  try {
    JSON.parse(target.value);
    target.setCustomValidity('');
  } catch {
    target.setCustomValidity('Enter JSON, such as {"approved": true} or "text" in quotes.');
  }
}

/** @param {{ timeline: { kind: string, at: string, reason?: string }[] }} job */
const lastDiscard = ({ timeline }) => timeline.filter(({ kind }) => kind === 'signal-discarded').pop();

/**
 * Waits briefly for the job to read an answer, because only its handler knows the type.
 * @param {string} jobId
 * @param {string} step
 * @param {string | undefined} discardedBefore when the job last discarded an answer
 */
async function awaitReading(jobId, step, discardedBefore) {
  for (let looks = 0; looks < MAX_LOOKS; looks++) {
    const job = await get(`jobs/${jobId}`);
    const discard = lastDiscard(job);
    if (discard && discard.at !== discardedBefore) {
      return `Refused: ${discard.reason}. The job keeps waiting.`;
    }
    if (job.steps.some((/** @type {{ name: string, state: string }} */ each) => each.name === step && each.state === 'done')) {
      return 'The signal was sent.';
    }
    await new Promise((resolve) => setTimeout(resolve, LOOK_EVERY_MS));
  }
  return 'The signal was sent. The job has not read it yet; its timeline will show if it is refused.';
}

/** @param {{ wait: Wait }} props */
const Answer = ({ wait: { jobId, type, step, signal } }) => html`
  <${Act} label="Answer…" title=${`Send the signal ${signal}?`} confirm="Send the signal"
    text=${`The job ${type} continues with this payload. The first answer that it can read is final; until then, it keeps waiting.`}
    fields=${html`<label>Payload (JSON)<input name="payload" required autofocus autocomplete="off" onInput=${requireJson} /></label>`}
    run=${async (/** @type {Record<string, string>} */ form) => {
      const before = lastDiscard(await get(`jobs/${jobId}`));
      const { outcome } = await post(`jobs/${jobId}/signals`, { signal, step, ...form });
      return outcome === 'accepted' ? awaitReading(jobId, step, before?.at) : OUTCOMES[outcome];
    }} />`;

/** @type {{ name: string, kind?: string, cell: (wait: Wait) => unknown }[]} */
const COLUMNS = [
  { name: 'job', kind: 'main', cell: ({ jobId, type }) => html`<${JobLink} id=${jobId}>${type} <code>${jobId.slice(-12)}</code><//>` },
  { name: 'signal', cell: ({ signal }) => signal },
  { name: 'step', kind: 'wide', cell: ({ step }) => step },
  { name: 'since', kind: 'wide', cell: ({ since }) => html`<${Time} at=${since} />` },
  { name: 'waits', cell: ({ until }) => html`until <${Time} at=${until} />` },
  { name: '', cell: (wait) => html`<${Answer} wait=${wait} />` },
];

export const title = () => 'Signals';

/** @param {Route} route */
export const load = ({ filter }) => get('signal-waits', filter);

/** @param {{ route: Route, data: { items: Wait[], next?: string } }} props */
export const View = ({ route, data: { items, next } }) => html`
  <h1>Waiting for a signal</h1>
  <${Table} label="Waiting jobs" columns=${COLUMNS} rows=${items.map((wait) => ({ key: wait.jobId, ...wait }))}
    empty=${next ? 'None on this page.' : 'No job is waiting for a signal.'} />
  <p class="pages">
    ${route.filter.after && html`<a href=${link('signals')}>Oldest</a>`}
    ${next && html`<a href=${link('signals', null, { after: next })}>Newer</a>`}
  </p>
  ${items.length > 0 && html`<${HowToAct} />`}`;

/**
 * Adds the signal that a job waits for.
 * @param {{ id: string, state: string }} job
 */
export const withSignalWait = async (job) => (job.state === 'waiting'
  ? { ...job, signalWait: (await get(`signal-waits/${job.id}`)).items[0] } : job);

/** @param {{ wait?: Wait }} props */
export const SignalWait = ({ wait }) => wait && html`
  <ul class="concerns" aria-label="Awaited signal"><li>
    <div><p>Waiting for the signal <code>${wait.signal}</code> until <${Time} at=${wait.until} />.</p></div>
    <div class="buttons"><${Answer} wait=${wait} /></div>
  </li></ul>`;
