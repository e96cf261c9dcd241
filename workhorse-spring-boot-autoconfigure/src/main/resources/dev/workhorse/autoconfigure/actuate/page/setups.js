// The set-up of all running nodes: their warnings, and where they disagree about retention.

import { html } from './preact.js';
import { number } from './format.js';
import { Table, Time } from './parts.js';

/**
 * @typedef {object} Setup
 * @property {string} id
 * @property {string} name
 * @property {boolean} runsJobs
 * @property {string} reportedAt
 * @property {Record<string, number>} retentionMs
 * @property {{name: string, text: string}[]} warnings
 */

const RETENTIONS = [
  { of: 'succeeded', what: 'succeeded jobs', property: 'workhorse.retention.succeeded' },
  { of: 'failed', what: 'dead letters', property: 'workhorse.retention.failed' },
  { of: 'cancelled', what: 'cancelled jobs', property: 'workhorse.retention.cancelled' },
  { of: 'events', what: 'events', property: 'workhorse.events.dedupe-retention' },
];

const MAX_NAMES = 10;

const UNITS = Object.entries({ d: 86_400_000, h: 3_600_000, min: 60_000, s: 1000 });

/**
 * Does not round, because different times could then look the same.
 * @param {number} millis
 */
function exactly(millis) {
  const [unit, size] = UNITS.find(([, each]) => millis % each === 0) ?? ['ms', 1];
  return `${number(millis / size)} ${unit}`;
}

/** @param {string[]} names */
const someOf = (names) => names.slice(0, MAX_NAMES).join(', ')
  + (names.length > MAX_NAMES ? ` and ${number(names.length - MAX_NAMES)} more` : '');

/**
 * Lists each value once, with the names of the nodes that have it.
 * @template T
 * @param {Setup[]} setups
 * @param {(setup: Setup) => T[]} valuesOf
 * @returns {{key: string, value: T, nodes: string[]}[]}
 */
function group(setups, valuesOf) {
  const groups = new Map();
  for (const setup of setups) {
    for (const value of valuesOf(setup)) {
      const key = JSON.stringify(value);
      if (!groups.has(key)) {
        groups.set(key, { key, value, nodes: [] });
      }
      groups.get(key).nodes.push(setup.name);
    }
  }
  return [...groups.values()];
}

/** @param {Setup[]} setups */
const disagreements = (setups) => RETENTIONS
  .map((retention) => ({
    ...retention,
    times: group(setups, (setup) => [setup.retentionMs[retention.of]]).sort((a, b) => a.value - b.value),
  }))
  .filter(({ times }) => times.length > 1);

/** @param {ReturnType<typeof disagreements>[number]} props */
const Disagreement = ({ what, property, times }) => html`
  <li><div>
    <p><b>Nodes disagree about the retention of ${what}.</b> The shortest time wins, so set <code>${property}</code> alike on all of them.</p>
    ${times.map(({ key, value, nodes }) => html`<p key=${key}>${exactly(value)} on ${someOf(nodes)}</p>`)}
  </div></li>`;

/** @param {{value: Setup['warnings'][number], nodes: string[]}} props */
const Warning = ({ value: { name, text }, nodes }) => html`
  <li><div>
    <p><b>${name}</b> on ${someOf(nodes)}</p>
    <p>${text}</p>
  </div></li>`;

/** @type {{name: string, kind?: string, cell: (setup: Setup) => unknown}[]} */
const columns = [
  { name: 'node', kind: 'main', cell: ({ name }) => name },
  { name: 'role', cell: ({ runsJobs }) => (runsJobs ? 'runs jobs' : 'no worker') },
  { name: 'warnings', kind: 'number', cell: ({ warnings }) => number(warnings.length) },
  { name: 'reported', kind: 'number wide', cell: ({ reportedAt }) => html`<${Time} at=${reportedAt} />` },
];

/** @param {{setups: Setup[]}} props */
export function Setups({ setups }) {
  const findings = [
    ...disagreements(setups).map((each) => html`<${Disagreement} key=${each.of} ...${each} />`),
    ...group(setups, ({ warnings }) => warnings).map((each) => html`<${Warning} ...${each} />`),
  ];
  return html`
    <h2>Set-up</h2>
    <${Table} label="Set-up" columns=${columns} rows=${setups.map((setup) => ({ key: setup.id, ...setup }))}
      empty="No node has reported its set-up." />
    ${findings.length > 0 && html`<ul class="concerns">${findings}</ul>`}`;
}
