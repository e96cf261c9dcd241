// Resumes a job type or a concurrency key in one queue or several, and says what became of each pause.

import { html } from './preact.js';
import { get, post } from './api.js';
import { ConcurrencyKey } from './concurrency-key.js';
import { failureText } from './failure-text.js';
import { Act, act, announce, mayAct } from './question.js';
import { refresh } from './refresh.js';

/** @typedef {import('./pauses.js').PartPause} PartPause */

/** @param {PartPause} pause */
export const whoAndWhy = ({ source, by, reason }) => `${source === 'handler' ? `the handler of ${by}` : by}: ${reason}`;

/** @param {PartPause} pause */
const nameOf = ({ type, concurrencyKey }) => (concurrencyKey == null ? type : `this key${type ? ` of ${type}` : ''}`);

/** @param {PartPause[]} pauses */
const queuesOf = (pauses) => pauses.map(({ queue }) => queue).join(', ');

/**
 * Names each pause by its id, so that its key may be masked. A refusal in one queue does not keep the others paused.
 * @param {PartPause[]} pauses
 * @param {Record<string, string>} audit
 */
async function resume(pauses, { by }) {
  /** @type {PartPause[]} */
  const resumed = [];
  /** @type {PartPause[]} */
  const ended = [];
  const failures = [];
  for (const pause of pauses) {
    const { outcome, error } = await post(`part-pauses/${pause.queue}`, { action: 'resume', pauseId: pause.id, by })
      .catch((failure) => ({ error: failure }));
    if (error) {
      failures.push(`${error.mayHaveActed ? 'Got no answer about' : 'Could not resume'} ${nameOf(pause)} in ${pause.queue}: ${failureText(error)}`);
    } else {
      (outcome === 'resumed' ? resumed : ended).push(pause);
    }
  }
  if (ended.length === pauses.length) {
    return 'There was nothing to do.';
  }
  return [resumed.length && `Resumed ${nameOf(resumed[0])} in ${queuesOf(resumed)}.`,
    ended.length && `The pause had already ended in ${queuesOf(ended)}.`, ...failures].filter(Boolean).join(' ');
}

/** @param {PartPause[]} pauses Of one part. */
function question(pauses) {
  const [{ concurrencyKey }] = pauses;
  const delayed = pauses.some(({ source }) => source === 'handler')
    && ' A job that asked for a pause keeps its delay, unless you choose Run now on it.';
  return {
    title: `Resume ${nameOf(pauses[0])} in ${queuesOf(pauses)}?`,
    text: html`${concurrencyKey != null && html`The key is <${ConcurrencyKey} value=${concurrencyKey} />. `}Its jobs start again, unless another pause covers them.${delayed}`,
    confirm: 'Resume',
    keeps: 'name',
    recordedIn: 'the application’s log',
    run: (/** @type {Record<string, string>} */ audit) => resume(pauses, audit),
  };
}

/**
 * Only pauses of the same source are preselected, so that ending a handler's wait does not end an operator's pause, or the reverse.
 * @param {PartPause} chosen
 * @param {PartPause[]} pauses
 */
const questionWithChoice = (chosen, pauses) => ({
  ...question(pauses),
  title: `Resume ${nameOf(chosen)} in these queues?`,
  fields: html`
    <div class="pause-part" role="group" aria-label="Queues">${pauses.map((pause) => html`
      <label class="choice" key=${pause.id}>
        <input type="checkbox" name=${pause.id} defaultChecked=${pause.source === chosen.source} />
        <span><b>${pause.queue}</b> – ${whoAndWhy(pause)}</span>
      </label>`)}</div>`,
  run: (/** @type {Record<string, string>} */ fields) => resume(pauses.filter(({ id }) => fields[id]), fields),
});

/**
 * The endpoint finds the key's other pauses, because a view shows only some, and all masked keys look alike.
 * @param {PartPause} pause
 */
async function askToResumeKey(pause) {
  /** @type {{ items: PartPause[], next?: string, error?: Error }} */
  const { items, next, error } = await get('part-pauses', { 'page.samePartAs': pause.id, size: '1000' })
    .catch((failure) => ({ items: [pause], error: failure }));
  if (items.length === 0) {
    announce('This pause has already ended.');
    refresh();
    return;
  }
  items.sort((first, second) => first.queue.localeCompare(second.queue));
  act({
    ...(items.length > 1 ? questionWithChoice(pause, items) : question(items)),
    warning: (next || error) && 'Could not list all pauses of this key, so it may stay paused in other queues.',
  });
}

/** @param {{ pauses: PartPause[] }} props Of one part. */
export const Resume = ({ pauses }) => (pauses[0].concurrencyKey == null ? html`<${Act} label="Resume…" ...${question(pauses)} />`
  : mayAct && html`<button onClick=${() => askToResumeKey(pauses[0])}>Resume…</button>`);
