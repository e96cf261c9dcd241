// Says which jobs an action that cannot be undone leaves out, because their text is only similar to the searched one.

import { html } from './preact.js';
import { many } from './format.js';
import { link } from './route.js';
import { storeQuery } from './store.js';

/** @param {{ count: { lookalikes: number, lookalikeJobs: string[], store?: string } }} props */
export const Lookalikes = ({ count: { lookalikes, lookalikeJobs, store } }) => lookalikes > 0 && html`
  <p class="warning">
    This <strong>leaves out ${many(lookalikes, 'job')}</strong> with a similar text. The action takes the text only as a whole tag, key, id, value or word.
    ${' '}<a href=${storeQuery(store ?? null) + link('jobs', null, { ids: lookalikeJobs.join(',') })} target="_blank">
      Check ${lookalikes > lookalikeJobs.length ? `the newest ${lookalikeJobs.length}` : 'what stays'} in a new tab
    </a>
  </p>`;
