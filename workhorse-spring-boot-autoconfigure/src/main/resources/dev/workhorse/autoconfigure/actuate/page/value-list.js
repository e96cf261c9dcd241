// Shows a payload as names and values, which people read faster than JSON.

import { html } from './preact.js';

/** @typedef {{ path: string, text: string }} Leaf */

const MASKED = '******';
const MAX_ROWS = 30;

/** @param {unknown} value */
export const isMasked = (value) => value === MASKED;

/**
 * Lists the plain values in a payload, each with its path.
 * @param {any} value
 * @returns {Leaf[]}
 */
export function leaves(value, path = '') {
  const json = () => (typeof value === 'string' ? value : JSON.stringify(value));
  // The endpoint's exact numbers are objects without a prototype.
  const members = value instanceof Object ? Object.entries(value) : [];
  if (members.length === 0) {
    return [{ path, text: json() }];
  }
  return members.flatMap(([name, member]) => leaves(member, Array.isArray(value) ? `${path}[${name}]` : `${path}${path && '.'}${name}`));
}

export const MaskedHint = () => html`
  <p class="hint">Payloads are masked: see <code>management.endpoint.workhorse.show-values</code>.</p>`;

/** @param {{ label: string, value: unknown }} props */
export function ValueList({ label, value }) {
  const rows = leaves(value);
  return html`
    <div class="values" role="group" aria-label=${label} tabindex="0">
      ${rows.length > MAX_ROWS || !rows[0].path
        ? html`<pre>${typeof value === 'string' ? value : JSON.stringify(value, null, 2)}</pre>`
        : html`<dl>${rows.map(({ path, text }) => html`<div><dt>${path}</dt><dd>${text}</dd></div>`)}</dl>`}
    </div>`;
}
