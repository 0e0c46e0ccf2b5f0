// A view's hold on a room. The conversation behind it changes when the store has a new connection, or learns the room's spelling.

import { Signal } from './signal.js';

/**
 * @typedef {object} RoomListener
 * @property {(items: import('../actor-cluster-client.js').Item[]) => void} [items] They are new.
 * @property {(failure: import('./failures.js').Failure) => void} [failed] A query has failed.
 */

export class Lease {
  /** Raised when the conversation has changed. The store's own signal tells of a new connection. */
  signal = new Signal();
  /** @type {RoomListener} */
  listener = {};
  /** The message to open as soon as the room has started. */
  wanted = 0;
  /** Whether it is an element's, which joins a room that it shows for the first time. */
  isVisit = false;
  /** The first messages of the threads that have a subscriber. @type {number[]} */
  threads = [];
  #key;
  #conversation;
  #isReleased = false;

  /**
   * @param {import('./store.js').Store} store
   * @param {string} key
   */
  constructor(store, key) {
    this.store = store;
    this.#key = store.connection.streams.resolve(key);
    this.#conversation = store.connection.conversations.show(this.#key, this);
  }

  get conversation() {
    const { conversations, streams } = this.store.connection;
    if (!this.#isReleased && !conversations.all.includes(this.#conversation)) {
      this.#key = streams.resolve(this.#key);
      this.#conversation = conversations.show(this.#key, this);
    }
    return this.#conversation;
  }

  release() {
    this.#isReleased = true;
    this.store.connection.conversations.hide(this.#conversation);
    this.store.sender.flush();
  }
}
