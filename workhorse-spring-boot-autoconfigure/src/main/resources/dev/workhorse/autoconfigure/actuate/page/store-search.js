// Finds a job by its id, or starts an erasure, on the list of stores.

import { html, useEffect, useRef, useState } from './preact.js';
import { mayAct } from './access.js';
import { ALL_STORES, Coverage } from './all-stores.js';
import { get } from './api.js';
import { Failure, submitted } from './dialog.js';
import { eraseEverywhere } from './erase-everywhere.js';
import { jobAddress } from './route.js';

/** @typedef {import('./dialog.js').Submit} Submit */
/** @typedef {import('./all-stores.js').Answers<{ id: string }>} Found */

const ID = String.raw`\s*[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}\s*`;

/** A link such as ?job=<id> need not name the store. Read once, because the page then changes its address. */
const linkedJob = new URLSearchParams(location.search).get('job');

/** Opens the job at once, unless the result needs an explanation. */
function useLookup() {
  const [lookup, setLookup] = useState({});
  const latest = useRef();

  /**
   * @param {string} id
   * @param {'assign' | 'replace'} open A link replaces this page, so that Back leaves the application.
   */
  async function find(id, open = 'assign') {
    const request = latest.current = Symbol();
    setLookup({ busy: true });
    const result = await get(`jobs/${id.trim()}`, { store: ALL_STORES }).then((found) => ({ found }), (error) => ({ error }));
    if (latest.current === request) {
      setLookup(result);
      const { found } = /** @type {{ found?: Found }} */ (result);
      if (found?.items.length === 1 && found.unavailable.length === 0) {
        location[open](jobAddress(found.items[0].id, found.items[0].store));
      }
    }
  }

  useEffect(() => {
    if (linkedJob?.match(`^${ID}$`)) {
      find(linkedJob, 'replace');
    }
  }, []);
  return { ...lookup, find };
}

/** @param {{ found: Found }} props */
const Result = ({ found }) => html`
  ${found.items.map(({ id, store }) => html`<p key=${store}><a href=${jobAddress(id, store)}>Open the job in store ${store}</a></p>`)}
  ${found.items.length === 0 && html`
    <p>${found.unavailable.length > 0 ? 'No store that answered has this job.' : 'No store has this job. It may have been removed.'}</p>`}
  <${Coverage} answers=${found} advice=${found.items.length === 0 ? 'The job may be there.' : ''} />`;

export function StoreSearch() {
  const { busy, found, error, find } = useLookup();
  return html`
    <div class="store-search">
      <form class="filter" onSubmit=${(/** @type {Submit} */ event) => find(submitted(event).job)}>
        <label>Job id
          <input name="job" required autocomplete="off" defaultValue=${linkedJob} />
        </label>
        <button>Find job</button>
      </form>
      ${mayAct && html`
        <form class="filter" onSubmit=${(/** @type {Submit} */ event) => eraseEverywhere({ q: submitted(event).person })}>
          <label>Person<input name="person" required placeholder="Tag, key or payload value" autocomplete="off" /></label>
          <button class="danger">Erase data…</button>
        </form>`}
    </div>
    <div class="store-result" aria-live="polite">
      ${busy && html`<p class="hint">Searching all stores…</p>`}
      ${found && html`<${Result} found=${found} />`}
    </div>
    <${Failure} error=${error} />`;
}
