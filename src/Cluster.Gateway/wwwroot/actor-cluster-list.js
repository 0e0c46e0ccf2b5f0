// Lets the query `rooms` transfer only the entries that differ from the client's. See docs/client-protocol.md.

/** @import { OwnRoom } from './actor-cluster-client.js' */

/** The server compares at most this many entries. */
export const KNOWN_MAX = 1000;

/**
 * Copies an entry with exactly the fields that its fingerprint covers.
 * @param {OwnRoom} entry
 * @returns {OwnRoom}
 */
export const copyOf = ({
  room, title, type, role, since = 0, head = 0, read = 0, unread = 0, mentions = 0, at = 0, notify, mutedUntil, last,
}) => ({
  room, title: `${title ?? ''}`, role: role ?? '', invited: +since === 0, type: `${type ?? ''}`,
  since: +since, head: +head, read: +read, unread: +unread, at: +at, ...(+mentions > 0 && { mentions: +mentions }),
  ...(notify && { notify }), ...(mutedUntil && { mutedUntil }), ...(last && { last: JSON.parse(JSON.stringify(last)) }),
});

/**
 * @param {{kind: string, name: string}} address
 * @param {OwnRoom} entry
 */
export function fingerprintOf({ kind, name }, entry) {
  const { title, type, role, since, head, read, unread, mentions = 0, at, notify, mutedUntil, last } = entry;
  const optional = [...[notify, mutedUntil].filter(Boolean), ...last ? [last.seq, last.text, last.files.length] : []];
  const text = [kind, name, title, type, role, since, head, read, unread, mentions, at, ...optional].join('\n');
  let hash = 0xcbf29ce484222325n;
  for (const byte of new TextEncoder().encode(text)) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return hash.toString(16);
}

/**
 * Completes a reply with the known entries that are still current.
 * @param {{rooms: OwnRoom[], same?: number[], after?: number}} reply
 * @param {OwnRoom[]} known
 */
export function pageOf({ rooms, same = [], ...rest }, known) {
  return { rooms: [...rooms, ...same.map(index => known[index])].sort((one, other) => other.at - one.at), ...rest };
}
