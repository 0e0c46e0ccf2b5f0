// The threads whose new replies the user has not opened. The room's read position has passed those, so the tab remembers them.

import { guarded } from '../outbox/shelf.js';

const KEPT_MAX = 50;

/** @param {import('../store/conversation.js').Conversation} conversation */
const keyOf = ({ me, room }) => `actor-cluster unopened\n${me}\n${room}`;

/**
 * Returns their first messages.
 * @param {import('../store/conversation.js').Conversation} conversation
 */
export const unopenedIn = conversation => guarded(() => sessionStorage.getItem(keyOf(conversation)), null)?.split(' ').map(Number) ?? [];

/**
 * @param {import('../store/conversation.js').Conversation} conversation
 * @param {number} root
 * @param {boolean} isUnopened
 */
export function markUnopened(conversation, root, isUnopened) {
  const roots = unopenedIn(conversation);
  if (roots.includes(root) === isUnopened) return;
  const kept = (isUnopened ? [...roots, root] : roots.filter(other => other !== root)).slice(-KEPT_MAX).join(' ');
  guarded(() => (kept ? sessionStorage.setItem(keyOf(conversation), kept) : sessionStorage.removeItem(keyOf(conversation))), undefined);
}
