// Erases a person's data in all job stores. Only the count asks all of them. Each change names its store and its count,
// so it passes the application's access rules, and cannot reach a store or a job that the dialog did not show.

import { html, useEffect, useRef, useState } from './preact.js';
import { ALL_STORES, Coverage } from './all-stores.js';
import { post } from './api.js';
import { ACTIONS, Outcome, Scope, afterFailure } from './bulk.js';
import { discard } from './bulk-count.js';
import { Consequences } from './consequences.js';
import { AuditFields, Failure, openDialog, submitted, useStopOnEscape } from './dialog.js';
import { ErasureDetails, ErasureNotes, ErasureResult, HiddenPayloads, erasedJobs, finishErasure, removeSelectedSchedules } from './erase.js';
import { many } from './format.js';

/** @typedef {import('./search.js').Criteria} Criteria */
/** @typedef {import('./bulk.js').Count} Count */
/** @typedef {Count & import('./erase.js').ErasureCount & { store: string }} StoreCount */
/** @typedef {import('./failure-text.js').Problem} Problem */
/**
 * @typedef {{ count: StoreCount, progress: Count, removed: string[], leftOut?: boolean, aftermath?: import('./erase.js').Aftermath,
 *   error?: Problem }} Part The erasure in one store.
 */

/**
 * A store whose jobs only have a similar text is shown, but has nothing to confirm.
 * @param {Part} part
 */
const hasWork = ({ count }) => !count.done || count.recurringJobs.length > 0;

/** @param {Part} part */
const isChosen = (part) => hasWork(part) && !part.leftOut;

/** @param {Part} part */
const isOpen = (part) => isChosen(part) && !part.aftermath;

/**
 * Reads the checkboxes of one store, because another can have recurring jobs of the same names.
 * @param {HTMLFormElement} form
 * @param {string} store
 */
const choices = (form, store) => Object.fromEntries(
  [...form.querySelectorAll(`[data-store="${store}"] [name]:checked`)].map((box) => [box.getAttribute('name'), 'on']));

/**
 * Talks to the endpoint. Closing the dialog discards what is left of the counts.
 * @param {Criteria} criteria
 */
function useErasure(criteria) {
  const [state, setState] = useState({ busy: true });
  /** @type {{ parts: Part[], stopped?: boolean, closed?: boolean }} */
  const life = useRef({ parts: [] }).current;
  const update = (/** @type {object} */ change) => setState((/** @type {object} */ before) => ({ ...before, ...change }));
  const discardCounts = () => life.parts.forEach(({ count }) => discard(count.id, count.store));

  useEffect(() => {
    post('bulk-actions', { ...criteria, action: 'erase' }, ALL_STORES).then((answers) => {
      life.parts = answers.items.map((/** @type {StoreCount} */ count) => ({ count, progress: count, removed: [] }));
      setState({ answers });
      if (life.closed) {
        discardCounts();
      }
    }, (error) => setState({ error }));
    return () => {
      life.closed = life.stopped = true;
      discardCounts();
    };
  }, []);

  /**
   * Removes the selected recurring jobs of all stores first, so that a refusal leaves every job as it is.
   * @param {HTMLFormElement} form
   * @param {Record<string, string>} audit
   */
  async function start(form, audit) {
    const chosen = life.parts.filter(isChosen);
    const selected = chosen.map(({ count }) => choices(form, count.store));
    update({ busy: true, error: undefined });
    for (const [index, { count, removed }] of chosen.entries()) {
      if (life.closed) {
        return;
      }
      try {
        await removeSelectedSchedules({ ...selected[index], ...audit }, removed, count.store);
      } catch (error) {
        const { status, message, mayHaveActed } = /** @type {Problem} */ (error);
        update({ busy: false, error: { status, mayHaveActed, message: `In store ${count.store}: ${message}` } });
        return;
      }
    }
    await proceed(audit);
  }

  /**
   * A store that fails does not hold back the others.
   * @param {Record<string, string>} audit
   */
  async function proceed(audit) {
    life.stopped = life.closed;
    for (const part of life.parts.filter(isOpen)) {
      const { id, store } = part.count;
      try {
        part.error = undefined;
        update({ audit, busy: true });
        while (!part.progress.done && !life.stopped) {
          part.progress = await post(`bulk-actions/${id}`, { action: 'proceed', ...audit }, store);
          update({});
        }
        if (!life.stopped) {
          part.aftermath = await finishErasure(criteria, audit, part.removed, store);
        }
      } catch (error) {
        part.error = /** @type {Problem} */ (error);
        part.progress = afterFailure(part.progress, error);
      }
    }
    update({ audit, busy: false });
  }

  /** @param {Part} part */
  function toggle(part) {
    part.leftOut = !part.leftOut;
    update({});
  }

  return { ...state, parts: life.parts, toggle, start, proceed, stop: () => { life.stopped = true; } };
}

