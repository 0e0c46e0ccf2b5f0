// How far the user has read a room. The position is one sequence number, so it never passes a message that was not shown.

/** @import { Item } from '../actor-cluster-client.js' */
/** @import { Timeline } from './timeline.js' */
/**
 * @typedef {object} Shown The part of a timeline that is on the screen.
 * @property {number} first Messages before this one are above it.
 * @property {number} last Messages after this one reach below it.
 * @property {number} [thread] The first message of the only thread that is shown.
 */

/** @param {Item} item A streamed message is read only with the item that ends it. */
export const lastSeqOf = item => item.endSeq ?? item.seq;

/**
 * @param {Item} item
 * @param {number} after The read position.
 * @param {string | null} me
 */
export const isUnread = (item, after, me) => lastSeqOf(item) > after && item.kind === 'message' && item.user !== me && !item.deleted;

/**
 * @param {Item[]} items
 * @param {number} after
 * @param {string | null} me
 */
export const unreadIn = (items, after, me) => items.filter(item => isUnread(item, after, me));

/**
 * The position once the user has seen a part of the timeline; null if unread messages may lie above that part.
 * @param {Pick<Timeline, 'items' | 'from' | 'to'>} timeline With only the items that the room shows.
 * @param {number} position
 * @param {Shown} shown
 * @param {string | null} me
 */
export function positionAfter(timeline, position, shown, me) {
  const unread = unreadIn(timeline.items, position, me);
  if (timeline.from > position + 1 || unread[0]?.seq < shown.first) return null;
  const next = unread.find(item => item.seq > shown.last || (shown.thread && ![item.seq, item.reply].includes(shown.thread)));
  return Math.max(position, next ? next.seq - 1 : timeline.to);
}

/**
 * Whether the server counts messages that this device knows to be read, as it does after a restore.
 * @param {{read: number, unread: number}} entry The room's entry in the user's room list.
 * @param {number} position
 */
export const lacksPosition = ({ read, unread }, position) => unread > 0 && read < position;
