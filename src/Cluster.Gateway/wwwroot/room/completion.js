// Autocompletes user names in a text field, with a list of suggestions that the arrow keys navigate.

import { element, isComposing, isolated, typeInto } from './dom.js';

/** @import { UserProfile } from '../actor-cluster-client.js' */

const PAUSE_MS = 100;
const SHOWN_MAX = 8;
const MENTION = /(?<=(?:^|[^a-z\d])[@＠])[^\s@＠]{0,64}$/i;

export class Completion {
  #input;
  #find;
  #list;
  /** @type {UserProfile[]} */
  #found = [];
  #chosen = 0;
  #timer = 0;

  /**
   * Create it before adding other key listeners to the field. In a text area it completes a mention, and in an input the whole value.
   * The field needs an id and a parent.
   * @param {HTMLInputElement | HTMLTextAreaElement} input
   * @param {(text: string) => Promise<UserProfile[]>} find
   * @param {string} label The label of the list.
   */
  constructor(input, find, label) {
    this.#input = input;
    this.#find = find;
    this.#list = element('ul', { id: `${input.id}-completion`, class: 'completion', role: 'listbox', 'aria-label': label });
    this.#list.hidden = true;
    input.after(this.#list);
    input.ariaAutoComplete = 'list';
    input.setAttribute('aria-controls', this.#list.id);
    input.addEventListener('input', () => this.#changed());
    input.addEventListener('blur', () => this.#show([]));
    /** @type {HTMLElement} */ (input).addEventListener('keydown', event => this.#keyDown(event));
    this.#list.addEventListener('mousedown', event => event.preventDefault()); // The field keeps the focus.
  }

  /** The text to complete; null for none. */
  get #typed() {
    const { value, selectionStart } = this.#input;
    return this.#input instanceof HTMLInputElement ? value.trim() || null : MENTION.exec(value.slice(0, selectionStart ?? 0))?.[0] ?? null;
  }

  #changed() {
    const typed = this.#typed;
    this.#show([]);
    if (typed === null) return;
    this.#timer = setTimeout(async () => {
      const found = await this.#find(typed).catch(() => []); // If the search fails, the user can still type the name in full.
      if (typed === this.#typed && this.#input.matches(':focus')) this.#show(found.slice(0, SHOWN_MAX));
    }, PAUSE_MS);
  }

  /** @param {KeyboardEvent} event */
  #keyDown(event) {
    const count = this.#found.length;
    if (count === 0 || isComposing(event)) return;
    if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      this.#show(this.#found, (this.#chosen + (event.key === 'ArrowDown' ? 1 : count - 1)) % count);
    } else if (event.key === 'Escape') this.#show([]);
    else if (['Enter', 'Tab'].includes(event.key) && this.#found[this.#chosen].user !== this.#typed) this.#take(this.#found[this.#chosen]);
    else return;
    event.preventDefault();
    event.stopImmediatePropagation();
  }

  /**
   * Two people may have the same display name; they never have the same id.
   * @param {UserProfile} person
   */
  #isUnique({ displayName, ambiguous }) {
    return !ambiguous && this.#found.filter(other => other.displayName === displayName).length === 1;
  }

  /** @param {UserProfile} person */
  #take(person) {
    const { user, displayName } = person;
    const end = this.#input.selectionStart ?? 0;
    if (this.#input instanceof HTMLInputElement) {
      this.#input.value = user;
      this.#input.dispatchEvent(new Event('input'));
    } else {
      this.#input.setSelectionRange(end - (this.#typed ?? '').length, end);
      typeInto(this.#input, `${(this.#isUnique(person) ? displayName : user).replace(/^@/, '')} `);
    }
    this.#show([]);
  }

  /**
   * @param {UserProfile[]} found
   * @param {number} chosen
   */
  #show(found, chosen = 0) {
    clearTimeout(this.#timer);
    this.#found = found;
    this.#chosen = chosen;
    this.#list.hidden = found.length === 0;
    this.#list.replaceChildren(...found.map((person, i) => {
      const option = element('li', { id: `${this.#list.id}-${i}`, role: 'option', 'aria-selected': `${i === chosen}` });
      const showsId = person.displayName !== person.user && (this.#input instanceof HTMLInputElement || !this.#isUnique(person));
      option.append(isolated(person.displayName), ' ', showsId ? isolated(person.user, { class: 'note' }) : '');
      option.addEventListener('click', () => this.#take(person));
      return option;
    }));
    if (found.length > 0) this.#input.setAttribute('aria-activedescendant', `${this.#list.id}-${chosen}`);
    else this.#input.removeAttribute('aria-activedescendant');
  }
}
