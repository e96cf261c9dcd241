// A progress bar with its numbers.

import { html } from './preact.js';
import { number } from './format.js';

/** @param {{ done: number, total: number, label: string, text?: string }} props The label is for screen readers. */
export const Progress = ({ done, total, label, text = `${number(done)} of ${number(total)}` }) => html`
  <span class="progress"><progress value=${done} max=${total || 1} aria-label=${label} /><span>${text}</span></span>`;

/**
 * Shows what a handler has reported, if it is `{ done, total }`, `{ percent }` or a fraction. A plain whole number could be a count.
 * @param {{ value: any }} props
 */
export function ReportedProgress({ value }) {
  const [done, total] = [numeric(value?.done), numeric(value?.total)];
  if (done >= 0 && total > 0) {
    return html`<${Progress} done=${done} total=${total} label="Progress" />`;
  }
  const percent = Number.isInteger(value) ? NaN : numeric(value?.percent ?? numeric(value) * 100);
  return percent >= 0 && percent <= 100 && html`<${Progress} done=${percent} total=${100} label="Progress" text=${`${Math.round(percent)}%`} />`;
}

/**
 * Numbers such as 1.0 arrive as raw JSON.
 * @param {any} value
 */
const numeric = (value) => (typeof value === 'number' ? value : Number(value?.rawJSON));
