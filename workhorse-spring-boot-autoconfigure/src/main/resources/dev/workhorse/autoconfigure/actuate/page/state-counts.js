// Counts the jobs of a filter by state. Each count is a link to exactly the jobs that it counts.

import { html, useEffect, useRef, useState } from './preact.js';
import { changed, without } from './criteria.js';
import { count } from './format.js';
import { refreshes } from './refresh.js';
import { countByState, countJobs } from './search.js';

/** @typedef {import('./search.js').Criteria} Criteria */
/** @typedef {import('./job-rows.js').Hit} Hit */
/** @typedef {Record<string, { count: number, capped: boolean }>} Counts By the names of `CHOICES`. */
/** @typedef {{ label: string, criteria: Criteria, has: (job: Hit) => boolean, title?: string }} Choice */

export const STATE_CRITERIA = ['state', 'retrying', 'waitingToRun'];

const WAITING_TO_RUN = ['ready', 'scheduled', 'waiting'];

/** @type {(state: string, title?: string, label?: string) => Choice} */
const inState = (state, title, label = state) => ({ label, title, criteria: { state }, has: (job) => job.state === state });

/** @type {Record<string, Choice>} */
const CHOICES = {
  all: { label: 'all', criteria: {}, has: () => true },
  waitingToRun: { label: 'waiting to run', criteria: { waitingToRun: 'true' }, has: ({ state }) => WAITING_TO_RUN.includes(state),
    title: 'Every unfinished job that is not running.' },
  ready: inState('ready', 'Due, and waiting for a worker.'),
  scheduled: inState('scheduled', 'Due later. This includes the jobs that wait for a retry.'),
  waiting: inState('waiting', 'Sleeping, or waiting for a signal, an event or another job.', 'waiting for a step or job'),
  running: inState('running'),
  retrying: { label: 'retrying', criteria: { retrying: 'true' }, has: ({ finishedAt, errorType }) => !finishedAt && Boolean(errorType),
    title: 'The last attempt failed or was postponed, or the job is held. These jobs also count as waiting to run or running.' },
  succeeded: inState('succeeded'),
  failed: inState('failed', 'This includes the jobs that were dismissed or run again.'),
  cancelled: inState('cancelled'),
};

const CAPPED = 'Counting stopped early, so there may be more. The list searches all jobs.';

/**
 * The name of the count that a filter selects. There is none if an address combines several.
 * @param {Criteria} filter
 */
export const selectedState = (filter) => Object.keys(CHOICES).find(
  (choice) => STATE_CRITERIA.every((name) => (filter[name] || undefined) === CHOICES[choice].criteria[name]));

/**
 * Counts the jobs that the filter selects apart from their state. The list reports errors.
 * @param {Criteria} filter
 * @param {unknown} update Changes with every update of the page.
 * @returns {Counts | undefined}
 */
export function useCounts(filter, update) {
  const criteria = without(filter, 'after', ...STATE_CRITERIA);
  const key = JSON.stringify(criteria);
  const [answer, setAnswer] = useState({});
  const life = useRef({ request: null, restUntil: 0 }).current;

  async function load() {
    const request = life.request = Symbol();
    const began = Date.now();
    const counts = await countByState(criteria).then(({ states, ...others }) => ({ ...states, ...others }), () => undefined);
    if (life.request === request) {
      // A slow database is asked less often.
      Object.assign(life, { request: null, restUntil: Date.now() + 10 * (Date.now() - began) });
      setAnswer({ key, counts });
    }
  }

  useEffect(() => {
    load();
    refreshes.addEventListener('refresh', load);
    return () => {
      life.request = null;
      refreshes.removeEventListener('refresh', load);
    };
  }, [key]);

  useEffect(() => {
    if (update && !life.request && Date.now() > life.restUntil) {
      load();
    }
  }, [update]);

  return answer.key === key ? answer.counts : undefined;
}

/**
 * Corrects the counts by the list, which searches further and may be newer.
 * @param {Counts | undefined} counts
 * @param {Criteria} filter
 * @param {{ items: Hit[], complete: boolean }} list
 * @returns {Counts | undefined}
 */
export function withListed(counts, filter, { items, complete }) {
  const selected = selectedState(filter);
  if (!counts && !(complete && selected === 'all')) {
    return undefined;
  }
  return Object.fromEntries(Object.keys(CHOICES).map((name) => {
    const counted = counts?.[name] ?? { count: 0, capped: true };
    if (name !== selected && !counted.capped) {
      return [name, counted];
    }
    const listed = countJobs(name === selected ? items : items.filter(CHOICES[name].has));
    const covered = name === selected || selected === 'all' || (selected === 'waitingToRun' && WAITING_TO_RUN.includes(name));
    return [name, complete && covered ? { count: listed, capped: false } : { ...counted, count: Math.max(counted.count, listed) }];
  }));
}

/**
 * Rounds a large lower bound down, so that it does not flicker.
 * @param {Counts[string]} counted
 */
function shown({ count: jobs, capped }) {
  if (capped && jobs === 0) {
    return '?';
  }
  return count({ count: capped && jobs > 1000 ? jobs - jobs % 1000 : jobs, capped });
}

/** @param {{ filter: Criteria, counts?: Counts }} props */
export function StateCounts({ filter, counts }) {
  const selected = selectedState(filter) ?? '';
  /** @param {string} name */
  function choice(name) {
    const { label, title, criteria } = CHOICES[name];
    const counted = counts?.[name];
    return html`
      <a key=${name} class="${name} ${counted?.count ? 'some' : ''}" href=${changed(without(filter, ...STATE_CRITERIA), criteria)}
          aria-current=${name === selected ? 'true' : undefined} title=${[title, counted?.capped && CAPPED].filter(Boolean).join(' ') || undefined}>
        <span>${label}</span>${' '}<b>${counted ? shown(counted) : '…'}</b>
      </a>`;
  }
  return html`
    <nav class="state-counts ${['waitingToRun', ...WAITING_TO_RUN].includes(selected) ? 'with-parts' : ''}" aria-label="Jobs by state">
      ${['all', 'waitingToRun'].map(choice)}
      <div role="group" aria-label="Waiting to run">${WAITING_TO_RUN.map(choice)}</div>
      ${['running', 'retrying', 'succeeded', 'failed', 'cancelled'].map(choice)}
    </nav>
    ${Object.values(counts ?? {}).some((counted) => shown(counted) === '?') && html`
      <p class="hint">Counting stopped early. Choose a state with a ? to search further.</p>`}`;
}
