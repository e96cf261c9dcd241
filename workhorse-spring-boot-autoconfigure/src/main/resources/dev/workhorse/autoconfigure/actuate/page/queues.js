// All queues: how busy they are, what holds them back, and who uses them.

import { html } from './preact.js';
import { get } from './api.js';
import { count, many, number, since } from './format.js';
import { LatestOverrides, loadLatestOverrides } from './key-overrides.js';
import { ChangeLimits, LimitSummary } from './limits.js';
import { Field, Filter, Next, unlessFiltered } from './parts.js';
import { PausedPartsMark } from './pauses.js';
import { Progress } from './progress.js';
import { HowToAct } from './question.js';
import { QueueShares } from './queue-shares.js';
import { Controls, PauseNote } from './queue.js';
import { withRetrying } from './retrying.js';
import { link } from './route.js';
import { SharedSlotsHint } from './store.js';

/** @typedef {import('./search.js').Criteria} Criteria */
/**
 * @typedef {object} Usage
 * @property {string} queue
 * @property {import('./retrying.js').Counts} jobs
 * @property {number} retrying
 * @property {string[]} nodes
 * @property {string} [readySince]
 * @property {{ busy: number, total: number, runsBatches: boolean }} slots
 * @property {import('./limits.js').Tuning} limits
 * @property {import('./queue.js').QueuePause} [pause]
 * @property {import('./pauses.js').Pauses} partPauses
 * @property {import('./queue-shares.js').Samples} [shares]
 */

const PAGE_SIZE = 25;

export const title = () => 'Queues';

/** @param {{ filter: Criteria }} route */
export async function load({ filter }) {
  const [usage, overrides] = await Promise.all([get('queue-usage', { size: PAGE_SIZE, ...filter }), loadLatestOverrides()]);
  return { ...usage, overrides };
}

/** @param {Usage} usage */
function Slots({ queue, nodes, slots: { busy, total, runsBatches } }) {
  if (total === 0) {
    return nodes.length ? 'slots unknown' : html`<mark>no node</mark>`;
  }
  const text = `${runsBatches ? 'up to ' : ''}${number(busy)} of ${many(total, 'slot')} busy`;
  return html`
    <${Progress} done=${busy} total=${total} label=${`Busy slots of ${queue}`}
      text=${busy ? html`<a href=${link('jobs', null, { queue, state: 'running' })}>${text}</a>` : text} />`;
}

/** @param {Usage} usage */
const Backlog = ({ queue, jobs, readySince }) => (jobs.ready?.count ? html`
  <a href=${link('jobs', null, { queue, state: 'ready', oldestFirst: 'true' })}>${count(jobs.ready)} ready</a>
  ${readySince && `, oldest ${since(readySince)}`}` : `${count(jobs.ready)} ready`);

/** During an outage, a queue has no ready jobs, and would look idle without these. @param {Usage} usage */
const Retrying = ({ queue, jobs, retrying }) => retrying > 0 && html`
  , <a href=${link('jobs', null, { queue, retrying: 'true' })}>${count(withRetrying(jobs, retrying).retrying)} to retry later</a>`;

/** @param {Usage} usage */
function Row(usage) {
  const { queue, limits, pause, partPauses, shares } = usage;
  return html`
    <li aria-label=${queue}>
      <div class="queue-name">
        <h2><a href=${link('queue', queue)}>${queue}</a></h2>
        ${pause && html` <mark>paused</mark>`}
      </div>
      <p class="details"><${Slots} ...${usage} /></p>
      <p class="details"><${Backlog} ...${usage} /><${Retrying} ...${usage} /></p>
      <div class="queue-limits"><${LimitSummary} ...${limits} /><${PausedPartsMark} queue=${queue} pauses=${partPauses} /></div>
      <div class="buttons">
        <${Controls} queue=${queue} paused=${pause} />
        <${ChangeLimits} queue=${queue} tuning=${limits} label="Limits…" />
        <a class="button" href=${link('jobs', null, { queue })}>Jobs</a>
      </div>
      ${pause && html`<p class="queue-pause"><${PauseNote} paused=${pause} /></p>`}
      <${QueueShares} queue=${queue} samples=${shares} pauses=${partPauses} />
    </li>`;
}

/** @param {{ route: { filter: Criteria }, data: { items: Usage[], total: number, capped: boolean, next?: string, overrides: unknown } }} props */
export const View = ({ route: { filter }, data }) => html`
  <h1>Queues</h1>
  <p class="lead">${data.total > 0 ? `${many(data.total, 'queue')}.` : unlessFiltered(filter, '0 queues.')}${data.total > 1 && ' Those with a pause or a long wait come first.'}</p>
  ${(data.total > PAGE_SIZE || filter.nameContains) && html`
    <${Filter} view="queues" filter=${filter}><${Field} name="nameContains" label="Name contains" filter=${filter} /><//>`}
  ${data.items.length > 0 && html`<ul class="queues">${data.items.map((usage) => html`<${Row} key=${usage.queue} ...${usage} />`)}</ul>`}
  ${data.capped && html`<p class="hint">Counting stopped early, so queues without a node may be missing.</p>`}
  <${Next} view="queues" filter=${filter} page=${data} first="First" next="Next" />
  <${SharedSlotsHint} />
  <${LatestOverrides} overrides=${data.overrides} />
  <${HowToAct} />`;
