// One window onto a room: its timeline, threads and pins, as confirmed and with the user's waiting commands on top.
// One view at a time shows it. Afterwards the store keeps it current for a while, so that returning needs no query.

import { withoutBlocked } from './blocks.js';
import { draftKeyOf } from './drafts.js';
import { Excerpt } from './excerpt.js';
import { failureOf } from './failures.js';
import { Mentionable } from './mentionable.js';
import { MissingAnswers } from './missing-answers.js';
import { messageWith, pinsWith } from './overlay.js';
import { Pager } from './pager.js';
import { lastSeqOf, unreadIn } from './read-position.js';
import { Receipts } from './receipts.js';
import { mayModerate } from './roles.js';
import { Threads } from './threads.js';
import { Typing } from './typing.js';
import { SLOW_MS } from './waits.js';

/** @import { Item } from '../actor-cluster-client.js' */
/** @import { Command } from '../outbox/commands.js' */

const ROOM_PAGES = { kinds: ['message', 'created', 'joined', 'left', 'digest', 'did', 'pinned', 'blocked', 'erased'], pageSize: 50 };
/** A direct conversation has no beginning that its users would know of. */
const DIRECT_PAGES = { ...ROOM_PAGES, kinds: ROOM_PAGES.kinds.filter(kind => kind !== 'created') };
/** Most items of a conference are about its participants, so its pages are larger and keep only messages. */
const CONFERENCE_PAGES = { kinds: ['message'], pageSize: 200 };
/** How many items a timeline keeps while no view shows it. */
const HIDDEN_ITEMS_MAX = 150;
const THREADS_MAX = 10;

export class Conversation {
  /** Whether the stream has begun, and the read position is known. */
  isStarted = false;
  isReadOnly = false;
  /** The divider "New" is shown before the first message of another user after this sequence number. */
  newAfter = Infinity;
  /** Why the last query has failed. @type {import('./failures.js').Failure | null} */
  failure = null;
  /** The message at the top of the view and its offset; null while the view is at the end. @type {{seq: number, offset: number} | null} */
  place = null;
  /** @type {import('./lease.js').Lease | null} */
  lease = null;
  #isDescribed = false;
  #knowsIfAdmin = false;
  /** @type {(() => void) | null} */
  #cancelWait = null;
  /** The list may fail for long because of another room. The room then opens without its read position. */
  #hasWaited = false;
  #lacksPosition = false;
  /** Where to go once there is a connection. The loaded rows stay until then. @type {import('./pager.js').Target | null} */
  #deferred = null;
  /** The most recently used comes last. @type {Map<number, Excerpt>} */
  #threads = new Map();
  /** A message keeps its identity while the same commands wait for it. @type {WeakMap<Item, {commands: Command[], result: Item}>} */
  #overlaid = new WeakMap();
  /** An item keeps its identity until a block changes, which restarts the conversation. @type {WeakMap<Item, Item | null>} */
  #unblocked = new WeakMap();

  /**
   * @param {import('./connection.js').Connection} connection
   * @param {import('./membership.js').Membership} membership
   */
  constructor(connection, membership) {
    const { client, profiles, store } = connection;
    const { key: room, kind } = membership;
    const changed = () => this.changed();
    this.connection = connection;
    this.membership = membership;
    this.client = client;
    this.profiles = profiles;
    this.room = room;
    this.kind = kind;
    /** A conference has only messages and deletions. */
    this.isChatRoom = kind !== 'conference';
    this.acts = store.actsIn(room);
    const pages = kind === 'direct' ? DIRECT_PAGES : this.isChatRoom ? ROOM_PAGES : CONFERENCE_PAGES;
    this.pager = new Pager(client, room, { ...pages, hides: user => this.hides(user), attempt: query => this.attempt(query), changed });
    this.pager.restart(membership.cursor, false);
    this.receipts = new Receipts(client, room, changed, user => connection.list.conceals(user));
    this.typing = new Typing(() => client.typing(room), changed);
    this.mentionable = this.isChatRoom ? new Mentionable(client, room, profiles) : null;
    /** @type {Threads} */
    this.replies = new Threads(this);
    /** @type {MissingAnswers} */
    this.answers = new MissingAnswers(this);
    this.pins = new Excerpt(before => client.pinnedMessages(room, { before }));
  }

  get me() { return this.connection.store.user; }

  get ending() { return this.connection.ending ?? this.membership.ending; }

