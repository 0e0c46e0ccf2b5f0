// How far the other members have read a room, if the server tells.

import { lastSeqOf } from './read-position.js';

/** @import { ClusterClient, Item } from '../actor-cluster-client.js' */

/** A larger room has no receipts. */
const MEMBERS_MAX = 20;
/** Receipts are off, or the server does not offer them. */
const UNAVAILABLE = ['NotAllowed', 'NotSupported', 'BadCommand', 'UnknownCommand'];

/** Until their next connection, these clients need not ask again. @type {WeakMap<ClusterClient, number>} */
const refusedAt = new WeakMap();

export class Receipts {
  /** @type {Map<string, number>} */
  #positions = new Map();
  #client;
  #room;
  #changed;
  #isHidden;

  /**
   * @param {ClusterClient} client
   * @param {string} room
   * @param {() => void} changed
   * @param {(user: string) => boolean} isHidden
   */
  constructor(client, room, changed, isHidden) {
    this.#isHidden = isHidden;
    this.#client = client;
    this.#room = room;
    this.#changed = changed;
  }

  async reload() {
    const client = this.#client;
    if (refusedAt.get(client) === client.failOvers) return;
    try {
      const former = new Map(this.#positions);
      const { receipts } = await client.receipts(this.#room);
      for (const [user, read] of former) if (this.#positions.get(user) === read) this.#positions.delete(user);
      for (const receipt of receipts) this.learn(receipt);
      this.#changed();
    } catch (error) {
      if (UNAVAILABLE.includes(Object(error).code)) refusedAt.set(client, client.failOvers);
      else if (!client.hasEnded && Object(error).code !== 'NotInRoom') console.warn('The read receipts could not be loaded.', error);
    }
  }

  /** @param {{user: string, read: number}} receipt */
  learn({ user, read }) {
    if (user === this.#client.user || read <= (this.#positions.get(user) ?? 0)) return;
    this.#positions.set(user, read);
    this.#changed();
  }

  /**
   * @param {Item} item An item of the stream, which may end or allow receipts.
   * @param {number | null} members How many the room has.
   */
  take({ kind, act }, members) {
    const isChange = ['joined', 'left', 'erased', 'remove', 'ban'].includes(act ?? kind);
    if (kind === 'blocked' || (isChange && (this.#positions.size > 0 || members === MEMBERS_MAX))) this.reload();
  }

  /**
   * Names each reader at the user's last message that they have read.
   * @param {Pick<import('./timeline.js').Timeline, 'items' | 'covers'> | null} timeline
   * @param {boolean} beginsAtJoin Whether what precedes a member's join counts as read without having been shown.
   */
  readersIn(timeline, beginsAtJoin) {
    /** @type {Map<number, string[]>} */
    const readers = new Map();
    for (const [reader, read] of this.#positions) {
      if (this.#isHidden(reader)) continue;
      if (!timeline?.covers(read)) continue; // Their last message, or their join, may lie outside it.
      const last = timeline.items.findLast(item => (beginsAtJoin && item.kind === 'joined' && item.user === reader)
        || (item.kind === 'message' && item.user === this.#client.user && !item.deleted && lastSeqOf(item) <= read));
      if (last) readers.set(last.seq, [...readers.get(last.seq) ?? [], reader]);
    }
    return readers;
  }
}
