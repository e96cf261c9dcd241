// Orders issues by the urgency that the endpoint gives them, and names it, so that it can be read without colour.

import { html } from './preact.js';

/** @typedef {import('./incidents.js').Issue} Issue */

/** @type {Record<string, string>} Worst first. */
const WORDS = { stopped: 'Stopped', failing: 'Failing', attention: 'Warning', intended: 'Paused' };

/** @param {Issue} issue */
export const urgencyOf = ({ page }) => page?.urgency ?? 'attention';

/** @param {Issue} issue */
export const isIntended = (issue) => urgencyOf(issue) === 'intended';

/** @param {Issue[]} issues */
export const byUrgency = (issues) => Object.keys(WORDS).flatMap((each) => issues.filter((issue) => urgencyOf(issue) === each));

/** @param {{ urgency: string }} props */
export const UrgencyLabel = ({ urgency }) => html`<span class="urgency ${urgency}">${WORDS[urgency]}</span>`;
