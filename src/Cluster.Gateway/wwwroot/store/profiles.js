// A bounded cache of display names and avatars, which asks the server for those that it lacks.

import { guestNameOf } from '../actor-cluster-guests.js';
import { folded } from '../text/mentions.js';

/** @import { ClusterClient, UserProfile } from '../actor-cluster-client.js' */

const CACHED_MAX = 2000;
/** Profiles that are in use stay beyond the cache's size, or each drawing would request them again. A full list names this many. */
const IN_USE_MAX = 12000;
const IN_USE_MS = 60000;
const BATCH = 100;
const FORMER_NAMES_MAX = 200;

/** @param {string} user Returns whether the id tells a reader nothing. */
export const isOpaque = user => /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i.test(user);

/** @param {string} user Returns as much of the id as tells two namesakes apart. */
export const shortId = user => (isOpaque(user) ? user.slice(0, 6) : user);

export class Profiles {
  /** Increases whenever a profile changes. */
  version = 0;
  /** Increases whenever profiles become stale. */
  expiries = 0;
  #client;
  #changed;
  /** @type {Map<string, UserProfile & {isUnknown?: boolean}>} */
  #cache = new Map();
  /** The users whose profiles need not be requested, and when each was last needed. @type {Map<string, number>} */
  #fresh = new Map();
  /** The users whose display name another user has too. @type {Set<string>} */
  #ambiguous = new Set();
  /** @type {Set<string>} */
  #wanted = new Set();
  /** The names that users had before this page saw them change. @type {(UserProfile & {until: number})[]} */
  #former = [];
  /** @type {Promise<void> | null} */
  #asking = null;

  /**
   * @param {ClusterClient} client
   * @param {() => void} changed
   */
  constructor(client, changed) {
    this.#client = client;
    this.#changed = changed;
  }

  get all() { return [...this.#cache.values()]; }

  /**
   * The user's display name, or their id until the server has described them. Equal names get the id as well.
   * @param {string} user Empty for the server.
   * @param {import('../text/words.js').Words} words
   * @returns {string}
   */
  nameOf(user, words) {
    const { t } = words;
    if (user === '') return t('System');
    const guest = guestNameOf(user);
    if (guest !== null) return t('{name} (guest)', { name: guest });
    this.want(user);
    if (isOpaque(user) && !this.#cache.has(user)) return '…';
    if (isOpaque(user) && this.#cache.get(user)?.isUnknown) return t('Deleted account');
    const { displayName, ambiguous, locked, successor } = this.cached(user);
    if (successor && !this.cached(successor).successor) return this.nameOf(successor, words);
    if (isOpaque(displayName || user)) return t('User {id}', { id: user.slice(0, 6) });
    const plain = displayName || user;
    const name = (ambiguous || this.#ambiguous.has(user)) && plain !== user ? `${plain} (${shortId(user)})` : plain;
    return locked ? t('{name} (locked)', { name }) : name;
  }

  /**
   * Marks profiles as stale, so that those on display are requested again. Call it without an argument after a reconnect.
   * @param {string[]} users
   */
  expire(users = [...this.#fresh.keys()]) {
    if (users.filter(user => this.#fresh.delete(user)).length === 0) return;
    this.expiries++;
    this.#changed();
  }

  /**
   * @param {string} user
   * @returns {UserProfile}
   */
  cached(user) { return this.#cache.get(user) ?? { user, displayName: user }; }

  /**
   * The id of the one user whom this page shows by a name; else the name itself.
   * A server without a user directory would take any name for an id.
   * @param {string} name
   */
  userNamed(name) {
    const typed = folded(name.trim());
    if (this.all.some(({ user }) => folded(user) === typed)) return name;
    const named = this.all.filter(({ user, displayName }) =>
      [displayName, `${displayName} (${shortId(user)})`].map(folded).includes(typed));
    return named.length === 1 ? named[0].user : name;
  }

  /**
   * The users whom a message can have mentioned, with the names that they had then.
   * @param {number} at
   */
  knownAt(at) {
    const me = this.#client.user ?? '';
    this.want(me);
    return [this.cached(me), ...this.all, ...this.#former.filter(({ until }) => at < until)];
  }

  /**
   * Requests a profile unless it is current.
   * @param {string} user
   */
  want(user) {
    const isFresh = this.#fresh.has(user);
    if (user === '' || (!isFresh && this.#fresh.size >= IN_USE_MAX && !this.#evict())) return;
    this.#fresh.set(user, performance.now());
    if (isFresh) return;
    this.#wanted.add(user);
    this.#asking ??= this.#ask();
  }

  /** Resolves once the server has answered for all requested profiles. */
  async loaded() { await this.#asking; }

  async #ask() {
    await Promise.resolve(); // Collects the users of all lines that are being drawn.
    while (this.#wanted.size > 0) {
      const users = [...this.#wanted].slice(0, BATCH);
      for (const user of users) this.#wanted.delete(user);
      // Without an answer, the known names or the ids are shown.
      const { profiles, unknown = [] } = await this.#client.users(users)
        .catch(() => ({ profiles: users.map(user => this.cached(user)), unknown: undefined }));
      this.#keep(users.map(user =>
        profiles.find(profile => profile.user === user) ?? { user, displayName: user, isUnknown: unknown.includes(user) }));
    }
    this.#asking = null;
  }

  /** @param {(UserProfile & {isUnknown?: boolean})[]} profiles */
  #keep(profiles) {
    const isChanged = profiles.some(profile => JSON.stringify(profile) !== JSON.stringify(this.#cache.get(profile.user)));
    for (const profile of profiles) {
      const known = this.#cache.get(profile.user);
      if (known && known.displayName !== profile.displayName && !profile.isUnknown) {
        this.#former = [...this.#former.slice(1 - FORMER_NAMES_MAX), { ...known, until: Date.now() }];
      }
      this.#cache.delete(profile.user); // The order is that of the last query.
      this.#cache.set(profile.user, profile);
    }
    this.#evict();
    if (!isChanged) return;
    this.#ambiguous = ambiguousIn(this.all.filter(({ successor }) => !successor));
    this.version++;
    this.#changed();
  }

  /** Returns whether it has made room. */
  #evict() {
    const now = performance.now();
    const unused = [...this.#cache.keys()].slice(0, -CACHED_MAX).filter(user => !(now - (this.#fresh.get(user) ?? NaN) < IN_USE_MS));
    for (const user of unused) {
      this.#cache.delete(user);
      this.#fresh.delete(user);
    }
    return unused.length > 0;
  }
}

/** @param {string} name */
export const initialOf = name => ([...name.replace(/^@/, '')][0] ?? '').toUpperCase();

/** @param {string} user */
export const hueOf = user => [...user].reduce((sum, character) => (sum * 31 + (character.codePointAt(0) ?? 0)) % 360, 0);

/** @param {UserProfile[]} profiles */
function ambiguousIn(profiles) {
  const names = profiles.map(({ user, displayName }) => folded(displayName || user));
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return new Set(profiles.filter((_, index) => counts.get(names[index]) !== 1).map(({ user }) => user));
}

/** @param {UserProfile} person Nobody searches for an opaque id. */
export const namesOf = ({ user, displayName }) => ({ label: displayName, alias: isOpaque(user) ? '' : user });
