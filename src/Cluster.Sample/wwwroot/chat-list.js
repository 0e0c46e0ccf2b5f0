// The list of rooms on the chat page. Changed in place: what somebody presses or has the focus stays where it is.

import { byArrows } from './chat-keys.js';
import { t } from './language.js';
import { apart, button, element } from './page.js';
import { folded } from './room/mentions.js';

export class RoomList {
  #list;
  #choose;
  #stop;
  #entries = new Map();
  #sorted = [];
  #wanted = '';

  /** list: the element. field: where one types what is looked for. choose(key): a room was pressed. */
  constructor(list, field, choose) {
    [this.#list, this.#choose] = [list, choose];
    this.#stop = byArrows(list, 'button', field);
    list.addEventListener('pointerleave', () => this.#sort());
  }

  /** people: how they are. */
  show(rooms, current, people) {
    const entries = rooms.map(room => {
      const entry = this.#entries.get(room.key) ?? this.#make(room);
      this.#fill(entry, room, current, people);
      return entry;
    });
    const shown = new Set(entries);
    for (const [key, entry] of this.#entries) {
      if (shown.has(entry)) continue;
      entry.remove();
      this.#entries.delete(key);
    }
    for (const entry of entries) if (!entry.isConnected) this.#list.append(entry);
    this.#sorted = entries;
    this.#sort();
    this.find(this.#wanted);
  }

  /** Shows only rooms that are called so, and marks the one that is meant. Gives its key, or null. */
  find(text) {
    this.#wanted = text;
    const words = folded(text);
    const labels = [...this.#entries].map(([key, entry]) => ({ key, entry, label: words && folded(entry.querySelector('bdi').textContent) }));
    for (const { entry, label } of labels) entry.hidden = !label.includes(words);
    const found = words ? labels.find(({ label }) => label === words) ?? labels.find(({ entry }) => entry === this.#list.querySelector('li:not([hidden])')) : null;
    for (const { entry } of labels) entry.classList.toggle('meant', entry === found?.entry);
    this.#stop(found?.entry.firstChild ?? this.#list.querySelector('[aria-current="true"]'));
    return found?.key ?? null;
  }

  /** Not while somebody is about to press one. */
  #sort() {
    if (this.#list.matches(':hover, :focus-within') || this.#sorted.every((entry, i) => this.#list.children[i] === entry)) return;
    this.#list.replaceChildren(...this.#sorted);
  }

  #make(room) {
    const [entry, choice] = [element('li'), button('', () => this.#choose(room.key))];
    choice.append(apart(''), element('span', '', 'mentions'), element('span', '', 'mark'));
    entry.append(choice);
    this.#entries.set(room.key, entry);
    return entry;
  }

  #fill({ firstChild: choice }, room, current, people) {
    const [label, mentions, mark] = choice.children;
    mentions.hidden = room.mentions === 0;
    mentions.textContent = `@${room.mentions}`;
    mentions.title = t('{count} mention|{count} mentions', { count: room.mentions });
    label.textContent = room.label;
    const { show, words } = room.kind === 'direct' ? people.of(room.name) : { show: '', words: '' };
    choice.title = [room.label, words].filter(Boolean).join(': ');
    choice.className = `${room.kind} ${show}`;
    choice.classList.toggle('unread', room.unread > 0);
    choice.ariaCurrent = String(room === current);
    mark.hidden = !room.isInvited && room.unread === 0;
    mark.textContent = room.isInvited ? t('invited') : room.unread > 99 ? '99+' : room.unread;
  }
}
