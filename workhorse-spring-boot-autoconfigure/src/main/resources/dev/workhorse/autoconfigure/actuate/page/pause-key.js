// Pauses a concurrency key, such as a customer, in all queues or in one, and says which jobs go on.

import { html, useEffect, useState } from './preact.js';
import { get } from './api.js';
import { ConcurrencyKey } from './concurrency-key.js';
import { Failure } from './dialog.js';
import { number } from './format.js';
import { PauseForm, QueueNames, opener } from './pause-part.js';

/**
 * @typedef {{ items: { queue: string, typesWithoutKey: string[] }[], capped?: boolean, error?: Error }} KeyQueues
 * @typedef {{ queue: string, known?: KeyQueues, all: string[], chosen: string[], onlyHere: boolean,
 *   setOnlyHere: (only: boolean) => void }} Scope
 * @typedef {{ id: string, type?: string, queue: string, concurrencyKey: string }} Job
 * @typedef {{ type?: boolean, queue?: boolean }} Only Whether the dialog starts with only the job's type, and only its queue.
 * @typedef {{ target: HTMLInputElement }} Input
 */

const MAX_TYPES = 20;

/**
 * Loads the queues in which to pause a key. If that fails, it can still be paused in the given one.
 * @param {string} queue
 * @returns {Scope}
 */
function useScope(queue, startsOnlyHere = false) {
  const [known, setKnown] = useState();
  const [onlyHere, setOnlyHere] = useState(startsOnlyHere);
  useEffect(() => {
    get('key-queues').then(setKnown, (error) => setKnown({ items: [], error }));
  }, []);
  /** @type {KeyQueues['items']} */
  const items = known?.items ?? [];
  const all = [...new Set([queue, ...items.map((item) => item.queue)])].sort();
  return { queue, known, all, chosen: onlyHere ? [queue] : all, onlyHere, setOnlyHere };
}

/** @param {Scope & { onlyType?: string }} scope */
function TypesWithoutKey({ known, chosen, onlyType }) {
  const types = [...new Set(known?.items.filter(({ queue }) => chosen.includes(queue)).flatMap((item) => item.typesWithoutKey))]
    .filter((type) => !onlyType || type === onlyType).sort();
  return types.length === 0 ? html`<p class="hint">Jobs without a key would go on. A sample of jobs and schedules has none.</p>` : html`
    <p class="warning">Jobs without a key go on. Their types, from a sample: <b>${types.slice(0, MAX_TYPES).join(', ')}</b>${
      types.length > MAX_TYPES && ` and ${number(types.length - MAX_TYPES)} more`}.</p>
    <p class="hint">To give new ones a key, use <code>@ConcurrencyKey</code> on their payload, or a <code>ConcurrencyKeyResolver</code> bean.</p>`;
}

/** @param {{ concurrencyKey: string, scope: Scope, children?: unknown }} props The children are further choices. */
function KeyScope({ concurrencyKey, scope, children }) {
  const { queue, known, all, chosen, onlyHere, setOnlyHere } = scope;
  return html`
    <p class="bulk-scope">The key <${ConcurrencyKey} value=${concurrencyKey} /> in <${QueueNames} queues=${chosen} /></p>
    ${all.length > 1 && html`
      <label class="choice">
        <input type="checkbox" checked=${onlyHere} onChange=${(/** @type {Input} */ { target }) => setOnlyHere(target.checked)} />Only in the queue ${queue}
      </label>`}
    ${children}
    ${known?.capped && html`<p class="warning">There are too many queues to list them all. The key’s jobs go on in the others.</p>`}
    ${known?.error ? html`<p class="warning">Could not list the other queues, so the key’s jobs go on there.</p><${Failure} error=${known.error} />`
      : html`<${TypesWithoutKey} ...${scope} />`}`;
}

const Loading = () => html`<p class="hint" role="status">Looking for the queues…</p>`;

/** @param {{ job: Job, only?: Only, close: () => void }} props */
function JobKeyDialog({ job, only, close }) {
  const scope = useScope(job.queue, only?.queue);
  const [onlyType, setOnlyType] = useState(Boolean(only?.type));
  return html`
    <${PauseForm} title="Pause this job’s concurrency key?" part=${{ keyOf: job.id, 'page.allQueues': 'true' }}
      queues=${scope.known && scope.chosen} close=${close}>
      ${scope.known ? html`
        <${KeyScope} concurrencyKey=${job.concurrencyKey} scope=${{ ...scope, onlyType: onlyType ? job.type : undefined }}>
          ${job.type && html`<label class="choice"><input type="checkbox" name="type" value=${job.type} checked=${onlyType}
            onChange=${() => setOnlyType(!onlyType)} />Only jobs of the type ${job.type}</label>`}
        <//>` : html`<${Loading} />`}
    <//>`;
}

/**
 * A key can contain line breaks, which an input would drop. Enter still sends the form, as in its other fields.
 * @param {KeyboardEvent & { target: HTMLTextAreaElement }} event
 */
function submitOnEnter(event) {
  if (event.key === 'Enter' && !event.shiftKey && !event.isComposing) {
    event.preventDefault();
    event.target.form?.requestSubmit();
  }
}

/**
 * A pasted line ends in a line break, which is no part of the key.
 * @param {string} text
 */
const withoutLineEnd = (text) => text.replace(/([^\n])\n+$/, '$1');

/** @param {{ queue: string, close: () => void }} props */
function TypedPartDialog({ queue, close }) {
  const scope = useScope(queue);
  const [key, setKey] = useState('');
  return html`
    <${PauseForm} title="Pause a type or key?" part=${key ? { concurrencyKey: key, 'page.allQueues': 'true' } : {}}
      queues=${scope.known && (key ? scope.chosen : [queue])} close=${close}>
      ${scope.known ? html`
        <label>Job type<input name="type" autocomplete="off" /></label>
        <label>Concurrency key<textarea data-name="concurrencyKey" rows="2" autocomplete="off" spellcheck=${false} onKeyDown=${submitOnEnter}
          onInput=${(/** @type {Input} */ { target }) => setKey(withoutLineEnd(target.value))}></textarea></label>
        <p class="hint">Give one or both, exactly as the jobs have them.</p>
        ${key ? html`<${KeyScope} concurrencyKey=${key} scope=${scope} />` : html`<p class="bulk-scope">Only in the queue <b>${queue}</b></p>`}`
        : html`<${Loading} />`}
    <//>`;
}

/**
 * Names the key by its job, so that it may be masked.
 * @param {{ job: Job, only?: Only }} props
 */
export const PauseKey = ({ job, only }) => opener('Pause key…', (close) => html`<${JobKeyDialog} job=${job} only=${only} close=${close} />`);

/**
 * Takes a type or key that no job has yet.
 * @param {{ queue: string }} props
 */
export const PausePart = ({ queue }) => opener('Pause a type or key…', (close) => html`<${TypedPartDialog} queue=${queue} close=${close} />`);
