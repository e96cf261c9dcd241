// The address of a view is in the hash: #/jobs?state=failed. It can be sent to a colleague, and needs no server.
// A login form loses the hash but keeps the query, so a job's address is ?job=<id>.

import { showsAllStores, store, storeQuery } from './store.js';

export const jobAddress = (id, inStore = store) => `${inStore ? `${storeQuery(inStore)}&` : '?'}job=${encodeURIComponent(id)}`;

/** Shows the address of a route in the form that is best to share. */
export function showAddress({ view, name }) {
  history.replaceState(null, '', view === 'job' ? jobAddress(name) : location.pathname + storeQuery(store) + location.hash);
}

export function currentRoute() {
  if (showsAllStores) {
    return { view: 'stores', name: '', filter: {} };
  }
  const job = new URLSearchParams(location.search).get('job');
  if (job && !location.hash) {
    return { view: 'job', name: job, filter: {} };
  }
  const [path, query] = location.hash.replace(/^#\/?/, '').split('?');
  const [view, ...names] = path.split('/').map(decodeURIComponent);
  return { view: view || 'overview', name: names.join('/'), filter: Object.fromEntries(new URLSearchParams(query)) };
}

export function link(view, name, filter = {}) {
  const query = new URLSearchParams(Object.entries(filter).filter(([, value]) => value));
  return `#/${view}${name ? `/${encodeURIComponent(name)}` : ''}${query.size ? `?${query}` : ''}`;
}
