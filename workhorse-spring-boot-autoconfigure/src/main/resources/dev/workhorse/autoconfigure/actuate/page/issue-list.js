// Lays out issues so that each can be read at a glance: its urgency, a headline, a line of facts, one step and one button. The rest unfolds.

import { html, useState } from './preact.js';
import { mayAct } from './question.js';
import { UrgencyLabel } from './urgency.js';

/**
 * @typedef {{ key: string, urgency: string, summary: string, after?: unknown, facts?: unknown, step?: unknown, more?: unknown,
 *   figure?: unknown, buttons?: unknown, members?: Entry[] }} Entry Only the first button is always shown, so it must take the step.
 */

/** @param {unknown} parts */
const sentences = (parts) => (Array.isArray(parts) ? parts : [parts]).filter(Boolean).flatMap((part, index) => (index ? [' ', part] : [part]));

/**
 * Users who may not act get only the links.
 * @param {any} buttons
 * @returns {unknown[]}
 */
export const usable = (buttons) => [buttons].flat(Infinity).filter((button) => button && (mayAct || button.type === 'a'));

/** One of several issues in a row that is unfolded. @param {Entry} entry */
const Member = ({ summary, after, facts, step, more, figure, buttons }) => html`
  <li>
    <p><strong>${summary}</strong>${after}</p>
    <p class="details">${sentences(facts)}</p>
    <p>${step} <span class="details">${sentences(more)}</span></p>
    <div class="buttons">${usable(buttons)}</div>
    ${figure}
  </li>`;

/** @param {Entry} entry */
function Item({ urgency, summary, after, facts, step, more, figure, buttons, members = [] }) {
  const [open, setOpen] = useState(false);
  const [first, ...others] = usable(buttons);
  return html`
    <li class=${open ? '' : 'folded'}>
      <p class="headline"><${UrgencyLabel} urgency=${urgency} /> <strong>${summary}</strong>${after}</p>
      <p class="facts details">${sentences(facts)}</p>
      <p class="step">${step}</p>
      <div class="buttons next-step">${first}</div>
      <button class="unfold quiet" aria-expanded=${open} aria-label="${open ? 'Less' : 'More'} about: ${summary}"
        onClick=${() => setOpen(!open)}>${open ? 'Less' : 'More'}</button>
      ${open && html`
        <div class="more">
          <p class="details">${sentences(more)}</p>
          ${others.length > 0 && html`<div class="buttons">${others}</div>`}
          ${figure}
          ${members.length > 0 && html`<ul class="issue-members">${members.map((member) => html`<${Member} key=${member.key} ...${member} />`)}</ul>`}
        </div>`}
    </li>`;
}

/** @param {{ items: Entry[] }} props */
export const IssueList = ({ items }) => items.length > 0 && html`
  <ul class="issues">${items.map((item) => html`<${Item} key=${item.key} ...${item} />`)}</ul>`;
