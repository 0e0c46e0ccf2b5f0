// The queue's entries as a room shows them. An item and its acknowledgement arrive in either order, and it is shown once throughout.

import { followUpOf, isMessage } from '../outbox/commands.js';

/** @import { Item } from '../actor-cluster-client.js' */
/** @import { Entry, MessageEntry } from '../outbox/queue.js' */
/** @typedef {MessageEntry & {seq?: number}} Outgoing It has a `seq` once the server has stored it. */

const KEPT_MAX = 500;

export class Unconfirmed {
  #sender;
  /** The stream has not brought these yet. @type {(Entry & {seq: number})[]} */
  #acknowledged = [];
  /** The stream seems to have brought these, with these numbers. That changes only how they are shown. @type {WeakMap<Entry, number>} */
  #echoed = new WeakMap();
  /** The keys that the user's last messages had in the queue, by sequence number and room. @type {Map<string, string>} */
  #keys = new Map();

  /** @param {import('../outbox/sender.js').Sender} sender */
  constructor(sender) { this.#sender = sender; }

  /**
   * The waiting and rejected messages.
   * @param {string} room
   * @returns {Outgoing[]}
   */
  messagesOf(room) {
    return this.#of(room).filter(isMessage).filter(entry => !entry.isWithdrawn && (entry.rejection || !this.#echoed.has(entry)));
  }

  /**
   * A message's key stays the same when the server confirms it.
   * @param {string} room
   * @param {number} seq
   */
  keyOf(room, seq) { return this.#keys.get(`${seq} ${room}`) ?? `${seq}`; }

  /**
   * @param {Entry} message
   * @param {number} seq
   */
  name({ key, room }, seq) {
    for (const [place, known] of this.#keys) if (known === key) this.#keys.delete(place); // An echo may have been another's.
    this.#keys.set(`${seq} ${room}`, key);
    for (const oldest of [...this.#keys.keys()].slice(0, -KEPT_MAX)) this.#keys.delete(oldest);
  }

  /** @param {string} room */
  commandsOf(room) {
    return this.#of(room).filter(entry => !entry.rejection).flatMap(entry => {
      const seq = this.#echoed.get(entry);
      return entry.command ?? (seq ? followUpOf(entry, { seq }) : null) ?? [];
    });
  }

  /**
   * @param {Entry} entry
   * @param {number} seq It is beyond the room's stream.
   */
  acknowledge(entry, seq) { this.#acknowledged = [...this.#acknowledged.slice(1 - KEPT_MAX), { ...entry, seq }]; }

  /**
   * @param {string} room
   * @param {Item} item An item of the stream.
   */
  take(room, { kind, user, seq, text }) {
    const { queue } = this.#sender;
    if (kind === 'message' && user === queue.user && !this.#acknowledged.some(entry => entry.room === room && entry.seq === seq)) {
      const first = queue.waiting.filter(isMessage).find(entry => entry.room === room);
      if (first?.wasUnkeyed !== undefined && (first.draft.text === text || first.sentText === text)) {
        this.#echoed.set(first, seq);
        this.name(first, seq);
      }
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
