// Lays out issues so that each can be read at a glance: a headline, a line of facts and one step. The rest unfolds.

import { html, useState } from './preact.js';

/**
 * @typedef {{ key: string, level: string, summary: string, after?: unknown, facts?: unknown, step?: unknown, more?: unknown,
 *   figure?: unknown, buttons?: unknown, members?: Entry[] }} Entry The first button is the strongest, so it must take the step.
 */

/** @param {unknown} parts */
const sentences = (parts) => (Array.isArray(parts) ? parts : [parts]).filter(Boolean).flatMap((part, index) => (index ? [' ', part] : [part]));

/** @param {Entry} entry */
function Item({ level, summary, after, facts, step, more, figure, buttons, members }) {
  const [open, setOpen] = useState(false);
  return html`
    <li class=${open ? level : `${level} folded`}>
      <p class="headline"><strong>${summary}</strong>${after}</p>
      <p class="facts details">${sentences(facts)}</p>
      <p class="step">${step}</p>
      <div class="buttons">${buttons}</div>
      <button class="unfold" aria-expanded=${open} onClick=${() => setOpen(!open)}>${open ? 'Less' : 'More'}</button>
      ${open && html`<div class="more"><p class="details">${sentences(more)}</p>${members ? html`<${IssueList} items=${members} />` : figure}</div>`}
    </li>`;
}

/** @param {{ items: Entry[] }} props */
export const IssueList = ({ items }) => items.length > 0 && html`
  <ul class="concerns issues">${items.map((item) => html`<${Item} key=${item.key} ...${item} />`)}</ul>`;
