// The workflows in progress, stuck ones first.

import { html } from './preact.js';
import { get } from './api.js';
import { many, number, since } from './format.js';
import { Preview } from './job-rows.js';
import { JobLink, State, Table, Tags } from './parts.js';
import { link } from './route.js';
import { Reason } from './workflow-node.js';

/** @typedef {import('./workflow-node.js').Job} Job */
/** @typedef {{ job: Job, tags: string[], preview: Record<string, string>, stuck: boolean, awaited?: Job }} Summary */

const MAX_LISTED = 100;

export const title = () => 'Workflows';

export const load = () => get('workflows', { size: MAX_LISTED });

/** @type {{ name: string, kind?: string, cell: (workflow: Summary) => unknown }[]} */
const columns = [
  { name: 'state', cell: ({ stuck }) => (stuck ? html`<span class="state failed">stuck</span>` : html`<span class="state">in progress</span>`) },
  {
    name: 'workflow',
    cell: ({ job, tags, preview }) => html`
      <a href=${link('workflow', job.id)}>${job.type}</a><${Tags} tags=${tags} />
      <p class="job-facts"><code>${job.id.slice(-12)}</code><${Preview} preview=${preview} /></p>`,
  },
  {
    name: 'waits for',
    kind: 'main error',
    cell: ({ awaited }) => awaited && html`
      <${JobLink} id=${awaited.id}>${awaited.type}<//> <${State} ...${awaited} /><${Reason} job=${awaited} />`,
  },
  { name: 'age', kind: 'number', cell: ({ job }) => since(job.createdAt) },
];

/** @param {{ data: { items: Summary[], capped: boolean } }} props */
export function View({ data: { items, capped } }) {
  const stuck = items.filter((workflow) => workflow.stuck).length;
  return html`
    <h1>Workflows</h1>
    ${items.length > 0 && html`<p class="lead">${many(items.length, 'workflow')} in progress, ${number(stuck)} stuck.</p>`}
    <p class="hint">
      A workflow is stuck if it waits for a job that has failed, keeps retrying, is postponed for long, has no handler, or is in a paused queue.
    </p>
    ${capped && html`<p class="warning">
      ${items.length === MAX_LISTED ? `Showing the first ${MAX_LISTED}.` : 'Too many jobs are waiting or failed to read them all, so workflows may be missing.'}
      ${' '}To see any workflow, open one of <a href=${link('jobs', null, { state: 'waiting' })}>its jobs</a>.</p>`}
    <${Table} label="Workflows" columns=${columns} empty="No job is waiting for another job."
      rows=${items.map((workflow) => ({ key: workflow.job.id, ...workflow }))} />`;
}
