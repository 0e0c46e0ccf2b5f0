// Says what has failed in rooms that are not shown. One reconnect can bring failures in many, so each room has a line of its own.

import { t } from '../language.js';
import { isMessage, mayHaveArrived } from '../outbox/commands.js';
import { button, element, setText } from '../room/dom.js';
import { words } from '../shell/names.js';
import { roomLabelOf } from '../store/api/rows.js';
import { reasonOf } from '../store/failures.js';

/** @import { Entry } from '../outbox/queue.js' */

const QUOTED_MAX = 1000;

export class RoomNotices {
  #list;
  #store;
  #isSeen;
  /** By the room's key. @type {Map<string, HTMLElement>} */
  #lines = new Map();
  /** The rooms that have ended while they were shown, with their label and reason. @type {Map<string, string>} */
  #endings = new Map();
  /** The rejections that the user has seen, and can find again in their rooms. @type {WeakSet<object>} */
  #known = new WeakSet();

  /**
   * @param {HTMLElement} list
   * @param {import('../store/store.js').Store} store
   * @param {(room: string) => boolean} isSeen
   */
  constructor(list, store, isSeen) {
    this.#list = list;
    this.#store = store;
    this.#isSeen = isSeen;
  }

  /**
   * @param {string} room
   * @param {string} text
   */
  ended(room, text) {
    this.#endings.set(room, text);
    this.draw();
  }

  draw() {
    const store = this.#store;
    const isListed = (/** @type {string} */ room) => store.connection.list.entryOf(room).isListed;
    const isShown = (/** @type {string} */ room) => this.#isSeen(room) && isListed(room);
    for (const { room, rejection } of store.queue.entries) if (rejection && isShown(room)) this.#known.add(rejection);
    for (const room of this.#endings.keys()) if (isShown(room)) this.#endings.delete(room);
    const rejected = store.queue.entries.filter(({ room, rejection }) => rejection && !(this.#known.has(rejection) && isListed(room)));
    const rooms = new Set([...this.#endings.keys(), ...rejected.map(({ room }) => room)]);
    for (const [room, line] of this.#lines) if (!rooms.has(room) && this.#lines.delete(room)) line.remove();
    for (const room of rooms) {
      const entries = rejected.filter(entry => entry.room === room);
      const line = this.#lines.get(room) ?? element('p', {}, element('span'), button(t('Close'), () => this.#close(room)));
      const cause = this.#endings.get(room)
        ?? [roomLabelOf(entries[0], { store, words }), reasonOf(entries[0], words)].filter(Boolean).join(': ');
      setText(line.children[0], `${cause} ${quoted(entries)}`);
      if (!this.#lines.has(room)) this.#list.append(line);
      this.#lines.set(room, line);
    }
  }

  /** @param {string} room If the user has lost it, its rejected texts move to its draft. */
  #close(room) {
    const { queue, drafts, connection } = this.#store;
    const { isListed } = connection.list.entryOf(room);
    this.#endings.delete(room);
    for (const entry of queue.entries) {
      if (entry.room !== room || !entry.rejection) continue;
      this.#known.add(entry.rejection);
      if (isListed && (isMessage(entry) || entry.command.kind === 'edit')) continue;
      const text = entry.command?.kind === 'edit' ? entry.command.fields.text : !entry.draft?.type && entry.draft?.text;
      if (text && !drafts.get(room).text.includes(text)) drafts.append(room, { text, files: entry.draft?.files ?? [] });
      queue.remove(entry);
    }
    this.draw();
  }
}

/** @param {Entry[]} entries */
function quoted(entries) {
  const texts = entries.flatMap(entry => (isMessage(entry) ? entry.draft.text || entry.fileNames[0] : entry.command.fields.text) || []);
  const all = texts.map(text => `“${text}”`).join(', ');
  const shown = all.length > QUOTED_MAX ? `${all.slice(0, QUOTED_MAX)}…` : all;
  if (all === '') return '';
  return entries.some(mayHaveArrived) ? t('Possibly not sent: {texts}', { texts: shown }) : t('Not sent: {texts}', { texts: shown });
}
