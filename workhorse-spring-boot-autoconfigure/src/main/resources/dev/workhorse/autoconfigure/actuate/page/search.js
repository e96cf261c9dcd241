// Takes steps of a search until a page is full, and reports each of them.

import { useEffect, useRef, useState } from './preact.js';
import { get } from './api.js';
import { readFailureText } from './failure-text.js';
import { refreshes } from './refresh.js';

/** @typedef {Record<string, string | undefined>} Criteria */
/** @typedef {import('./job-rows.js').Hit} Hit */
/**
 * @typedef {object} Search
 * @property {Hit[]} items
 * @property {number} scanned
 * @property {'searching' | 'stopped' | 'done'} status
 * @property {boolean} [slow] Whether the user has had to wait for it.
 * @property {string} [next]
 * @property {boolean} [payloadsSearched]
 * @property {string} [error]
 */

const PAGE_SIZE = 50;

/** The most rows of a page, including folds. A fold is one row for several runs of a recurring job. */
const MAX_ROWS = 200;

/** A search that takes no more milliseconds is repeated with every update of the page. */
const QUICK = 500;

/** After so many milliseconds, a search is slow. */
const SLOW = 1000;

/** After so many milliseconds, a search for a text stops if it has a hit. */
const PATIENCE = 10000;

/** A search that scans more jobs is not repeated with every update of the page. */
export const MAX_LIVE_SCAN = 30000;

/** @type {Search} */
const START = { items: [], scanned: 0, status: 'searching' };

const JOB_ID = /^0[0-9a-f]{7}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/** @param {string} [text] May be a key, which must not reach an access log. */
const asHeader = (text) => (text ? { 'Workhorse-Search': encodeURIComponent(text) } : {});

/**
 * Sends the text and the concurrency key as headers. With `page.keyInHeader`, a node that misses the key refuses, instead of listing all jobs.
 * @param {string} path
 * @param {Criteria} criteria
 * @param {object} [paging]
 */
const ask = (path, { q, concurrencyKey, ...filter }, paging) => get(path, { ...filter, ...paging, 'page.keyInHeader': Boolean(concurrencyKey) },
  { ...asHeader(q), ...(concurrencyKey && { 'Workhorse-Concurrency-Key': encodeURIComponent(concurrencyKey) }) });

/** @param {string} id A job id or a cursor, which begins with the time of acceptance in milliseconds. */
export const timeOf = (id) => parseInt(id.slice(0, 13).replace('-', ''), 16);

/**
 * Finds a job at once, however old it is, if the text is its id.
 * @param {string} text
 */
export async function findById(text) {
  if (!JOB_ID.test(text)) {
    return undefined;
  }
  const [from, until] = [0, 1].map((offset) => new Date(timeOf(text) + offset).toISOString());
  const { items } = await get('search', { from, until }, asHeader(text));
  return items.find((/** @type {{ id: string }} */ { id }) => id === text.toLowerCase());
}

/**
 * Finds jobs at once, however old they are, if the text is their key. It can miss a job whose key has a rare scope.
 * @param {string} text
 * @param {number} size
 * @returns {Promise<{ items: Hit[], visibleAsCustomer: boolean }>} It also says whether the user may filter by the text as a concurrency key.
 */
export const findByKey = (text, size) => get('search', { 'page.byKey': true, size }, asHeader(text));

/**
 * Reads a few jobs, and where they have the text.
 * @param {string[]} ids
 * @param {string} [text]
 * @param {string} [store]
 * @returns {Promise<Hit[]>}
 */
export const findAmong = async (ids, text, store) => (await get('search', { ids: ids.join(','), store }, asHeader(text))).items;

/** @param {Criteria} criteria */
export const countByState = (criteria) => ask('search-counts', criteria);

/**
 * How many jobs some rows stand for.
 * @param {Hit[]} rows
 */
export const countJobs = (rows) => rows.reduce((all, { foldedRuns = 1 }) => all + foldedRuns, 0);

/** @param {Hit} hit */
const foldOf = ({ foldedRuns, recurringJob, state, errorType }) => foldedRuns && JSON.stringify([recurringJob, state, state === 'failed' && errorType]);

/**
 * Adds the rows of a step. Its folds continue those of earlier steps.
 * @param {Hit[]} rows
 * @param {Hit[]} found
 * @param {boolean} oldestFirst
 */
