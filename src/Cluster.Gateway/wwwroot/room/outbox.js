// One room's part of the user's outbox. A message and its acknowledgement arrive in either order, and it is shown once throughout.

/** @import { Item } from '../actor-cluster-client.js' */
/** @import { Outbox, OutboxEntry } from '../actor-cluster-outbox.js' */
/** @typedef {OutboxEntry['draft']} Draft */
/** @typedef {OutboxEntry & {seq?: number}} Outgoing It has a `seq` once the server has stored it. */

/** @param {Outgoing} entry */
export const mayHaveArrived = ({ rejection }) => ['ClientReset', 'Outdated'].includes(rejection?.code ?? '');

/** @param {Outbox} outbox Returns whether leaving the page would delay or lose a message. */
export const needsPage = outbox =>
  outbox.entries.some(({ rejection, isStored, draft }) => !rejection || !isStored || draft.files.length > 0);

export class RoomOutbox {
  #room;
  #head = 0;
  /** The stream has not brought these yet. @type {(OutboxEntry & {seq: number})[]} */
  #acknowledged = [];
  /** The stream seems to have brought these. That only hides them. @type {WeakSet<OutboxEntry>} */
  #echoed = new WeakSet();

  /**
   * @param {Outbox} all
   * @param {string} room
   */
  constructor(all, room) {
    this.all = all;
    this.#room = room;
  }

  /** @returns {Outgoing[]} */
  get entries() { return [...this.#acknowledged, ...this.#unsent.filter(entry => entry.rejection || !this.#echoed.has(entry))]; }

  get #unsent() { return this.all.entries.filter(entry => entry.room === this.#room); }

  /** @param {Draft} draft Sending a rejected draft again replaces its entry. */
  async send(draft) {
    const sent = this.all.send(this.#room, { ...draft, seenSeq: draft.seenSeq || this.#head });
    const entry = this.#unsent.find(({ draft: { key } }) => key === draft.key);
    const result = await sent;
    if (entry && result.seq > this.#head) this.#acknowledged.push({ ...entry, seq: result.seq });
    return result;
  }

  /** @param {Item} item An item of the stream. */
  take(item) {
    const first = this.#unsent.find(entry => !entry.rejection);
    const isOwn = item.kind === 'message' && item.user === this.all.user && !this.#acknowledged.some(({ seq }) => seq === item.seq);
    if (isOwn && first?.draft.text === item.text && first.progress === null) this.#echoed.add(first);
    this.advance(item.seq, item.at);
  }

  /**
   * @param {number} head Where the stream is now.
   * @param {number} [at] The time of an item of the room.
   */
  advance(head, at) {
    this.#head = head;
    this.all.see(this.#room, head, at);
    this.#acknowledged = this.#acknowledged.filter(({ seq }) => seq > head);
  }
}
