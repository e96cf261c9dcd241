// Names the jobs whose id or key is the text of a search. An index finds them, so they do not wait for the scan.

import { html, useEffect, useState } from './preact.js';
import { JobLink, State } from './parts.js';
import { refreshes } from './refresh.js';
import { findAmong, findByKey } from './search.js';

/** @typedef {import('./job-rows.js').Hit} Hit */

const MAX_SHOWN = 5;

/**
 * Looks a text up as a key, once for each search. An update of the page only reads the state of the jobs that were found.
 * @param {string | undefined} text
 * @param {unknown} update Changes with every update of the page.
 * @returns {{ jobs: Hit[], visibleAsCustomer: boolean }}
 */
export function useKeyHolders(text, update) {
  const [found, setFound] = useState({});
  /** @type {Hit[]} */
  const jobs = text && found.text === text ? found.jobs : [];

  useEffect(() => {
    let wanted = true;
    const lookUp = () => text && findByKey(text, MAX_SHOWN + 1)
      .then(({ items, visibleAsCustomer }) => wanted && setFound({ text, jobs: items, visibleAsCustomer }), () => { /* The scan finds them too, and reports errors. */ });
    lookUp();
    refreshes.addEventListener('refresh', lookUp);
    return () => {
      wanted = false;
      refreshes.removeEventListener('refresh', lookUp);
    };
  }, [text]);

  useEffect(() => {
    if (jobs.length > 0) {
      findAmong(jobs.map(({ id }) => id)).then(
        (current) => setFound((/** @type {object} */ latest) => (latest === found ? { ...found, jobs: current } : latest)),
        () => { /* The next update tries again. */ });
    }
  }, [update]);

  return { jobs, visibleAsCustomer: found.text === text && Boolean(found.visibleAsCustomer) };
}

/** @param {{ by: string, job: Hit }} props */
const Named = ({ by, job }) => html`
  <p class="hint named-job">This is the ${by} of <${JobLink} id=${job.id}>${job.type}<//> <${State} state=${job.state} holds=${job.holds} /></p>`;

/**
 * Says nothing without a job, because the lookup of a key can miss one.
 * @param {{ byId?: Hit, byKey: Hit[] }} props
 */
export const NamedJobs = ({ byId, byKey }) => html`
  ${byId && html`<${Named} by="id" job=${byId} />`}
  ${byKey.slice(0, MAX_SHOWN).map((job) => html`<${Named} key=${job.id} by="key" job=${job} />`)}
  ${byKey.length > MAX_SHOWN && html`<p class="hint named-job">Older jobs have this key, too.</p>`}`;
