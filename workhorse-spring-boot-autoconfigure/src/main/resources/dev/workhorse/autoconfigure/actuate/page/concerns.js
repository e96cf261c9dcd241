// Finds what needs somebody, the worst first, each with its next step.

import { html } from './preact.js';
import { count, many, number, since } from './format.js';
import { ErrorText } from './error.js';
import { link } from './route.js';
import { Time } from './parts.js';
import { lingering } from './lingering.js';
import { failedWithPrerequisite } from './bulk.js';
import { PauseDetails, Resume } from './queue.js';
import { RunAllAgain, ofGroup } from './recover.js';

/** A queue is late once a job has been due for so long. */
const LATE = 10000;

const DAY = 24 * 3600 * 1000;

export function concerns(queues, failures, handlers) {
  // A pause that no operator asked for is an outage in progress.
  const pauses = (/** @type {boolean} */ byOperator) => queues
    .filter((queue) => queue.paused && (queue.paused.source === 'operator') === byOperator).map(pausedQueue);
  return [
    ...pauses(false),
    ...failures.filter(({ latestAt }) => Date.now() - Date.parse(latestAt) < DAY).map(failed),
    ...queues.flatMap(({ unhandled }) => unhandled).map(unhandled),
    ...lingering(handlers),
    ...pauses(true),
    ...queues.filter(isLate).map(late),
  ];
}

const Concern = ({ level, what, details, figure, buttons }) => html`
  <li class=${level}>
    <div><p>${what}</p><p class="details">${details}</p></div>
    ${figure}
    <div class="buttons">${buttons}</div>
  </li>`;

export const Concerns = ({ items }) => items.length > 0 && html`
  <ul class="concerns">${items.map((concern) => html`<${Concern} key=${concern.key} ...${concern} />`)}</ul>`;

const look = (href) => html`<a class="button" href=${href}>View</a>`;

function failed(group) {
  const { type, errorName: errorType, jobs, firstAt, latestAt } = group;
  return {
    key: `failed/${type}/${errorType}`,
    level: 'bad',
    what: html`<strong>${number(jobs)}${group.capped && '+'} × ${type} failed</strong> ${jobs > 1 ? 'since' : 'at'} <${Time} at=${firstAt} /> – <${ErrorText} ...${group} />`,
    details: jobs > 1 && html`Most recently at <${Time} at=${latestAt} />`,
    buttons: [look(link('failed', null, { type, errorType })), errorType && !failedWithPrerequisite({ errorType })
      && html`<${RunAllAgain} deadLetters jobs=${jobs} filter=${ofGroup(group)} />`],
  };
}

const unhandled = ({ queue, type, jobs }) => ({
  key: `unhandled/${queue}/${type}`,
  level: 'bad',
  what: html`<strong>No handler for ${type}</strong> – ${many(jobs, 'job')} in the queue ${queue}`,
  details: 'No running node handles this type in this queue.',
  buttons: look(link('jobs', null, { queue, type, state: 'ready' })),
});

const pausedQueue = ({ queue, jobs, paused }) => ({
  key: `paused/${queue}`,
  level: 'warn',
  what: html`<strong>${queue} is paused</strong> since <${Time} at=${paused.pausedAt} /> – ${count(jobs.ready)} ready`,
  details: html`<${PauseDetails} ...${paused} />`,
  buttons: html`<${Resume} queue=${queue} />`,
});

const isLate = ({ readySince, paused, unhandled: types }) => readySince && !paused && types.length === 0
  && Date.now() - Date.parse(readySince) > LATE;

const late = ({ queue, jobs, readySince, nodes, overridden }) => ({
  key: `late/${queue}`,
  level: 'warn',
  what: html`<strong>${queue} is ${since(readySince)} late</strong> – ${count(jobs.ready)} ready, ${count(jobs.running)} running`,
  details: [
    nodes.length ? `Served by ${many(nodes.length, 'node')}.` : 'No node serves this queue.',
    overridden && html` <a href=${link('queue', queue)}>Its limits are overridden</a>.`,
  ],
  buttons: look(link('jobs', null, { queue, state: 'ready' })),
});
