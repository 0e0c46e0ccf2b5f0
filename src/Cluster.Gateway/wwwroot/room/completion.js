// A list of suggestions for a text field, which the arrow keys navigate.

import { element, isComposing } from './dom.js';

/**
 * @typedef {object} Suggestion
 * @property {(Node | string)[]} content
 * @property {() => void} take
 * @property {boolean} [isTyped] Whether the field has it already, so that Enter and Tab keep their usual meaning.
 */

const PAUSE_MS = 100;
const SHOWN_MAX = 8;

export class Completion {
  #input;
  #suggest;
  #list;
  /** @type {Suggestion[]} */
  #found = [];
  #chosen = 0;
  #timer = 0;
  /** The text before the cursor for which the suggestions were found. */
  #asked = '';

  /**
   * Create it before adding other key listeners to the field. The field needs an id and a parent.
   * @param {HTMLInputElement | HTMLTextAreaElement} input
   * @param {(before: string) => Promise<Suggestion[]>} suggest Gets the text before the cursor.
   * @param {string} label The label of the list.
   */
  constructor(input, suggest, label) {
    this.#input = input;
    this.#suggest = suggest;
    this.#list = element('ul', { id: `${input.id}-completion`, class: 'completion', role: 'listbox', 'aria-label': label });
    this.#list.hidden = true;
    input.after(this.#list);
    input.ariaAutoComplete = 'list';
    input.setAttribute('aria-controls', this.#list.id);
    input.addEventListener('input', () => this.#changed());
    for (const type of ['click', 'keyup']) input.addEventListener(type, () => this.#closeIfLeft());
    input.addEventListener('blur', () => this.#show([]));
    /** @type {HTMLElement} */ (input).addEventListener('keydown', event => this.#keyDown(event));
    this.#list.addEventListener('mousedown', event => event.preventDefault()); // The field keeps the focus.
  }

  get #before() { return this.#input.value.slice(0, this.#input.selectionStart ?? undefined); }

  #changed() {
    const before = this.#asked = this.#before;
    this.#show([]);
    this.#timer = setTimeout(async () => {
      const found = await this.#suggest(before).catch(() => []); // If the search fails, the user can still type the name in full.
      if (before === this.#before && this.#input.matches(':focus')) this.#show(found.slice(0, SHOWN_MAX));
    }, PAUSE_MS);
  }

  /** A suggestion replaces what precedes the cursor, so it holds only while the cursor stays. */
  #closeIfLeft() { if (this.#before !== this.#asked) this.#show([]); }

  /** @param {KeyboardEvent} event */
  #keyDown(event) {
    this.#closeIfLeft();
    const count = this.#found.length;
    if (count === 0 || isComposing(event)) return;
    if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      this.#show(this.#found, (this.#chosen + (event.key === 'ArrowDown' ? 1 : count - 1)) % count);
    } else if (event.key === 'Escape') this.#show([]);
    else if (['Enter', 'Tab'].includes(event.key) && !this.#found[this.#chosen].isTyped) this.#take(this.#found[this.#chosen]);
    else return;
    event.preventDefault();
    event.stopImmediatePropagation();
  }

  /** @param {Suggestion} suggestion */
  #take(suggestion) {
    suggestion.take();
    this.#show([]);
  }

  /**
   * @param {Suggestion[]} found
   * @param {number} chosen
   */
  #show(found, chosen = 0) {
    clearTimeout(this.#timer);
    this.#found = found;
    this.#chosen = chosen;
    this.#list.hidden = found.length === 0;
    this.#list.replaceChildren(...found.map((suggestion, i) => {
      const option = element('li', { id: `${this.#list.id}-${i}`, role: 'option', 'aria-selected': `${i === chosen}` });
      option.append(...suggestion.content);
      option.addEventListener('click', () => this.#take(suggestion));
      return option;
    }));
    if (found.length > 0) this.#input.setAttribute('aria-activedescendant', `${this.#list.id}-${chosen}`);
    else this.#input.removeAttribute('aria-activedescendant');
  }
}
