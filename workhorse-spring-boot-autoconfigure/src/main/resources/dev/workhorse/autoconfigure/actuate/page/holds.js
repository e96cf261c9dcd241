// Describes the reasons why a job is blocked, which the endpoint calls holds. Every view uses these texts.

import { html } from './preact.js';
import { ConcurrencyKey, KeyLink } from './concurrency-key.js';
import { many, number } from './format.js';
import { periodName } from './limits.js';
import { JobLink, Time } from './parts.js';
import { link } from './route.js';
import { SlowDown } from './slow-down.js';

/**
 * @typedef {{ kind: string, queue: string, name?: string, filter?: object | string, concurrencyKey?: string, limit: number,
 *   jobId?: string, until?: string, count: number, capped: boolean, total: number, group: boolean, blockedId?: string,
 *   page?: { period?: string, overriddenBy?: string, overriddenUntil?: string, facts?: string, step?: string, more?: string } }} Hold
 *   The page adds `blockedId`, the job that waits.
 */

/** @param {Hold} hold */
const timeout = ({ until }) => (until ? html`It times out at <${Time} at=${until} />.` : 'There is no timeout.');

/** @param {Hold} hold */
const conditions = ({ filter }) => filter && html` with <code>${typeof filter === 'string' ? filter
  : Object.entries(filter).map(([pointer, value]) => `${pointer} = ${JSON.stringify(value)}`).join(', ')}</code>`;

/** @param {Hold} hold */
const key = ({ concurrencyKey, blockedId }) => html`key <${blockedId ? KeyLink : ConcurrencyKey} value=${concurrencyKey ?? ''} jobId=${blockedId} />`;

/** Other kinds use the name for an event, a step or a type. @param {Hold} hold */
const isOwnLimit = ({ kind, name }) => name === 'own' && ['concurrency-per-key', 'rate-limit-per-key'].includes(kind);

/** @param {Hold} hold */
const rate = (hold) => html`has used its ${isOwnLimit(hold) ? 'own rate' : html`<code>${hold.kind}</code>`} of ${
  many(hold.limit, 'start')}${hold.page?.period && ` per ${periodName(hold.page.period)}`} until <${Time} at=${hold.until} />`;

/** @param {Hold} hold */
const override = ({ page }) => page?.overriddenBy && html` That is an override by <b>${page.overriddenBy}</b>, ${
  page.overriddenUntil ? html`which ends at <${Time} at=${page.overriddenUntil} />` : 'which has no end'}.`;

/** @param {Hold} hold */
function prerequisites({ count, capped, total, group, jobId, name }) {
  const noun = group ? 'member' : 'prerequisite';
  if (!count) {
    return `Waiting for the check of its ${many(total ?? 0, noun)}.`;
  }
  return html`Waiting for ${capped && 'at least '}${count < total && `${number(count)} of `}${many(total, noun)}${
    count > 1 || capped ? ', including ' : ': '}<${JobLink} id=${jobId}>${name}<//>.`;
}

