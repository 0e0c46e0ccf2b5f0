// Finds the users whom a message can mention: the members of its room, and in a large room any user.

import { mentionsIn } from '../text/mentions.js';
import { ranked } from '../text/ranking.js';
import { namesOf } from './profiles.js';

/** @import { ClusterClient, UserProfile } from '../actor-cluster-client.js' */

const MEMBERS_MAX = 500;
const KEPT_MS = 30_000;

/** @param {UserProfile} person */
const hasAccount = ({ noAccount }) => !noAccount;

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

  /** @param {string} text The start of a name, or of one of its words. */
  async find(text) {
    const isOnline = this.#client.node !== '';
    if (isOnline && Date.now() - this.#readAt > KEPT_MS) await this.#read();
    const isComplete = this.#members.length > 0 && this.#members.length < MEMBERS_MAX;
    const others = isComplete ? [] : [...this.#profiles.all, ...(text && isOnline ? (await this.#client.searchUsers(text)).profiles : [])];
    const people = new Map([...this.#members, ...others].map(person => [person.user, person]));
    people.delete(this.#client.user ?? '');
    const byName = [...people.values()].filter(hasAccount).sort((one, other) => one.displayName.localeCompare(other.displayName));
    return ranked(byName, text, namesOf).filter(({ rank }) => rank < Infinity).map(({ one }) => one);
  }

  /** @param {string} text Returns the members whom it mentions, as far as `find` has read them. */
  membersIn(text) { return [...new Set(mentionsIn(text, () => this.#members.filter(hasAccount)).flatMap(({ users }) => users))]; }

  /** @param {string} text Returns the users whom it names, but cannot reach, because they are not members. */
  async outsidersIn(text) {
    const named = mentionsIn(text, () => this.#profiles.all);
    if (named.length === 0 || this.#client.node === '') return [];
    if (Date.now() - this.#readAt > KEPT_MS) await this.#read();
    const members = new Set(this.#members.map(({ user }) => user));
    const missed = members.size < MEMBERS_MAX ? named.filter(({ users }) => !users.some(user => members.has(user))) : [];
    return [...new Set(missed.map(({ users }) => users[0]))];
  }

  async #read() {
    const users = (await this.#client.members(this.#room, { limit: MEMBERS_MAX })).members.map(({ user }) => user);
    const profiles = new Map((await this.#client.users(users)).profiles.map(profile => [profile.user, profile]));
    this.#members = users.map(user => profiles.get(user) ?? { user, displayName: user });
    this.#readAt = Date.now();
  }
}
