// One room over one client: joins it, and keeps what the element shows up to date. It does not touch the DOM.

import { Outbox } from './outbox.js';
import { Profiles } from './profiles.js';
import { tokenUrlFaultIn } from './settings.js';
import { Timeline } from './timeline.js';

/** @import { ClusterClient, ConnectionChange, Item } from '../actor-cluster-client.js' */
/** @typedef {{code: string, message: string}} Failure */
/**
 * @typedef {object} Listener
 * @property {() => void} changed
 * @property {(items: Item[]) => void} items
 * @property {(change: ConnectionChange) => void} connection
 * @property {(failure: Failure, isShown: boolean) => void} failed `isShown`: the conversation's own state tells the user already.
 */

const PAGE = 50;
const TYPING_EVERY_MS = 5000;
const TYPING_SHOWN_MS = 7000;
const TYPING_USERS_MAX = 20;
const ROLES = ['guest', 'member', 'moderator', 'owner'];

export class Conversation {
  /** @type {'connecting' | 'connected' | 'reconnecting' | 'ended'} */
  state = 'connecting';
  /** Why it has ended. @type {Failure | null} */
  ending = null;
  /** How token-url has answered, if the last connection attempt failed for that reason. */
  tokenUrlFault = '';
  /** Null until the room is joined. @type {Timeline | null} */
  timeline = null;
  role = '';
  /** After a page has failed to load, only the user asks for it again. */
  hasLoadFailed = false;
  /** The sequence numbers that the user had not read when the room was opened. */
  unread = { from: 1, to: 0 };
  /** The users who are typing, each with the timer that removes them. @type {Map<string, number>} */
  typing = new Map();
  #listener;
  #read = 0;
  #isMarking = false;
  #typedAt = -Infinity;
  /** The timeline for which a page is being read. @type {Timeline | null} */
  #loading = null;

  /**
   * @param {ClusterClient} client Not connected yet. The conversation owns it.
   * @param {string} room
   * @param {Listener} listener
   */
  constructor(client, room, listener) {
    this.client = client;
    this.room = room;
    this.#listener = listener;
    this.profiles = new Profiles(client, listener.changed);
    this.outbox = new Outbox(client, room, listener.changed);
    client.onItems = (key, items) => key === room && this.#take(items);
    client.onSkipped = (key, after) => key === room && this.#startAfter(after);
    client.onRewound = (key, after) => key === room && this.#startAfter(after);
    client.onTyping = (key, user) => key === room && this.#showTyping(user);
    client.onRoomEnded = (key, code, message) => key === room && this.#end({ code, message });
    client.onConnection = change => this.#connectionChanged(change);
    this.#join().catch(error => this.#end(failureOf(error)));
  }

  close() {
    this.state = 'ended';
    for (const timer of this.typing.values()) clearTimeout(timer);
    this.typing.clear();
    this.client.close();
  }

  /** @param {import('./outbox.js').Draft} draft */
  async send(draft) {
    this.#typedAt = -Infinity;
    this.showNewest();
    try {
      return await this.outbox.send(draft);
    } catch (error) {
      this.#report(error, this.outbox.entries.some(entry => entry.draft === draft));
      throw error;
    }
  }

  /**
   * Waits for a command and reports its failure.
   * @param {Promise<unknown>} command
   * @returns {Promise<boolean>} Whether it succeeded.
   */
  async attempt(command) {
    try {
      await command;
      return true;
    } catch (error) {
      this.#report(error, false);
      return false;
    }
  }

