// A queue: its jobs by state, its limits, and how to pause, resume and empty it.

import { html } from './preact.js';
import { get, post } from './api.js';
import { BulkButton } from './bulk.js';
import { ErrorText } from './error.js';
import { count, many } from './format.js';
import { LatestOverrides, loadLatestOverrides } from './key-overrides.js';
import { Limits } from './limits.js';
import { JobLink, Time } from './parts.js';
import { PausePart } from './pause-key.js';
import { UntilField } from './pause-part.js';
import { PausedParts, loadPauses } from './pauses.js';
import { Act, HowToAct } from './question.js';
import { withRetrying } from './retrying.js';
import { link } from './route.js';

/**
 * @typedef {{ queue: string, source: string, pausedAt: string, by: string, reason: string, until?: string,
 *   nextProbeAt?: string, lastError?: LastError }} QueuePause
 * @typedef {import('./error.js').Failure & { jobId: string, type: string, deadLetter: boolean, at: string }} LastError
 * @typedef {{ queue: string, jobs: import('./retrying.js').Counts, nodes: string[], paused?: QueuePause }} Queue
 */

const STATES = ['running', 'ready', 'retrying', 'scheduled', 'waiting'];

/** @type {(queue: string, action: string, message: string) => (audit: object) => Promise<string>} */
const send = (queue, action, message) => (audit) => post(`queues/${queue}`, { action, ...audit })
  .then(({ outcome }) => (outcome === 'nothing-to-do' ? 'There was nothing to do.' : message));

/** @param {{ queue: string }} props */
export const Resume = ({ queue }) => html`
  <${Act} label="Resume…" title=${`Resume ${queue}?`} text="Its jobs start again." confirm="Resume" keeps="nothing"
    run=${send(queue, 'resume', `${queue} was resumed.`)} />`;

/** @param {{ queue: string }} props */
export function Pause({ queue }) {
  return html`
    <${Act} label="Pause…" title=${`Pause ${queue}?`} confirm="Pause" run=${send(queue, 'pause', `${queue} is paused.`)}
      text="Running jobs finish. No other job of this queue starts until you resume it, or the time below has come."
      fields=${html`<${UntilField} />`} />`;
}

/**
 * Describes the issue of a paused queue for the table of pauses.
 * @param {import('./incidents.js').Issue} issue
 * @returns {import('./pauses.js').Row}
 */
export const pauseRow = ({ queue, details, jobs, capped }) => ({
  ...details,
  key: queue,
  what: html`the queue <a href=${link('queue', queue)}>${queue}</a>`,
  waitingJobs: jobs,
  capped,
  button: html`<${Resume} queue=${queue} />`,
});

/** An operator can take over a pause that would end by itself. @param {Queue} queue */
export const Controls = ({ queue, paused }) => html`
  ${paused && html`<${Resume} queue=${queue} />`}
  ${(!paused || paused.until || paused.nextProbeAt) && html`<${Pause} queue=${queue} />`}`;

/**
 * Gives each queue of a list its pause in full, and its count of retrying jobs.
 * @param {{ items: Queue[], pauses: QueuePause[], retrying: Record<string, number> }} list
 */
export const withPauses = ({ items, pauses, retrying }) => items.map((item) => ({
  ...item,
  jobs: withRetrying(item.jobs, Object.hasOwn(retrying, item.queue) ? retrying[item.queue] : 0),
  paused: pauses.find(({ queue }) => queue === item.queue),
}));

/** @type {Record<string, (by: string) => string>} */
const SOURCES = { handler: (type) => `the handler of ${type}`, breaker: () => 'its breaker' };

/** Says who paused a queue and why, and how the pause ends. @param {QueuePause} pause */
export function PauseDetails({ source, by, reason, until, nextProbeAt }) {
  const probe = nextProbeAt && (Date.parse(nextProbeAt) > Date.now()
    ? html` The next job probes at <${Time} at=${nextProbeAt} />.` : ' The next job probes as soon as it can.');
  return html`by ${SOURCES[source]?.(by) ?? by}: ${reason}${probe || until ? '.' : ''}${probe || (until && html` It resumes at <${Time} at=${until} />.`)}`;
}

