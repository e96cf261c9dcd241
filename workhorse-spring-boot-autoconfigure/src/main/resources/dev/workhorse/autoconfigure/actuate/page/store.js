// The job store that the page shows, if the application has several. It is in the query: ?store=acme.
// Choosing another one loads the page again, so that no view or open dialog carries over.

import { html } from './preact.js';

export const hasStores = document.body.dataset.stores === 'true';

export const store = hasStores ? new URLSearchParams(location.search).get('store') : null;

/** Whether the page shows the list of stores instead of one of them. */
export const showsAllStores = hasStores && !store;

/** Says in a dialog whose jobs it changes. */
export const StoreHint = () => store && html`<p class="hint">In store <strong>${store}</strong></p>`;

export const SharedSlotsHint = () => store && html`<p class="hint">All stores share the slots. Only those that this store uses count as busy.</p>`;

/** @param {string | null} name */
export const storeQuery = (name) => (name ? `?store=${encodeURIComponent(name)}` : '');
