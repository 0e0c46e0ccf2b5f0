// The threads whose new replies the user has not opened. The room's read position has passed those, so the browser remembers them.

import { Shelf, prefixOf } from '../outbox/shelf.js';

/** @import { Store } from './store.js' */

const KEPT_MAX = 50;

/** @param {Store} store */
const shelfOf = ({ settings: { storage, scope }, user }) => new Shelf(storage, prefixOf('unopened', user, scope));

/**
 * Returns their first messages.
 * @param {Store} store
 * @param {string} room
 * @returns {number[]}
 */
export const unopenedIn = (store, room) => shelfOf(store).read(room) ?? [];

/**
 * @param {import('./conversation.js').Conversation} conversation
 * @param {number} root
 * @param {boolean} isUnopened
 */
export function markUnopened({ connection: { store }, room }, root, isUnopened) {
  const roots = unopenedIn(store, room);
  if (roots.includes(root) === isUnopened) return;
  const kept = (isUnopened ? [...roots, root] : roots.filter(other => other !== root)).slice(-KEPT_MAX);
  if (kept.length > 0) shelfOf(store).write(room, kept);
  else shelfOf(store).remove(room);
}
