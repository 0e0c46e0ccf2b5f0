// The queue's entries as a room shows them. An item and its acknowledgement arrive in either order, and it is shown once throughout.

import { isMessage } from '../outbox/commands.js';

/** @import { Item } from '../actor-cluster-client.js' */
/** @import { Entry, MessageEntry } from '../outbox/queue.js' */
/** @typedef {MessageEntry & {seq?: number}} Outgoing It has a `seq` once the server has stored it. */

const ACKNOWLEDGED_MAX = 500;

export class Unconfirmed {
  #sender;
  /** The stream has not brought these yet. @type {(Entry & {seq: number})[]} */
  #acknowledged = [];
  /** The stream seems to have brought these. That only hides them. @type {WeakSet<Entry>} */
  #echoed = new WeakSet();

  /** @param {import('../outbox/sender.js').Sender} sender */
  constructor(sender) { this.#sender = sender; }

  /**
   * The waiting and rejected messages.
   * @param {string} room
   * @returns {Outgoing[]}
   */
  messagesOf(room) { return this.#of(room).filter(isMessage).filter(entry => entry.rejection || !this.#echoed.has(entry)); }

  /** @param {string} room */
  commandsOf(room) { return this.#of(room).flatMap(({ command, rejection }) => (command && !rejection ? [command] : [])); }

  /**
   * @param {Entry} entry
   * @param {number} seq It is beyond the room's stream.
   */
  acknowledge(entry, seq) { this.#acknowledged = [...this.#acknowledged.slice(1 - ACKNOWLEDGED_MAX), { ...entry, seq }]; }

  /**
   * @param {string} room
   * @param {Item} item An item of the stream.
   */
  take(room, { kind, user, seq, text }) {
    const { queue } = this.#sender;
    if (kind === 'message' && user === queue.user && !this.#acknowledged.some(entry => entry.room === room && entry.seq === seq)) {
      const first = queue.waiting.filter(isMessage).find(entry => entry.room === room);
      if (first?.draft.text === text && first.wasUnkeyed !== undefined) this.#echoed.add(first);
    }
    this.advance(room, seq);
  }

  /**
   * @param {string} room
   * @param {number} cursor Where its stream is now.
   */
  advance(room, cursor) {
    if (this.#acknowledged.length > 0) this.#acknowledged = this.#acknowledged.filter(entry => entry.room !== room || entry.seq > cursor);
  }

  /** @param {string} room */
  #of(room) { return [...this.#acknowledged, ...this.#sender.queue.entries].filter(entry => entry.room === room); }
}
