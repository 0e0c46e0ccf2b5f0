// Finds messages in all rooms of whoever uses the chat page.

import { byArrows } from './chat-keys.js';
import { apart, attempt, button, element, timeOf } from './page.js';

const FOUND_MAX = 50;
const BEFORE = 30;
const SHOWN = 120;

export class Search {
  #client;
  #parts;
  #stop;
  #turn = 0;

  /** parts: {form, input, facts, list, rooms}: what is found takes the place of the rooms. labelOf(key): what a room is called; choose(room, item): one was pressed. */
  constructor(client, parts, { labelOf, choose }) {
    [this.#client, this.#parts] = [client, parts];
    this.#stop = byArrows(parts.list, 'button', parts.input);
    parts.form.addEventListener('submit', event => {
      event.preventDefault();
      attempt(() => this.#find(labelOf, choose));
    });
    parts.input.addEventListener('input', () => { if (!parts.input.value) this.end(); });
    for (const part of [parts.input, parts.list]) part.addEventListener('keydown', event => {
      if (event.key !== 'Escape') return;
      this.end();
      parts.input.focus();
    });
  }

  async #find(labelOf, choose) {
    const turn = ++this.#turn;
    const text = this.#parts.input.value.trim();
    if (!text) return;
    const { found, before, partial } = await this.#client.search(text, { limit: FOUND_MAX });
    if (turn !== this.#turn) return;
    this.#show(true);
    this.#parts.list.replaceChildren(...found.map(({ room, item }) => entryOf(labelOf(room), item, text, () => choose(room, item))));
    this.#stop();
    this.#parts.facts.textContent = found.length === 0 ? 'Nothing was found.' : found.length === FOUND_MAX ? `The newest ${FOUND_MAX} messages` : `${found.length} ${found.length === 1 ? 'message' : 'messages'}`;
    if (partial || (before && found.length < FOUND_MAX)) this.#parts.facts.append(' (Older messages were not searched.)');
  }

  /** The rooms are shown again. */
  end() {
    this.#turn++;
    this.#parts.input.value = '';
    this.#show(false);
  }

  #show(isFound) {
    [this.#parts.list.hidden, this.#parts.rooms.hidden] = [!isFound, isFound];
    this.#parts.facts.textContent = '';
  }
}

function entryOf(label, item, words, choose) {
  const [entry, choice, where] = [element('li'), button('', choose), element('span', '', 'note')];
  const when = timeOf(item.at);
  when.textContent = new Date(item.at).toLocaleDateString();
  where.append(apart(label), ' · ', apart(item.user || 'System'), ' · ', when);
  choice.append(where, partOf(item.text, words));
  entry.append(choice);
  return entry;
}

/** What stands near the words. */
function partOf(text, words) {
  const word = [words, ...words.split(/\s+/)].find(one => text.toLowerCase().includes(one.toLowerCase())) ?? '';
  const at = text.toLowerCase().indexOf(word.toLowerCase());
  const [from, to] = [Math.max(0, at - BEFORE), at + word.length];
  const made = apart('', 'text');
  made.append(`${from > 0 ? '…' : ''}${text.slice(from, at).toWellFormed()}`, element('mark', text.slice(at, to)), `${text.slice(to, from + SHOWN).toWellFormed()}${text.length > from + SHOWN ? '…' : ''}`);
  return made;
}
