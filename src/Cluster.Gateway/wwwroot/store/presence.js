// Who is online. A connection watches one list of users, which is that of all parts of a page together.

/** @import { PersonStatus } from '../actor-cluster-client.js' */

const WATCHED_MAX = 1000;

export class Presence {
  /** @type {Map<string, PersonStatus>} */
  people = new Map();
  #connection;
  #sent = '[]';
  /** @type {Promise<{seq: number, unknown: string[]}>} */
  #reply = Promise.resolve({ seq: 0, unknown: [] });

  /** @param {import('./connection.js').Connection} connection */
  constructor(connection) { this.#connection = connection; }

  /**
   * Tells the server of a change, once for all of the current task.
   * @param {boolean} isRepeated The server then sends all of them again.
   */
  async update(isRepeated = false) {
    await Promise.resolve();
    const { client, store } = this.#connection;
    const users = new Set([...new Set([...store.watched.values()].flat())].slice(0, WATCHED_MAX).sort());
    const names = JSON.stringify([...users]);
    if (names === this.#sent && !(isRepeated && users.size > 0)) return this.#reply;
    this.#sent = names;
    for (const user of this.people.keys()) if (!users.has(user)) this.people.delete(user);
    return this.#reply = client.watch([...users]);
  }

  /** @param {boolean} isRepeated */
  async refresh(isRepeated = false) {
    await this.update(isRepeated).catch(error => this.#connection.warn('The users could not be watched.', error));
  }

  /** @param {PersonStatus[]} people */
  take(people) {
    for (const person of people) this.people.set(person.user, person);
    this.#connection.store.presenceSignal.raise();
  }
}
