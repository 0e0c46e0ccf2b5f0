// The user's messages from their submission until they appear in the room, or until the user discards a rejected one.

import { ClusterClientError } from '../actor-cluster-client.js';

/** @import { ClusterClient, Item, MessageContent, Targeted } from '../actor-cluster-client.js' */
/** @typedef {MessageContent & Targeted & {text: string, reply: number, answers?: number, files: File[]}} Draft */
/**
 * @typedef {object} Outgoing
 * @property {Draft} draft
 * @property {number} at
 * @property {number} seq 0 until the server has stored the message.
 * @property {{code: string, message: string} | null} rejection The reason; null unless the message was rejected.
 */

const ENTRIES_MAX = 50;

export class Outbox {
  /** @type {Outgoing[]} */
  entries = [];
  #client;
  #room;
  #changed;
  #head = 0;

  /**
   * @param {ClusterClient} client
   * @param {string} room
   * @param {() => void} changed
   */
  constructor(client, room, changed) {
    this.#client = client;
    this.#room = room;
    this.#changed = changed;
  }

  /** Whether a message still awaits the server's reply. */
  get isWaiting() { return this.entries.some(entry => entry.rejection === null && entry.seq === 0); }

  /** @param {Draft} draft Sending a rejected draft again replaces its entry. */
  async send(draft) {
    this.discard(draft);
    if (this.entries.filter(entry => entry.rejection === null).length >= ENTRIES_MAX) {
      throw new ClusterClientError('TooManyWaiting', `${ENTRIES_MAX} messages are waiting to be sent. Try again later.`);
    }
    /** @type {Outgoing} */
    const entry = { draft, at: Date.now(), seq: 0, rejection: null };
    this.entries.push(entry);
    try {
      const { text, reply, answers, type, data, asOf } = draft;
      const uploads = draft.files.map(file => this.#client.attach(this.#room, file));
      const files = uploads.length > 0 ? await Promise.all(uploads) : [];
      const result = await this.#client.say(this.#room, text, { reply: reply || undefined, answers, files, type, data, asOf });
      entry.seq = result.seq;
      this.advance(this.#head);
      return result;
    } catch (error) {
      this.#reject(entry, /** @type {ClusterClientError} */ (error));
      throw error;
    } finally {
      this.#changed();
    }
  }

  /** @param {Draft} draft */
  discard(draft) {
    this.entries = this.entries.filter(entry => entry.draft !== draft);
    this.#changed();
  }

  /** @param {Item} item An item of the stream. The user's own message may arrive before its acknowledgement. */
  take(item) {
    const isOwn = item.kind === 'message' && item.user === this.#client.user;
    const echoed = isOwn && !this.entries.some(entry => entry.seq === item.seq)
      && this.entries.find(entry => entry.seq === 0 && entry.rejection === null && entry.draft.text === item.text);
    if (echoed) echoed.seq = item.seq;
    this.advance(item.seq);
  }

  /** @param {number} head Where the stream is now. */
  advance(head) {
    this.#head = head;
    this.entries = this.entries.filter(entry => entry.seq === 0 || entry.seq > head);
  }

  /**
   * @param {Outgoing} entry It may be gone already, if the same text came from another device.
   * @param {{code: string, message: string}} reason
   */
  #reject(entry, reason) {
    entry.rejection = reason;
    entry.seq = 0;
    if (!this.entries.includes(entry)) this.entries.push(entry);
    const excess = this.entries.filter(other => other.rejection !== null).slice(0, -ENTRIES_MAX);
    this.entries = this.entries.filter(other => !excess.includes(other));
  }
}
