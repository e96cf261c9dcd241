// The fields for an answer, made from the schema of the awaited type. The server checks the answer, so a value that
// does not fit is sent as it was typed.

import { html, useState } from './preact.js';
import { problemOf, typedJson, typedText } from './answer-text.js';

/**
 * @typedef {{ type?: string | string[], format?: string, enum?: unknown[], properties?: Record<string, Schema>, required?: string[],
 *   items?: Schema, description?: string, examples?: string[], default?: unknown }} Schema
 * @typedef {any} Draft What was entered: text for one control, an array for a list, a Map for an object, or an
 *   {@link Unchanged} value.
 * @typedef {{ schema: Schema, label: string, path: string, required: boolean, draft: Draft, refused?: Error,
 *   onChange: (draft: Draft) => void }} Props `refused` lists the server's complaints, each after the path of its field.
 * @typedef {{ target: HTMLInputElement }} Input
 */

const JSON_NUMBER = /^-?(0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?$/;

/** @type {Record<string, string>} */
const INPUT_TYPES = { date: 'date', 'time-local': 'time', 'date-time-local': 'datetime-local', 'date-time': 'datetime-local' };

/** A part of a stored payload that nobody has edited. It is sent exactly as it was stored, whatever its control can show. */
export class Unchanged {
  /**
   * @param {string | undefined} json nothing for a member that the payload lacks
   * @param {Draft} shown
   */
  constructor(json, shown) {
    this.json = json;
    this.shown = shown;
  }
}

/** @type {(draft: Draft) => Draft} */
export const shownDraft = (draft) => (draft instanceof Unchanged ? draft.shown : draft);

/** @param {Schema} schema */
export function kindOf(schema) {
  const [type] = [schema.type].flat();
  if (schema.enum || type === 'boolean') {
    return 'choice';
  }
  if (schema.properties || schema.items) {
    return schema.properties ? 'object' : 'list';
  }
  if (type === 'integer' || type === 'number') {
    return 'number';
  }
  return type === 'string' ? 'text' : 'json';
}

/**
 * Returns the JSON text of a draft, or nothing if it is empty and may be left out.
 * @param {Schema} schema
 * @param {Draft} draft
 * @param {boolean} required
 * @param {Unchanged} [stored] the draft before any edit
 * @returns {string | undefined}
 */
export function toJson(schema, draft, required, stored) {
  const kind = kindOf(schema);
  if (draft instanceof Unchanged) {
    return draft.json;
  }
  if (!required && isEmpty(draft) && !hasEmptyValue(schema, draft)) {
    return stored?.json && clearedJson(schema);
  }
  if (kind === 'object') {
    const members = Object.entries(schema.properties ?? {})
      .map(([name, member]) => [JSON.stringify(name), toJson(member, draft?.get(name), isRequired(schema, name), stored?.shown?.get(name))]);
    return `{${members.filter(([, json]) => json).map((member) => member.join(': ')).join(', ')}}`;
  }
  if (kind === 'list') {
    /** @type {Draft[]} */
    const items = draft ?? [];
    return `[${items.map((item, index) => toJson(schema.items ?? {}, item, true, stored?.shown?.[index]) ?? 'null').join(', ')}]`;
  }
  if (!draft || kind === 'choice' || (kind === 'number' && JSON_NUMBER.test(draft.trim()))) {
    return draft || undefined;
  }
  return kind === 'json' ? typedJson(draft, schema) : JSON.stringify(typedText(draft, schema));
}

/** @type {(draft: Draft) => boolean} */
const isEmpty = (draft) => (draft instanceof Map ? [...draft.values()].map(shownDraft).every(isEmpty) : !draft?.length);

/**
 * Whether a draft has a value although its controls are empty: a list whose items were removed, a stored empty value, or an
 * object with one of these that lacks no required member.
 * @type {(schema: Schema, draft: Draft) => boolean}
 */
function hasEmptyValue(schema, draft) {
  if (draft instanceof Map) {
    const given = Object.entries(schema.properties ?? {}).filter(([name, member]) => hasEmptyValue(member, draft.get(name))).map(([name]) => name);
    return given.length > 0 && (schema.required ?? []).every((name) => given.includes(name));
  }
  return draft instanceof Unchanged ? (draft.json ?? 'null') !== 'null' : Array.isArray(draft);
}

/**
 * The JSON for a stored member that was cleared. If it were left out, the class would fill it with its default.
 * @type {(schema: Schema) => string}
 */
const clearedJson = ({ type, format }) => (type === 'string' && !format ? '""' : 'null');

/** @type {(schema: Schema, name: string) => boolean} */
const isRequired = (schema, name) => Boolean(schema.required?.includes(name));

/** @param {Props} props */
export function Field(props) {
  const { schema, label, path, required, refused } = props;
  const draft = shownDraft(props.draft);
  // An input would drop the line breaks of a stored text.
  const [hasLines] = useState(typeof draft === 'string' && draft.includes('\n'));
  const kind = kindOf(schema);
  const notes = [kind === 'json' && 'JSON', schema.format === 'date-time' && 'your time zone', !required && 'optional', schema.description];
  const note = notes.filter(Boolean).join(', ');
  const caption = html`${label}${note && html` <span class="note">(${note})</span>`}`;
  const [corrected, setCorrected] = useState();
  const onChange = (/** @type {Draft} */ changed) => {
    setCorrected(refused);
    props.onChange(changed);
  };
  const complaint = complaintAbout(props);
  const invalid = Boolean(complaint) && corrected !== refused;
  const id = `refusal-${encodeURIComponent(path)}`;
  const warning = complaint && html`<p id=${id} class="refusal warning" role="alert" hidden=${!invalid}>${complaint}</p>`;
  const needsInput = required && !(props.draft instanceof Unchanged);
  if (kind === 'object' || kind === 'list') {
    return html`
      <fieldset>
        <legend>${caption}</legend>
        <${kind === 'object' ? Members : Items} ...${props} required=${needsInput} draft=${draft} onChange=${onChange} />${warning}
      </fieldset>`;
  }
  const shared = {
    required: needsInput, value: draft ?? '', 'aria-invalid': invalid, 'aria-describedby': invalid ? id : null,
  };
  return html`<label>${caption}${control(hasLines && kind === 'text' ? 'lines' : kind, { ...props, onChange }, shared)}</label>${warning}`;
}

/**
 * Picks the complaints about a field, with its label instead of its path. A field for JSON takes those about its parts, too.
 * @param {Props} props
 */
function complaintAbout({ schema, label, path, refused }) {
  const starts = (kindOf(schema) === 'json' ? ['\'', '.', '['] : ['\'']).map((next) => `'${path}${next}`);
  return (refused?.message.split(/; (?='payload)/) ?? [])
    .filter((part) => starts.some((start) => part.startsWith(start)))
    .map((part) => label + part.slice(path.length + 1).replace('\'', ''))
    .join('; ');
}

/**
 * @param {string} kind
 * @param {Props} props
 * @param {{ value: string }} shared
 */
function control(kind, { schema, onChange }, shared) {
  const change = (/** @type {Input} */ { target }) => {
    target.setCustomValidity(problemOf(target.value, kind === 'json' ? kind : schema.format));
    onChange(target.value);
  };
  if (kind === 'choice') {
    const choices = (schema.enum ?? [true, false]).filter((choice) => choice !== null).map((choice) => ({
      json: JSON.stringify(choice), text: typeof choice === 'string' ? choice : JSON.stringify(choice),
    }));
    return html`
      <select ...${shared} onChange=${change}>
        <option value="">Choose…</option>${choices.map(({ json, text }) => html`<option value=${json}>${text}</option>`)}
      </select>`;
  }
  if (kind === 'json' || kind === 'lines') {
    return html`<textarea ...${shared} rows=${Math.min(Math.max(shared.value.split('\n').length, 3), 14)} spellcheck=${false} onInput=${change} />`;
  }
  // Not type="number", which silently drops a decimal comma in some languages.
  return html`<${Line} ...${shared} type=${INPUT_TYPES[schema.format ?? ''] ?? 'text'} placeholder=${schema.examples?.[0]} onInput=${change} />`;
}

/**
 * A time control refuses seconds unless its step allows them. The step stays, because a new one would empty a half-typed time.
 * @param {{ value: string }} props
 */
function Line(props) {
  const [hasSeconds] = useState(/:\d\d:/.test(props.value));
  return html`<input ...${props} step=${hasSeconds ? 1 : null} autocomplete="off" />`;
}

/**
 * The members of an optional object are required only once one of them is filled in.
 * @param {Props} props
 */
export const Members = ({ schema, path, required, draft, refused, onChange }) => Object.entries(schema.properties ?? {}).map(([name, member]) => html`
  <${Field} key=${name} schema=${member} label=${name} path=${`${path}.${name}`} draft=${draft?.get(name)} refused=${refused}
    required=${isRequired(schema, name) && (required || !isEmpty(draft))}
    onChange=${(/** @type {Draft} */ value) => onChange(new Map(draft).set(name, value))} />`);

/** @param {Props & { draft?: Draft[] }} props */
function Items({ schema, label, path, draft, refused, onChange }) {
  /** @type {Draft[]} */
  const items = draft ?? [];
  return html`
    ${items.map((item, index) => html`
      <${Field} schema=${schema.items} label=${`${label} ${index + 1}`} path=${`${path}[${index}]`} required draft=${item} refused=${refused}
        onChange=${(/** @type {Draft} */ value) => onChange(items.map((old, at) => (at === index ? value : old)))} />`)}
    <p class="items">
      <button type="button" onClick=${() => onChange([...items, undefined])}>Add to ${label}</button>
      ${items.length > 0 && html`<button type="button" onClick=${() => onChange(items.slice(0, -1))}>Remove the last</button>`}
    </p>`;
}
