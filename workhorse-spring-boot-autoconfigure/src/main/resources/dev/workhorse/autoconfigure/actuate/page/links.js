// The prerequisites and dependents of a job as a graph, and the progress of a group.

import { html } from './preact.js';
import { get } from './api.js';
import { BulkButton } from './bulk.js';
import { number } from './format.js';
import { JobLink, State } from './parts.js';
import { Progress } from './progress.js';
import { link } from './route.js';

/** @typedef {{ id: string, type?: string, state: string, kind: string, holds: import('./holds.js').Hold[] }} Linked */
/** @typedef {Record<'total' | 'pending' | 'succeeded' | 'failed' | 'cancelled' | 'removed', number>} Counts */
/** @typedef {{ progress: Counts, prerequisites: Linked[], dependents: Linked[], dependentsCapped: boolean }} Graph */
/** @typedef {{ id: string, type: string, state: string, holds: import('./holds.js').Hold[], parentId?: string, children: { items: unknown[] }, links: Graph }} Job */

/** @type {Record<string, string>} */
const AS_PREREQUISITE = { after: 'must succeed', 'after-end': 'must end', member: 'member' };

/** @type {Record<string, string>} */
const AS_DEPENDENT = { after: 'after success', 'after-end': 'after any end', member: 'callback' };

/** @param {Job} job */
export const withLinks = async (job) => ({ ...job, links: await get(`links/${job.id}`) });

/** @param {Graph} links */
const isGroup = ({ prerequisites }) => prerequisites[0]?.kind === 'member';

/** @param {{ job: Job }} props */
export const WorkflowLink = ({ job: { id, parentId, children, links } }) => (
  (parentId || children.items.length + links.prerequisites.length + links.dependents.length > 0)
  && html`<a class="button" href=${link('workflow', id)}>Show workflow</a>`);

/** @param {{ job: Job }} props */
export function Links({ job: { id, type, state, holds, links } }) {
  const { progress, prerequisites, dependents, dependentsCapped } = links;
  const hidden = progress.total - prerequisites.length;
  return prerequisites.length + dependents.length > 0 && html`
    <section>
      <h2>${isGroup(links) ? 'Group' : 'Dependencies'}</h2>
      ${isGroup(links) && html`<${Group} id=${id} counts=${progress} />`}
      <div class="graph">
        <${Column} side="before" label="Prerequisites" jobs=${prerequisites} roles=${AS_PREREQUISITE}
          more=${hidden > 0 && `and ${number(hidden)} more`} />
        <div class="vertex current"><strong>${type}</strong><${State} state=${state} holds=${holds} /><small>this job</small></div>
        <${Column} side="after" label="Dependents" jobs=${dependents} roles=${AS_DEPENDENT} more=${dependentsCapped && 'and more'} />
      </div>
    </section>`;
}

/** @param {{ id: string, counts: Counts }} props */
function Group({ id, counts: { total, pending, ...ended } }) {
  const states = Object.entries(ended).filter(([, count]) => count > 0).map(([state, count]) => `${number(count)} ${state}`);
  /** @param {number} count */
  const share = (count) => `${100 * count / (total - pending || 1)}%`;
  return html`
    <div class="members" style=${{ '--succeeded': share(ended.succeeded), '--failed': share(ended.failed) }}>
      <${Progress} done=${total - pending} total=${total} label="Members that have ended"
        text=${[`${number(total - pending)} of ${number(total)} ended`, ...states].join(' · ')} />
    </div>
    <div class="buttons">
      <a class="button" href=${link('jobs', null, { group: id })}>Search members</a>
      ${ended.failed > 0 && html`<${BulkButton} action="retry" label="Run failed again…" filter=${{ group: id }} />`}
      ${pending > 0 && html`<${BulkButton} action="cancel-members" filter=${{ group: id }} />`}
    </div>`;
}

/** @param {{ side: string, label: string, jobs: Linked[], roles: Record<string, string>, more: string | false }} props */
const Column = ({ side, label, jobs, roles, more }) => jobs.length > 0 && html`
  <ul class=${side} aria-label=${label}>
    ${jobs.map(({ id, type, state, kind, holds }) => html`
      <li key=${id}><div class="vertex">
        ${type ? html`<${JobLink} id=${id}>${type}<//>` : 'no longer stored'}<${State} state=${state} holds=${holds} />
        <small>${roles[kind]} · ${id.slice(-12)}</small>
      </div></li>`)}
    ${more && html`<li><div class="vertex"><small>${more}</small></div></li>`}
  </ul>`;
