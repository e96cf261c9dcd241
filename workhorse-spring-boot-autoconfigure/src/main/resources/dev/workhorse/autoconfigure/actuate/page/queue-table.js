// The overview's table of queues.

import { html } from './preact.js';
import { Spark } from './chart.js';
import { count, number, since } from './format.js';
import { Table } from './parts.js';
import { PausedPartsMark } from './pauses.js';
import { link } from './route.js';

/** @typedef {import('./queue.js').Queue & { overridden: boolean, readySince?: string }} Row */

/** @param {number[]} values */
const sum = (values) => values.reduce((total, value) => total + value, 0);

/** @param {{ queues: Row[], capped: boolean, pauses?: unknown, activity: { queues: Record<string, { succeeded: number[] }> } }} props */
export function Queues({ queues, capped, pauses, activity }) {
  /** @type {{ name: string, kind?: string, cell: (row: Row) => unknown }[]} */
  const columns = [
    { name: 'queue', kind: 'queue-name', cell: ({ queue, paused, overridden }) => html`
      <a href=${link('queue', queue)}>${queue}</a>${paused && ' (paused)'}${overridden && html` <mark>override</mark>`}
      <${PausedPartsMark} queue=${queue} pauses=${pauses} />` },
    { name: 'running', kind: 'number', cell: ({ jobs }) => count(jobs.running) },
    { name: 'ready', kind: 'number', cell: ({ jobs }) => count(jobs.ready) },
    { name: 'retry later', kind: 'number wide', cell: ({ jobs }) => count(jobs.retrying) },
    { name: 'scheduled', kind: 'number wide', cell: ({ jobs }) => count(jobs.scheduled) },
    { name: 'waiting', kind: 'number wide', cell: ({ jobs }) => count(jobs.waiting) },
    { name: 'oldest', kind: 'number', cell: ({ readySince }) => (readySince ? since(readySince) : '–') },
    { name: 'last hour', kind: 'wide', cell: ({ queue }) => Object.hasOwn(activity.queues, queue) && html`
      <${Spark} values=${activity.queues[queue].succeeded} label=${`${number(sum(activity.queues[queue].succeeded))} succeeded`} />` },
  ];
  return html`
    <section>
      <h2>Queues</h2>
      <${Table} label="Queues" columns=${columns} rows=${queues.map((queue) => ({ key: queue.queue, ...queue }))}
        empty="No queues have nodes or jobs yet." />
      ${capped && html`<p class="hint">Counting stopped early, so queues without a node may be missing.</p>`}
    </section>`;
}
