// Keeps the keyboard's focus in place when a dialog closes, or an update removes or moves the control that has it.
// The browser would otherwise start again at the top of the page.

/**
 * @typedef {{ control: HTMLElement, name: string, path: { parent: Element, index: number }[] }} Place
 *   `path` has each ancestor of the control, and which of that ancestor's controls it was.
 */

const CONTROLS = 'a[href], button, input, select, textarea, summary, [tabindex="0"]';

/** The last place in the page, and in each dialog. @type {WeakMap<Element, Place>} */
const places = new WeakMap();

/** @param {Element} parent */
const controlsIn = (parent) => /** @type {HTMLElement[]} */ ([...parent.querySelectorAll(CONTROLS)]);

/** Numbers are left out, because a count in a label changes. @param {HTMLElement} control */
const nameOf = (control) => `${control.tagName} ${control.getAttribute('name') ?? control.textContent?.replace(/[\d,]/g, '').trim()}`;

/** @param {{ target: EventTarget | null }} event */
function remember({ target }) {
  const element = /** @type {HTMLElement} */ (target);
  const scope = element.closest('dialog') ?? document.body;
  const control = /** @type {HTMLElement | null} */ (element.closest(CONTROLS));
  if (!control) {
    places.delete(scope);
    return;
  }
  const path = [];
  for (let parent = control.parentElement; parent && scope.contains(parent); parent = parent.parentElement) {
    path.push({ parent, index: controlsIn(parent).indexOf(control) });
  }
  places.set(scope, { control, name: nameOf(control), path });
}

/** A stray Enter must not confirm anything. @param {HTMLElement} control */
const mayTakeOver = (control) => control.checkVisibility() && !control.matches(':disabled, dialog .primary');

/**
 * Finds the nearest control with the same name, such as the same button in the next row, or else the nearest harmless one.
 * @param {Place} place
 */
function neighbour({ name, path }) {
  for (const { parent, index } of path.filter((step) => step.parent.isConnected)) {
    const near = controlsIn(parent).map((control, other) => ({ control, distance: Math.abs(other - index + 0.1) }))
      .filter(({ control }) => mayTakeOver(control)).sort((one, other) => one.distance - other.distance).map(({ control }) => control);
    const found = near.find((control) => nameOf(control) === name) ?? near.find((control) => !control.matches('.danger'));
    if (found) {
      return found;
    }
  }
  return undefined;
}

/** @param {MutationRecord[]} changes */
function restore(changes) {
  const place = places.get(document.querySelector('dialog[open]') ?? document.body);
  if (!place || document.activeElement !== document.body) {
    return;
  }
  // If nothing took the focus away, the user has left the page, for example for the address bar.
  const removed = changes.flatMap(({ removedNodes }) => [...removedNodes]);
  if (removed.some((node) => node.nodeName === 'DIALOG' || node.contains(place.control))) {
    (place.control.isConnected ? place.control : neighbour(place))?.focus({ preventScroll: true });
    // A window in the background gets no focus events.
    remember({ target: document.activeElement });
  }
}

export function keepFocus() {
  addEventListener('focusin', remember);
  // Safari does not focus a button that is clicked.
  addEventListener('click', remember, { capture: true });
  new MutationObserver(restore).observe(document.body, { childList: true, subtree: true });
}
