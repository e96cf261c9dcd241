// Names the spans of a job, sums them up in words, and folds many of them into few rows.

import { duration, many, number } from './format.js';

/**
 * @typedef {{ kind: string, name?: string, attempt?: number, from: string, until: string, open: boolean, ending?: string,
 *   jobId?: string }} StoredSpan
 * @typedef {StoredSpan & { start: number, end: number }} Span With its times in milliseconds.
 * @typedef {{ key: string, label: string, spans: Span[], lead?: Span }} Row `lead` is the brief wait before an attempt.
 */

/** More rows than this are folded. */
const MAX_ROWS = 14;

/** A wait to start gets no row if it is shorter than this many milliseconds, and than this share of all time. */
const BRIEF = { time: 1000, share: 0.05 };

/** Up to this many spans of a kind get their own rows. If there are more, only this many unusual ones do. */
const FEW = 3;

/** For each kind: the label of one span, the name of several, and what the job was doing. @type {Record<string, string[]>} */
const WORDS = {
  scheduled: ['Scheduled', 'delays', 'waiting until it was due'],
  prerequisites: ['Waiting for prerequisites', 'waits for prerequisites', 'waiting for prerequisites'],
  // Past pauses are not stored, so these words must also fit the time in a paused queue.
  queued: ['Waiting to start', 'waits to start', 'waiting to start'],
  running: ['Attempt', 'attempts', 'running'],
  backoff: ['Backoff', 'backoffs', 'in backoff'],
  postponed: ['Postponed', 'postponements', 'postponed'],
  postponements: ['Postponed and tried again', 'series of postponements', 'in repeated postponements (with their runs and waits to start)'],
  sleep: ['Sleeping', 'sleeps', 'sleeping'],
  signal: ['Waiting for a signal', 'waits for a signal', 'waiting for a signal'],
  question: ['Waiting for an answer', 'waits for an answer', 'waiting for an answer'],
  event: ['Waiting for an event', 'waits for an event', 'waiting for an event'],
  children: ['Waiting for children', 'waits for children', 'waiting for children'],
  'dead-letter': ['Failed, until it was run again', 'waits for an operator', 'waiting for an operator to run it again'],
  unknown: ['Not recorded', 'stretches not recorded'],
  step: ['Step', 'steps'],
  child: ['Child', 'children'],
};

/** @type {Record<string, string>} */
const ENDINGS = { suspended: 'ran until a wait', lost: 'lost its node', released: 'was released', postponed: 'was postponed',
  cancelled: 'was cancelled', superseded: 'was superseded', removed: 'was removed' };

/** Keeps the microseconds, which a date drops. @param {string} time */
const milliseconds = (time) => Date.parse(time) + Number(`0.${/\.\d{3}(\d*)/.exec(time)?.[1] ?? ''}0`);

/** @type {(spans: StoredSpan[]) => Span[]} */
export const measured = (spans) => spans.map((span) => ({ ...span, start: milliseconds(span.from), end: milliseconds(span.until) }));

/** Steps and children overlap with the other spans. @param {Span} span */
export const isDetail = ({ kind }) => kind === 'step' || kind === 'child';

/** The spans that follow each other without a gap. @param {Span[]} spans */
export const phasesOf = (spans) => spans.filter((span) => !isDetail(span));

/** @param {Span[]} spans */
export const total = (spans) => spans.reduce((sum, { start, end }) => sum + end - start, 0);

/** @param {number} time */
export const length = (time) => (time < 1 ? '<1 ms' : duration(time));

/** @param {Span} span */
function label({ kind, name, attempt, ending, open }) {
  const ended = ending ? ` ${ENDINGS[ending] ?? ending}` : '';
  const [one = kind] = WORDS[kind] ?? [];
  if (kind === 'running' || (kind === 'unknown' && ending)) {
    return `${attempt ? `Attempt ${attempt}` : 'An attempt'}${open ? ' is running' : ended}${kind === 'unknown' ? ', start not recorded' : ''}`;
  }
  if (kind === 'step' || kind === 'child') {
    return `${one} ${name}${ended}`;
  }
  return name ? `${one}: ${name}` : one;
}

