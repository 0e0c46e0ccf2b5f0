// Reads the user's list of rooms, and names its entries.

import { addressOf } from '../../actor-cluster-client.js';

/** @import { ClusterClient, OwnRoom } from '../../actor-cluster-client.js' */

const ROOMS_MAX = 5000;
/** A connection has the streams of at most this many rooms. */
export const STREAMS_MAX = 1000;

/**
 * @param {ClusterClient} client
 * @param {OwnRoom[]} known
 * @param {boolean} [withLast]
 */
export async function readOwnRooms(client, known, withLast) {
  /** @type {OwnRoom[]} */
  const rooms = [];
  let after;
  do {
    const page = await client.rooms({ after, known: known.slice(rooms.length), withLast });
    rooms.push(...page.rooms);
    after = page.after;
  } while (after && rooms.length < ROOMS_MAX);
  return rooms;
}

/**
 * @param {Pick<OwnRoom, 'room' | 'title'>} entry
 * @param {(user: string) => string} nameOf
 * @param {import('../words.js').Words} words
 */
export function labelOf({ room, title }, nameOf, { t }) {
  const { kind, name } = addressOf(room);
  return title || (kind === 'private' ? t('Private room') : kind === 'direct' ? nameOf(name) : name);
}
