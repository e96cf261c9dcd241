// Says what holds back PostgreSQL's vacuum, and how to end that.

import { html } from './preact.js';
import { Time } from './parts.js';

/**
 * Returns the parts of an entry for the overview.
 * @param {{ description: string, since: string }} blocker
 * @param {string} nextStep
 */
export const vacuumHeldBack = ({ description, since }, nextStep) => ({
  after: html` since <${Time} at=${since} /> – by ${description}`,
  details: `The job tables keep their dead rows and grow. ${nextStep}`,
});
