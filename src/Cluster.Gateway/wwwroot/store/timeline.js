// A bounded, gapless window onto a room's items, with edits, deletions and reactions applied to their messages.

import { Changes } from './changes.js';

/** @import { HistoryPage, Item } from '../actor-cluster-client.js' */

const ITEMS_MAX = 500;
/** How many items stay before the one that a shrunk window keeps. */
const CONTEXT = 30;

export class Timeline {
  /** In order. @type {Item[]} */
  items = [];
  #changes = new Changes();
  /** The stream's items that have overtaken a page. @type {Item[]} */
  #ahead = [];
  #isShown;

  /**
   * @param {number} after The window starts empty after this sequence number.
   * @param {number} head The newest sequence number of the stream.
   * @param {string[]} kinds The kinds of items that the window keeps.
   * @param {(user: string) => unknown} [hides] Whose messages it does not keep. A flood of them would otherwise fill it.
   */
  constructor(after, head, kinds, hides) {
    /** The first and the last sequence number that the window covers. */
    this.from = after + 1;
    this.to = after;
    this.head = head;
    // A pin without a user is an imported one, whose time is not known.
    this.#isShown = (/** @type {Item} */ item) => kinds.includes(item.kind) && (item.kind !== 'pinned' || item.user !== '')
      && !(item.kind === 'message' && hides?.(item.user));
  }

  get hasEarlier() { return this.from > 1; }

  get hasLater() { return this.to < this.head; }

  /** @param {number} seq A number beyond the head stands for the room's end. */
  covers(seq) { return seq >= this.from && (seq <= this.to || !this.hasLater); }

  /**
   * @param {Item} item The next item of the stream.
   * @param {boolean} mayDrop Whether the oldest item may be dropped for it. Otherwise a full window stops following the stream.
   * @param {boolean} isLoading Whether a page is on its way.
   */
  take(item, mayDrop, isLoading) {
    const isAtHead = !this.hasLater;
    this.head = Math.max(this.head, item.seq);
    if (isAtHead && (mayDrop || this.items.length < ITEMS_MAX)) this.#append([item]);
    else if (isLoading && this.#ahead.length < ITEMS_MAX) this.#ahead.push(item);
    this.#changes.take(item, this.items);
  }

  /** @param {HistoryPage} page The items before `from`. If the window overflows, its newest items are dropped. */
  addEarlier({ items, begins }) {
    this.items.unshift(...this.#changes.applyTo(items.filter(item => this.#isShown(item) && item.seq < this.from)));
    this.from = begins > 0 || items.length === 0 ? 1 : items[0].from;
    this.#dropNewest(ITEMS_MAX);
  }

  /** @param {HistoryPage} page The items after `to`. */
  addLater({ items }) {
    if (items.length === 0) this.to = this.head; // The items have expired.
    this.#append(this.#changes.applyTo([...items]));
    for (const item of this.#changes.applyTo(this.#ahead.splice(0))) if (item.from <= this.to + 1) this.#append([item]);
  }

  /**
   * @param {number} count How many items may stay.
   * @param {number} seq The newest items stay, unless this one would then be dropped.
   */
  shrink(count, seq) {
    if (this.items.length <= count) return;
    const kept = this.items.findLastIndex(item => item.seq <= seq) - CONTEXT;
    this.#dropOldest(Math.max(count, this.items.length - kept));
    this.#dropNewest(count);
  }

  /** @param {Item[]} items */
  #append(items) {
    this.items.push(...items.filter(item => this.#isShown(item) && item.seq > this.to));
    this.to = Math.max(this.to, items.at(-1)?.seq ?? 0);
    this.#dropOldest(ITEMS_MAX);
  }

  /** @param {number} count How many items stay. */
  #dropOldest(count) {
    if (this.items.length <= count) return;
    this.items.splice(0, this.items.length - count);
    this.from = this.items[0].from;
  }

  /** @param {number} count How many items stay. */
  #dropNewest(count) {
    if (this.items.length > count) this.to = this.items.splice(count)[0].from - 1;
  }
}
