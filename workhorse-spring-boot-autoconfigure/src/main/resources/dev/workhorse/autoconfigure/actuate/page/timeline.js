// The timeline of a job and its key, in order. Attempts that failed the same way share a line.

import { html } from './preact.js';
import { AttemptError, AttemptLog } from './attempt.js';
import { JobLink, Time } from './parts.js';
import { isSent } from './signals.js';
import { ValueList, isMasked } from './value-list.js';

const SENTENCES = {
  accepted: () => 'Accepted',
  copied: ({ reason }) => html`Copied from <${JobLink} id=${reason} />`,
  replaced: () => 'Replaced by a later request',
  running: ({ attempt }) => `Attempt ${attempt} started`,
  'attempt-failed': ({ attempt, last }) => (last ? `Attempts ${attempt} to ${last} failed the same way`
    : attempt ? `Attempt ${attempt} failed` : 'Could not start'),
  'attempt-released': ({ attempt, by }) => `Attempt ${attempt} was ${by ? 'aborted' : 'released'}`,
  postponed: () => 'Postponed without using an attempt',
  'lease-expired': ({ attempt }) => `Attempt ${attempt} lost its node`,
  'run-now': () => 'Asked to run now',
  rescheduled: () => 'Rescheduled',
  moved: () => 'Moved',
  'priority-changed': () => 'Priority changed',
  'key-released': () => 'Key released',
  'cancel-requested': () => 'Asked to stop',
  cancelled: () => 'Cancelled',
  retried: () => 'Run again',
  redriven: () => 'Started over as a new job',
  'handler-released': () => 'Its lingering handler was released',
  compensated: () => 'Steps undone by its failure handler',
  dismissed: () => 'Dismissed',
  'replaced-by-copy': ({ reason }) => html`Replaced by the copy <${JobLink} id=${reason} />`,
  purged: () => 'Purged',
  erased: () => 'Erased',
  superseded: () => 'Superseded by a newer request',
  succeeded: ({ attempt }) => `Attempt ${attempt} succeeded`,
  failed: () => 'Failed permanently',
  checkpoint: ({ reason }) => `Step ${reason} done`,
  'step-failed': ({ reason }) => `Step ${reason} failed, and the handler went on`,
  question: ({ reason }) => `Step ${reason} asked a question`,
  answer: ({ sent }) => (sent?.discarded ? `Answer to ${sent.signal} sent, and discarded` : `Question ${sent ? `${sent.signal} ` : ''}answered`),
  sleeping: ({ reason }) => `Step ${reason} started sleeping`,
  'waiting-for-child': ({ reason }) => `Step ${reason} started waiting for a child`,
  'waiting-for-event': ({ reason }) => `Step ${reason} started waiting for an event`,
  'waiting-for-signal': ({ reason }) => `Step ${reason} started waiting for a signal`,
  signal: ({ by, reason, sent }) => (sent ? `Signal ${sent.signal} ${fate(sent)}` : by ? 'Signal sent' : `Signal ${reason} sent`),
  'signal-discarded': ({ reason }) => `Signal or answer discarded: ${reason ?? 'the handler cannot read it'}`,
  'child-started': ({ reason }) => `Child ${reason} started`,
};

const fate = ({ step, discarded }) => (step ? `answered step ${step}` : discarded ? 'sent, and discarded' : 'sent, and not read');

const LEVELS = { succeeded: 'good', accepted: 'good', 'attempt-failed': 'bad', failed: 'bad', 'lease-expired': 'bad', 'signal-discarded': 'bad' };

const isSame = (one, other) => one?.type === other?.type && one?.message === other?.message && one?.cause === other?.cause;

/** Adds the payload of each signal and the error of each attempt, and joins attempts that follow each other with the same one. */
function entries({ timeline, errors, failedAttempts, signals = [] }) {
  const joined = [];
  const unmatched = [...signals].reverse();
  for (const entry of timeline) {
    const isOfEntry = ({ at, attempt }) => at === entry.at && attempt === entry.attempt;
    const failures = entry.kind === 'attempt-failed' ? failedAttempts.filter(isOfEntry) : [];
    const found = entry.kind !== 'failed' && errors.find(isOfEntry);
    const error = found && { ...found, cause: failures[0]?.cause };
    const before = joined.at(-1);
    if (error && entry.kind === 'attempt-failed' && before?.kind === entry.kind && isSame(before.error, error)) {
      Object.assign(before, { last: entry.attempt, until: entry.at, error, failures: [...before.failures, ...failures] });
    } else if (isSent(entry)) {
      const index = unmatched.findIndex(({ at, by }) => at === entry.at && (by ?? null) === (entry.by ?? null));
      const [sent] = index < 0 ? [] : unmatched.splice(index, 1);
      joined.push({ ...entry, reason: sent?.reason ?? entry.reason, sent, failures });
    } else {
      joined.push({ ...entry, error, failures });
    }
  }
  return joined;
}

const nodes = ({ failures }) => [...new Set(failures.map(({ node }) => node).filter(Boolean))].join(', ');

const Entry = ({ entry, lastFailure }) => html`
  <li class=${LEVELS[entry.kind]}>
    <strong>${(SENTENCES[entry.kind] ?? (() => entry.kind))(entry)}</strong>
    ${' '}<span class="details"><${Time} at=${entry.at} />${entry.until && html` to <${Time} at=${entry.until} />`}
    ${nodes(entry) && ` on ${nodes(entry)}`}${entry.by && ` by ${entry.by}: ${entry.reason}`}</span>
    ${entry.kind === 'postponed' && entry.reason && html`<p class="details">${entry.reason}</p>`}
    ${entry.sent?.payload != null && html`<${ValueList} label=${`${entry.sent.questionId ? 'Answer to' : 'Signal'} ${entry.sent.signal}`} value=${entry.sent.payload} />`}
    ${entry.sent?.discardMessage && !isMasked(entry.sent.discardMessage) && html`<p class="details">${entry.sent.discardMessage}</p>`}
    ${entry.error?.type && html`<${AttemptError} ...${entry.error} />`}
    ${entry.failures.map((failure) => html`<${AttemptLog} key=${failure.at} ...${failure} open=${failure === lastFailure} />`)}
  </li>`;

export const Timeline = ({ job }) => html`
  ${job.timelineCapped && html`<p class="hint">Showing the latest ${job.timeline.length} entries.</p>`}
  ${job.errorsCapped && html`<p class="hint">Showing the latest ${job.errors.length} errors.</p>`}
  ${job.timeline.filter(isSent).length > job.signals?.length && html`
    <p class="hint">Showing the payloads of the latest ${job.signals.length} signals and answers.</p>`}
  <ol class="timeline">${entries(job).map((entry, place) => html`<${Entry} key=${place} entry=${entry} lastFailure=${job.failedAttempts.at(-1)} />`)}</ol>`;