/** Quotes the last error in a paused queue. @param {{ error?: LastError }} props */
export const PauseCause = ({ error }) => error && html`
  <blockquote class="pause-cause">
    <p><${ErrorText} ...${error} /></p>
    <p class="details">Last error, in <${JobLink} id=${error.jobId}>a job of ${error.type}<//> at <${Time} at=${error.at} /></p>
  </blockquote>`;

/**
 * Leads to the jobs that have errors, or else to those that the pause holds back. The list is never empty.
 * @param {string | undefined} queue
 * @param {LastError} [error]
 * @param {number} [ready]
 */
export function pausedJobs(queue, error, ready) {
  /** @type {(label: string, filter: object) => unknown} */
  const button = (label, filter) => html`<a class="button" href=${link('jobs', null, { queue, ...filter })}>${label}</a>`;
  if (error) {
    return error.deadLetter ? button('View failed jobs', { state: 'failed' }) : button('View failing jobs', { retrying: 'true' });
  }
  return Boolean(ready) && button('View ready jobs', { state: 'ready' });
}

/** @param {Queue} queue */
export const PauseNote = ({ paused }) => paused && html` Paused since <${Time} at=${paused.pausedAt} /> <${PauseDetails} ...${paused} />`;

/** @param {Queue} queue */
export const QueueSummary = (queue) => html`
  <p class="lead">
    ${queue.queue}: ${count(queue.jobs.running)} running, ${count(queue.jobs.ready)} ready, ${many(queue.nodes.length, 'node')}.
    <${PauseNote} ...${queue} />
  </p>
  <div class="buttons">
    <${Controls} ...${queue} />
    <a class="button" href=${link('queue', queue.queue)}>Limits</a>
  </div>`;

/** @param {{ name: string }} route */
export const title = ({ name }) => `Queue ${name}`;

/** @param {{ name: string }} route */
export async function load({ name }) {
  const [queues, tuning, pauses, overrides] = await Promise.all([
    get('queues'), get(`limits/${name}`), loadPauses({ queue: name }), loadLatestOverrides(name)]);
  const listed = withPauses(queues).find(({ queue }) => queue === name);
  if (listed || !queues.capped) {
    return { queue: listed ?? { queue: name, jobs: {}, nodes: [] }, tuning, pauses, overrides };
  }
  const queue = await get(`queues/${name}`);
  return { queue: { ...queue, jobs: withRetrying(queue.jobs, queue.retrying) }, tuning, pauses, overrides };
}

/** @param {{ route: { name: string }, data: { queue: Queue, tuning: import('./limits.js').Tuning, pauses: unknown, overrides: unknown } }} props */
export const View = ({ route: { name }, data: { queue, tuning, pauses, overrides } }) => html`
  <h1>Queue ${name}</h1>
  <p class="lead">Served by ${many(queue.nodes.length, 'node')}.<${PauseNote} ...${queue} /></p>
  <${PauseCause} error=${queue.paused?.lastError} />
  <div class="buttons">
    <a class="button" href=${link('jobs', null, { queue: name })}>Show jobs</a>
    ${pausedJobs(name, queue.paused?.lastError)}
    <${Controls} ...${queue} />
    <${PausePart} queue=${name} />
    <${BulkButton} action="purge" filter=${{ queue: name }} />
  </div>
  <${HowToAct} />
  <div class="queue-counts">
    ${STATES.map((state) => html`<a href=${link('jobs', null, state === 'retrying' ? { queue: name, retrying: 'true' } : { queue: name, state })}><b>${count(queue.jobs[state])}</b> ${state === 'retrying' ? 'to retry later' : state}</a>`)}
  </div>
  <${PausedParts} pauses=${pauses} />
  <${LatestOverrides} overrides=${overrides} queue=${name} />
  <${Limits} queue=${name} tuning=${tuning} />`;