  /**
   * Extends the timeline by a page, unless one is being read.
   * @param {'earlier' | 'later'} side
   */
  async load(side) {
    const { timeline, client, room } = this;
    if (!timeline || this.#loading === timeline) return;
    this.#loading = timeline;
    const { from, to } = timeline;
    this.hasLoadFailed = false;
    const isLoaded = await this.attempt(side === 'earlier'
      ? client.historyBefore(room, from, PAGE).then(page => from === timeline.from && timeline.addEarlier(page))
      : client.history(room, to, PAGE).then(page => timeline.addLater(page)));
    if (timeline !== this.timeline) return;
    this.#loading = null;
    this.hasLoadFailed = !isLoaded;
    this.#listener.changed();
  }

  showNewest() {
    if (this.timeline?.hasLater) this.#startAfter(this.timeline.head);
  }

  /** Moves the read position to the end of the timeline, with at most one command in flight. */
  async markRead() {
    const seq = this.timeline?.to ?? 0;
    if (seq <= this.#read || this.#isMarking || this.state !== 'connected') return;
    this.#read = seq;
    this.#isMarking = true;
    await this.client.read(this.room, seq).catch(() => {}); // The next one makes up for it.
    this.#isMarking = false;
    this.#listener.changed();
  }

  reportTyping() {
    if (this.state !== 'connected' || performance.now() - this.#typedAt < TYPING_EVERY_MS) return;
    this.#typedAt = performance.now();
    this.client.typing(this.room).catch(() => {});
  }

  async #join() {
    this.client.connect();
    const { after } = await this.client.join(this.room, { newest: 0 });
    // Asked before the first read marker is sent. Without it there are no moderator's buttons and no "New" line.
    const listing = this.client.rooms().catch(() => ({ rooms: [] }));
    if (!this.timeline) this.#startAfter(after);
    const entry = (await listing).rooms.find(own => own.room === this.room);
    if (!entry) return;
    this.role = entry.role;
    if (entry.unread > 0) this.unread = { from: entry.read + 1, to: after };
    this.#listener.changed();
  }

  /** @param {number} after */
  #startAfter(after) {
    this.timeline = new Timeline(after);
    this.hasLoadFailed = false;
    this.#read = Math.min(this.#read, after);
    this.outbox.advance(after);
    this.#listener.changed();
    return this.timeline;
  }

  /** @param {Item[]} items */
  #take(items) {
    const timeline = this.timeline ?? this.#startAfter(items[0].from - 1);
    for (const item of items) {
      timeline.take(item);
      this.outbox.take(item);
      if (item.kind === 'message') this.#hideTyping(item.user);
      if (item.act && item.whom === this.client.user && ROLES.includes(item.act)) this.role = item.act;
    }
    this.#listener.changed();
    this.#listener.items(items);
  }

  /** @param {string} user */
  #showTyping(user) {
    this.#hideTyping(user);
    if (user === this.client.user || this.typing.size >= TYPING_USERS_MAX) return;
    this.typing.set(user, setTimeout(() => this.#hideTyping(user), TYPING_SHOWN_MS));
  }

  /** @param {string} user */
  #hideTyping(user) {
    clearTimeout(this.typing.get(user));
    this.typing.delete(user);
    this.#listener.changed();
  }

  /** @param {ConnectionChange} change */
  #connectionChanged(change) {
    if (this.state === 'ended') return;
    if (change.state === 'connected') this.state = 'connected';
    else if (change.state === 'lost') this.state = 'reconnecting';
    this.tokenUrlFault = 'reason' in change ? tokenUrlFaultIn(change.reason) : '';
    this.#listener.changed();
    this.#listener.connection(change);
    if (change.state === 'ended') this.#end({ code: change.code, message: change.reason });
  }

  /** @param {Failure} failure */
  #end(failure) {
    if (this.state === 'ended') return;
    this.state = 'ended';
    this.ending = failure;
    this.#listener.changed();
    this.#listener.failed(failure, true);
  }

  /**
   * @param {unknown} error
   * @param {boolean} isShown
   */
  #report(error, isShown) {
    if (this.state !== 'ended') this.#listener.failed(failureOf(error), isShown);
  }
}

/**
 * @param {unknown} error
 * @returns {Failure}
 */
function failureOf(error) {
  const { code = 'Failed', message } = /** @type {Error & {code?: string}} */ (error);
  return { code, message };
}
