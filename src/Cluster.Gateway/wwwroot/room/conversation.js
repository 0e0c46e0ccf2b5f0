// The state that the view shows of one room, and the user's actions in that room. It does not touch the DOM.
// Its owner joins the room and passes the stream in, so that many conversations can share a client.

import { addressOf } from '../actor-cluster-client.js';
import { Outbox } from '../actor-cluster-outbox.js';
import { Excerpt } from './excerpt.js';
import { Mentionable } from './mentionable.js';
import { RoomOutbox } from './outbox.js';
import { Pager } from './pager.js';
import { ReadPosition, lastSeqOf, unreadIn } from './read-position.js';
import { Receipts } from './receipts.js';
import { mayModerate, roleAfter } from './roles.js';
import { Typing } from './typing.js';
import { Waits, trackChange } from './waits.js';

/** @import { ClusterClient, Item, RoomInfo } from '../actor-cluster-client.js' */
/** @typedef {{code: string, message: string}} Failure */
/**
 * @typedef {object} Owner
 * @property {(failure: Failure) => void} [failed]
 * @property {Outbox} [outbox] Its owner reports its changes. Without one, unsent messages last as long as the page.
 * @property {(failure: Failure) => void} [failedAfterClose] A change has failed, and no view shows the conversation.
 * @property {() => void} [sent]
 * @property {() => boolean} [isOffline] For an owner that shows the connection itself, and leaves `state` at 'connected'.
 * @property {(info: RoomInfo) => void} [described]
 * @property {(seq: number, messages: Item[]) => void} [read] `messages` are the newly read ones, as far as they are loaded.
 */
/**
 * @typedef {object} Watcher The view that shows the conversation.
 * @property {() => void} changed
 * @property {(items: Item[]) => void} items
 * @property {(root: number) => void} threadLost
 * @property {(failure: Failure) => void} failed Called only for failures that the conversation's own state does not show.
 */

const ROOM_PAGES = { kinds: ['message', 'created', 'joined', 'left', 'digest', 'did', 'pinned', 'blocked', 'erased'], pageSize: 50 };
/** Most items of a conference are about its participants, so its pages are larger and keep only messages. */
const CONFERENCE_PAGES = { kinds: ['message'], pageSize: 200 };

export class Conversation {
  /** @type {'connecting' | 'connected' | 'reconnecting' | 'ended'} */
  state = 'connecting';
  /** Why the conversation has ended. @type {Failure | null} */
  ending = null;
  /** The error from token-url, if that is why the last connection attempt failed. */
  tokenUrlFault = '';
  role = '';
  /** An admin has an owner's permissions, whatever their role is. */
  isAdmin = false;
  isReadOnly = false;
  isStarted = false;
  /** A closed conversation is not shown again, so a later rejection of a message is reported only to its owner. */
  isClosed = false;
  /** The divider "New" is shown before the first message of another user after this sequence number. */
  newAfter = Infinity;
  /** The thread or the pinned messages, if they are open. @type {Excerpt | null} */
  panel = null;
  /** @type {Watcher | null} */
  watcher = null;
  #owner;
  #isDescribed = false;
  /** After a gap in the stream, the room reopens before the read position of the user's other devices is known. */
  #mayLackPosition = false;
  /** The message to open as soon as the conversation has started. */
  #wanted = 0;

  /**
   * @param {ClusterClient} client
   * @param {string} room
   * @param {import('./profiles.js').Profiles} profiles
   * @param {Owner} owner
   */
  constructor(client, room, profiles, owner = {}) {
    const changed = () => this.changed();
    this.client = client;
    this.room = room;
    this.kind = addressOf(room).kind;
    /** A conference has only messages and deletions. */
    this.isChatRoom = this.kind !== 'conference';
    this.profiles = profiles;
    this.#owner = owner;
    this.waits = new Waits(changed);
    const pages = this.isChatRoom ? ROOM_PAGES : CONFERENCE_PAGES;
    this.pager = new Pager(client, room, { ...pages, attempt: query => this.attempt(query), changed });
    this.position = new ReadPosition(seq => client.read(room, seq));
    this.outbox = new RoomOutbox(owner.outbox ?? Object.assign(new Outbox(client, { storage: null }), { onChange: changed }), room);
    this.receipts = new Receipts(client, room, changed);
    this.typing = new Typing(() => client.typing(room), changed);
    this.mentionable = this.isChatRoom ? new Mentionable(client, room, profiles) : null;
    this.pins = new Excerpt(before => client.pinnedMessages(room, { before }));
  }

  get mayModerate() { return mayModerate(this.kind, this.isAdmin ? 'owner' : this.role); }

