// A queue: its jobs by state, its limits, and how to pause, resume and empty it.

import { html } from './preact.js';
import { get, post } from './api.js';
import { BulkButton } from './bulk.js';
import { count, many } from './format.js';
import { Limits } from './limits.js';
import { Time } from './parts.js';
import { Act, HowToAct } from './question.js';
import { link } from './route.js';

/**
 * @typedef {{ queue: string, jobs: Record<string, object>, nodes: string[],
 *   paused?: { pausedAt: string, by: string, reason: string } }} Queue
 */

const STATES = ['running', 'ready', 'scheduled', 'waiting'];

/** @type {(queue: string, action: string, message: string) => (audit: object) => Promise<string>} */
const send = (queue, action, message) => (audit) => post(`queues/${queue}`, { action, ...audit }).then(() => message);

/** @param {{ queue: string }} props */
export const Resume = ({ queue }) => html`
  <${Act} label="Resume…" title=${`Resume ${queue}?`} text="Its jobs start again." confirm="Resume"
    run=${send(queue, 'resume', `${queue} was resumed.`)} />`;

/** @param {{ queue: string }} props */
const Pause = ({ queue }) => html`
  <${Act} label="Pause…" title=${`Pause ${queue}?`} text="Running jobs finish. No other job of this queue starts until you resume it."
    confirm="Pause" run=${send(queue, 'pause', `${queue} is paused.`)} />`;

/** @param {Queue} queue */
const PauseNote = ({ paused }) => paused && html` Paused since <${Time} at=${paused.pausedAt} /> by ${paused.by}: ${paused.reason}`;

/** @param {Queue} queue */
export const QueueSummary = (queue) => html`
  <p class="lead">
    ${queue.queue}: ${count(queue.jobs.running)} running, ${count(queue.jobs.ready)} ready, ${many(queue.nodes.length, 'node')}.
    <${PauseNote} ...${queue} />
  </p>
  <div class="buttons">
    <${queue.paused ? Resume : Pause} queue=${queue.queue} />
    <a class="button" href=${link('queue', queue.queue)}>Limits</a>
  </div>`;

/** @param {{ name: string }} route */
export const title = ({ name }) => `Queue ${name}`;

/** @param {{ name: string }} route */
export async function load({ name }) {
  // A name with a slash cannot be part of a path.
  const inPath = !name.includes('/');
  const [{ items, capped }, tuning] = await Promise.all([get('queues'), inPath ? get(`limits/${name}`) : null]);
  const listed = items.find((/** @type {Queue} */ { queue }) => queue === name);
  return { queue: listed ?? (capped && inPath ? await get(`queues/${name}`) : { queue: name, jobs: {}, nodes: [] }), tuning };
}

/** @param {{ route: { name: string }, data: { queue: Queue, tuning: import('./limits.js').Tuning } }} props */
export const View = ({ route: { name }, data: { queue, tuning } }) => html`
  <h1>Queue ${name}</h1>
  <p class="lead">Served by ${many(queue.nodes.length, 'node')}.<${PauseNote} ...${queue} /></p>
  <div class="buttons">
    <a class="button" href=${link('jobs', null, { queue: name })}>Show jobs</a>
    <${queue.paused ? Resume : Pause} queue=${name} />
    <${BulkButton} action="purge" filter=${{ queue: name }} />
  </div>
  <${HowToAct} />
  <div class="queue-counts">
    ${STATES.map((state) => html`<a href=${link('jobs', null, { queue: name, state })}><b>${count(queue.jobs[state])}</b> ${state}</a>`)}
  </div>
  ${tuning && html`<${Limits} queue=${name} tuning=${tuning} />`}`;
