// Checks and reads what a person types into the named fields of any form. The fields of a payload have no name, and rules of their own.

import { problemOf as problemOfFormat } from './answer-text.js';
import { number, time } from './format.js';

/** @typedef {HTMLInputElement} Input */

/** White space and invisible characters, which come with a pasted text. */
const PADDING = /^[\s\p{Cc}\p{Cf}]+|[\s\p{Cc}\p{Cf}]+$/gu;

/** A key without its spaces could be another customer's, so these fields are not trimmed. */
const KEYS = ['concurrencyKey', 'key'];

/** The bounds of the endpoint. */
const MAX_NAME_BYTES = 256;
const MAX_TEXT_BYTES = 512;
const LONG_TEXTS = [...KEYS, 'q', 'person', 'node', 'errorType'];
const LATEST_TIME = Date.parse('9999-12-31T23:59:59Z');

const IDS = ['job', 'parent', 'group', 'workflow'];
const ID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;

/** @param {string} text */
export const trimmed = (text) => text.replace(PADDING, '');

/** A field that its form reads by itself has a `data-name`. @param {Input} field */
const nameOf = ({ name, dataset }) => name || dataset.name || '';

/** The text of a field's label, without a remark in brackets. @param {Input} field */
const labelOf = (field) => field.labels?.[0]?.innerText.split(/[(\n]/)[0].trim() || field.ariaLabel || nameOf(field);

/** @param {Input} field */
function problemOfNumber({ validity, min, max }) {
  const { valueMissing, badInput, rangeUnderflow, rangeOverflow, stepMismatch } = validity;
  return (valueMissing || badInput || rangeUnderflow || rangeOverflow || stepMismatch)
    && `Enter a whole number from ${number(Number(min))} to ${number(Number(max))}.`;
}

/** @param {Input} field */
function problemOfTime({ value, validity, min }) {
  if (validity.badInput || validity.valueMissing) {
    return 'Enter a whole date and time.';
  }
  const at = Date.parse(value);
  return value && (problemOfFormat(value, 'date-time')
    || (validity.rangeUnderflow && `Enter ${time(min)} or a later time.`)
    || ((at < 0 || at > LATEST_TIME) && 'Enter a time from 1970 to 9999, in UTC.'));
}

/** @param {Input} field */
function problemOfText(field) {
  const name = nameOf(field);
  const text = valueOf(field);
  if (!text) {
    // A filter shows what it has applied, but an action would silently go without the field.
    return field.required ? 'Enter a text, and not only spaces.'
      : field.value && field.closest('dialog') && 'Enter a text, or remove the spaces.';
  }
  const bytes = new TextEncoder().encode(text).length;
  const max = LONG_TEXTS.includes(name) ? MAX_TEXT_BYTES : MAX_NAME_BYTES;
  return (bytes > max && `Shorten it to ${max} bytes. It has ${number(bytes)}.`)
    || ((text.includes('\0') || /\p{Cs}/u.test(text)) && 'It has a character that cannot be stored. Type it again.')
    || (IDS.includes(name) && !ID.test(text) && 'Enter a whole job id, with its four hyphens.');
}

/** @type {Record<string, ((field: Input) => string | false | null) | undefined>} */
const CHECKS = { number: problemOfNumber, 'datetime-local': problemOfTime, text: problemOfText, search: problemOfText, textarea: problemOfText };

/** The fields that show a problem of this module. Some also have a check of their own. @type {Set<Input>} */
const marked = new Set();

/** @param {Input} field */
function mark(field) {
  const problem = nameOf(field) && CHECKS[field.type]?.(field);
  if (problem) {
    field.setCustomValidity(`${labelOf(field)}: ${problem}`);
    marked.add(field);
  }
}

function clearMarks() {
  marked.forEach((field) => field.setCustomValidity(''));
  marked.clear();
}

/** @param {HTMLFormElement} form */
const fieldsOf = (form) => /** @type {Input[]} */ ([...form.elements]);

/**
 * Shows the first problem of a form at its field.
 * @param {HTMLFormElement} form
 * @returns {boolean} whether there is none
 */
export function check(form) {
  clearMarks();
  fieldsOf(form).forEach(mark);
  return form.reportValidity();
}

/** Keeps every form of the page from being submitted with a problem. */
export function checkAllForms() {
  addEventListener('submit', (event) => {
    if (!check(/** @type {HTMLFormElement} */ (event.target))) {
      event.preventDefault();
      event.stopPropagation();
    }
  }, { capture: true });
  // The browser refuses some values before it submits, in words that name no field.
  addEventListener('invalid', ({ target }) => mark(/** @type {Input} */ (target)), { capture: true });
  // A script can change a value without an event, so each try begins anew. Enter in a field clicks the button, too.
  addEventListener('input', clearMarks, { capture: true });
  addEventListener('click', clearMarks, { capture: true });
}

/**
 * The value to send for a checked field. A time is in UTC, so that an address means the same in each time zone.
 * @param {Input} field
 * @returns {string}
 */
function valueOf(field) {
  const { type, value } = field;
  if (type === 'datetime-local') {
    return value && new Date(value).toISOString();
  }
  if (type === 'number') {
    return value && String(field.valueAsNumber);
  }
  const isTyped = CHECKS[type] === problemOfText;
  return !isTyped || (KEYS.includes(nameOf(field)) && trimmed(value)) ? value : trimmed(value);
}

/**
 * Returns the values of the filled fields.
 * @param {HTMLFormElement} form
 * @returns {Record<string, string>}
 */
export const filledIn = (form) => Object.fromEntries(fieldsOf(form)
  .filter(({ name, type, checked, disabled }) => name && !disabled && (type !== 'checkbox' || checked))
  .map((field) => [field.name, valueOf(field)])
  .filter(([, value]) => value));

/**
 * Returns the values of the fields of a filter that were edited or cleared. Trimming or rounding the others would select other jobs.
 * @param {HTMLFormElement} form
 * @param {Record<string, string | undefined>} filter
 * @returns {Record<string, string>}
 */
export const edited = (form, filter) => Object.fromEntries(fieldsOf(form)
  .filter(({ name, type, value, defaultValue }) => name && value !== (type === 'datetime-local' ? defaultValue : filter[name]?.replace(/[\r\n]/g, '')))
  .map((field) => [field.name, valueOf(field)]));
