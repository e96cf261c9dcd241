// The timeline of a job and its key, in order. Attempts that failed the same way share a line.

import { html } from './preact.js';
import { many, simpleName } from './format.js';
import { Time } from './parts.js';

const SENTENCES = {
  accepted: () => 'Accepted',
  replaced: () => 'Replaced by a later request',
  running: ({ attempt }) => `Attempt ${attempt} runs`,
  'attempt-failed': ({ attempt, last }) => (last ? `Attempts ${attempt} to ${last} failed the same way` : `Attempt ${attempt} failed`),
  'attempt-released': ({ attempt }) => `Attempt ${attempt} was given back`,
  'lease-expired': ({ attempt }) => `Attempt ${attempt} lost its node`,
  'run-now': () => 'Made due at once',
  rescheduled: () => 'Rescheduled',
  'key-released': () => 'Key released',
  'cancel-requested': () => 'Asked to stop',
  cancelled: () => 'Cancelled',
  retried: () => 'Run again',
  redriven: () => 'Started over as a new job',
  'handler-released': () => 'Place of its lingering handler freed',
  dismissed: () => 'Dismissed',
  purged: () => 'Purged',
  superseded: () => 'Superseded by a newer request',
  succeeded: ({ attempt }) => `Attempt ${attempt} succeeded`,
  failed: () => 'Failed for good',
  checkpoint: ({ reason }) => `Step ${reason} done`,
  sleeping: ({ reason }) => `Step ${reason} sleeps`,
  'waiting-for-child': ({ reason }) => `Step ${reason} waits for a child`,
  'waiting-for-event': ({ reason }) => `Step ${reason} waits for an event`,
  'waiting-for-signal': ({ reason }) => `Step ${reason} waits for a signal`,
  signal: ({ by, reason }) => (by ? 'Signal sent' : `Signal ${reason} sent`),
  'child-started': ({ reason }) => `Child ${reason} started`,
};

const LEVELS = { succeeded: 'good', accepted: 'good', 'attempt-failed': 'bad', failed: 'bad', 'lease-expired': 'bad' };

const isSame = (one, other) => one?.type === other?.type && one?.message === other?.message;

/** Adds the error of each attempt, and joins those that follow each other with the same one. */
function entries({ timeline, errors }) {
  const joined = [];
  for (const entry of timeline) {
    const error = entry.kind !== 'failed' && errors.find(({ at, attempt }) => at === entry.at && attempt === entry.attempt);
    const before = joined.at(-1);
    if (error && entry.kind === 'attempt-failed' && before?.kind === entry.kind && isSame(before.error, error)) {
      Object.assign(before, { last: entry.attempt, until: entry.at, error });
    } else {
      joined.push({ ...entry, error });
    }
  }
  return joined;
}

const ErrorText = ({ error: { type, message, stack } }) => html`
  <p><code title=${type}>${type ? simpleName(type) : 'no exception'}${message && `: ${message}`}</code></p>
  ${stack && html`<details><summary>stack trace, ${many(stack.split('\n').length, 'line')}</summary><pre tabindex="0">${stack}</pre></details>`}`;

const Entry = ({ entry }) => html`
  <li class=${LEVELS[entry.kind]}>
    <strong>${(SENTENCES[entry.kind] ?? (() => entry.kind))(entry)}</strong>
    ${' '}<span class="details"><${Time} at=${entry.at} />${entry.until && html` to <${Time} at=${entry.until} />`}
    ${entry.by && ` by ${entry.by}: ${entry.reason}`}</span>
    ${entry.error?.type && html`<${ErrorText} error=${entry.error} />`}
  </li>`;

export const Timeline = ({ job }) => html`
  <ol class="timeline">${entries(job).map((entry, place) => html`<${Entry} key=${place} entry=${entry} />`)}</ol>`;
