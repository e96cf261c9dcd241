// Leads from a search to the jobs that have its text in an error message. They are a list of their own, so that the
// actions of the first search do not reach them.

import { html, useEffect, useState } from './preact.js';
import { changed, without } from './criteria.js';
import { many, number } from './format.js';
import { countByState } from './search.js';

/** @param {{ filter: import('./search.js').Criteria }} props */
export function InErrorMessages({ filter }) {
  const [found, setFound] = useState(undefined);
  useEffect(() => {
    countByState({ ...without(filter, 'after', 'oldestFirst'), onlyInErrors: 'true' }).then(({ all }) => setFound(all), () => setFound({ count: 0, capped: true }));
  }, []);
  if (!found || (found.count === 0 && !found.capped)) {
    return null;
  }
  const jobs = found.capped ? `${number(found.count)}+ jobs` : many(found.count, 'job');
  return html`
    <p class="in-errors">
      <a href=${changed(filter, { onlyInErrors: 'true' })}>${found.count > 0 ? `Show ${jobs} with this text in an error message` : 'Search error messages'}</a>
    </p>`;
}
