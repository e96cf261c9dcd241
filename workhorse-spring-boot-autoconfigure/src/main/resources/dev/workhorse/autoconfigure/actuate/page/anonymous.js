// Says that this node has served requests without a login, as of when the page was loaded.

import { html } from './preact.js';
import { Time } from './parts.js';

const { anonymousRead, anonymousWrite } = document.body.dataset;

export const AnonymousAccess = () => (anonymousRead || anonymousWrite) && html`
  <p class="warning anonymous">
    <strong>This node serves requests without a login.</strong>
    ${anonymousWrite ? ' The last such action was at ' : ' The last one was at '}<${Time} at=${anonymousWrite || anonymousRead} />.${' '}
    Require a login, and set <code>management.endpoint.workhorse.anonymous-access</code> to <code>refuse</code>.${' '}
    If the page is protected in another way, set it to <code>accept</code>.
  </p>`;
