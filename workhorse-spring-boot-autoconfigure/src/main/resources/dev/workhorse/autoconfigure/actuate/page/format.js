// Says numbers and times the way people read them.

const numbers = new Intl.NumberFormat('en');
const clock = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' });
const shortClock = new Intl.DateTimeFormat('en-GB', { timeStyle: 'short' });
const day = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit' });
const dayOfYear = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'short' });
const full = new Intl.DateTimeFormat('en-GB', { dateStyle: 'full', timeStyle: 'long' });

const HALF_A_YEAR = 182 * 24 * 3600 * 1000;

const WORDS = ['No', 'One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven', 'Eight', 'Nine', 'Ten'];

export const number = (value) => numbers.format(value);

/** A count of the endpoint, which may have stopped at a limit. */
export const count = (value) => (value ? number(value.count) + (value.capped ? '+' : '') : '0');

export const many = (value, one, more = `${one}s`) => `${number(value)} ${value === 1 ? one : more}`;

export const inWords = (value) => WORDS[value] ?? number(value);

/** @type {(milliseconds: number) => string} */
export function duration(milliseconds) {
  let value = Math.max(0, milliseconds);
  for (const [unit, next] of [['ms', 1000], ['s', 60], ['min', 60], ['h', 24], ['d', Infinity]]) {
    if (value < next) {
      return `${value < 10 && unit !== 'ms' ? Math.round(value * 10) / 10 : Math.round(value)} ${unit}`;
    }
    value /= next;
  }
}

export const since = (time) => duration(Date.now() - new Date(time));

/** The time of today, or the day and the time, with the year if that could be in doubt. */
export function time(value) {
  const at = new Date(value);
  if (Math.abs(at.getTime() - Date.now()) > HALF_A_YEAR) {
    return dayOfYear.format(at);
  }
  return (at.toDateString() === new Date().toDateString() ? clock : day).format(at);
}

export const hourAndMinute = (value) => shortClock.format(new Date(value));

/**
 * A time in the browser's zone, as a field for a date and time takes it, with seconds. An invalid time is empty.
 * @param {string | number} value
 */
export function fieldTime(value) {
  const at = new Date(value);
  return new Date(at.getTime() - at.getTimezoneOffset() * 60_000).toJSON()?.slice(0, 19) ?? '';
}

/** @param {string | number} value */
export const fieldMinute = (value) => fieldTime(value).slice(0, 16);

export const fullTime = (value) => full.format(new Date(value));

export const simpleName = (className) => className.split(/[.$]/).at(-1);
