// Reads what a person types into a field of an answer. Text that could mean two things is left as it is, for the server to refuse.

/** @typedef {import('./answer-form.js').Schema} Schema */

const START_OF_JSON = /^\s*[{["]/;
const DURATION = /^(?:(\d+)d)?(?:(\d+)h)?(?:(\d+)m(?:in)?)?(?:(\d+)s)?$/i;
const PERIOD = /^(\d+y)?(\d+m)?(\d+w)?(\d+d)?$/i;
const LOCAL_DATE_TIME = /^[\d-]+T[\d:.]+$/;
const FULL_YEAR = /^[1-9]\d{3}-/;

/**
 * Says where text stops being JSON, in the browser's words, or returns an empty string.
 * @param {string} text
 */
function syntaxError(text) {
  try {
    JSON.parse(text);
    return '';
  } catch (error) {
    return /** @type {SyntaxError} */ (error).message;
  }
}

/**
 * Adds the browser's offset to a local time, so that an OffsetDateTime has the day and the hour that were typed.
 * @param {string} local
 */
function withOffset(local) {
  const at = new Date(local);
  const minutes = -Math.round(at.getTimezoneOffset());
  const offset = (minutes < 0 ? '-' : '+') + new Date(Math.abs(minutes) * 60_000).toJSON().slice(11, 16);
  return new Date(at.getTime() + minutes * 60_000).toJSON().replace('Z', minutes ? offset : 'Z');
}

/**
 * Turns `90m` into `PT90M`, and `2d 4h` into `P2DT4H`.
 * @param {string} text
 */
function isoDuration(text) {
  const [, days, ...parts] = DURATION.exec(text.replace(/(?<=\d)\s+(?=\D)|(?<=\D)\s+/g, '')) ?? [];
  const time = parts.map((part, index) => (part ? part + 'HMS'[index] : '')).join('');
  return days || time ? `P${days ? `${days}D` : ''}${time && `T${time}`}` : text;
}

/**
 * Returns the value of a field for text, in the format that the schema names.
 * @param {string} typed
 * @param {Schema} schema
 */
export function typedText(typed, { format }) {
  const text = format ? typed.trim() : typed;
  if (format === 'duration') {
    return isoDuration(text);
  }
  if (format === 'period' && text && PERIOD.test(text)) {
    return `P${text.toUpperCase()}`;
  }
  return format === 'date-time' && LOCAL_DATE_TIME.test(text) && !problemOf(text, format) ? withOffset(text) : text;
}

/**
 * Returns the JSON text of a field for JSON. A word without quotes is text, or the one choice that differs only in case.
 * @param {string} typed
 * @param {Schema} schema
 */
export function typedJson(typed, schema) {
  if (!syntaxError(typed) || START_OF_JSON.test(typed)) {
    return typed;
  }
  const text = typed.trim();
  const choices = (schema.enum ?? []).filter((choice) => typeof choice === 'string' && choice.toLowerCase() === text.toLowerCase());
  return JSON.stringify(choices.length === 1 ? choices[0] : typedText(text, schema));
}

/**
 * Says why the text of a field cannot be sent, or returns an empty string.
 * @param {string} text
 * @param {string} [format] that of the schema, or `json`
 */
export function problemOf(text, format) {
  // The text becomes part of a larger one, so it must be one JSON value.
  if (format === 'json' && START_OF_JSON.test(text) && syntaxError(text)) {
    return `Enter JSON, such as {"approved": true}, or plain text. ${syntaxError(text)}.`;
  }
  // A browser reads the year 26 as 0026, and takes up to six digits.
  if (format?.startsWith('date') && text && !FULL_YEAR.test(text)) {
    return 'Enter the year with four digits.';
  }
  // A browser moves a time that the clocks skip.
  if (format === 'date-time' && text && !text.includes(`T${new Date(text).toTimeString().slice(0, 5)}`)) {
    return 'This time does not exist in your time zone.';
  }
  return '';
}
