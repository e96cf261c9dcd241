// The address of a view is in the hash: #/jobs?state=failed. It can be sent to a colleague, and needs no server.
// A login form loses the hash but keeps the query, so a job's address is ?job=<id>.

import { showsAllStores, store, storeQuery } from './store.js';

export const jobAddress = (id, inStore = store) => `${inStore ? `${storeQuery(inStore)}&` : '?'}job=${encodeURIComponent(id)}`;

/** Shows the address of a route in the form that is best to share. */
export function showAddress({ view, name }) {
  history.replaceState(null, '', view === 'job' ? jobAddress(name) : location.pathname + storeQuery(store) + location.hash);
}

/**
 * A view would drop an empty or repeated criterion, and then offer to act on more jobs than the address names.
 * @param {URLSearchParams} query
 */
function problemOf(query) {
  for (const [name, value] of query) {
    if (query.getAll(name).length > 1) {
      return `The address has '${name}' more than once. Give it only once.`;
    }
    if (!value) {
      return `The address has an empty '${name}'. Give it a value or leave it out.`;
    }
  }
  return undefined;
}

export function currentRoute() {
  if (showsAllStores) {
    return { view: 'stores', name: '', filter: {} };
  }
  const job = new URLSearchParams(location.search).get('job');
  if (job && !location.hash) {
    return { view: 'job', name: job, filter: {} };
  }
  const [path, ...rest] = location.hash.replace(/^#\/?/, '').split('?');
  const query = new URLSearchParams(rest.join('?'));
  const [view, ...names] = path.split('/').map(decodeURIComponent);
  return { view: view || 'overview', name: names.join('/'), filter: Object.fromEntries(query), problem: problemOf(query) };
}

export function link(view, name, filter = {}) {
  const query = new URLSearchParams(Object.entries(filter).filter(([, value]) => value));
  return `#/${view}${name ? `/${encodeURIComponent(name)}` : ''}${query.size ? `?${query}` : ''}`;
}
