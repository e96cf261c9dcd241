// Offers the queues that jobs can move to, and says which jobs stay where they are.

import { html, useEffect, useState } from './preact.js';
import { get } from './api.js';
import { takeFocus } from './dialog.js';
import { many } from './format.js';
import { link } from './route.js';

/** @typedef {import('./consequences.js').Consequence} Consequence */
/** @typedef {import('./culprit.js').Node} Node */

/** The value of the last option. No queue has a blank name. */
const ANOTHER = ' ';

/**
 * The queues in which each of the types has a live node.
 * @param {Node[]} nodes
 * @param {string[]} types
 */
function queuesServing(nodes, types) {
  const live = nodes.filter(({ alive }) => alive);
  /** @type {(queue: string, type: string) => boolean} */
  const serves = (queue, type) => live.some((node) => node.queues.includes(queue) && node.types.includes(type));
  return [...new Set(live.flatMap(({ queues }) => queues))].filter((queue) => types.every((type) => serves(queue, type))).sort();
}

/** @param {{ from?: string, types?: string[] }} props */
export function QueueChoice({ from, types = [] }) {
  const [queues, setQueues] = useState(undefined);
  const [chosen, setChosen] = useState('');
  useEffect(() => {
    get('nodes').then(({ items }) => setQueues(queuesServing(items, types).filter((queue) => queue !== from)), () => setQueues([]));
  }, []);
  if (!queues) {
    return html`<p class="hint" role="status">Looking for queues…</p>`;
  }
  const isTyped = queues.length === 0 || chosen === ANOTHER;
  return html`
    ${queues.length > 0 && html`
      <label>To queue
        <select ref=${takeFocus} name=${isTyped ? undefined : 'toQueue'} required value=${chosen}
            onChange=${(/** @type {{ target: HTMLSelectElement }} */ event) => setChosen(event.target.value)}>
          <option value="" disabled>Choose one that serves them</option>
          ${queues.map((/** @type {string} */ queue) => html`<option key=${queue} value=${queue}>${queue}</option>`)}
          <option value=${ANOTHER}>Another queue…</option>
        </select>
      </label>`}
    ${isTyped && html`
      <label>Name of the queue<input ref=${takeFocus} name="toQueue" required autocomplete="off" autocapitalize="off" /></label>
      <p class="hint">${queues.length === 0 && 'Found no other queue that serves these jobs. '}They wait in the queue until a node serves it.</p>`}`;
}

/** @type {Record<string, (queue: string) => string>} */
const REASONS = {
  'stays-running': () => 'Running, or about to start. Repeat the move for any that wait again.',
  'stays-paused': (queue) => `Paused by type or key, and would run in ${queue}. Pause that type or key in ${queue} too, then repeat the move.`,
  'stays-ordered': () => 'In an ordered queue, or a child that would enter one. A move would break the order of a key, or let a parent block its child.',
  'stays-unchanged': (queue) => `Already in ${queue}.`,
};

/** @param {Consequence} consequence */
export const stays = ({ kind }) => Object.hasOwn(REASONS, kind);

/** @param {{ items: Consequence[], toQueue: string, close: () => void }} props */
export const StayingJobs = ({ items, toQueue, close }) => items.map(({ kind, jobs, types, jobId }) => html`
  <p class="warning" key=${kind}>
    <strong>${many(jobs, 'job stays', 'jobs stay')}</strong> (<code>${types.join(', ')}</code>). ${REASONS[kind](toQueue)}${' '}
    ${kind !== 'stays-unchanged' && html`<a href=${link('job', jobId)} onClick=${close}>Open ${jobs > 1 ? 'the oldest' : 'it'}</a>`}
  </p>`);
