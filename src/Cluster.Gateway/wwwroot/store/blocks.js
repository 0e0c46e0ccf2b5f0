// What a user sees of those whom they have blocked. All functions are pure.

/** @import { Item } from '../actor-cluster-client.js' */

/**
 * Returns an item without what hidden users have written or done; null if nothing is left. Who is in the room, and with
 * which rights, stays visible.
 * @param {Item} item
 * @param {(user: string) => boolean} isHidden
 * @returns {Item | null} The same object if nothing is hidden.
 */
export function withoutBlocked(item, isHidden) {
  if (isHidden(item.user) && ['message', 'pinned', 'title', 'topic'].includes(item.act ?? item.kind)) return null;
  const reactions = Object.entries(item.reactions ?? {});
  if (!reactions.some(([, users]) => users.some(isHidden))) return item;
  const kept = reactions.map(([emoji, users]) => /** @type {const} */ ([emoji, users.filter(user => !isHidden(user))]));
  return { ...item, reactions: Object.fromEntries(kept.filter(([, users]) => users.length > 0)) };
}
