// Folds a node's queues or types, and shows where they differ from those of the other nodes.

import { html } from './preact.js';
import { many, number } from './format.js';

const MAX_NAMES = 3;

/** @param {string[]} names */
export const fewOf = (names) => names.slice(0, MAX_NAMES).join(', ')
  + (names.length > MAX_NAMES ? ` and ${number(names.length - MAX_NAMES)} more` : '');

/**
 * The names that more than half of the lists have.
 * @param {string[][]} lists
 */
export function usualNames(lists) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  lists.flat().forEach((name) => counts.set(name, (counts.get(name) ?? 0) + 1));
  return [...counts].filter(([, count]) => count > lists.length / 2).map(([name]) => name);
}

/**
 * @param {string[]} names
 * @param {string[]} others
 */
function except(names, others) {
  const excluded = new Set(others);
  return names.filter((name) => !excluded.has(name)).sort();
}

/** @param {{ noun: string, names: string[], usual: string[] }} props */
export function NodeList({ noun, names, usual }) {
  const extra = except(names, usual);
  const missing = except(usual, names);
  return html`
    <details>
      <summary>
        ${many(names.length, noun)}
        ${extra.length > 0 && html`, <b>with ${fewOf(extra)}</b>`}
        ${missing.length > 0 && html`, <b>without ${fewOf(missing)}</b>`}
      </summary>
      <p>${[...names].sort().join(', ')}</p>
      ${missing.length > MAX_NAMES && html`<p class="details">Without ${missing.join(', ')}</p>`}
    </details>`;
}