/** @type {Record<string, (hold: Hold, queue: unknown) => unknown>} */
const SENTENCES = {
  event: (hold) => html`Waiting for the event <code>${hold.name}</code>${conditions(hold)}. ${timeout(hold)}`,
  signal: (hold) => html`Waiting for the signal <code>${hold.name}</code>. ${timeout(hold)}`,
  question: (hold) => html`Waiting for the answer to the question <code>${hold.name}</code>. ${timeout(hold)}`,
  children: (hold) => html`Waiting for its children. ${timeout(hold)}`,
  sleep: ({ name, until }) => html`The step <code>${name}</code> is sleeping until <${Time} at=${until} />.`,
  prerequisites,
  retry: ({ count, until }) => html`Attempt ${count} failed. The next one starts at <${Time} at=${until} />.`,
  postponed: ({ count, until }) => html`It was postponed until <${Time} at=${until} />${count > 1 && `, ${number(count)} times so far`}.`,
  held: ({ page }) => `It is held. ${page?.facts}`,
  batch: ({ count, limit, until }) => html`Lingering for a batch, with ${number(count)} of ${many(limit, 'job')} ready. It starts by <${Time} at=${until} />.`,
  predecessor: ({ jobId }) => html`Waiting for <${JobLink} id=${jobId}>an earlier job with its key<//> to end.`,
  schedule: ({ name }) => html`Waiting for another run of <code>${name}</code> to end.`,
  debounce: ({ until }) => html`Debouncing: later requests with its key are merged into this job until <${Time} at=${until} />.`,
  'lingering-handler': () => html`An earlier handler of its key or schedule <a href=${link('overview')}>has not returned</a>.`,
  paused: ({ until }, queue) => html`The queue ${queue} is paused${until && html` until <${Time} at=${until} />`}.`,
  'paused-part': (hold, queue) => html`The ${hold.name ? html`type <code>${hold.name}</code>` : key(hold)} is paused${
    hold.name && hold.concurrencyKey && html` for the ${key(hold)}`} in ${queue}${hold.until && html` until <${Time} at=${hold.until} />`}.`,
  unhandled: (hold, queue) => html`No running node handles this type in the queue ${queue}.`,
  concurrency: ({ limit }, queue) => html`The queue ${queue} is at capacity: its <code>concurrency</code> allows ${many(limit, 'job')} across all nodes.`,
  'total-concurrency': ({ kind, limit }, queue) => html`The queue ${queue} has reached its <code>${kind}</code> of ${limit}.`,
  'concurrency-per-key': (hold, queue) => html`The ${key(hold)} has reached ${
    isOwnLimit(hold) ? 'its own concurrency' : html`the <code>${hold.kind}</code>`} of ${hold.limit} in ${queue}.${override(hold)}${' '}
    <${JobLink} id=${hold.jobId}>See a job that holds it<//>.`,
  ordered: (hold, queue) => html`The queue ${queue} is ordered, and <${JobLink} id=${hold.jobId}>another job<//> with the ${key(hold)} comes first.`,
  'rate-limit': (hold, queue) => html`The queue ${queue} ${rate(hold)}.`,
  'rate-limit-per-key': (hold, queue) => html`In ${queue}, the ${key(hold)} ${rate(hold)}.${override(hold)}`,
};

/** @param {Hold} hold */
const sentence = (hold) => SENTENCES[hold.kind]?.(hold, html`<a href=${link('queue', hold.queue)}>${hold.queue}</a>`) ?? hold.kind;

/**
 * The reasons as running text, for a row or a node of a picture.
 * @param {{ id?: string, holds?: Hold[] }} props
 */
export const Why = ({ id, holds = [] }) => holds.map((hold, index) => html`${index > 0 && ' '}${sentence({ ...hold, blockedId: id })}`);

/**
 * The reasons as a list, for the page of a job.
 * @param {{ id: string, holds: Hold[] }} props
 */
export const Holds = ({ id, holds }) => holds.length > 0 && html`
  <ul class="concerns" aria-label="Why the job is waiting">
    ${holds.map((hold) => html`
      <li class=${hold.kind === 'held' ? 'bad' : undefined}>
        <div>
          <p>${sentence({ ...hold, blockedId: id })}</p>
          ${hold.kind === 'held' && html`<p><strong>${hold.page?.step}</strong></p><p class="details">${hold.page?.more}</p>`}
          ${isOwnLimit(hold) && html`
            <p class="details">
              ${hold.page?.overriddenBy ? 'The limit is the key’s own' : 'That is the key’s plan'}, which no setting of the queue changes. To start the job sooner, override it with a higher limit.</p>`}
        </div>
        ${isOwnLimit(hold) && html`<${SlowDown} label="Override its limits…" job=${{ id, queue: hold.queue, concurrencyKey: hold.concurrencyKey }} />`}
      </li>`)}
  </ul>`;
