// The table of pauses, with one row for a job type or concurrency key in all its queues.

import { html } from './preact.js';
import { get } from './api.js';
import { ConcurrencyKey, KeyLink } from './concurrency-key.js';
import { count, many, number } from './format.js';
import { groupBy } from './group.js';
import { Field, Filter, Next, Table, Time } from './parts.js';
import { HowToAct } from './question.js';
import { Resume, whoAndWhy } from './resume-part.js';
import { link } from './route.js';

/**
 * @typedef {{ id: string, queue: string, type?: string, concurrencyKey?: string, source: string, pausedAt: string, by: string,
 *   reason: string, until?: string, waitingJobs: number, capped: boolean, page?: { part: string, keyVisible?: boolean } }} PartPause
 * @typedef {PartPause & { key: string, what: unknown, button: unknown }} Row
 * @typedef {{ items: PartPause[], total: number, next?: string, byQueue: { queue: string, types: number, keys: number }[] }} Pauses
 * @typedef {Record<string, string | undefined>} Criteria
 */

/** How many rows of types and keys another view shows. */
const EXCERPT = 10;

/**
 * @param {Criteria} filter
 * @returns {Promise<Pauses & { filter: Criteria }>}
 */
export const loadPauses = async (filter) => ({ ...await get('part-pauses', filter), filter });

/** @param {PartPause} pause */
const Part = ({ type, concurrencyKey, page }) => html`
  ${type && html`<a href=${link('jobs', null, { type })}>${type}</a>`}${concurrencyKey != null
    && html`${type ? ' with the key ' : 'the key '}<${page?.keyVisible ? KeyLink : ConcurrencyKey} value=${concurrencyKey} />`}`;

/** Masked keys look alike, so the endpoint says which pauses have the same type and key. @param {PartPause} pause */
const partOf = ({ id, page }) => page?.part ?? id;

/** @type {(pauses: PartPause[]) => Row} */
function row(pauses) {
  const queues = pauses.map(({ queue }) => queue).sort();
  return {
    ...pauses[0],
    key: pauses[0].id,
    what: html`<${Part} ...${pauses[0]} /> in ${queues.map((queue, index) => html`${index > 0 && ', '}<a href=${link('queue', queue)}>${queue}</a>`)}`,
    waitingJobs: pauses.reduce((sum, { waitingJobs }) => sum + waitingJobs, 0),
    capped: pauses.some(({ capped }) => capped),
    button: html`<${Resume} pauses=${pauses} />`,
  };
}

/** @param {PartPause[]} pauses */
const rowsOf = (pauses) => groupBy(pauses, (pause) => [partOf(pause), whoAndWhy(pause), pause.until].join()).map(row);

/** @type {{ name: string, kind?: string, cell: (row: Row) => unknown }[]} */
const COLUMNS = [
  { name: 'paused', cell: ({ what }) => what },
  { name: 'who and why', kind: 'main', cell: whoAndWhy },
  { name: 'since', kind: 'number', cell: ({ pausedAt }) => html`<${Time} at=${pausedAt} />` },
  { name: 'until', kind: 'number', cell: ({ until }) => (until ? html`<${Time} at=${until} />` : 'you resume it') },
  { name: 'jobs waiting', kind: 'number', cell: ({ waitingJobs, capped }) => count({ count: waitingJobs, capped }) },
  { name: '', kind: 'buttons', cell: ({ button }) => button },
];

/** @param {{ rows: Row[] }} props */
const PauseTable = ({ rows }) => html`
  <div class="pauses"><${Table} label="Pauses" columns=${COLUMNS} rows=${rows} empty="No such type or key is paused." /></div>`;

/**
 * The latest pauses that concern another view.
 * @param {{ pauses?: Pauses & { filter: Criteria }, queues?: Row[] }} props
 */
export function PausedParts({ pauses, queues = [] }) {
  const parts = rowsOf(pauses?.items ?? []);
  return queues.length + parts.length > 0 && html`
    <section>
      <h2>Paused ${queues.length > 0 && 'queues, '}types and keys</h2>
      <${PauseTable} rows=${[...queues, ...parts.slice(0, EXCERPT)]} />
      ${pauses && (pauses.next || parts.length > EXCERPT) && html`
        <p class="hint"><a href=${link('pauses', null, pauses.filter)}>Show all ${number(pauses.total)} pauses</a></p>`}
    </section>`;
}

/** @param {Record<string, number>} counts by noun */
const listed = (counts) => new Intl.ListFormat('en-GB')
  .format(Object.entries(counts).filter(([, value]) => value).map(([noun, value]) => many(value, noun)));

/** @param {{ pauses?: Pauses, queues: Row[] }} props */
export function PauseCount({ pauses, queues }) {
  const parts = groupBy(pauses?.items ?? [], partOf);
  const types = parts.filter(([{ concurrencyKey }]) => concurrencyKey == null).length;
  const paused = listed({ queue: queues.length, type: types, key: parts.length - types });
  return paused && html`<b>Paused: ${pauses?.next && 'at least '}${paused}.</b>${' '}`;
}

/**
 * Says how many types and keys are paused in a queue, and leads to them.
 * @param {{ queue: string, pauses?: Pauses }} props
 */
export function PausedPartsMark({ queue, pauses }) {
  const { types = 0, keys = 0 } = pauses?.byQueue.find((counts) => counts.queue === queue) ?? {};
  const parts = listed({ type: types, key: keys });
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
  <${PauseTable} rows=${rowsOf(data.items)} />
  <${Next} view="pauses" filter=${filter} page=${data} />
  <${HowToAct} />`;
