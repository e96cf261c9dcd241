// The set-up of all running nodes, with their warnings.

import { html } from './preact.js';
import { number } from './format.js';
import { Table, Time } from './parts.js';

/**
 * @typedef {object} Setup
 * @property {string} id
 * @property {string} name
 * @property {boolean} runsJobs
 * @property {string} reportedAt
 * @property {{name: string, text: string}[]} warnings
 */

const MAX_NAMES = 10;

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
  const findings = group(setups, ({ warnings }) => warnings).map((each) => html`<${Warning} ...${each} />`);
  return html`
    <h2>Set-up</h2>
    <${Table} label="Set-up" columns=${columns} rows=${setups.map((setup) => ({ key: setup.id, ...setup }))}
      empty="No node has reported its set-up." />
    ${findings.length > 0 && html`<ul class="concerns">${findings}</ul>`}`;
}
