// The job types that subscribe to events, and how to end a subscription that a deployment has left behind.

import { html } from './preact.js';
import { get, post } from './api.js';
import { Table, Time } from './parts.js';
import { Act, HowToAct } from './question.js';
import { link } from './route.js';

/**
 * @typedef {{ event: string, type: string, queue: string, declaredAt: string, handled: boolean, endedAt?: string,
 *   endedBy?: string, endReason?: string }} Subscription
 */

export const title = () => 'Subscriptions';

export const load = () => get('subscriptions');

/** @param {Subscription & { last: boolean }} subscription */
function End({ event, type, handled, last }) {
  /** @param {{ by?: string, reason: string }} audit */
  async function run(audit) {
    const { outcome } = await post(`subscriptions/${type}`, { action: 'end', event, ...audit });
    return outcome === 'ended' ? `${type} no longer subscribes to ${event}. Its jobs stay.` : 'The subscription had already ended.';
  }
  return html`
    <${Act} label="End…" primary=${!handled} title=${`End the subscription of ${type} to ${event}?`} confirm="End subscription" run=${run}
      text=${html`${last && html`<strong>Triggers and other SQL that emit ${event} will fail, because this is its last subscriber. Remove them first.</strong> `}
        Later events create no job of this type. Its existing jobs stay. A node that starts with this subscriber subscribes again, but does not get the events that it has missed.`}
      warning=${handled && 'A running node still handles this type.'} />`;
}

/** @param {Subscription} subscription */
function state({ handled, endedAt, endedBy, endReason }) {
  if (endedAt) {
    return html`ended <${Time} at=${endedAt} /> by ${endedBy}: ${endReason}`;
  }
  return handled ? 'active' : html`<mark>No running node handles it</mark>`;
}

/** @type {{ name: string, kind?: string, cell: (subscription: Subscription & { last: boolean }) => unknown }[]} */
const columns = [
  { name: 'subscriber', kind: 'main', cell: ({ type }) => html`<a href=${link('jobs', null, { type })}>${type}</a>` },
  { name: 'event', cell: ({ event }) => event },
  { name: 'queue', kind: 'wide', cell: ({ queue }) => queue },
  { name: 'declared', kind: 'number', cell: ({ declaredAt }) => html`<${Time} at=${declaredAt} />` },
  { name: 'state', cell: state },
  { name: '', kind: 'buttons', cell: (subscription) => !subscription.endedAt && html`<${End} ...${subscription} />` },
];

/**
 * The subscriptions of a type, followed by the others to the same events.
 * @param {Subscription[]} items
 * @param {string} type
 */
function relatedTo(items, type) {
  const own = items.filter((item) => item.type === type);
  return [...own, ...items.filter((item) => item.type !== type && own.some(({ event }) => event === item.event))];
}

/** @type {(subscription: Subscription, items: Subscription[]) => boolean} */
const isLast = ({ event, type }, items) => !items.some((other) => other.event === event && other.type !== type && !other.endedAt);

/** @param {{ route: { filter: { type?: string } }, data: { items: Subscription[] } }} props */
export const View = ({ route: { filter: { type } }, data: { items } }) => html`
  <h1>Subscriptions${type && ` to the events of ${type}`}</h1>
  <${Table} label="Subscriptions" columns=${columns} empty="No subscriptions to events."
    rows=${(type ? relatedTo(items, type) : items).map((item) => ({ key: JSON.stringify([item.event, item.type]), last: isLast(item, items), ...item }))} />
  <p class="hint">A subscription stays when its handler is removed or renamed, until you end it. ${type && html`<a href=${link('subscriptions')}>Show all</a>`}</p>
  <${HowToAct} />`;
