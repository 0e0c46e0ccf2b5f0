// Finds the users whom a message can mention: the members of its room, and in a large room any user.

import { folded } from './mentions.js';

/** @import { ClusterClient, UserProfile } from '../actor-cluster-client.js' */

const MEMBERS_MAX = 500;
const KEPT_MS = 30_000;

export class Mentionable {
  #client;
  #room;
  #profiles;
  /** @type {UserProfile[]} */
  #members = [];
  #readAt = -Infinity;

  /**
   * @param {ClusterClient} client
   * @param {string} room
   * @param {import('./profiles.js').Profiles} profiles
   */
  constructor(client, room, profiles) {
    this.#client = client;
    this.#room = room;
    this.#profiles = profiles;
  }

  /** The room's members have changed. */
  expire() { this.#readAt = -Infinity; }

  /** @param {string} text A part of a name or an id. */
  async find(text) {
    if (Date.now() - this.#readAt > KEPT_MS) await this.#read();
    const others = this.#members.length < MEMBERS_MAX ? []
      : [...this.#profiles.all, ...(text ? (await this.#client.searchUsers(text)).profiles : [])];
    const people = new Map([...this.#members, ...others].map(person => [person.user, person]));
    people.delete(this.#client.user ?? '');
    return [...people.values()].filter(({ user, displayName }) => folded(`${displayName} ${user}`).includes(folded(text)));
  }

  async #read() {
    const users = (await this.#client.members(this.#room, { limit: MEMBERS_MAX })).members.map(({ user }) => user);
    const profiles = new Map((await this.#client.users(users)).profiles.map(profile => [profile.user, profile]));
    this.#members = users.map(user => profiles.get(user) ?? { user, displayName: user });
    this.#readAt = Date.now();
  }
}
