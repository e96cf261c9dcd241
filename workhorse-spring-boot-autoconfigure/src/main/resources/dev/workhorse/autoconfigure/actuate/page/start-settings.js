// Shows where and how a job will run before an operator starts it: the choices for a new job, and what a copy keeps.

import { html, useState } from './preact.js';

/**
 * @typedef {{ name: string, served: boolean, paused: boolean, ordered: boolean }} Queue
 * @typedef {{ concurrencyKey?: string, tags: string[], context: string[], priority: number, maxAttempts?: number,
 *   retryPolicy?: string, executionTimeout?: string }} Kept
 * @typedef {{ target: HTMLInputElement }} Input
 */

/** @param {{ queue?: Queue, hasKey: boolean }} props */
function QueueNotes({ queue, hasKey }) {
  const notes = queue && [
    queue.paused && 'The queue is paused, so the job will wait.',
    !queue.served && 'No running worker takes this type from the queue.',
    queue.ordered && (hasKey ? 'The queue is ordered, so the job runs last, after the others of its concurrency key.'
      : 'The queue is ordered, but a job without a concurrency key runs out of order.'),
  ].filter(Boolean).join(' ');
  return html`<div aria-live="polite">${notes && html`<p class="warning">${notes}</p>`}</div>`;
}

/** @param {{ preset?: string, queues: Queue[], keyInPayload?: boolean }} props */
export function NewJobSettings({ preset, queues, keyInPayload }) {
  const [chosen, choose] = useState(preset ?? '');
  const [key, setKey] = useState('');
  return html`
    <div class="settings">
      <label>Queue
        <select name="queue" required value=${chosen} onChange=${(/** @type {Input} */ { target }) => choose(target.value)}>
          ${!preset && html`<option value="">Choose…</option>`}${queues.map(({ name }) => html`<option value=${name}>${name}</option>`)}
        </select>
      </label>
      <label>Concurrency key <span class="note">(${keyInPayload ? 'if empty, from the payload' : 'optional'})</span>
        <input name="concurrencyKey" autocomplete="off" value=${key} onInput=${(/** @type {Input} */ { target }) => setKey(target.value)} />
      </label>
    </div>
    <${QueueNotes} queue=${queues.find(({ name }) => name === chosen)} hasKey=${Boolean(key || keyInPayload)} />
    <p class="hint">A new job has no context, such as a tenant, unless the application takes it from your own request.</p>`;
}

/**
 * Turns `fixed:PT1M30S` into `fixed:1m30s`, as in properties.
 * @param {string} [text]
 */
const withPlainDurations = (text) => text?.replaceAll('PT', '').toLowerCase();

/**
 * @param {{ queue: Queue, kept: Kept, attempts: number, keyInPayload?: boolean }} props `attempts` is the original's limit,
 *   whoever has set it.
 */
export function CopySettings({ queue, kept, attempts, keyInPayload }) {
  const values = [
    // The id of the trace does not change what the job does.
    ['context', kept.context.filter((name) => name !== 'traceparent').join(', ')],
    ['queue', queue.name],
    ['concurrency key', !keyInPayload && kept.concurrencyKey],
    ['tags', kept.tags.join(', ')],
    ['attempts', kept.maxAttempts ?? attempts],
    ['retry policy', withPlainDurations(kept.retryPolicy)],
    ['timeout', withPlainDurations(kept.executionTimeout)],
    ['priority', kept.priority],
  ].filter(([, value]) => value);
  return html`
    <h3>Kept, even if you edit the payload</h3>
    <div class="values about kept">${values.map(([name, value]) => html`<span><span class="details">${name}</span> ${value}</span>`)}</div>
    ${keyInPayload && html`<p class="hint">${kept.concurrencyKey
      ? `The concurrency key stays ${kept.concurrencyKey}, unless you edit it in the payload.`
      : 'The copy takes its concurrency key from the payload.'}</p>`}
    <p class="hint">The copy has no delay or deadline, and runs without a parent or prerequisites.</p>
    <${QueueNotes} queue=${queue} hasKey=${Boolean(kept.concurrencyKey || keyInPayload)} />`;
}
