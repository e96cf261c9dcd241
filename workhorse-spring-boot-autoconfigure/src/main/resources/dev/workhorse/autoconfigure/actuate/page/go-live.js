// The go-live check of the node that answers: open checks first, each with its fix.

import { html, useEffect, useRef, useState } from './preact.js';
import { get } from './api.js';
import { readFailureText } from './failure-text.js';

/**
 * @typedef {object} Check
 * @property {string} name
 * @property {'open' | 'unknown' | 'accepted' | 'met'} status
 * @property {string} found
 * @property {string} [fix]
 * @property {string[]} [snippets] The parts of the fix that can be copied, in their order.
 */

/** @typedef {{ node: string, open: number, checks: Check[] }} Report */

/** @param {{ text: string }} props */
function Snippet({ text }) {
  const code = useRef(/** @type {HTMLElement | null} */ (null));
  const [label, setLabel] = useState('Copy');
  async function copy() {
    try {
      await navigator.clipboard.writeText(text);
      setLabel('Copied');
    } catch {
      // A page without HTTPS has no clipboard, so leave the copying to the keyboard.
      if (code.current) {
        getSelection()?.selectAllChildren(code.current);
      }
      setLabel('Selected');
    }
  }
  return html`<code ref=${code}>${text}</code><button type="button" aria-live="polite" onClick=${copy}>${label}</button>`;
}

/** @param {Check} check */
function fixWithSnippets({ fix = '', snippets = [] }) {
  const parts = [];
  let rest = fix;
  for (const snippet of snippets) {
    const start = rest.indexOf(snippet);
    parts.push(rest.slice(0, start), html`<${Snippet} key=${snippet} text=${snippet} />`);
    // After a button, a punctuation mark would stand alone.
    rest = rest.slice(start + snippet.length).replace(/^[.,]/, '');
  }
  return [...parts, rest];
}

/** @param {{ check: Check }} props */
const Pending = ({ check }) => html`
  <li class=${check.status}><div>
    <p><b>${check.name}</b> is ${check.status}. ${check.found}</p>
    <p>${fixWithSnippets(check)}</p>
  </div></li>`;

/** @param {{ checks: Check[], status: Check['status'] }} props */
function Settled({ checks, status }) {
  const settled = checks.filter((check) => check.status === status);
  return settled.length > 0 && html`
    <details>
      <summary>${settled.length} ${status}</summary>
      ${settled.map(({ name, found }) => html`<p key=${name}><b>${name}:</b> ${found}</p>`)}
    </details>`;
}

/** @param {{ report: Report }} props */
function Checks({ report: { node, open, checks } }) {
  const pending = checks.filter(({ status }) => status === 'open' || status === 'unknown');
  const verdict = ['No check is', '1 check is'][open] ?? `${open} checks are`;
  return html`
    <p class="lead">${verdict} open on ${node}, the node that answered.</p>
    ${pending.length > 0 && html`
      <ul class="concerns">${pending.map((check) => html`<${Pending} key=${check.name} check=${check} />`)}</ul>
      <p class="hint">To leave a check as it is, add its name to <code>workhorse.go-live.accept</code>.</p>`}
    <${Settled} checks=${checks} status="accepted" />
    <${Settled} checks=${checks} status="met" />`;
}

/** Loads apart from the view and its refreshes: a slow check must not hold up the nodes, and each refresh could reach another node. */
export function GoLive() {
  const [answer, setAnswer] = useState(/** @type {{ report?: Report, error?: string }} */ ({}));
  const [checking, setChecking] = useState(true);
  async function check() {
    setChecking(true);
    try {
      setAnswer({ report: await get('go-live') });
    } catch (error) {
      setAnswer({ error: readFailureText(/** @type {Error} */ (error)) });
    }
    setChecking(false);
  }
  useEffect(() => { check(); }, []);
  return html`
    <section class="go-live">
      <h2>Go-live check</h2>
      ${answer.error && html`<p class="warning" role="alert">The check did not run. ${answer.error}</p>`}
      ${answer.report && html`<${Checks} report=${answer.report} />`}
      <p><button type="button" aria-disabled=${checking} onClick=${checking ? undefined : check}>${checking ? 'Checking…' : 'Check again'}</button></p>
    </section>`;
}
