// Fills the payload form from a stored payload. Numbers stay text throughout, because a script would round them.

import { Unchanged, kindOf } from './answer-form.js';
import { fieldTime } from './format.js';

/** @typedef {import('./answer-form.js').Schema} Schema */
/** @typedef {any} Tree Parsed JSON in which each string, number, boolean and null is its JSON text. */

const NAME_OR_VALUE = /"(?:[^"\\]|\\.)*"(\s*:)?|[^\s,:[\]{}"]+/g;

/** @type {(json: string) => Tree} */
const parse = (json) => JSON.parse(json.replace(NAME_OR_VALUE, (token, colon) => (colon ? token : JSON.stringify(token))));

/** @type {(tree: Tree, margin?: string) => string} */
function write(tree, margin = '') {
  if (typeof tree === 'string') {
    return tree;
  }
  const isList = Array.isArray(tree);
  const lines = Object.entries(tree).map(([name, part]) => `\n${margin}  ${isList ? '' : `${JSON.stringify(name)}: `}${write(part, `${margin}  `)}`);
  const content = lines.length > 0 ? `${lines.join(',')}\n${margin}` : '';
  return isList ? `[${content}]` : `{${content}}`;
}

/** @param {string} json */
export const indented = (json) => write(parse(json));

/**
 * Whether the fields of a schema can show all of a value.
 * @type {(schema: Schema | undefined, tree: Tree) => boolean}
 */
function fits(schema, tree) {
  if (!schema || tree === 'null' || kindOf(schema) === 'json') {
    return Boolean(schema);
  }
  if (typeof tree === 'string') {
    return kindOf(schema) === 'choice' ? (schema.enum ?? [true, false]).some((choice) => JSON.stringify(choice) === tree)
      : !schema.properties && !schema.items;
  }
  return Array.isArray(tree) ? Boolean(schema.items) && tree.every((item) => fits(schema.items, item))
    : Boolean(schema.properties) && Object.entries(tree).every(([name, member]) => fits(memberSchema(schema, name), member));
}

/** @type {(schema: Schema, name: string) => Schema | undefined} */
const memberSchema = ({ properties = {} }, name) => (Object.hasOwn(properties, name) ? properties[name] : undefined);

/**
 * Returns the text for a control. The controls for times take the browser's time zone, and whole seconds.
 * @param {string} json
 * @param {Schema} schema
 */
function shownText(json, { format = '' }) {
  const text = json.startsWith('"') ? JSON.parse(json) : json;
  if (format === 'date-time') {
    return fieldTime(text);
  }
  return format.endsWith('-local') ? text.replace(/\.\d+$/, '') : text;
}

/** @type {(schema: Schema, tree: Tree) => Unchanged} */
const unchanged = (schema, tree) => new Unchanged(write(tree), tree === 'null' ? undefined : shown(schema, tree));

const ABSENT = new Unchanged(undefined, undefined);

/** @type {(schema: Schema, tree: Tree) => unknown} */
function shown(schema, tree) {
  switch (kindOf(schema)) {
    case 'object': return new Map(Object.entries(schema.properties ?? {})
      .map(([name, member]) => [name, Object.hasOwn(tree, name) ? unchanged(member, tree[name]) : ABSENT]));
    case 'list': return tree.map((/** @type {Tree} */ item) => unchanged(schema.items ?? {}, item));
    case 'text':
    case 'number': return shownText(tree, schema);
    default: return write(tree);
  }
}

/**
 * Returns the draft for a stored payload, or nothing if the fields cannot show all of it.
 * @param {Schema} schema
 * @param {string} json
 */
export function draftOf(schema, json) {
  const tree = parse(json);
  return fits(schema, tree) ? unchanged(schema, tree) : undefined;
}
