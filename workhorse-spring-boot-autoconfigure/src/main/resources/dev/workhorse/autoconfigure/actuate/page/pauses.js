// The paused job types and concurrency keys.

import { html } from './preact.js';
import { get } from './api.js';
import { count, many, number } from './format.js';
import { Field, Filter, Next, Table, Time } from './parts.js';
import { ConcurrencyKey } from './pause-part.js';
import { HowToAct } from './question.js';
import { Resume, ResumeType, whoAndWhy } from './resume-part.js';
import { link } from './route.js';

/**
 * @typedef {{ id: string, queue: string, type?: string, concurrencyKey?: string, source: string, pausedAt: string, by: string,
 *   reason: string, until?: string, waitingJobs: number, capped: boolean }} PartPause
 * @typedef {{ items: PartPause[], total: number, next?: string, byQueue: { queue: string, types: number, keys: number }[] }} Pauses
 * @typedef {Record<string, string | undefined>} Criteria
 */

/** How many pauses another view shows. */
const EXCERPT = '10';

/**
 * @param {Criteria} filter
 * @returns {Promise<Pauses & { filter: Criteria }>}
 */
export const loadPauses = async (filter) => ({ ...await get('part-pauses', { ...filter, size: EXCERPT }), filter });

/** @param {PartPause} pause */
const Part = ({ type, concurrencyKey }) => html`
  ${type && html`<a href=${link('jobs', null, { type })}>${type}</a>`}${concurrencyKey != null
    && html`${type ? ' with the key ' : 'the key '}<${ConcurrencyKey} value=${concurrencyKey} />`}`;

/**
 * One dialog pauses a type in several queues, so one resumes it, too.
 * @param {PartPause[]} pauses
 */
function inSeveralQueues(pauses) {
  const ofTypes = pauses.filter(({ concurrencyKey }) => concurrencyKey == null);
  return [...new Set(ofTypes.map(({ type }) => type))]
    .map((type) => ofTypes.filter((pause) => pause.type === type))
    .filter((group) => group.length > 1);
}

/** @type {{ name: string, kind?: string, cell: (pause: PartPause) => unknown }[]} */
const COLUMNS = [
  { name: 'paused', cell: (pause) => html`<${Part} ...${pause} /> in <a href=${link('queue', pause.queue)}>${pause.queue}</a>` },
  { name: 'who and why', kind: 'main', cell: whoAndWhy },
  { name: 'since', kind: 'number', cell: ({ pausedAt }) => html`<${Time} at=${pausedAt} />` },
  { name: 'until', kind: 'number', cell: ({ until }) => (until ? html`<${Time} at=${until} />` : 'you resume it') },
  { name: 'jobs waiting', kind: 'number', cell: ({ waitingJobs, capped }) => count({ count: waitingJobs, capped }) },
  { name: '', kind: 'buttons', cell: (pause) => html`<${Resume} pause=${pause} />` },
];

/** @param {{ items: PartPause[] }} props */
const PauseTable = ({ items }) => html`
  <div class="pauses">
    <${Table} label="Pauses" columns=${COLUMNS} rows=${items.map((pause) => ({ key: pause.id, ...pause }))} empty="No such type or key is paused." />
    <div class="buttons">${inSeveralQueues(items).map((group) => html`
      <${ResumeType} key=${group[0].type} label=${`Resume ${group[0].type} in ${many(group.length, 'queue')}…`} pauses=${group} />`)}</div>
  </div>`;

/**
 * The latest pauses that concern another view.
 * @param {{ pauses?: Pauses & { filter: Criteria } }} props
 */
export const PausedParts = ({ pauses }) => pauses && pauses.total > 0 && html`
  <section>
    <h2>Paused types and keys</h2>
    <${PauseTable} items=${pauses.items} />
    ${pauses.next && html`<p class="hint"><a href=${link('pauses', null, pauses.filter)}>Show all ${number(pauses.total)} pauses</a></p>`}
  </section>`;

/**
 * Says how many types and keys are paused in a queue, and leads to them.
 * @param {{ queue: string, pauses?: Pauses }} props
 */
export function PausedPartsMark({ queue, pauses }) {
  const { types = 0, keys = 0 } = pauses?.byQueue.find((counts) => counts.queue === queue) ?? {};
  const parts = [types && many(types, 'type'), keys && many(keys, 'key')].filter(Boolean).join(' and ');
  return parts && html` <a class="paused-parts" href=${link('pauses', null, { queue })}><mark>${parts} paused</mark></a>`;
}

export const title = () => 'Paused types and keys';

/** @param {{ filter: Criteria }} route */
export const load = ({ filter }) => get('part-pauses', filter);

/** @param {{ route: { filter: Criteria }, data: Pauses }} props */
export const View = ({ route: { filter }, data }) => html`
  <h1>Paused types and keys</h1>
  <p class="lead">${many(data.total, 'pause')}, latest first. A job starts when no pause covers it.</p>
  <${Filter} view="pauses" filter=${filter}>
    <${Field} name="type" label="Type" filter=${filter} />
    <${Field} name="queue" label="Queue" filter=${filter} />
  <//>
  <${PauseTable} items=${data.items} />
  <${Next} view="pauses" filter=${filter} page=${data} />
  <${HowToAct} />`;