/** @param {{ part: Part, criteria: Criteria, audit?: Record<string, string>, busy: boolean, toggle: () => void }} props */
function StorePart({ part, criteria, audit, busy, toggle }) {
  const { count, progress, removed, leftOut, aftermath, error } = part;
  const heading = `${count.store}: ${erasedJobs(count)}`;
  return html`
    <section class="erase-store" data-store=${count.store}>
      <h3>
        ${hasWork(part) && !audit
          ? html`<label><input type="checkbox" checked=${!leftOut} disabled=${busy} onChange=${toggle} />${heading}</label>` : heading}
      </h3>
      ${leftOut && html`<p class="hint">Left out. Nothing is erased in this store.</p>`}
      ${!leftOut && (audit && hasWork(part)
        ? html`<${Outcome} count=${progress} result=${ACTIONS.erase.result} busy=${busy && !aftermath && !error} />`
        : html`<${Consequences} items=${count.consequences} /><${ErasureDetails} count=${count} criteria=${criteria} />`)}
      <${ErasureResult} removed=${removed} aftermath=${aftermath} counted=${hasWork(part) && !leftOut ? count : undefined} audit=${audit} busy=${busy} />
      <${Failure} error=${error} />
    </section>`;
}

/** @param {Part[]} parts */
function command(parts) {
  const sum = (/** @type {'total' | 'relatives'} */ name) => parts.reduce((all, { count }) => all + count[name], 0);
  const [total, relatives] = [sum('total'), sum('relatives')];
  if (parts.length === 0) {
    return 'Erase in no store';
  }
  return `${total + relatives > 0 ? `Erase ${erasedJobs({ total, relatives })}` : 'Remove recurring jobs'} in ${many(parts.length, 'store')}`;
}

/** @param {{ criteria: Criteria, close: () => void }} props */
function Dialog({ criteria, close }) {
  const { answers, parts, audit, busy, error, toggle, start, proceed, stop } = useErasure(criteria);
  /** @type {Part[]} */
  const work = parts.filter(isChosen);
  const offered = parts.filter(hasWork).length;
  const unfinished = work.filter(isOpen).map(({ count }) => count.store);
  const asks = offered > 0 && !audit;
  const nothing = answers?.unavailable.length > 0 ? 'Nothing found in the stores that answered' : 'Nothing to do';
  useStopOnEscape(busy && audit, stop);

  /** @param {import('./dialog.js').Submit} event */
  function submit(event) {
    const { by, reason } = submitted(event);
    return !busy && unfinished.length > 0 && (audit ? proceed(audit) : start(event.target, { by, reason }));
  }

  return html`
    <form onSubmit=${submit}>
      <h2 id="dialog-title" aria-live="polite">
        ${!answers ? 'Erase in all stores' : offered > 0 ? command(work) : nothing}${asks && '?'}
      </h2>
      <${Scope} criteria=${criteria} />
      ${busy && !answers && html`<p class="hint" role="status">Counting…</p>`}
      ${asks && html`<p>${ACTIONS.erase.text}</p><p class="danger">This cannot be undone.</p>`}
      ${asks && offered > 1 && html`<p class="hint">The same text can mean another person in another store. Clear the checkbox of such a store.</p>`}
      ${answers && html`<${Coverage} answers=${answers} advice="Nothing is erased there, so erase again when they answer." />`}
      ${audit && !busy && unfinished.length > 0 && html`
        <p class="warning" role="alert"><strong>Not finished in ${unfinished.join(', ')}.</strong></p>`}
      ${parts.map((/** @type {Part} */ part) => html`
        <${StorePart} key=${part.count.store} part=${part} criteria=${criteria} audit=${audit} busy=${busy}
          toggle=${() => toggle(part)} />`)}
      ${answers?.payloadsSearched === false && !audit && html`<${HiddenPayloads} />`}
      ${asks && html`
        <${ErasureNotes} criteria=${criteria} />
        <${AuditFields} />
        <p class="hint">Recorded in each job’s timeline. Other jobs that arrive after this count are left alone.</p>`}
      <${Failure} error=${error} />
      <div class="buttons">
        ${busy && audit
          ? html`<button type="button" onClick=${stop}>Stop</button>`
          : html`<button type="button" onClick=${close}>${asks || !answers ? 'Go back' : 'Close'}</button>`}
        ${!busy && unfinished.length > 0 && html`<button class="primary danger">${asks ? command(work) : 'Continue'}</button>`}
      </div>
    </form>`;
}

/** @param {Criteria} criteria */
export const eraseEverywhere = (criteria) => openDialog((close) => html`<${Dialog} criteria=${criteria} close=${close} />`);