  get wanted() { return this.#wanted; }

  changed() { this.watcher?.changed(); }

  /** @param {number} seq */
  find(seq) {
    const isIt = (/** @type {Item} */ item) => item.seq === seq;
    return this.pager.timeline?.items.find(isIt) ?? this.panel?.items.find(isIt) ?? this.pins.items.find(isIt);
  }

  /**
   * @param {number} after Where the stream begins.
   * @param {{read?: number, since?: number, unread?: number, isOutdated?: boolean}} entry The room's entry in the user's room list.
   */
  start(after, { read = 0, since = 0, unread = 0, isOutdated = false } = {}) {
    this.pager.head = Math.max(this.pager.head, after);
    this.outbox.advance(this.pager.head);
    this.position.learn(unread > 0 || isOutdated ? Math.max(read, since) : after);
    this.isStarted = true;
    this.#mayLackPosition = isOutdated;
    if (this.isChatRoom) this.receipts.reload();
    this.changed();
  }

  /** @param {number} after The stream has skipped to this sequence number, or the database was rolled back to it. */
  restart(after) {
    this.pager.restart(after);
    this.position.rewind(after);
    this.outbox.advance(after);
    this.#isDescribed = false;
    this.#mayLackPosition = this.isChatRoom;
    const root = this.panel?.root ?? 0;
    this.pins.clear();
    if (root) this.panel = null; // Its messages may have changed.
    if (root > after) this.watcher?.threadLost(root);
    else if (root) this.openThread(root);
    this.changed();
  }

  /**
   * @param {number} seq The user has read up to here on another device.
   * @param {boolean} isOutdated Whether that position may be from before a gap in the stream.
   */
  learnPosition(seq, isOutdated = false) {
    const isNewer = seq > this.position.seq;
    if (isNewer) this.position.learn(seq);
    if (isNewer && this.#mayLackPosition) this.open();
    if (isNewer || !isOutdated) this.#mayLackPosition = false;
  }

  /** @param {Item[]} items The next items of the stream. */
  take(items) {
    for (const item of items) {
      for (const part of new Set([this.pager, this.outbox, this.receipts, this.pins, this.panel])) part?.take(item);
      if (item.kind === 'message') this.typing.hide(item.user);
      if (item.kind === 'joined' || item.kind === 'left') this.mentionable?.expire();
      this.role = roleAfter(item, this.client.user, this.role);
    }
    if (this.#isDescribed && items.some(item => item.kind === 'pinned')) this.#loadPins();
    this.changed();
    this.watcher?.items(items);
  }

  /** @param {number} seq A message; without one, the first unread message or the end. */
  open(seq = this.#wanted) {
    this.#wanted = this.isStarted ? 0 : seq;
    if (!this.isStarted) return;
    if (this.isChatRoom && !this.#isDescribed) this.#describe();
    if (!this.isChatRoom) this.position.learn(this.pager.head);
    this.newAfter = this.position.seq < this.pager.head || this.#mayLackPosition ? this.position.seq : Infinity;
    this.pager.open(seq ? { kind: 'message', seq } : { kind: 'unread', seq: this.position.seq + 1 });
  }

  openNewest() {
    if (this.pager.timeline) this.pager.open({ kind: 'newest', seq: this.pager.head + 1 });
  }

  /** @param {number} root */
  async openThread(root) {
    const { client, room } = this;
    const known = this.find(root);
    const thread = new Excerpt(before => client.thread(room, root, { before }), root);
    const loadRoot = async () => thread.add((await client.history(room, root - 1, 1)).items.filter(item => item.seq === root));
    this.panel = thread;
    if (known) thread.add([known]);
    const isLoaded = await this.attempt(Promise.all([known ?? loadRoot(), thread.loadEarlier()]));
    if (isLoaded && thread.items.length === 0 && !thread.hasEarlier && this.panel === thread) {
      this.panel = null; // Its messages have expired, or precede the user's present membership.
      this.watcher?.threadLost(root);
    }
    this.changed();
  }

  /** @param {number} seq The user has read up to here. */
  markRead(seq) {
    const { position, pager, client } = this;
    if (seq <= position.seq) return;
    const messages = unreadIn(pager.timeline?.items ?? [], position.seq, client.user).filter(item => lastSeqOf(item) <= seq);
    position.advance(seq);
    this.#owner.read?.(seq, messages);
  }

  /** @param {string} user */
  showTyping(user) {
    if (user !== this.client.user) this.typing.show(user);
  }

  reportTyping() {
    if (this.isChatRoom && this.state === 'connected' && !this.#owner.isOffline?.()) this.typing.report();
  }

  /** @param {import('./outbox.js').Draft} draft */
  async send(draft) {
    this.typing.sent();
    try {
      const result = await this.outbox.send({ ...draft, seenAt: draft.seenAt ?? this.pager.timeline?.items.at(-1)?.at });
      this.changed();
      this.#owner.sent?.();
      return result;
    } catch (error) {
      if (failureOf(error).code === 'Discarded') throw error;
      if (this.isClosed) this.#owner.failed?.(failureOf(error));
      else this.#report(error, this.outbox.entries.some(entry => entry.draft.key === draft.key));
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
      await this.waits.watch(command);
      return true;
    } catch (error) {
      this.#report(error, false);
      return false;
    }
  }

  /** @param {Promise<unknown>} command Like `attempt`, for a change. Its failure is also reported once the user has left the room. */
  change(command) {
    command.catch(error => this.isClosed && this.#owner.failedAfterClose?.(failureOf(error)));
    return this.attempt(trackChange(this.client, command));
  }

  /** Queries the state that the timeline's window may lack. The stream then keeps that state up to date. */
  async #describe() {
    this.#isDescribed = true;
    this.#loadPins();
    const info = this.kind === 'direct' ? null : await this.client.info(this.room).catch(() => null);
    if (!info) return;
    this.isAdmin = info.admin === true;
    this.#owner.described?.(info);
    this.changed();
  }

  #loadPins() {
    this.pins.reload().then(() => this.changed(), () => {}); // An older server has no pins.
  }

  /**
   * @param {unknown} error
   * @param {boolean} isShown
   */
  #report(error, isShown) {
    if (this.state === 'ended') return;
    if (!isShown) this.watcher?.failed(failureOf(error));
    this.#owner.failed?.(failureOf(error));
  }
}

/**
 * @param {unknown} error
 * @returns {Failure}
 */
export function failureOf(error) {
  const { code = 'Failed', message } = /** @type {Error & {code?: string}} */ (error);
  return { code, message };
}