  get state() { return this.ending ? 'ended' : this.connection.state; }

  get mayModerate() { return mayModerate(this.kind, this.membership.isAdmin ? 'owner' : this.membership.role); }

  /** Little can follow the item that closes a room, so a timeline at the room's end has it. */
  get isClosed() {
    const { timeline } = this;
    return timeline?.hasLater === false && timeline.items.findLast(({ act }) => act === 'close' || act === 'open')?.act === 'close';
  }

  /** The user has read up to here. */
  get position() {
    return Math.max(this.membership.position, ...this.#commands.map(({ kind, fields }) => (kind === 'read' && fields.seq) || 0));
  }

  /** Null until there is something to show. */
  get timeline() { return this.isStarted ? this.pager.timeline : null; }

  get items() { return this.shown(this.timeline?.items ?? []); }

  get outgoing() { return this.connection.unconfirmed.messagesOf(this.room); }

  get pinned() {
    const seqs = pinsWith(this.pins.items.map(item => item.seq), this.#commands);
    return this.shown(seqs.flatMap(seq => this.#confirmed(seq) ?? [])).filter(item => !item.deleted);
  }

  changed() { this.lease?.signal.raise(); }

  /** @param {string} user */
  hides(user) { return this.connection.list.hides(this.room, user); }

  /** @param {Item[]} confirmed Returns them with the user's waiting commands, and without what a block hides. */
  shown(confirmed) {
    const visible = confirmed.map(item => {
      if (!this.#unblocked.has(item)) this.#unblocked.set(item, withoutBlocked(item, user => this.hides(user)));
      return this.#unblocked.get(item);
    });
    const items = visible.every((item, index) => item === confirmed[index]) ? confirmed : visible.flatMap(item => item ?? []);
    const all = this.#commands;
    const targets = new Set(all.filter(({ kind }) => kind !== 'read').map(({ fields }) => fields.seq));
    return targets.size === 0 ? items : items.map(item => {
      if (!targets.has(item.seq) || item.kind !== 'message') return item;
      const commands = all.filter(({ kind, fields }) => kind !== 'read' && fields.seq === item.seq);
      const known = this.#overlaid.get(item);
      if (known?.commands.length === commands.length && commands.every((one, index) => one === known.commands[index])) return known.result;
      const result = messageWith(item, commands, this.me);
      this.#overlaid.set(item, { commands, result });
      return result;
    });
  }

  /** @param {number} seq */
  find(seq) {
    const item = this.#confirmed(seq);
    return item && this.shown([item])[0];
  }

  /** @param {import('./lease.js').Lease} lease */
  show(lease) {
    this.lease = lease;
    if (this.isStarted) this.#open();
    else this.update();
  }

  hide() {
    this.lease = null;
    this.failure = null;
    this.#cancelWait?.();
    this.#cancelWait = null;
    this.#shrink();
  }

  /** Call it when a view has shown why the room cannot be opened. */
  discardRejectedJoin() {
    const { queue } = this.connection.store;
    const isShown = this.membership.ending !== null;
    const joins = queue.entries.filter(({ room, command, rejection }) => room === this.room && command?.kind === 'join' && rejection);
    if (isShown) for (const join of joins) queue.remove(join);
  }

  /** Opens the room as soon as that is possible. Call it when its membership has changed. */
  update() {
    const { isStreamed, isAbsent, hasPosition, cursor, liveFrom, head } = this.membership;
    this.changed();
    if (this.lease && this.membership.isBanned && !this.#knowsIfAdmin) this.#askIfAdmin();
    if (!this.lease || this.ending) return;
    if (this.isStarted && this.#deferred) this.#goTo(this.#deferred);
    if (this.isStarted && this.#lacksPosition && hasPosition) this.#learnPosition();
    if (this.isStarted || !(isStreamed || isAbsent)) return;
    if (isAbsent || (hasPosition && cursor >= Math.max(liveFrom, head)) || this.#hasWaited) {
      this.isStarted = true;
      this.#lacksPosition = !isAbsent && !hasPosition;
      this.#open();
    } else if (!this.#cancelWait) {
      if (!hasPosition) this.#askForPosition();
      this.#cancelWait = this.connection.after(SLOW_MS, () => this.#stopWaiting());
    }
  }

  /**
   * @param {number} after The stream has begun, skipped or ended here, or the database was rolled back to here.
   * @param {boolean} bringsHistory
   */
  restart(after, bringsHistory) {
    this.#unblocked = new WeakMap();
    this.pager.restart(after, bringsHistory);
    for (const part of [this.pins, this.typing, this.replies, this.answers]) part.clear();
    this.#cancelWait?.();
    this.#cancelWait = null;
    this.isStarted = this.#isDescribed = this.#hasWaited = false;
    if (bringsHistory) this.pager.follows = true;
    if (this.place && this.place.seq > after) this.place = null;
    for (const thread of this.#threads.values()) thread.clear(); // Its messages may have changed.
    this.changed();
  }

  /**
   * @param {Item[]} items The next items of the stream.
   * @param {Item[]} news Those of them that are not history.
   */
  take(items, news) {
    for (const item of items) for (const part of [this.pager, this.pins, this.replies, ...this.#threads.values()]) part.take(item);
    for (const item of news) {
      if (this.lease) this.receipts.take(item, this.membership.members);
      if (item.kind === 'message') this.typing.hide(item.user);
      if (item.kind === 'joined' || item.kind === 'left') this.mentionable?.expire();
      if (item.kind === 'pinned') this.#pin(item);
    }
    if (!this.lease) this.#shrink();
    if (news.length > 0) this.lease?.listener.items?.(news);
    this.changed();
  }

  /** @param {number} after A conference's stream belongs to its `Conference`, whose owner says where it begins or continues. */
  begin(after) {
    Object.assign(this.membership, { isStreamed: true, hasPosition: true, cursor: after });
    this.membership.rewind(after);
    this.restart(after, false);
    this.update();
  }

  /** @param {Item} item The next one of a conference. */
  feed(item) {
    this.connection.unconfirmed.take(this.room, item);
    this.take([item], [item]);
  }

  /** Opens the room at its first unread message, or at its end. */
  openUnread() { this.#openAt({ kind: 'unread', seq: this.position + 1 }); }

  /** @param {number} seq */
  openMessage(seq) {
    if (!this.isStarted && this.lease) this.lease.wanted = seq;
    this.#openAt({ kind: 'message', seq });
  }

  openNewest() {
    this.place = null;
    if (this.timeline) this.#goTo({ kind: 'newest', seq: this.pager.head + 1 });
  }

  /**
   * Returns a thread, and begins to load it if necessary.
   * @param {number} root
   */
  thread(root) {
    const thread = this.#threads.get(root) ?? new Excerpt(before => this.client.thread(this.room, root, { before }), root);
    this.#threads.delete(root);
    this.#threads.set(root, thread);
    const unused = [...this.#threads.keys()].filter(other => !this.lease?.threads.includes(other));
    for (const oldest of unused.slice(0, -THREADS_MAX)) this.#threads.delete(oldest);
    if (this.isStarted && !thread.isRequested) this.#load(thread);
    return thread;
  }

  /** @param {number} root Like `thread`, for the user's own action, which tries again after a failure. */
  openThread(root) {
    if (this.#threads.get(root)?.failure) this.#threads.get(root)?.clear();
    return this.thread(root);
  }

  /** @param {number} seq The user has read up to here. */
  markRead(seq) {
    const { position, timeline, membership, me } = this;
    if (seq <= position || !this.isChatRoom || !timeline) return;
    const isKnown = timeline.from <= position + 1 && timeline.to >= seq;
    const messages = isKnown ? unreadIn(timeline.items, position, me).filter(item => lastSeqOf(item) <= seq) : null;
    this.connection.list.markRead(membership, seq, messages);
    this.acts.sendPosition(seq);
  }

  reportTyping() {
    if (this.isChatRoom && this.state === 'connected' && this.membership.isStreamed) this.typing.report();
  }

  /**
   * Waits for a query and reports its failure.
   * @param {Promise<unknown>} query
   * @returns {Promise<boolean>} Whether it succeeded.
   */
  async attempt(query) {
    this.failure = null;
    try {
      await this.connection.waits.watch(query);
      return true;
    } catch (error) {
      if (this.state === 'ended' || this.client.hasEnded) return false;
      this.failure = failureOf(error);
      this.lease?.listener.failed?.(this.failure);
      return false;
    } finally {
      this.changed();
    }
  }

  get #commands() { return this.connection.unconfirmed.commandsOf(this.room); }

  /** @param {number} seq */
  #confirmed(seq) {
    for (const part of [this.timeline, this.pins, ...this.#threads.values()]) {
      const found = part?.items.findLast(item => item.seq === seq);
      if (found) return found;
    }
    return undefined;
  }

  /** An admin can lift a ban on themselves. The server describes the room to no other banned user. */
  async #askIfAdmin() {
    this.#knowsIfAdmin = true;
    try {
      this.membership.isAdmin = (await this.client.info(this.room)).admin === true;
      this.changed();
    } catch (error) {
      if (!['NotInRoom', 'Removed'].includes(failureOf(error).code)) this.connection.warn('A room could not be described.', error);
    }
  }

  /** A query that began before the stream says too little about a room that it does not list. */
  async #askForPosition() {
    const { list } = this.connection;
    await list.current();
    if (!this.membership.hasPosition) await list.refresh();
    if (list.failure) this.#stopWaiting();
  }

  #stopWaiting() {
    this.#hasWaited = true;
    this.update();
  }

  #learnPosition() {
    this.#lacksPosition = false;
    if (this.position > this.newAfter) this.openUnread();
  }

  /** Returns to where the user was. */
  #open() {
    const { lease, place } = this;
    const wanted = lease?.wanted;
    if (lease) lease.wanted = 0;
    this.replies.seenTo = Math.min(this.replies.seenTo, this.position);
    if (!this.isChatRoom) this.membership.clear(this.pager.head);
    if (this.isChatRoom && this.membership.isStreamed) {
      if (!this.#isDescribed) this.#describe();
      this.receipts.reload();
    }
    if (wanted) this.openMessage(wanted);
    else if (place) this.#openAt({ kind: 'place', ...place });
    else this.openUnread();
  }

  /** @param {import('./pager.js').Target} target */
  #openAt(target) {
    if (!this.isStarted) return;
    this.newAfter = this.position < Math.max(this.pager.head, this.membership.head) ? this.position : Infinity;
    this.#goTo(target);
  }

  /** @param {import('./pager.js').Target} target */
  #goTo(target) {
    const mustWait = this.connection.state !== 'connected' && this.timeline?.covers(Math.min(target.seq, this.pager.head + 1)) === false;
    this.#deferred = mustWait ? target : null;
    if (!mustWait) this.pager.open(target);
  }

  #shrink() {
    if (this.place || this.pager.follows) this.pager.timeline?.shrink(HIDDEN_ITEMS_MAX, this.place?.seq ?? this.membership.position);
  }

  /** @param {Excerpt} thread */
  async #load(thread) {
    const { client, room } = this;
    const { root } = thread;
    const known = this.#confirmed(root);
    const loadRoot = async () => thread.add((await client.history(room, root - 1, 1)).items.filter(item => item.seq === root));
    thread.isRequested = true;
    thread.isLost = root > this.pager.head;
    if (known) thread.add([known]);
    if (this.timeline?.hasLater === false) thread.add(this.timeline.items.filter(item => item.kind === 'message' && item.reply === root));
    if (!thread.isLost && await this.attempt(Promise.all([known ?? loadRoot(), thread.loadEarlier()]))) {
      thread.isLost = thread.isLoaded && thread.items.length === 0 && !thread.hasEarlier;
    } else if (!thread.isLost) thread.failure = this.failure;
    if (thread.isLost) this.connection.store.drafts.move(draftKeyOf(room, root), room);
    this.changed();
  }

  /** Queries the state that the timeline's window may lack. The stream then keeps that state up to date. */
  async #describe() {
    const { membership, client, connection } = this;
    this.#isDescribed = true;
    this.#loadPins();
    if (this.kind === 'direct') return;
    try {
      const info = await client.info(this.room);
      Object.assign(membership, { topic: info.topic, isAdmin: info.admin === true });
      if (!membership.isListed) membership.title = info.title;
      membership.count(info);
      connection.list.changed(membership);
    } catch (error) {
      connection.warn('A room could not be described.', error);
    }
  }

  /** @param {Item} item */
  #pin({ of = 0, off }) {
    const message = this.#confirmed(of);
    if (off) this.pins.items = this.pins.items.filter(item => item.seq !== of);
    else if (message) this.pins.add([message]);
    if (this.#isDescribed) this.#loadPins(); // The message may not be loaded, and the oldest pin may have made way.
  }

  #loadPins() {
    this.pins.reload().then(() => this.changed(), error => this.connection.warn('The pinned messages could not be read.', error));
  }
}
