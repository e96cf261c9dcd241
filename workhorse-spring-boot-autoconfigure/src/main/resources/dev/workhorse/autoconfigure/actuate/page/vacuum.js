// Says what holds back PostgreSQL's vacuum, and how to end that.

import { html } from './preact.js';
import { Time } from './parts.js';

/** @type {Record<string, string>} */
const NEXT_STEPS = {
  session: 'Let it finish, or end it with pg_terminate_backend.',
  standby: 'End the long query on that standby, or turn off its hot_standby_feedback.',
  slot: 'End the long query on its standby, or drop the slot if nothing uses it.',
  'prepared-transaction': 'End it with COMMIT PREPARED or ROLLBACK PREPARED.',
};

/**
 * Returns the parts of an entry for the overview.
 * @param {{ kind: string, description: string, since: string }} blocker
 */
export const vacuumHeldBack = ({ kind, description, since }) => ({
  after: html` since <${Time} at=${since} /> – by ${description}`,
  details: `The job tables keep their dead rows and grow. ${NEXT_STEPS[kind]}`,
});
