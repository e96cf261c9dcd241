// The rows of the job list, with enough of each job to tell it from the next.

import { html } from './preact.js';
import { simpleName } from './format.js';
import { Why } from './holds.js';
import { link } from './route.js';
import { JobLink, State, Table, Tags, Time } from './parts.js';

/**
 * @typedef {{ id: string, type: string, queue: string, state: string, attempt: number, tags: string[], createdAt: string,
 *   runAt?: string, finishedAt?: string, name?: string, originId?: string, matchedBy?: string, errorType?: string,
 *   dismissed: boolean, preview: Record<string, string>, holds: import('./holds.js').Hold[] }} Hit
 */

/** @param {Hit} job */
function Match({ matchedBy, originId, preview }) {
  if (matchedBy === 'parent' || matchedBy === 'emitter') {
    return html`<span>${matchedBy === 'parent' ? 'child of' : 'from an event of'} <${JobLink} id=${originId} /></span>`;
  }
  return matchedBy && !(matchedBy in preview) && html`<mark>${matchedBy} matches</mark>`;
}

/** @param {{ preview: Record<string, string>, matchedBy?: string }} props */
export const Preview = ({ preview, matchedBy }) => Object.entries(preview).map(([path, value]) => html`
  <span>${path.replace(/^payload\.?/, '')} <${path === matchedBy ? 'mark' : 'b'}>${value}<//></span>`);

/** @param {Hit} job */
const Summary = (job) => html`
  <${JobLink} id=${job.id}>${job.type}<//>${job.name && job.name !== job.type && ` · ${job.name}`}<${Tags} tags=${job.tags} />
  <p class="job-facts">
    <code>${job.id.slice(-12)}</code>
    <${Preview} ...${job} />
    <${Match} ...${job} />
    ${job.errorType && html`<span class="job-error">${simpleName(job.errorType)}${job.dismissed && ' (dismissed)'}</span>`}
  </p>
  ${job.holds.length > 0 && html`<p class="job-facts"><span><${Why} holds=${job.holds} /></span></p>`}`;

/** @type {{ name: string, kind?: string, cell: (job: Hit) => unknown }[]} */
const columns = [
  { name: 'state', cell: ({ state, holds }) => html`<${State} state=${state} holds=${holds} />` },
  { name: 'job', kind: 'main', cell: Summary },
  { name: 'queue', kind: 'wide', cell: ({ queue }) => html`<a href=${link('queue', queue)}>${queue}</a>` },
  { name: 'attempts', kind: 'number wide', cell: ({ attempt }) => attempt },
  { name: 'accepted', kind: 'number wide', cell: ({ createdAt }) => html`<${Time} at=${createdAt} />` },
  { name: 'due or ended', kind: 'number', cell: ({ runAt, finishedAt }) => html`<${Time} at=${finishedAt ?? runAt} />` },
];

/** @param {{ jobs: Hit[], picked: string[], toggle?: (id: string) => void }} props Without `toggle`, rows cannot be selected. */
export function JobRows({ jobs, picked, toggle }) {
  const pick = (/** @type {Hit} */ { id, type }) => html`
    <input type="checkbox" aria-label="Select ${type} ${id.slice(-12)}" checked=${picked.includes(id)} onChange=${() => toggle?.(id)} />`;
  return html`
    <div class="job-rows">
      <${Table} label="Jobs" columns=${toggle ? [{ name: '', kind: 'pick', cell: pick }, ...columns] : columns}
        rows=${jobs.map((job) => ({ key: job.id, ...job }))} />
    </div>`;
}
