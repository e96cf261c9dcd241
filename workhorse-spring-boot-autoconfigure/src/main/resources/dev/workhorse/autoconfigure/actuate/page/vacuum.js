// Says what holds back PostgreSQL's vacuum, and how to end that.

import { html } from './preact.js';
import { Time } from './parts.js';

/**
 * Returns the parts of an entry for the overview.
 * @param {{ description: string, since: string }} blocker
 */
export const vacuumHeldBack = ({ description, since }) => ({
  after: html` since <${Time} at=${since} /> – by ${description}`,
  facts: 'The job tables keep their dead rows and grow.',
});
