// Decides which messages mention the user. Only the server knows those that use a name which the user no longer has.

import { hasAtSign, mentionsIn } from '../text/mentions.js';

/** @import { Item } from '../actor-cluster-client.js' */

const PAGE = 100;

export class OwnMentions {
  #connection;
  /** The newest ones, each as its time, room and sequence number. Null until one is needed. @type {Set<string> | null} */
  #stored = null;

  /** @param {import('./connection.js').Connection} connection */
  constructor(connection) { this.#connection = connection; }

  /**
   * @param {string} room
   * @param {Item} message
   */
  has(room, { user, text, at, seq }) {
    const { profiles, store } = this.#connection;
    if (user === store.user || !hasAtSign(text ?? '')) return false;
    const mentions = mentionsIn(text ?? '', () => profiles.knownAt(at));
    if (mentions.some(({ users }) => users.includes(store.user))) return true;
    if (mentions.length === text?.match(/[@＠]/g)?.length) return false;
    if (!this.#stored) this.#read();
    return this.#stored?.has(`${at} ${room} ${seq}`) ?? false;
  }

  async #read() {
    const { client, store } = this.#connection;
    this.#stored = new Set();
    try {
      const { found } = await client.mentions({ limit: PAGE });
      this.#stored = new Set(found.map(({ room, item }) => `${item.at} ${room} ${item.seq}`));
      store.signal.raise();
    } catch (error) {
      this.#connection.warn('The mentions could not be read.', error);
    }
  }
}
