// A progress bar with its numbers.

import { html } from './preact.js';
import { number } from './format.js';

/** @param {{ done: number, total: number, label: string, text?: string }} props The label is for screen readers. */
export const Progress = ({ done, total, label, text = `${number(done)} of ${number(total)}` }) => html`
  <span class="progress"><progress value=${done} max=${total || 1} aria-label=${label} /><span>${text}</span></span>`;
