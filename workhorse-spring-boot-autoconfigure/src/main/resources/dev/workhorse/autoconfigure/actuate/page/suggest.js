// A text field that suggests types, queues and tags. It filters them in the browser, because the text may be a key.

import { html, useEffect, useLayoutEffect, useRef, useState } from './preact.js';
import { get } from './api.js';
import { number } from './format.js';

/** @typedef {Record<string, { items: string[], capped: boolean }>} Suggestions */
/** @typedef {{ kind: string, value: string }} Choice */

/** @type {Record<string, string>} */
const HEADINGS = { type: 'Types', queue: 'Queues', tag: 'Tags' };

const MAX_SHOWN = 15;

const MAX_AGE = 10000;

/** @type {{ at: number, answer: Promise<Suggestions | undefined> } | undefined} */
let latest;

function load() {
  if (!latest || Date.now() - latest.at > MAX_AGE) {
    latest = { at: Date.now(), answer: get('search-suggestions').catch(() => { /* The field works without them. */ }) };
  }
  return latest.answer;
}

/**
 * The values of each kind that contain the text; first those that begin with it.
 * @param {Suggestions | undefined} suggestions
 * @param {string[]} kinds
 * @param {string} text In lower case.
 */
function matching(suggestions, kinds, text) {
  const begins = (/** @type {string} */ value) => Number(value.toLowerCase().startsWith(text));
  const groups = kinds.map((kind) => {
    const { items = [], capped = false } = suggestions?.[`${kind}s`] ?? {};
    return { kind, capped, found: items.filter((value) => value.toLowerCase().includes(text)).sort((one, other) => begins(other) - begins(one)) };
  }).filter(({ found }) => found.length > 0);
  return groups.map((group) => ({ ...group, shown: group.found.slice(0, Math.floor(MAX_SHOWN / groups.length)) }));
}

/**
 * Returns the types and queues whose names contain a text.
 * @param {string} text
 * @returns {Choice[]}
 */
export function useNamesLike(text) {
  const [suggestions, setSuggestions] = useState(undefined);
  useEffect(() => {
    load().then(setSuggestions);
  }, [text]);
  return matching(suggestions, ['type', 'queue'], text.toLowerCase()).flatMap(({ kind, shown }) => shown.map((value) => ({ kind, value })));
}

/**
 * @param {{ name: string, label: string, kinds: string[], value?: string, placeholder?: string, version: string,
 *   choose: (choice: Choice, edited: boolean) => void }} props The field returns to `value` whenever `version` changes.
 */
export function SuggestingField({ name, label, kinds, value = '', placeholder, version, choose }) {
  const [typed, setTyped] = useState(null);
  const [open, setOpen] = useState(false);
  const [chosen, setActive] = useState(null);
  const [suggestions, setSuggestions] = useState(undefined);
  const input = useRef(null);
  const id = `suggested-${name}`;
  const groups = open ? matching(suggestions, kinds, (typed ?? '').trim().toLowerCase()) : [];
  const choices = groups.flatMap(({ kind, shown }) => shown.map((one) => ({ kind, value: one })));
  // A search finds tags, but neither types nor queues.
  const active = chosen ?? choices.findIndex(({ kind, value: one }) => kind !== 'tag' && one === typed?.trim());

  function show() {
    setOpen(true);
    load().then(setSuggestions);
  }

  function close() {
    setOpen(false);
    setActive(null);
  }

  function reset() {
    setTyped(null);
    close();
  }

  useLayoutEffect(reset, [version]);
  useLayoutEffect(() => {
    document.getElementById(`${id}-${active}`)?.scrollIntoView({ block: 'nearest' });
  }, [active]);

  /** @param {Choice} choice */
  function apply(choice) {
    choose(choice, typed !== null);
    reset();
  }

  /** @param {KeyboardEvent} event */
  function onKeyDown(event) {
    if (event.isComposing) {
      return;
    }
    if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      event.preventDefault();
      show();
      // The arrow keys cycle through the suggestions and the field itself.
      const stops = choices.length + 1;
      setActive(stops === 1 ? 0 : (active + 1 + (event.key === 'ArrowDown' ? 1 : stops - 1)) % stops - 1);
    } else if (event.key === 'Enter' && choices[active]) {
      event.preventDefault();
      apply(choices[active]);
    } else if (event.key === 'Enter' || event.key === 'Escape') {
      if (event.key === 'Escape' && choices.length > 0) {
        event.preventDefault();
      }
      close();
    }
  }

  /** @param {Choice} choice */
  function Option(choice) {
    const index = choices.findIndex(({ kind, value: one }) => kind === choice.kind && one === choice.value);
    // Leaving the field closes a phone's keyboard.
    return html`
      <button type="button" role="option" id="${id}-${index}" tabindex="-1" aria-selected=${index === active}
        onClick=${() => { apply(choice); input.current.blur(); }}>${choice.value}</button>`;
  }

  return html`
    <div class="suggesting">
      <label><span class=${placeholder && 'unseen'}>${label}</span>
        <input ref=${input} type=${placeholder ? 'search' : 'text'} name=${name} value=${typed ?? value} placeholder=${placeholder}
          autocomplete="off" autocapitalize="off" role="combobox" aria-autocomplete="list" aria-controls=${id}
          aria-expanded=${choices.length > 0} aria-activedescendant=${choices[active] ? `${id}-${active}` : undefined}
          onClick=${show} onBlur=${close} onKeyDown=${onKeyDown}
          onInput=${() => { setTyped(input.current.value); setActive(null); show(); }} />
      </label>
      <div id=${id} role="listbox" aria-label="Suggestions" tabindex="-1" hidden=${choices.length === 0}
          onMouseDown=${(/** @type {Event} */ event) => event.preventDefault()}>
        ${groups.map(({ kind, found, shown, capped }) => html`
          <div key=${kind} role="group" aria-labelledby="${id}-${kind}">
            <p id="${id}-${kind}" role="presentation">
              ${HEADINGS[kind]}
              ${(found.length > shown.length || capped) && html`<span>${shown.length} of ${number(found.length)}${capped && '+'}, type to narrow</span>`}
            </p>
            ${shown.map((one) => Option({ kind, value: one }))}
          </div>`)}
      </div>
    </div>`;
}
