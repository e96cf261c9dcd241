// Offers the actions that apply to the selected jobs, or else to the jobs of a filter.

import { html, useState } from './preact.js';
import { ACTIONS, BulkButton } from './bulk.js';
import { without } from './criteria.js';
import { mayErase, useUnlisted } from './erase.js';
import { mayAct } from './question.js';

/** @typedef {import('./search.js').Criteria} Criteria */
/** @typedef {import('./job-rows.js').Hit} Hit */
/** @typedef {{ filter: Criteria, items: Hit[], complete: boolean, done: boolean, counts?: import('./state-counts.js').Counts }} Found */

/**
 * The states of the jobs that an action can still change. The older runs of a folded row may be in other states than its newest run.
 * @param {Hit[]} jobs
 */
const statesOf = (jobs) => jobs
  .filter(({ dismissed, errorType, foldedRuns = 1 }) => (!dismissed || foldedRuns > 1) && errorType !== 'superseded')
  .map(({ state }) => state);

/**
 * The states that the jobs on other pages can have.
 * @param {Found} found
 */
function otherStates({ filter: { state, retrying, waitingToRun }, counts = {} }) {
  const allowed = ['scheduled', 'ready', !retrying && 'waiting', !waitingToRun && 'running', !retrying && !waitingToRun && 'failed'];
  return state ? [state] : allowed.filter((one) => one && (counts[one]?.count > 0 || counts[one]?.capped));
}

/**
 * @param {Found} found
 * @param {Hit[]} picked
 * @param {string} [unlisted]
 */
function applicable(found, picked, unlisted) {
  const { filter, items, complete } = found;
  const selects = picked.length > 0;
  const states = selects ? statesOf(picked) : [...statesOf(items), ...(complete || items.length === 0 ? [] : otherStates(found))];
  const erasable = selects ? picked.some(({ errorType }) => errorType !== 'erased') : mayErase(filter) && (items.length > 0 || unlisted);
  return Object.keys(ACTIONS).filter((action) => (action === 'erase' ? erasable : ACTIONS[action].states.some((state) => states.includes(state))));
}

/** @param {{ found: Found, picked: Hit[], clear: () => void }} props */
export function JobActions({ found, picked, clear }) {
  const [open, setOpen] = useState(false);
  const criteria = without(found.filter, 'after');
  const selects = picked.length > 0;
  const unlisted = useUnlisted(mayAct && mayErase(criteria) && found.done && found.items.length === 0 ? criteria : undefined);
  const actions = mayAct && (selects || Object.keys(criteria).length > 0) ? applicable(found, picked, unlisted) : [];
  const scope = selects ? { ...criteria, ids: picked.map(({ id }) => id).join(',') } : criteria;
  // An erasure does not accept a search in errors or by a job's key, and selected rows are identified by their ids.
  const erased = without(scope, 'keyOf', ...(scope.onlyInErrors ? ['q', 'onlyInErrors'] : []));
  // A selected row means that job, even if its text is only similar.
  const changed = selects ? without(scope, 'q', 'onlyInErrors') : scope;
  const scopeOf = (/** @type {string} */ action) => (action === 'erase' ? erased : changed);
  const types = [...new Set((selects ? picked : found.items).map(({ type }) => type))];
  const buttons = actions.map((action) => html`<${BulkButton} key=${action} action=${action} filter=${scopeOf(action)} types=${types} onDone=${clear} />`);
  if (selects) {
    return html`
      <div class="job-actions selected" role="group" aria-label="Actions">
        <span><b>${picked.length} selected</b> <button class="quiet" onClick=${clear}>Clear</button></span>
        ${buttons.length > 0 ? buttons : html`<span>No action applies.</span>`}
      </div>`;
  }
  return actions.length > 0 && html`
    <button class="show-actions" aria-expanded=${open} onClick=${() => setOpen(!open)}>Actions</button>
    <div class="job-actions ${open ? 'open' : ''}" role="group" aria-label="Actions">
      <span>${found.items.length > 0 ? 'All matching jobs' : unlisted}:</span>
      ${buttons}
    </div>`;
}
