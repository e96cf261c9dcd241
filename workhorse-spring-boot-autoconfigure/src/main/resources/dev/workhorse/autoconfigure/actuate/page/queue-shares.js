// The job types and concurrency keys that have most of a queue's ready and running jobs.

import { html, useState } from './preact.js';
import { ConcurrencyKey } from './concurrency-key.js';
import { many, number } from './format.js';
import { Table } from './parts.js';
import { PauseKey } from './pause-key.js';
import { PauseTypeInQueue } from './pause-part.js';
import { PausedParts } from './pauses.js';
import { link } from './route.js';

/** @typedef {{ jobs: number, type?: string, concurrencyKey?: string, keyOf?: string }} Share Has a type, or a key and one of its jobs. */
/** @typedef {{ jobs: number, capped: boolean, types: Share[], typeCount: number, keys: Share[], keyCount: number }} Sample */
/** @typedef {Record<string, Sample>} Samples By the state of the jobs. */

/** @type {Record<string, string>} */
const STATES = { ready: 'Ready', running: 'Running' };

/** Never rounds to all or none of the jobs. @type {(share: Share, sample: Sample) => string} */
const percent = (share, sample) => `${Math.floor(100 * share.jobs / sample.jobs) || '<1'}%`;

/** @param {Share} share */
const Name = ({ type, concurrencyKey }) => type ?? html`key <${ConcurrencyKey} value=${concurrencyKey} />`;

/** The largest of even shares would read as blame. @type {(share: Share, sample: Sample) => unknown} */
function majority(share, sample) {
  if (2 * share.jobs > sample.jobs) {
    return html`<b><${Name} ...${share} /></b> (${percent(share, sample)})`;
  }
  return share.type ? many(sample.typeCount, 'type') : many(sample.keyCount, 'key');
}

/** @param {{ state: string, sample: Sample }} props */
const Largest = ({ state, sample }) => html`
  <span>
    ${STATES[state]}${sample.capped && ' (sample)'}:
    ${[sample.types[0], sample.keys[0]].filter(Boolean).map((share, index) => [index ? ', ' : ' ', majority(share, sample)])}
  </span>`;

/** @param {Sample} sample */
function unlisted({ types, typeCount, keys, keyCount }) {
  const more = [typeCount > types.length && many(typeCount - types.length, 'more type'), keyCount > keys.length && many(keyCount - keys.length, 'more key')];
  return more.filter(Boolean).join(' and ');
}

/** @param {{ queue: string, state: string, sample: Sample }} props */
function ShareTable({ queue, state, sample }) {
  /** @type {{ name: string, kind?: string, cell: (share: Share) => unknown }[]} */
  const columns = [
    { name: `${state}, by type and key`, cell: (share) => html`
      <a href=${link('jobs', null, { queue, state, type: share.type, keyOf: share.keyOf })}><${Name} ...${share} /></a>` },
    { name: 'jobs', kind: 'number', cell: ({ jobs }) => number(jobs) },
    { name: 'share', kind: 'number', cell: (share) => percent(share, sample) },
    { name: '', kind: 'buttons', cell: ({ type, concurrencyKey, keyOf }) => (keyOf
      ? html`<${PauseKey} job=${{ id: keyOf, queue, concurrencyKey }} />` : html`<${PauseTypeInQueue} type=${type} queue=${queue} />`) },
  ];
  const more = unlisted(sample);
  return html`
    <div>
      <${Table} label=${`${STATES[state]} jobs of ${queue}`} columns=${columns} rows=${[...sample.types, ...sample.keys]} />
      ${more && html`<p class="hint">Not listed: ${more}.</p>`}
      ${sample.capped && html`<p class="hint">From a sample of ${many(sample.jobs, 'job')}. A link lists all jobs of its type or key.</p>`}
    </div>`;
}

/**
 * Once unfolded, it stays even if an update finds the queue empty.
 * @param {{ queue: string, samples?: Samples, pauses: import('./pauses.js').Pauses }} props
 */
export function QueueShares({ queue, samples = {}, pauses }) {
  const [open, setOpen] = useState(false);
  const states = Object.keys(STATES).filter((state) => samples[state]?.jobs > 0);
  return (open || states.length > 0 || pauses.total > 0) && html`
    <details class="queue-shares" onToggle=${(/** @type {{ target: HTMLDetailsElement }} */ { target }) => setOpen(target.open)}>
      <summary>${states.length ? states.map((state) => html`<${Largest} state=${state} sample=${samples[state]} />${' '}`) : 'Types and keys'}</summary>
      ${open && html`
        <div class="columns">${states.map((state) => html`<${ShareTable} key=${state} queue=${queue} state=${state} sample=${samples[state]} />`)}</div>
        ${states.length === 0 && pauses.total === 0 && html`<p class="empty">No jobs are ready or running.</p>`}
        <${PausedParts} pauses=${{ ...pauses, filter: { queue } }} />`}
    </details>`;
}
