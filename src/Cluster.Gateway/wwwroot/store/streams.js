// Decides which rooms are streamed, and passes each stream to its room's entry and conversations.

import { firstInLine, opensRoom } from '../outbox/commands.js';
import { offersOf } from './client-keys.js';
import { failureOf } from './failures.js';

/** @import { Item, Joined } from '../actor-cluster-client.js' */
/** @import { Failure } from './failures.js' */
/** @import { Membership } from './membership.js' */

/** A connection has the streams of at most this many rooms. */
export const STREAMS_MAX = 1000;
/** A stream that a view waits for begins with this many items, which saves the round trip for its history. */
export const HISTORY_ITEMS = 50;
/** The list's subscriptions leave most of the client's window of commands to what the user waits for. */
const SWITCHING_MAX = 48;
const ALIASES_MAX = 1000;

export class Streams {
  #connection;
  #isUpdateDue = false;
  #switching = 0;
  /** The server's spelling of rooms that were named otherwise. @type {Map<string, string>} */
  #aliases = new Map();
  /** The rooms that the application has joined through each of its clients, which it may listen to. @type {Set<Set<string>>} */
  kept = new Set();

  /** @param {import('./connection.js').Connection} connection */
  constructor(connection) { this.#connection = connection; }

  /** @param {string} key */
  resolve(key) { return this.#aliases.get(key) ?? key; }

  /** Starts and ends streams, once for all changes of the current task. */
  update() {
    if (this.#isUpdateDue) return;
    this.#isUpdateDue = true;
    queueMicrotask(() => {
      this.#isUpdateDue = false;
      if (this.#connection.state === 'connected') this.#update();
    });
  }

  /**
   * The server has accepted a join, a subscription or the creation of a room.
   * @param {import('./client-keys.js').Submitted} command
   * @param {Joined} reply
   * @param {number} after Where the client's stream begins.
   */
  opened({ kind, room: key, fields }, reply, after) {
    const { list } = this.#connection;
    const { seq, head, stored } = reply;
    const room = list.of(key);
    if (stored) this.#alias(key, stored);
    const isNew = seq >= head || (room.isStreamed && seq > room.cursor);
    Object.assign(room, { ending: null, isBanned: false, isAbsent: false, since: seq });
    room.count(reply);
    if (isNew) {
      room.counts.learn({ head: seq, read: seq });
      room.hasPosition = true;
    }
    if (kind === 'create') Object.assign(room, { title: fields.title ?? '', topic: fields.topic ?? '', role: 'owner' });
    if (!room.isStreamed) {
      room.isStreamed = true;
      room.liveFrom = head;
      room.skip(after);
      this.#restart(room, after < head);
    }
    const listed = list.of(stored ?? key);
    if (!fields.ifMember && !listed.isMember) {
      const at = isNew ? Math.max(...[...list.all.values()].map(other => other.at)) : listed.at; // The device's clock may be wrong.
      list.change(listed, { isListed: true, isInvited: false, at });
    }
    list.changed(room);
    this.update();
  }

  /**
   * @param {string} key
   * @param {Item[]} items
   */
  take(key, items) {
    const { list, store, conversations, unconfirmed } = this.#connection;
    const room = list.all.get(key);
    if (!room?.isStreamed) return;
    const isHidden = (/** @type {Item} */ item) => item.kind === 'message' && list.hides(key, item.user);
    for (const item of items) {
      // A hidden message moves the stream's cursor, but neither the counts nor the last message.
      const counted = isHidden(item) ? /** @type {Item} */ ({ ...item, kind: 'data' }) : item;
      room.take(counted, store.user, list.mentionsMe, offersOf(this.#connection.client).replyNotices);
      unconfirmed.take(key, item);
    }
    room.doubtLast();
    const news = items.filter(item => item.seq > room.liveFrom && !isHidden(item));
    for (const conversation of conversations.of(key)) conversation.take(items, news);
    if (news.some(({ kind, user }) => kind === 'blocked' && user === store.user)) list.readBlocked();
    list.changed(room);
    if (news.length > 0) store.emit('onNews', key, news);
  }

  /**
   * The stream continues elsewhere, after a gap or a rollback.
   * @param {string} key
   * @param {number} after
   */
  jumped(key, after) {
    const { list, store } = this.#connection;
    const room = list.all.get(key);
    if (!room?.isStreamed) return;
    if (after < room.cursor) {
      room.rewind(after);
      for (const entry of store.queue.ownReads(key)) if (Number(entry.command?.fields.seq) > after) store.queue.remove(entry);
      this.#connection.unconfirmed.advance(key, Infinity);
    }
    room.skip(after);
    room.hasPosition = false; // The user may have read on another device meanwhile.
    list.refresh();
    this.#restart(room, false);
    list.changed(room);
  }

  /**
   * The user cannot read a room, or no longer.
   * @param {string} key
   * @param {Failure} failure
   */
  ended(key, failure) {
    const { list, unconfirmed, store } = this.#connection;
    const room = list.of(key);
    const isOutside = ['NotInRoom', 'Removed', 'RoomDeleted'].includes(failure.code);
    room.isAbsent = room.kind === 'direct' && failure.code === 'NotInRoom';
    Object.assign(room, { isStreamed: false, cursor: 0, ending: room.isAbsent ? null : failure });
    unconfirmed.advance(key, Infinity);
    this.#restart(room, false);
    if (isOutside && room.isMember) list.change(room, { isListed: false });
    list.changed(room);
    store.emit('onEnded', key, failure);
    this.update();
  }

  /** @param {string} key Its stream has ended, and the user is still a member. */
  closed(key) {
    const room = this.#connection.list.of(key);
    room.isStreamed = false;
    this.#restart(room, false);
    this.update();
  }

  /**
   * @param {Membership} room
   * @param {boolean} bringsHistory
   */
  #restart(room, bringsHistory) {
    this.#connection.unconfirmed.advance(room.key, room.cursor);
    for (const conversation of this.#connection.conversations.of(room.key)) conversation.restart(room.cursor, bringsHistory);
  }

  /**
   * By the next reconnect, a display name may belong to another user. So all that names the room takes the server's spelling.
   * @param {string} key
   * @param {string} stored
   */
  #alias(key, stored) {
    const { store, conversations } = this.#connection;
    this.#aliases.set(key, stored);
    for (const oldest of [...this.#aliases.keys()].slice(0, -ALIASES_MAX)) this.#aliases.delete(oldest);
    for (const entry of store.queue.entries) if (entry.room === key && !entry.attempt) store.queue.update(entry, { room: stored });
    store.drafts.move(key, stored);
    conversations.rename(key);
  }

  #update() {
    const { list, store, conversations, client } = this.#connection;
    const shown = conversations.all.filter(conversation => conversation.isChatRoom).map(conversation => conversation.membership);
    const members = store.list ? [...list.all.values()].filter(room => room.isMember) : [];
    if (members.length + shown.length > STREAMS_MAX) members.sort((one, other) => other.at - one.at || +other.isStreamed - +one.isStreamed);
    const needed = new Set([...shown, ...[...this.kept].flatMap(keys => [...keys]).flatMap(key => list.all.get(key) ?? [])]);
    const wanted = new Set([...new Set([...needed, ...members])].filter(room => !room.ending && !room.isAbsent).slice(0, STREAMS_MAX));
    const joining = new Set(firstInLine(store.queue.waiting).filter(opensRoom).map(entry => entry.room));
    const isJoining = (/** @type {Membership} */ room) => joining.has(room.key) && !room.isMember;
    for (const room of list.all.values()) {
      if (room.isSwitching || wanted.has(room) || room.kind === 'conference') continue;
      if (room.isStreamed) this.#switch(room, client.unsubscribe(room.key));
      else if (!room.isStreamed && !room.isListed && !needed.has(room)) list.all.delete(room.key);
    }
    for (const room of wanted) {
      if (room.isStreamed || room.isSwitching || isJoining(room) || (this.#switching >= SWITCHING_MAX && !needed.has(room))) continue;
      this.#switch(room, client.subscribe(room.key, { newest: shown.includes(room) ? HISTORY_ITEMS : 0 }));
    }
  }

  /**
   * @param {Membership} room
   * @param {Promise<unknown>} command Its success has been handled by the time it resolves.
   */
  async #switch(room, command) {
    const { client, waits } = this.#connection;
    room.isSwitching = true;
    this.#switching++;
    try {
      await waits.watch(command);
    } catch (error) {
      const failure = failureOf(error);
      if (!client.hasEnded && !room.isStreamed && failure.code !== 'ClientReset') this.ended(room.key, failure);
    }
    room.isSwitching = false;
    if (--this.#switching <= SWITCHING_MAX / 2 || this.#connection.conversations.of(room.key).length > 0) this.update();
  }
}