/** @type {(spans: Span[], others: boolean) => string} */
function labelOfMany([{ kind, ending }, ...rest], others) {
  const count = `${number(rest.length + 1)}${others ? ' other' : ''}`;
  if (!ending) {
    return `${count} ${WORDS[kind]?.[1] ?? kind}`;
  }
  if (ending === 'suspended') {
    return `${count} runs until a wait`;
  }
  const ended = (ENDINGS[ending] ?? ending).replace('was', 'were').replace('its', 'their');
  return `${count} ${kind === 'child' || kind === 'step' ? WORDS[kind][1] : 'attempts'} ${ended}${kind === 'unknown' ? ', starts not recorded' : ''}`;
}

/** @template T @param {T[]} items @param {(item: T) => string} key @returns {T[][]} */
function grouped(items, key) {
  const groups = new Map();
  for (const item of items) {
    (groups.get(key(item)) ?? groups.set(key(item), []).get(key(item))).push(item);
  }
  return [...groups.values()];
}

/** @type {(span: Span) => Row} */
const ownRow = (span) => ({ key: `${span.kind}/${span.name}/${span.attempt}/${isDetail(span) || span.from}`, label: label(span), spans: [span] });

/** @type {(spans: Span[]) => Row[]} */
export const allRows = (spans) => spans.map(ownRow);

/**
 * Puts spans that are alike into one row, except those that took far longer than the others, and the job's last.
 * @param {Span[]} spans
 * @returns {Row[]}
 */
function folded(spans) {
  const last = phasesOf(spans).at(-1);
  const places = new Map(spans.map((span, place) => [span, place]));
  return grouped(spans, ({ kind, ending }) => `${kind}/${ending}`).flatMap((alike) => {
    const usual = total(alike) / alike.length;
    const outliers = alike.filter((span) => total([span]) > 4 * usual).sort((one, other) => total([other]) - total([one])).slice(0, FEW);
    const rest = alike.filter((span) => span !== last && !outliers.includes(span));
    const [{ kind, ending }] = alike;
    return rest.length <= FEW ? allRows(alike) : [
      { key: `${kind}/${ending}`, label: labelOfMany(rest, rest.length < alike.length), spans: rest },
      ...allRows(alike.filter((span) => span === last || outliers.includes(span)))];
  }).sort((one, other) => Number(places.get(one.spans[0])) - Number(places.get(other.spans[0])));
}

/**
 * Returns the rows to show at first.
 * @param {Span[]} spans
 * @returns {Row[]}
 */
export function fewRows(spans) {
  const phases = phasesOf(spans);
  const brief = Math.min(BRIEF.time, BRIEF.share * total(phases));
  const leads = new Map(phases.slice(1).map((span, index) => /** @type {[Span, Span]} */ ([span, phases[index]]))
    .filter(([span, before]) => span.kind === 'running' && before.kind === 'queued' && total([before]) < brief));
  const merged = new Set(leads.values());
  const rest = spans.filter((span) => !merged.has(span));
  return (rest.length > MAX_ROWS ? folded(rest) : allRows(rest)).map((row) => ({ ...row, lead: leads.get(row.spans[0]) }));
}

const list = new Intl.ListFormat('en-GB');

/**
 * Says where the time went, the largest part first.
 * @param {Span[]} spans
 * @param {boolean} capped Whether earlier spans are missing.
 */
export function inWords(spans, capped) {
  const phases = phasesOf(spans);
  const kinds = grouped(phases, ({ kind }) => kind).sort((one, other) => total(other) - total(one));
  const parts = kinds.filter(([{ kind }]) => kind !== 'unknown').map((alike) => `${length(total(alike))} ${WORDS[alike[0].kind]?.[2] ?? alike[0].kind}`);
  const unknown = kinds.find(([{ kind }]) => kind === 'unknown');
  const open = phases.some((span) => span.open);
  const steps = spans.filter(({ kind }) => kind === 'step');
  const slowest = steps.reduce((one, other) => (total([other]) > total([one]) ? other : one), steps[0]);
  return [
    parts.length > 0 && `${kinds.length > 1 ? `Of ${length(total(phases))}${open ? ' so far' : ''}, it` : 'It'} ${open ? 'has spent' : 'spent'} ${list.format(parts)}.`,
    unknown && `It is not recorded how it spent ${length(total(unknown))}.`,
    kinds[0]?.[0].kind === 'queued' && total(kinds[0]) >= BRIEF.time && 'A due job waits while its queue is paused, and for free workers, limits and earlier jobs of its key.',
    steps.length > 1 && total([slowest]) > 0 && `The slowest of its ${capped ? 'latest ' : ''}${many(steps.length, 'step')} was ${slowest.name}, with ${length(total([slowest]))}.`,
  ].filter(Boolean).join(' ');
}