function append(rows, found, oldestFirst) {
  const all = [...rows];
  for (const hit of found) {
    const index = hit.foldedRuns ? all.findIndex((row) => foldOf(row) === foldOf(hit)) : -1;
    if (index < 0) {
      all.push(hit);
    } else {
      const [older, newer] = oldestFirst ? [all[index], hit] : [hit, all[index]];
      all[index] = { ...newer, foldedRuns: countJobs([older, newer]), foldedSince: older.foldedSince };
    }
  }
  return all;
}

/** @param {Hit[]} rows */
const freeRows = (rows) => PAGE_SIZE - rows.filter(({ foldedRuns }) => !foldedRuns).length;

/**
 * Folds do not count against the page size. But if they contain a page of jobs, the search ends at MAX_LIVE_SCAN, so that the list can still be
 * updated.
 * @param {Hit[]} rows
 * @param {number} scanned
 */
const isFull = (rows, scanned) => freeRows(rows) <= 0 || rows.length >= MAX_ROWS || (scanned >= MAX_LIVE_SCAN && countJobs(rows) >= PAGE_SIZE);

/**
 * @param {Criteria} filter
 * @param {Search} before
 * @returns {Promise<Search>}
 */
async function step(filter, before) {
  try {
    const fold = !filter.recurringJob && !filter.ids;
    const found = await ask('search', filter, { fold, after: before.next ?? filter.after, size: freeRows(before.items) });
    const items = append(before.items, found.items, Boolean(filter.oldestFirst));
    const scanned = before.scanned + found.scanned;
    return { ...found, items, scanned, status: found.next && !isFull(items, scanned) ? 'searching' : 'done' };
  } catch (error) {
    return { ...before, status: 'stopped', error: readFailureText(/** @type {Error} */ (error)) };
  }
}

/**
 * @param {Criteria} criteria
 * @param {unknown} update Changes with every update of the page. While there is none, the rows stay as they are.
 * @param {boolean} named Whether the page has named a job by the text, which counts as a hit.
 * @returns {{ search: Search, stop: () => void, resume: () => void }}
 */
export function useSearch(criteria, update, named) {
  const key = JSON.stringify(criteria);
  const [shown, setShown] = useState({});
  const search = shown.key === key ? shown.search : START;
  const setSearch = (/** @type {Search} */ next) => setShown({ key, search: next });
  const current = useRef(null);
  const restUntil = useRef(0);
  const live = useRef(true);
  live.current = Boolean(update);
  const hasNamed = useRef(false);
  hasNamed.current = named;

  /**
   * The user has already seen the hits of a continued search, so only a new one counts.
   * @param {Search} from
   * @param {Search} state
   */
  const hasNewHit = (from, state) => countJobs(state.items) > countJobs(from.items) || (from === START && hasNamed.current);

  /**
   * @param {Search} from
   * @param {boolean} quiet Keeps the old rows until the new ones are complete.
   */
  async function run(from, quiet) {
    const request = current.current = Symbol();
    const began = Date.now();
    for (let state = from; state.status === 'searching';) {
      state = await step(criteria, state);
      if (current.current !== request) {
        return;
      }
      const took = Date.now() - began;
      const stops = criteria.q && !quiet && state.status === 'searching' && took >= PATIENCE && hasNewHit(from, state);
      state = { ...state, status: stops ? 'stopped' : state.status, slow: from.slow || took >= SLOW };
      const replaces = state.status !== 'searching' || state.scanned > MAX_LIVE_SCAN;
      if (!quiet || (replaces && live.current)) {
        setSearch(state);
      }
    }
    // A slow search, such as one that follows all links of a workflow, is repeated less often.
    restUntil.current = Date.now() + 10 * (Date.now() - began - QUICK);
    current.current = null;
  }

  useEffect(() => {
    const restart = () => run(START, false);
    restart();
    refreshes.addEventListener('refresh', restart);
    return () => {
      current.current = null;
      refreshes.removeEventListener('refresh', restart);
    };
  }, [key]);

  useEffect(() => {
    if (update && !current.current && search.status === 'done' && search.scanned <= MAX_LIVE_SCAN && Date.now() > restUntil.current) {
      run(START, true);
    }
  }, [update]);

  function stop() {
    current.current = null;
    setSearch({ ...search, status: 'stopped' });
  }

  return { search, stop, resume: () => run({ ...search, status: 'searching' }, false) };
}
