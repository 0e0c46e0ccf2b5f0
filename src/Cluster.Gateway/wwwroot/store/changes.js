// Applies edits, deletions and reactions to their messages.

/** @import { Item } from '../actor-cluster-client.js' */

const KEPT_MAX = 200;

/** @param {Item} item */
export const isChange = ({ kind }) => kind === 'edited' || kind === 'deleted' || kind === 'reacted';

/** The newest changes of a room's stream. They are kept because a page of messages may have been read before they were made. */
export class Changes {
  /** @type {Item[]} */
  #kept = [];

  /**
   * @param {Item} item Any item of the stream.
   * @param {Item[]} items A changed message is replaced by a new object, so views can compare by identity.
   */
  take(item, items) {
    if (!isChange(item)) return;
    this.#kept = [...this.#kept.slice(1 - KEPT_MAX), item];
    apply(item, items);
  }

  /** @param {Item[]} items A page that has just arrived. */
  applyTo(items) {
    for (const change of this.#kept) apply(change, items);
    return items;
  }
}

/**
 * @param {Item} change
 * @param {Item[]} items
 */
function apply(change, items) {
  const index = items.findLastIndex(item => item.seq === change.of);
  const message = items[index];
  if (message?.kind === 'message') items[index] = changed(message, change);
}

/**
 * Applying a change twice has the same result as applying it once.
 * @template {Item} Message
 * @param {Message} message
 * @param {Pick<Item, 'kind' | 'seq' | 'user' | 'text' | 'data' | 'off' | 'stream'>} change
 * @returns {Message}
 */
export function changed(message, change) {
  if (message.deleted) return message;
  if (change.kind === 'deleted') {
    const gone = { text: '', edited: false, reactions: {}, files: [], type: undefined, data: undefined, stream: undefined };
    return { ...message, ...gone, deleted: true };
  }
  if (change.kind === 'edited') {
    const state = change.stream ? { stream: change.stream, endSeq: change.seq } : { edited: true };
    return { ...message, text: change.text ?? message.text, data: change.data ?? message.data, ...state };
  }
  const reactions = new Map(Object.entries(message.reactions ?? {})); // An "emoji" may be any short text, such as __proto__.
  // An erasure removes the emoji from its user's items. Such an item removes all of that user's reactions.
  for (const emoji of change.text ? [change.text] : [...reactions.keys()]) {
    const users = (reactions.get(emoji) ?? []).filter(user => user !== change.user);
    if (!change.off) users.push(change.user);
    if (users.length > 0) reactions.set(emoji, users);
    else reactions.delete(emoji);
  }
  return { ...message, reactions: Object.fromEntries(reactions) };
}
