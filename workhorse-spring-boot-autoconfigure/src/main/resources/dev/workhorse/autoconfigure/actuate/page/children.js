// The children of a job: how many are in each state, and the few that matter most.

import { html } from './preact.js';
import { ErrorText } from './error.js';
import { number } from './format.js';
import { Why } from './holds.js';
import { JobLink, State, Table } from './parts.js';
import { Progress } from './progress.js';
import { link } from './route.js';

/** @typedef {import('./error.js').Failure & { id: string, name: string, state: string, holds: import('./holds.js').Hold[] }} Child */

const STATES = ['failed', 'running', 'retrying', 'scheduled', 'waiting', 'ready', 'cancelled', 'succeeded'];

/** @type {{ name: string, kind?: string, cell: (child: Child) => unknown }[]} */
const columns = [
  { name: 'child', cell: ({ id, name }) => html`<${JobLink} id=${id}>${name}<//>` },
  { name: 'state', cell: ({ state, holds }) => html`<${State} state=${state} holds=${holds} />` },
  { name: 'why', kind: 'main error', cell: (child) => (child.errorType ? ErrorText(child) : Why(child)) },
];

/** @param {{ parent: string, counts: Record<string, number>, retrying: number, countsCapped: boolean, items: Child[], capped: boolean }} props */
export function Children({ parent, counts: byState, retrying, countsCapped, items, capped }) {
  /** @type {Record<string, number>} */
  const counts = { ...byState, retrying, scheduled: (byState.scheduled ?? 0) - retrying };
  const total = Object.values(counts).reduce((sum, count) => sum + count, 0);
  const done = counts.succeeded ?? 0;
  // Among many children, a sample of the successful ones is not worth showing.
  const shown = items.filter(({ state }) => !capped || state !== 'succeeded');
  return total > 0 && html`
    <section>
      <h2>Children</h2>
      <${Progress} done=${done} total=${total} label="Children that succeeded" text=${`${number(done)} of ${number(total)} succeeded`} />
      <p class="counts">${STATES.filter((state) => counts[state]).map((state) => html`
        <a class="state ${state}" href=${link('jobs', null, state === 'retrying' ? { parent, retrying: 'true' } : { parent, state })}>${number(counts[state])} ${state}</a>`)}</p>
      ${countsCapped && html`<p class="hint">Counting stopped at ${number(total)} children.${' '}
        <a href=${link('jobs', null, { parent, state: 'failed' })}>Search all for failures</a></p>`}
      <${Table} label="Children" columns=${columns} rows=${shown.map((child) => ({ key: child.id, ...child }))} />
      ${capped && html`<p class="hint">${shown.length > 0 && `Showing ${shown.length}, failed ones first. `}
        <a href=${link('jobs', null, { parent })}>All children</a></p>`}
    </section>`;
}
