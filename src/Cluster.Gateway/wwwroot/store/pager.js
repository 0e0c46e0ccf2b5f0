// Moves the timeline's window through a room's history. Opening any message reads two pages, however old it is.

import { Timeline } from './timeline.js';

/** @import { ClusterClient, Item } from '../actor-cluster-client.js' */
/** @typedef {{kind: 'unread' | 'message' | 'newest' | 'place', seq: number, offset?: number}} Target */
/**
 * @typedef {object} PagerOptions
 * @property {string[]} kinds The kinds of items that are shown.
 * @property {(user: string) => unknown} [hides]
 * @property {number} pageSize
 * @property {(query: Promise<unknown>) => Promise<boolean>} attempt Reports a failure, and resolves to whether there was none.
 * @property {() => void} changed
 */

export class Pager {
  /** Null until something is opened. @type {Timeline | null} */
  timeline = null;
  /** The newest sequence number of the stream. */
  head = 0;
  /** Where the view scrolls to once the pages are loaded. The view then resets it. @type {Target | null} */
  target = null;
  /** Whether the view follows new messages. Otherwise they must not push out what the user is reading. */
  follows = true;
  /** After a page has failed to load, it is requested again only on the user's action. */
  hasFailed = false;
  #client;
  #room;
  #options;
  /** The timeline for which pages are being read. @type {Timeline | null} */
  #loading = null;

  /**
   * @param {ClusterClient} client
   * @param {string} room
   * @param {PagerOptions} options
   */
  constructor(client, room, options) {
    this.#client = client;
    this.#room = room;
    this.#options = options;
  }

  get isLoading() { return this.#loading !== null && this.#loading === this.timeline; }

  /** @param {Item} item The next item of the stream. */
  take(item) {
    this.head = Math.max(this.head, item.seq);
    this.timeline?.take(item, this.follows, this.isLoading);
  }

  /**
   * @param {number} after Where the stream begins, or continues after a gap or a rollback.
   * @param {boolean} bringsHistory Whether it begins with earlier items, which then need no query.
   */
  restart(after, bringsHistory) {
    this.head = after;
    this.timeline = bringsHistory ? new Timeline(after, after, this.#options.kinds, this.#options.hides) : null;
    this.target = null;
    this.hasFailed = false;
  }

  /** @param {Target} target */
  open(target) {
    const first = Math.min(target.seq, this.head + 1);
    this.target = target;
    if (!this.timeline?.covers(first)) {
      this.timeline = new Timeline(first - 1, this.head, this.#options.kinds, this.#options.hides);
      this.load('earlier', 'later');
    }
    this.#options.changed();
  }

  /**
   * Extends the timeline by a page on each given side, unless pages are being read.
   * @param {('earlier' | 'later')[]} sides
   */
  async load(...sides) {
    const { timeline } = this;
    if (!timeline || this.isLoading) return;
    this.#loading = timeline;
    this.hasFailed = false;
    const isLoaded = await this.#options.attempt(Promise.all([
      sides.includes('earlier') && timeline.hasEarlier && this.#loadEarlier(timeline),
      sides.includes('later') && timeline.hasLater && this.#loadLater(timeline),
    ]));
    if (timeline !== this.timeline) return;
    this.#loading = null;
    this.hasFailed = !isLoaded;
    this.#options.changed();
  }

  /** @param {Timeline} timeline */
  async #loadEarlier(timeline) {
    const { from } = timeline;
    const page = await this.#client.historyBefore(this.#room, from, this.#options.pageSize);
    if (from === timeline.from) timeline.addEarlier(page);
  }

  /** @param {Timeline} timeline */
  async #loadLater(timeline) {
    const { to } = timeline;
    const page = await this.#client.history(this.#room, to, this.#options.pageSize);
    if (to === timeline.to) timeline.addLater(page);
  }
}
