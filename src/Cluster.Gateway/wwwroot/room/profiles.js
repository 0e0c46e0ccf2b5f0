// A bounded cache of display names and avatars, which asks the server for those that it lacks.

/** @import { ClusterClient, UserProfile } from '../actor-cluster-client.js' */

const CACHED_MAX = 2000;
const BATCH = 100;

export class Profiles {
  #client;
  #changed;
  /** @type {Map<string, UserProfile>} */
  #cache = new Map();
  /** @type {Set<string>} */
  #wanted = new Set();
  #isAsking = false;

  /**
   * @param {ClusterClient} client
   * @param {() => void} changed
   */
  constructor(client, changed) {
    this.#client = client;
    this.#changed = changed;
  }

  /**
   * The user's display name, or their id until the server has described them.
   * @param {string} user Empty for the server.
   */
  nameOf(user) {
    if (user === '') return 'System';
    if (!this.#cache.has(user) && this.#wanted.size < CACHED_MAX) {
      this.#wanted.add(user);
      if (!this.#isAsking) this.#ask();
    }
    return this.cached(user).displayName || user;
  }

  /**
   * @param {string} user
   * @returns {UserProfile}
   */
  cached(user) { return this.#cache.get(user) ?? { user, displayName: user }; }

  async #ask() {
    this.#isAsking = true;
    await Promise.resolve(); // Collects the users of all lines that are being drawn.
    while (this.#wanted.size > 0) {
      const users = [...this.#wanted].slice(0, BATCH);
      // An older server does not know the query; the ids are shown then.
      const { profiles } = await this.#client.users(users).catch(() => ({ profiles: [] }));
      for (const user of users) {
        this.#wanted.delete(user);
        this.#cache.set(user, profiles.find(profile => profile.user === user) ?? { user, displayName: user });
      }
      for (const oldest of [...this.#cache.keys()].slice(0, -CACHED_MAX)) this.#cache.delete(oldest);
      if (profiles.length > 0) this.#changed();
    }
    this.#isAsking = false;
  }
}
