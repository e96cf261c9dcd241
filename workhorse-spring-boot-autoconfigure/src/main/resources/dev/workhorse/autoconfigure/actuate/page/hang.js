// Finds the step to take now about a hang: pause, abort, then release.

import { html } from './preact.js';
import { get } from './api.js';
import { pauseCulprit } from './culprit.js';
import { situation, typeOf } from './incidents.js';
import { PauseTypeInQueue } from './pause-part.js';
import { Pause } from './queue.js';

/** @typedef {import('./incidents.js').Issue} Issue */
/** @typedef {import('./incidents.js').Incident} Incident */

/** @type {(issue: Issue) => string[]} */
const stuckJobs = ({ alike = [] }) => alike.flatMap(({ details }) => details?.jobIds ?? details?.jobId ?? []);

/** @param {Issue[]} issues */
const namingAKey = (issues) => issues.find(({ culprit }) => culprit?.kind === 'key');

/**
 * Returns the issue whose step is next. Released handlers come last, because only a restart ends them.
 * @param {Issue[]} issues
 */
export const nextIssue = (issues) => issues.find((issue) => situation(issue) === 'hanging')
  ?? issues.find(({ details }) => details?.jobIds)
  ?? issues.find((issue) => situation(issue) === 'lingering-handler')
  ?? issues.find((issue) => situation(issue) !== 'released-handler')
  ?? issues[0];

/**
 * One stuck job is no reason to stop the others, and neither are lingering handlers that cause no other issue.
 * @param {Incident} incident
 */
const needsPause = ({ cause, issues }) => cause === 'hang' && new Set(issues.flatMap(stuckJobs)).size > 1
  && issues.some((issue) => situation(issue) !== 'lingering-handler');

/**
 * Adds whether a pause of a type or key covers a hang. Keys may be masked, so only the endpoint can tell.
 * @param {Incident} incident
 */
export async function withPaused(incident) {
  if (!needsPause(incident)) {
    return incident;
  }
  const next = nextIssue(incident.issues);
  const job = (namingAKey(incident.issues) ?? next).culprit?.jobId ?? stuckJobs(next)[0];
  return { ...incident, paused: (await get('part-pauses', { job, size: '1' })).total > 0 };
}

/**
 * Returns the narrowest pause that stops a hang from spreading, if it still needs one.
 * @param {Incident} incident
 * @param {import('./queue.js').Queue[]} queues
 */
export function missingPause(incident, queues) {
  const next = nextIssue(incident.issues);
  if (!needsPause(incident) || incident.paused || queues.some(({ queue, paused }) => paused && queue === next.queue)) {
    return undefined;
  }
  const ofKey = namingAKey(incident.issues);
  if (ofKey) {
    return { what: 'their key', button: pauseCulprit(ofKey) };
  }
  const type = typeOf(next);
  return type ? { what: type, button: html`<${PauseTypeInQueue} type=${type} queue=${next.queue} />` }
    : { what: 'the queue', button: html`<${Pause} queue=${next.queue} />` };
}
