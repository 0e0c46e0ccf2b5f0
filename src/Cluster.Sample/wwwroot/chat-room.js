// One room of the store, as the parts of the chat page name and show it.

import { addressOf } from './actor-cluster-client.js';
import { words } from './shell/names.js';
import { labelOf } from './store/membership.js';

export class Room {
  #store;
  #key;

  constructor(store, key) {
    this.#store = store;
    this.#key = key;
    this.acts = store.actsIn(key);
  }

  /** In the server's spelling, once that is known. */
  get key() { return this.#store.connection.streams.resolve(this.#key); }

  get kind() { return addressOf(this.key).kind; }

  get entry() { return this.#store.connection.list.entryOf(this.key); }

  get label() { return labelOf(this.entry, this.#store.connection.profiles, words); }

  get isInvited() { return this.entry.invited; }
}
