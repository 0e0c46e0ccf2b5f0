// Messages that a query has picked from a room, kept up to date: a thread, or the pinned messages.

import { Changes } from './changes.js';

/** @import { Item, SearchPage } from '../actor-cluster-client.js' */

const ITEMS_MAX = 1000;
/** A page may be empty and not the last. */
const EMPTY_PAGES_MAX = 20;

export class Excerpt {
  /** In order. @type {Item[]} */
  items = [];
  /** Whether the query has more results. They are left out while the excerpt is full. */
  hasEarlier = false;
  isRequested = false;
  /** Why its first page could not be loaded. @type {import('./failures.js').Failure | null} */
  failure = null;
  isLoaded = false;
  /** A thread that a rollback has lost, whose messages have expired, or that precedes the user's membership. */
  isLost = false;
  #query;
  /** @type {number | undefined} */
  #before;
  #changes = new Changes();
  #turn = 0;

  /**
   * @param {(before: number | undefined) => Promise<SearchPage>} query
   * @param {number} root The first message of a thread; otherwise 0.
   */
  constructor(query, root = 0) {
    this.#query = query;
    this.root = root;
  }

  get isFull() { return this.items.length >= ITEMS_MAX; }

  /** @param {Item[]} messages */
  add(messages) {
    const added = messages.filter(message => !this.items.some(known => known.seq === message.seq));
    this.items = [...this.items, ...this.#changes.applyTo(added)].sort((one, other) => one.seq - other.seq);
    if (this.items.splice(1, this.items.length - ITEMS_MAX).length > 0) this.hasEarlier = true;
  }

  /** @param {Item} item The next item of the stream. */
  take(item) {
    if (item.kind === 'message' && this.root > 0 && item.reply === this.root) this.add([item]);
    this.#changes.take(item, this.items);
  }

  /** Forgets all that it knows, also the changes and the pages on their way, because the stream has a gap or was rolled back. */
  clear() {
    this.#turn++;
    this.#changes = new Changes();
    this.#before = undefined;
    this.failure = null;
    this.items = [];
    this.hasEarlier = this.isRequested = this.isLoaded = false;
  }

  async loadEarlier() {
    const turn = this.#turn;
    for (let pages = 0; pages < EMPTY_PAGES_MAX; pages++) {
      const page = await this.#query(this.#before);
      if (turn !== this.#turn) return;
      this.#addPage(page);
      if (page.found.length > 0 || !this.hasEarlier) return;
    }
  }

  /** Replaces the messages by the query's first page. */
  async reload() {
    const turn = ++this.#turn;
    const page = await this.#query(undefined);
    if (turn !== this.#turn) return;
    this.items = [];
    this.#addPage(page);
  }

  /** @param {SearchPage} page */
  #addPage({ found, before }) {
    this.#before = before;
    this.isLoaded = true;
    this.hasEarlier = before > 0;
    this.add(found.map(({ item }) => item));
  }
}
