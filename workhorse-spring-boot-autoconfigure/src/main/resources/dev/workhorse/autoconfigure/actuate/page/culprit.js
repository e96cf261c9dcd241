// Says who causes an issue, and offers the actions that aim at just that key, type or node.

import { html } from './preact.js';
import { get, post } from './api.js';
import { KeyLink } from './concurrency-key.js';
import { many, number } from './format.js';
import { MAX_CONCURRENCY } from './limits.js';
import { PauseKey } from './pause-key.js';
import { PauseTypeInQueue } from './pause-part.js';
import { Act } from './question.js';
import { SlowDown } from './slow-down.js';

/**
 * @typedef {{ kind: 'key' | 'type' | 'node', name: string, measure: string, count: number, sampled: number, capped: boolean,
 *   others: number, jobId: string, queue: string }} Culprit
 * @typedef {{ name: string, alive: boolean, startedAt: string, types: string[], queues: string[], applicationVersion?: string }} Node
 */

/** @param {Culprit} culprit */
function shareOfBacklog({ kind, count, sampled, capped, others }) {
  const share = count === sampled ? 'all' : `${Math.floor(100 * count / sampled)}%`;
  const victims = count < sampled && ` ${capped ? 'At least ' : ''}${many(sampled - count, 'other job waits', 'other jobs wait')}${
    others ? `, of ${many(others, kind)}` : ''}.`;
  return `has ${share} of ${capped ? `a sample of ${number(sampled)}` : 'them'}.${victims || ''}`;
}

/** @type {Record<string, (culprit: Culprit) => string>} */
const SHARES = {
  backlog: shareOfBacklog,
  slots: ({ count, sampled, capped }) => `has ${number(count)} of ${number(sampled)} ${capped ? 'sampled ' : ''}running jobs.`,
  hanging: ({ count, sampled }) => `has ${number(count)} of ${number(sampled)} hanging jobs.`,
  failures: ({ count, sampled }) => `has ${number(count)} of ${number(sampled)} sampled failures.`,
  order: () => 'is blocked.',
};

/** @param {Node} [node] */
const version = (node) => (node?.applicationVersion ? ` (${node.applicationVersion})` : '');

/**
 * @param {import('./incidents.js').Issue & { culprit: Culprit }} issue
 * @param {Node[]} nodes
 */
function nodeFacts({ type, advice, culprit }, nodes) {
  const alive = nodes.filter((node) => node.alive);
  // After a restart, the name belongs to a node that may have another version.
  const sick = advice.remedy === 'run-again' ? undefined : alive.find(({ name }) => name === culprit.name);
  const peers = alive.filter(({ name, types, queues }) => name !== culprit.name && queues.includes(culprit.queue) && (!type || types.includes(type)));
  const others = peers.length === 1 ? `${peers[0].name}${version(peers[0])} has` : 'The other nodes have';
  const rest = culprit.sampled - culprit.count;
  return html`The node <b>${culprit.name}</b>${version(sick)} ${SHARES[culprit.measure](culprit)}${rest ? '' : ` ${others} none.`}`;
}

/**
 * @param {import('./incidents.js').Issue} issue
 * @param {Node[]} nodes
 */
export function culpritFacts(issue, nodes) {
  const { culprit } = issue;
  if (culprit?.kind === 'node') {
    return nodeFacts({ ...issue, culprit }, nodes);
  }
  return culprit && html`The ${culprit.kind} <b>${
    culprit.kind === 'key' ? html`<${KeyLink} value=${culprit.name} jobId=${culprit.jobId} />` : culprit.name}</b> ${SHARES[culprit.measure](culprit)}`;
}

/**
 * The criteria that select a culprit's jobs. A key may be masked, so a job names it.
 * @param {Culprit} [culprit]
 */
export const jobsOf = (culprit) => culprit && (culprit.kind === 'key' ? { keyOf: culprit.jobId } : { [culprit.kind]: culprit.name });

/** @param {Culprit} culprit */
const jobOfKey = ({ jobId, queue, name }) => ({ id: jobId, queue, concurrencyKey: name });

/** Takes the step that advises to override a key's own concurrency. @param {import('./incidents.js').Issue} issue */
export const slowDownCulprit = ({ culprit, backlog }) => culprit && html`<${SlowDown} job=${jobOfKey(culprit)} suggested=${backlog?.suggestedLimitPerKey} />`;

/**
 * The button that pauses a culprit. A key can also be slowed down, so that button follows, unless it is the issue's step.
 * @param {import('./incidents.js').Issue} issue
 */
export function pauseCulprit({ queue, type, culprit, advice }) {
  if (culprit?.kind === 'key') {
    return [
      html`<${PauseKey} job=${{ ...jobOfKey(culprit), type }} only=${{ type: Boolean(type), queue: Boolean(queue) }} />`,
      advice.remedy !== 'slow-down' && html`<${SlowDown} job=${jobOfKey(culprit)} />`,
    ];
  }
  return culprit?.kind === 'type' && html`<${PauseTypeInQueue} type=${culprit.name} queue=${culprit.queue} />`;
}

/** @param {{ queue: string, limit: number }} props */
export function TakeTurns({ queue, limit }) {
  /** @param {{ concurrencyPerKey: string }} fields */
  async function run(fields) {
    // An override replaces the previous one, so it must repeat the other limits.
    const { override } = await get(`limits/${queue}`);
    await post(`limits/${queue}`, { action: 'override', ...override, ...fields });
    return `The keys of ${queue} now take turns, with up to ${many(Number(fields.concurrencyPerKey), 'job')} each.`;
  }
  return html`
    <${Act} label="Let keys take turns…" title=${`Let the keys of ${queue} take turns?`} confirm="Apply" run=${run}
      text="Each key then runs at most this many jobs at once on all nodes, and other keys no longer wait behind its backlog. This stays until you reset the queue’s limits."
      fields=${html`<label>Concurrency per key<input type="number" name="concurrencyPerKey" min="1" max=${MAX_CONCURRENCY}
        required defaultValue=${limit} /></label>`} />`;
}
