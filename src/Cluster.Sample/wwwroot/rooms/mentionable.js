// Whom a message can mention: the members of its room, and then anybody.

import { nameOf, seenUsers } from '../shell/names.js';
import { folded } from './mentions.js';

/** @import { ClusterClient, UserProfile } from '../actor-cluster-client.js' */

const MEMBERS_MAX = 500;
const KEPT_MS = 30_000;

/**
 * @param {ClusterClient} client
 * @param {() => string} roomNow
 * @returns {(text: string) => Promise<UserProfile[]>}
 */
export function mentionable(client, roomNow) {
  let kept = { room: '', at: 0, members: /** @type {UserProfile[]} */ ([]) };

  async function members() {
    const room = roomNow();
    if (kept.room === room && Date.now() - kept.at < KEPT_MS) return kept.members;
    const users = (await client.members(room, { limit: MEMBERS_MAX })).members.map(({ user }) => user);
    const names = new Map((await client.users(users)).profiles.map(({ user, displayName }) => [user, displayName]));
    kept = { room, at: Date.now(), members: users.map(user => ({ user, displayName: names.get(user) ?? user })) };
    return kept.members;
  }

  return async text => {
    const all = await members();
    // Of a larger room not all members are known here.
    const others = all.length < MEMBERS_MAX ? [] : [
      ...seenUsers().map(user => ({ user, displayName: nameOf(user) })), ...(text ? (await client.searchUsers(text)).profiles : []),
    ];
    const people = new Map([...all, ...others].map(person => [person.user, person]));
    people.delete(client.user ?? '');
    return [...people.values()].filter(({ user, displayName }) => folded(`${displayName} ${user}`).includes(folded(text)));
  };
}
