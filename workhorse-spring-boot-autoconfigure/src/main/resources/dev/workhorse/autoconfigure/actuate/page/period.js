// Names the period of a report and its steps, in the viewer's time zone.

import { hourAndMinute, time } from './format.js';
import { link } from './route.js';

/**
 * @typedef {{ from: string, until: string, stepSeconds: number }} Period
 * @typedef {{ at: number, width: number, label: string, name?: string, href?: string }} Tick `at` and `width` are shares of the period.
 */

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

const weekday = new Intl.DateTimeFormat('en-GB', { weekday: 'short' });
const longDay = new Intl.DateTimeFormat('en-GB', { weekday: 'long', day: 'numeric', month: 'long' });

/**
 * Days are not all 24 hours long. The figures are kept by UTC hours, so in India a day begins at 00:30.
 * @param {string | number} at
 * @param {number} days
 */
function midnight(at, days = 0) {
  const date = new Date(at);
  return Math.ceil(new Date(date.getFullYear(), date.getMonth(), date.getDate() + days).getTime() / HOUR) * HOUR;
}

/**
 * Describes the day that lies some days after a time.
 * @param {string | number} at
 * @param {number} days
 */
export function day(at, days = 0) {
  const [from, until] = [midnight(at, days), midnight(at, days + 1)];
  const href = link('overview', null, { from: new Date(from).toISOString(), until: new Date(until).toISOString() });
  return { from, until, href, name: longDay.format(from), label: weekday.format(from) };
}

/** @param {{ from: string, until: string }} period */
export const isDay = ({ from, until }) => Date.parse(from) === midnight(from) && Date.parse(until) === midnight(from, 1);

/** @param {{ from: string, until: string }} period */
export function periodName(period) {
  if (!isDay(period)) {
    return `${time(period.from)} to ${time(period.until)}`;
  }
  const begins = hourAndMinute(period.from);
  return `${day(period.from).name}${begins === '00:00' ? '' : `, from ${begins}`}`;
}

const isInDays = (/** @type {Period} */ { from, until }) => Date.parse(until) - Date.parse(from) > 48 * HOUR;

/**
 * Returns the period to draw. One of several days includes all of its last day, which leaves room to choose today.
 * @param {Period} period
 * @returns {Period}
 */
export const axisOf = (period) => (isInDays(period)
  ? { ...period, until: new Date(day(Date.parse(period.until) - HOUR).until).toISOString() } : period);

/** @param {Period} period */
export const stepsOf = ({ from, until, stepSeconds }) => (Date.parse(until) - Date.parse(from)) / 1000 / stepSeconds;

/**
 * @param {Period} period
 * @param {number} step
 */
export function stepName({ from, stepSeconds }, step) {
  const at = Date.parse(from) + step * stepSeconds * 1000;
  return stepSeconds > 60 ? `${weekday.format(at)} ${hourAndMinute(at)}–${hourAndMinute(at + HOUR)}` : hourAndMinute(at);
}

/**
 * Divides a period into days, or marks its round times.
 * @param {Period} period
 * @returns {Tick[]}
 */
export function ticks(period) {
  const [from, until] = [Date.parse(period.from), Date.parse(period.until)];
  const length = until - from;
  const found = [];
  if (isInDays(period)) {
    for (let next = day(from); next.from < until; next = day(next.from, 1)) {
      const [begins, ends] = [Math.max(from, next.from), Math.min(until, next.until)];
      const width = (ends - begins) / length;
      const label = next.from <= Date.now() && Date.now() < next.until ? 'Today' : next.label;
      found.push({ ...next, at: (begins - from) / length, width, label: width > 0.07 ? label : '' });
    }
    return found;
  }
  const every = [1, 5, 15, 60, 180, 360].find((minutes) => minutes * MINUTE * 5 >= length) ?? 720;
  // The last label would stick out.
  for (let at = from; at < until - length / 20; at += MINUTE) {
    const local = new Date(at);
    if ((local.getHours() * 60 + local.getMinutes()) % every === 0) {
      found.push({ at: (at - from) / length, width: 0, label: hourAndMinute(at) });
    }
  }
  return found;
}
