// Takes steps of a search until a page is full, and reports each of them.

import { useEffect, useRef, useState } from './preact.js';
import { get } from './api.js';
import { refreshes } from './refresh.js';

/** @typedef {Record<string, string | undefined>} Criteria */
/**
 * @typedef {object} Search
 * @property {import('./job-rows.js').Hit[]} items
 * @property {number} scanned
 * @property {'searching' | 'stopped' | 'done'} status
 * @property {string} [next]
 * @property {boolean} [payloadsSearched]
 * @property {string} [error]
 */

const PAGE_SIZE = 50;

/** A search that takes no more milliseconds is repeated with every update of the page. */
const QUICK = 500;

/** A search that scans more jobs is not repeated with every update of the page. */
export const MAX_LIVE_SCAN = 30000;

/** @type {Search} */
const START = { items: [], scanned: 0, status: 'searching' };

const JOB_ID = /^0[0-9a-f]{7}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/** @param {string} [text] May be a key, which must not reach an access log. */
const asHeader = (text) => (text ? { 'Workhorse-Search': encodeURIComponent(text) } : {});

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
 * Reads a few jobs, and where they have the text.
 * @param {string[]} ids
 * @param {string} [text]
 * @param {string} [store]
 * @returns {Promise<import('./job-rows.js').Hit[]>}
 */
export const findAmong = async (ids, text, store) => (await get('search', { ids: ids.join(','), store }, asHeader(text))).items;

/**
 * @param {Criteria} criteria
 * @param {Search} before
 * @returns {Promise<Search>}
 */
async function step({ q, ...filter }, before) {
  try {
    const found = await get('search', { ...filter, after: before.next ?? filter.after, size: PAGE_SIZE - before.items.length }, asHeader(q));
    const items = [...before.items, ...found.items];
    const status = found.next && items.length < PAGE_SIZE ? 'searching' : 'done';
    return { ...found, items, scanned: before.scanned + found.scanned, status };
  } catch (error) {
    const { status, message } = /** @type {Error & { status?: number }} */ (error);
    return { ...before, status: 'stopped', error: status ? message : 'The application is not responding.' };
  }
}

/**
 * @param {Criteria} criteria Must stay the same for the life of the component.
 * @param {unknown} update Changes with every update of the page.
 * @returns {{ search: Search, stop: () => void, resume: () => void }}
 */
export function useSearch(criteria, update) {
  const [search, setSearch] = useState(START);
  const current = useRef(null);
  const restUntil = useRef(0);

  /**
   * @param {Search} from
   * @param {boolean} quiet Keeps the old rows until the new ones are complete.
   */
  async function run(from, quiet) {
    const turn = current.current = Symbol();
    const began = Date.now();
    for (let state = from; state.status === 'searching';) {
      state = await step(criteria, state);
      if (current.current !== turn) {
        return;
      }
      if (!quiet || state.status !== 'searching' || state.scanned > MAX_LIVE_SCAN) {
        setSearch(state);
      }
    }
    // These follow all links, however few jobs they scan, so a slow one is repeated less often.
    if (criteria.group || criteria.workflow) {
      restUntil.current = Date.now() + 10 * (Date.now() - began - QUICK);
    }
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
  }, []);

  useEffect(() => {
    if (!current.current && search.status === 'done' && search.scanned <= MAX_LIVE_SCAN && Date.now() > restUntil.current) {
      run(START, true);
    }
  }, [update]);

  function stop() {
    current.current = null;
    setSearch({ ...search, status: 'stopped' });
  }

  return { search, stop, resume: () => run({ ...search, status: 'searching' }, false) };
}
