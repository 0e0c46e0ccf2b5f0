// A bounded, gapless window onto a room's items, with edits, deletions and reactions applied to their messages.

/** @import { HistoryPage, Item } from '../actor-cluster-client.js' */

const ITEMS_MAX = 500;
const CHANGES_MAX = 200;

/** @param {Item} item */
const isChange = item => item.kind === 'edited' || item.kind === 'deleted' || item.kind === 'reacted';
/** @param {Item} item */
const isShown = item => ['message', 'created', 'joined', 'left', 'digest', 'did', 'pinned'].includes(item.kind);

export class Timeline {
  /** In order. A changed message is a new object, so views can compare by identity. @type {Item[]} */
  items = [];
  /** The newest changes. A page of history may have been read before they were made. @type {Item[]} */
  #changes = [];

  /** @param {number} after The window starts empty after this sequence number, where the stream continues. */
  constructor(after) {
    /** The first and the last sequence number that the window covers. */
    this.from = after + 1;
    this.to = after;
    /** The newest sequence number of the stream. */
    this.head = after;
  }

  get hasEarlier() { return this.from > 1; }

  get hasLater() { return this.to < this.head; }

  /** @param {number} seq */
  find(seq) { return this.items.find(item => item.seq === seq); }

  /** @param {Item} item The next item of the stream. */
  take(item) {
    const isAtHead = !this.hasLater;
    this.head = Math.max(this.head, item.seq);
    if (isAtHead) this.#append([item]);
    if (!isChange(item)) return;
    this.#changes = [...this.#changes.slice(1 - CHANGES_MAX), item];
    this.#apply(item);
  }

  /** @param {HistoryPage} page The items before `from`. If the window overflows, its newest items are dropped. */
  addEarlier({ items, begins }) {
    this.items.unshift(...items.filter(item => isShown(item) && item.seq < this.from));
    this.from = begins > 0 || items.length === 0 ? 1 : items[0].from;
    if (this.items.length > ITEMS_MAX) this.to = this.items.splice(ITEMS_MAX)[0].from - 1;
    for (const change of this.#changes) this.#apply(change);
  }

  /** @param {HistoryPage} page The items after `to`. */
  addLater({ items }) {
    if (items.length === 0) this.to = this.head; // They have expired.
    this.#append(items);
    for (const change of this.#changes) this.#apply(change);
  }

  /** @param {Item[]} items */
  #append(items) {
    this.items.push(...items.filter(item => isShown(item) && item.seq > this.to));
    this.to = Math.max(this.to, items.at(-1)?.seq ?? 0);
    if (this.items.length <= ITEMS_MAX) return;
    this.items.splice(0, this.items.length - ITEMS_MAX);
    this.from = this.items[0].from;
  }

  /** @param {Item} change */
  #apply(change) {
    const index = this.items.findLastIndex(item => item.seq === change.of);
    const message = this.items[index];
    if (message?.kind === 'message' && !message.deleted) this.items[index] = changed(message, change);
  }
}

/**
 * Applying a change twice has the same result as applying it once.
 * @param {Item} message
 * @param {Item} change
 * @returns {Item}
 */
function changed(message, change) {
  if (change.kind === 'deleted') return { ...message, text: '', deleted: true, reactions: {}, files: [], type: undefined, data: undefined };
  if (change.kind === 'edited') return { ...message, text: change.text ?? message.text, data: change.data ?? message.data, edited: true };
  const reactions = new Map(Object.entries(message.reactions ?? {})); // An "emoji" may be any short text, such as __proto__.
  const emoji = change.text ?? '';
  const users = (reactions.get(emoji) ?? []).filter(user => user !== change.user);
  if (!change.off) users.push(change.user);
  if (users.length > 0) reactions.set(emoji, users);
  else reactions.delete(emoji);
  return { ...message, reactions: Object.fromEntries(reactions) };
}
