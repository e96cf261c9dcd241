// Places times on an axis. A few long waits can be shortened, so that milliseconds of work stay visible beside days.

import { duration } from './format.js';
import { length, phasesOf, total } from './span-rows.js';

/**
 * @typedef {import('./span-rows.js').Span} Span
 * @typedef {{ start: number, end: number, left: number, width: number, shortened: boolean }} Stretch Drawn to one scale, in percent.
 * @typedef {{ stretches: Stretch[], place: (time: number) => number, ticks: { left: number, text: string, centered?: boolean }[] }} Axis
 */

const MAX_SHORTENED = 5;

/** Waits are shortened only if the job ran for less than this share of its time. */
const VISIBLE_SHARE = 0.01;

/** The percent of the axis that the shortened waits share. */
const SHORTENED_WIDTH = 60;

/** The percent of the axis that a label needs. */
const LABEL_WIDTH = 12;

const STEPS = [[1, 2, 5, 10, 20, 50, 100, 200, 500], [1, 2, 5, 10, 15, 30], [1, 2, 5, 10, 15, 30], [1, 2, 3, 6, 12], [1, 2, 5, 10, 20, 50, 100, 200, 500]]
  .flatMap((steps, unit) => steps.map((step) => step * [1, 1000, 60000, 3600000, 86400000][unit]));

/**
 * Returns the longest waits, if each is more than twice as long as all that remains without them.
 * @param {Span[]} spans
 */
export function longWaits(spans) {
  const phases = phasesOf(spans);
  const work = total(phases.filter(({ kind }) => kind === 'running'));
  if (work === 0 || work >= VISIBLE_SHARE * total(phases)) {
    return [];
  }
  const longest = phases.filter(({ kind }) => kind !== 'running').sort((one, other) => total([other]) - total([one])).slice(0, MAX_SHORTENED);
  const last = longest.map((span, index) => total([span]) > 2 * (total(phases) - total(longest.slice(0, index + 1)))).lastIndexOf(true);
  return longest.slice(0, last + 1).sort((one, other) => one.start - other.start);
}

/**
 * @param {number} start
 * @param {number} end
 * @param {Span[]} shortened The waits to shorten, in order.
 * @returns {Axis}
 */
export function timeAxis(start, end, shortened) {
  const bounds = [start, ...shortened.flatMap((span) => [span.start, span.end]), end];
  const scale = (shortened.length > 0 ? 100 - SHORTENED_WIDTH : 100) / (end - start - total(shortened) || 1);
  let left = 0;
  const stretches = bounds.slice(1).map((until, index) => {
    const width = index % 2 ? SHORTENED_WIDTH / shortened.length : (until - bounds[index]) * scale;
    left += width;
    return { start: bounds[index], end: until, left: left - width, width, shortened: index % 2 === 1 };
  }).filter(({ width }) => width > 0);
  /** @param {number} time */
  function place(time) {
    const within = stretches.find((stretch) => time <= stretch.end);
    return within ? within.left + within.width * Math.max(0, time - within.start) / (within.end - within.start) : left;
  }
  return { stretches, place, ticks: shortened.length > 0 ? lengths(stretches) : roundTimes(end - start) };
}

/** An axis with several scales says how long each stretch is. @param {Stretch[]} stretches */
const lengths = (stretches) => stretches.filter(({ width }) => width >= LABEL_WIDTH)
  .map(({ start, end, left, width }) => ({ left: left + width / 2, text: length(end - start), centered: true }));

/** @param {number} time */
function roundTimes(time) {
  const step = STEPS.find((each) => each >= time / 5) ?? time;
  return Array.from({ length: Math.max(1, Math.ceil(time * (1 - LABEL_WIDTH / 100) / step)) },
    (_, index) => ({ left: index && 100 * index * step / time, text: index ? duration(index * step) : '0' }));
}
