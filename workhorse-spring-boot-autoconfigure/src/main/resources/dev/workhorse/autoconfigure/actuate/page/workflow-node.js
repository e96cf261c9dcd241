// A node in the picture of a workflow: one job, or many that are folded by state.

import { html } from './preact.js';
import { BulkButton } from './bulk.js';
import { ErrorText } from './error.js';
import { many, number } from './format.js';
import { Why } from './holds.js';
import { JobLink, State } from './parts.js';
import { link } from './route.js';

/** @typedef {import('./error.js').Failure & { id: string, type: string, state: string, createdAt: string, holds: import('./holds.js').Hold[] }} Job */
/** @typedef {{ state: string, jobs: number, first?: Job }} Part */
/**
 * @typedef {{ stage: number, edges: { from: number, kind: string }[], parts: Part[], type?: string, groupId?: string, parentId?: string,
 *   steps: number, hasGivenJob: boolean }} Node
 */

const ENDED = ['succeeded', 'failed', 'cancelled', 'removed'];
const LIVE = ['retrying', 'running', 'ready', 'scheduled', 'waiting'];

/** @type {Record<string, string>} */
const WITHOUT_BLOCKED_REASON = { scheduled: 'It is not due yet.', ready: 'It is waiting for its turn.' };

/** @type {Record<string, string>} */
const RELATIONS = { after: 'after success of', 'after-end': 'after any end of', member: 'callback of', child: 'child of' };

/**
 * @param {Part[]} parts
 * @param {string[]} [states] Counts all by default.
 */
export const countJobs = (parts, states) => parts.filter(({ state }) => states?.includes(state) ?? true).reduce((sum, { jobs }) => sum + jobs, 0);

/** @param {Part[]} parts */
export const countLive = (parts) => countJobs(parts, LIVE);

/**
 * Adds up parts, and lists the finished ones first.
 * @param {Part[]} parts
 */
export const byState = (parts) => [...ENDED, ...LIVE].map((state) => ({ state, jobs: countJobs(parts, [state]) })).filter(({ jobs }) => jobs > 0);

/** @param {Node} node */
function nameOf({ type, parts }) {
  const jobs = countJobs(parts);
  if (type) {
    return jobs > 1 ? `${number(jobs)} × ${type}` : type;
  }
  return many(jobs, parts.some(({ first }) => first) ? 'job' : 'removed job');
}

/**
 * Why a job waits, has failed or was cancelled.
 * @param {{ job: Job }} props
 */
export const Reason = ({ job }) => html`
  ${job.errorType ? html`<p class="reason"><${ErrorText} ...${job} /></p>` : job.errorMessage && html`<p class="reason">Reason: ${job.errorMessage}</p>`}
  ${(job.holds.length > 0 || job.state in WITHOUT_BLOCKED_REASON) && html`
    <p class="reason">${job.holds.length > 0 ? Why(job) : WITHOUT_BLOCKED_REASON[job.state]}</p>`}`;

/** @param {{ parts: Part[] }} props */
export const StateBar = ({ parts }) => html`
  <div class="state-bar" aria-hidden="true">
    ${byState(parts).map(({ state, jobs }) => html`<span class=${state} style=${{ flexGrow: jobs }} />`)}
  </div>`;

/**
 * A count that leads to its jobs.
 * @param {{ part: Part, filter: import('./search.js').Criteria }} props
 */
export function Count({ part: { state, jobs }, filter }) {
  const address = link('jobs', null, state === 'retrying' ? { ...filter, retrying: 'true' } : { ...filter, state });
  return html`<a class="state ${state}" href=${state === 'removed' ? undefined : address}>${number(jobs)} ${state}</a>`;
}

/** @param {{ node: Node, workflow: string }} props */
function Folded({ node: { type, parts, groupId, parentId }, workflow }) {
  const filter = { ...(groupId ? { group: groupId } : parentId ? { parent: parentId } : { workflow }), type };
  const failed = countJobs(parts, ['failed']);
  return html`
    <${StateBar} parts=${parts} />
    <ul class="parts">
      ${parts.map((part) => html`
        <li key=${part.state}>
          <${Count} part=${part} filter=${filter} />
          ${part.first && part.state !== 'succeeded' && html`
            <small> ${part.jobs > 1 && 'first: '}<${JobLink} id=${part.first.id}>${type ? undefined : part.first.type}<//></small>
            <${Reason} job=${part.first} />`}
        </li>`)}
    </ul>
    ${(groupId || parentId) && html`
      <div class="buttons">
        <a class="button" href=${link('jobs', null, filter)}>Search ${groupId ? 'members' : 'children'}</a>
        ${failed > 0 && html`<${BulkButton} action="retry" label="Run failed again…" filter=${filter} />`}
        ${countLive(parts) > 0 && html`<${BulkButton} action="cancel" label="Cancel unfinished…" filter=${filter} />`}
      </div>`}`;
}

/** @param {{ node: Node, nodes: Node[], workflow: string }} props */
export function WorkflowNode({ node, nodes, workflow }) {
  const { parts, edges, steps, groupId, hasGivenJob } = node;
  const [{ state, first }] = parts;
  const single = countJobs(parts) === 1;
  const facts = [
    steps > 1 && `a chain of ${number(steps)} steps`,
    groupId && (single ? 'member of a group' : 'members of a group'),
    ...[...new Set(edges.map(({ kind }) => kind))]
      .map((kind) => `${RELATIONS[kind]} ${edges.filter((edge) => edge.kind === kind).map(({ from }) => nameOf(nodes[from])).join(' and ')}`),
    hasGivenJob && (single ? 'the selected job' : 'includes the selected job'),
  ];
  return html`
    <li class="node ${state} ${single ? '' : 'folded'}" data-node=${nodes.indexOf(node)} aria-current=${hasGivenJob ? 'true' : undefined}>
      <h2>
        ${single && first ? html`<${JobLink} id=${first.id}>${first.type}<//>` : nameOf(node)}
        ${single && html` <${State} state=${state} />`}
      </h2>
      <small>${facts.filter(Boolean).join(' · ')}</small>
      ${single ? first && html`<${Reason} job=${first} />` : html`<${Folded} node=${node} workflow=${workflow} />`}
    </li>`;
}
