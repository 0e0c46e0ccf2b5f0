// Lists that the arrow keys navigate. For the Tab key, each is one stop.

/** The controls that `allowTabbing` has taken out of the Tab key's order. @type {WeakSet<Element>} */
const passed = new WeakSet();

/**
 * Makes the Tab key pass the controls within an entry, or stop at them again.
 * @param {HTMLElement} entry
 * @param {boolean} isAllowed
 */
export function allowTabbing(entry, isAllowed) {
  for (const control of /** @type {NodeListOf<HTMLElement>} */ (entry.querySelectorAll('a[href], button, audio, video, [tabindex]'))) {
    if (control.tabIndex >= 0) passed.add(control);
    if (passed.has(control)) control.tabIndex = isAllowed ? 0 : -1;
  }
}

/**
 * @param {HTMLElement} list
 * @param {string} selector Matches the entries.
 * @param {HTMLElement | null} from A field above the list, from which the down arrow leads into it.
 * @param {number} columns
 * @returns {(preferred?: Element | null) => void} Call it when the entries have changed, with the one at which Tab should stop.
 */
export function byArrows(list, selector, from = null, columns = 1) {
  const all = () => /** @type {HTMLElement[]} */ ([...list.querySelectorAll(selector)]);
  const shown = () => all().filter(entry => !entry.closest('[hidden]'));
  const entryOf = (/** @type {Event} */ event) => /** @type {Element} */ (event.target).closest(selector);
  const stopAt = (/** @type {Element | null} */ stop) => all().forEach(entry => { entry.tabIndex = entry === stop ? 0 : -1; });
  list.addEventListener('focusin', event => entryOf(event) && stopAt(entryOf(event)));
  list.addEventListener('keydown', event => {
    const entries = shown();
    const at = entries.findIndex(entry => entry === entryOf(event));
    const step = getComputedStyle(list).direction === 'rtl' ? -1 : 1;
    /** @type {Record<string, number>} */
    const sideways = columns > 1 ? { ArrowLeft: at - step, ArrowRight: at + step } : {};
    const next = { ArrowUp: at - columns, ArrowDown: at + columns, Home: 0, End: entries.length - 1, ...sideways }[event.key];
    if (at < 0 || next === undefined) return;
    event.preventDefault();
    entries[next]?.focus();
  });
  from?.addEventListener('keydown', event => {
    if (event.key !== 'ArrowDown' || list.hidden) return;
    event.preventDefault();
    shown()[0]?.focus();
  });
  return preferred => { if (!list.matches(':focus-within')) stopAt(preferred ?? shown()[0]); };
}
