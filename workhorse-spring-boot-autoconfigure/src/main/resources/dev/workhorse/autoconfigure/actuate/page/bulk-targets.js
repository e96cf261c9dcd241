// Asks for the time, queue or priority that a bulk action gives its jobs.

import { html } from './preact.js';
import { time } from './format.js';
import { QueueChoice } from './move.js';
import { FutureTime } from './parts.js';

/** @typedef {Record<string, string>} Target The members that it adds to the request of the count. */
/**
 * @typedef {object} Question
 * @property {(request: import('./bulk.js').Request) => unknown} fields
 * @property {(fields: Record<string, string>) => Target} read
 * @property {(target: Target) => string} name
 */

const HOUR = 3600000;

/** @type {Record<string, Question | undefined>} */
export const TARGETS = {
  reschedule: {
    fields: () => html`<${FutureTime} name="runAt" label="Run at" at=${Date.now() + HOUR} required />`,
    read: ({ runAt }) => ({ runAt }),
    name: ({ runAt }) => time(runAt),
  },
  move: {
    fields: ({ criteria, types }) => html`<${QueueChoice} from=${criteria.queue} types=${criteria.type ? [criteria.type] : types} />`,
    read: ({ toQueue }) => ({ toQueue }),
    name: ({ toQueue }) => toQueue,
  },
  'change-priority': {
    fields: () => html`<label>Priority (0 to 100, higher first)<input type="number" name="priority" min="0" max="100" required /></label>`,
    read: ({ priority }) => ({ priority }),
    name: ({ priority }) => priority,
  },
};
