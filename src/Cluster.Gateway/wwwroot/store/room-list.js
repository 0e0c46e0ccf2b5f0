// The user's rooms. The server's list gives each entry, and the rooms' streams keep it current.

import { addressOf, directRoom } from '../actor-cluster-client.js';
import { hasAtSign, mentionsIn } from '../text/mentions.js';
import { offersOf } from './client-keys.js';
import { failureOf } from './failures.js';
import { Membership } from './membership.js';
import { entryWith } from './overlay.js';
import { lacksPosition } from './read-position.js';
import { Recount } from './recount.js';
import { STREAMS_MAX } from './streams.js';

/** @import { Item, OwnRoom } from '../actor-cluster-client.js' */
/** @typedef {ReturnType<typeof entryWith> & {waiting?: import('./unconfirmed.js').Outgoing}} Listed It has its last unsent message. */

const ROOMS_MAX = 5000;
/** Nothing reports that a message has expired, or has reached a room without a stream. */
const IDLE_MS = 60000;

export class RoomList {
  /** The listed rooms, and others that are shown or streamed. @type {Map<string, Membership>} */
  all = new Map();
  /** The conferences to which the user is invited. @type {OwnRoom[]} */
  invitations = [];
  isLoaded = false;
  /** Why the last query has failed. @type {import('./failures.js').Failure | null} */
  failure = null;
  #connection;
  /** @type {Set<string>} */
  #blocked = new Set();
  #ownName = '';
  #queries = 0;
  #isQuerying = false;
  /** @type {Promise<void> | null} */
  #running = null;
  /** @type {Promise<void> | null} */
  #next = null;
  #recount = new Recount((ms, action) => this.#connection.after(ms, action), () => this.#isExact, () => this.refresh());
  #cancelIdle = () => {};

  /** @param {import('./connection.js').Connection} connection */
  constructor(connection) { this.#connection = connection; }

  /** Invitations come first, and then the rooms with the newest messages. */
  get entries() {
    const queued = new Set(this.#connection.store.queue.entries.map(({ room }) => room));
    const keys = new Set([...this.all.keys(), ...queued].filter(key => key && addressOf(key).kind !== 'conference'));
    const isNew = (/** @type {Listed} */ entry) => Boolean(entry.waiting) || (entry.since === 0 && !entry.invited);
    const timeOf = (/** @type {Listed} */ entry) => entry.waiting?.at ?? entry.last?.at ?? entry.at;
    return [...keys].map(key => this.entryOf(key, queued.has(key))).filter(entry => entry.isListed)
      .sort((one, other) => +other.invited - +one.invited || +isNew(other) - +isNew(one) || timeOf(other) - timeOf(one)
        || (one.room < other.room ? -1 : 1));
  }

  /**
   * A room's entry with the user's waiting commands. The room need not be listed.
   * @param {string} key
   * @returns {Listed}
   */
  entryOf(key, mayHaveCommands = true) {
    const { unconfirmed, store } = this.#connection;
    const { entry, isListed, topic } = this.all.get(key) ?? new Membership(key);
    const commands = mayHaveCommands ? unconfirmed.commandsOf(key).filter(command => !command.isVisit) : [];
    const waiting = mayHaveCommands ? unconfirmed.messagesOf(key).findLast(message => !message.rejection) : undefined;
    const listed = entryWith({ ...entry, isListed, topic }, commands, store.user);
    if (!waiting) return listed;
    // A message shows a direct conversation, unless the user has hidden it afterwards.
    const isHidden = store.queue.waiting.some(({ room, command, at }) => room === key && command?.kind === 'leave' && at > waiting.at);
    return { ...listed, waiting, isListed: listed.isListed || (addressOf(key).kind === 'direct' && !isHidden) };
  }

  /** @param {string} key */
  of(key) {
    const room = this.all.get(key) ?? new Membership(key);
    this.all.set(key, room);
    return room;
  }

  /** @param {string} key Returns whether the user is known to have lost that room. */
  lacks(key) { return this.isLoaded && this.all.size < ROOMS_MAX && !this.all.get(key)?.isListed; }

  /** @param {string} user */
  isBlocked(user) {
    const { kind, fields } = this.#connection.unconfirmed.commandsOf(directRoom(user)).findLast(command => command.kind === 'block') ?? {};
    return kind ? !fields?.off : this.#blocked.has(user);
  }

  /** The users whom this user has blocked. */
  get blocked() { return [...this.#blocked].filter(user => this.isBlocked(user)); }

  /** @param {string} user Whether a block hides them everywhere but within their own direct conversation. */
  conceals(user) { return this.#blocked.has(user) && offersOf(this.#connection.client).blocksHide === true; }

  /**
   * Whether a block hides what a user writes in a room. The server counts by the same rule.
   * @param {string} key
   * @param {string} user
   */
  hides(key, user) { return this.conceals(user) && ['room', 'private'].includes(addressOf(key).kind); }

  /** @param {Item} item */
  mentionsMe = ({ user, text, at }) => {
    const { store, profiles } = this.#connection;
    return !this.#blocked.has(user) && mentionsIn(text ?? '', () => profiles.knownAt(at)).some(({ users }) => users.includes(store.user));
  };

  /** Resolves once a query that began after this call has ended. Its failure is in `failure`. */
  refresh() {
    this.#next ??= Promise.resolve(this.#running).then(() => {
      this.#next = null;
      return this.#running = this.#connection.waits.watch(this.#read()).catch(error => this.#fail(error));
    });
    return this.#next;
  }

  /** Resolves once the queries that have been asked for have ended. */
  async current() { await (this.#next ?? this.#running); }

  async readBlocked() {
    try {
      this.#setBlocked((await this.#connection.client.blocked()).users);
    } catch (error) {
      this.#connection.warn('The blocked users could not be read.', error);
    }
  }

  /**
   * @param {string} user
   * @param {boolean} isBlocked
   */
  block(user, isBlocked) { this.#setBlocked([...[...this.#blocked].filter(other => other !== user), ...isBlocked ? [user] : []]); }

  /**
   * A command of this connection has changed a room's entry. A query that is on its way may not show that.
   * @param {Membership} room
   * @param {Partial<Membership>} fields
   */
  change(room, fields) {
    Object.assign(room, fields, { changedIn: this.#queries });
    if (this.#connection.needsList) this.refresh();
    this.changed(room);
  }

  /**
   * @param {Membership} room
   * @param {number} seq The user has read up to here.
   * @param {Item[] | null} messages Those that were unread until now; null if they are not all known.
   */
  markRead(room, seq, messages) {
    const { counts, head } = room;
    if (seq <= counts.read) return;
    const known = messages ?? [];
    const mentions = known.filter(this.mentionsMe).length;
    const { replyNotices } = offersOf(this.#connection.client);
    const mayMention = known.some(({ text, reply }) => hasAtSign(text ?? '') || (replyNotices && reply));
    counts.markRead(seq, { head, messages: known.length, mentions, mayMention });
    if (!messages && counts.unread > 0) counts.isExact = false;
    this.changed(room);
  }

  /**
   * A room's read position has moved. Without a stream, the room takes the counts of a query under way, which may be older.
   * @param {Membership} [room]
   */
  doubt(room) { if (this.#isQuerying && !room?.isStreamed) this.refresh(); }

  /** Texts that arrived before the page knew the user's display name may mention it. */
  checkOwnName() {
    const { displayName } = this.#connection.profiles.cached(this.#connection.store.user);
    if (displayName === (this.#ownName || this.#connection.store.user)) return;
    this.#ownName = displayName;
    for (const room of this.all.values()) {
      if (room.lastAtSign <= room.counts.read) continue;
      room.counts.doubt(room.lastAtSign);
      this.changed(room);
    }
  }

  /** @param {Membership} room */
  changed(room) {
    if (room.isMember && !room.isCurrent) this.#recountLater();
    this.#connection.store.listSignal.raise();
    for (const conversation of this.#connection.conversations.of(room.key)) conversation.update();
  }

  /** @param {string[]} users */
  #setBlocked(users) {
    const { store, conversations } = this.#connection;
    const changes = [...this.#blocked, ...users].filter(user => this.#blocked.has(user) !== users.includes(user));
    const isConcerned = (/** @type {import('./conversation.js').Conversation} */ one) => changes.some(user => one.hides(user));
    const concerned = conversations.all.filter(isConcerned);
    this.#blocked = new Set(users);
    store.listSignal.raise();
    for (const conversation of new Set([...concerned, ...conversations.all.filter(isConcerned)])) {
      conversation.restart(conversation.membership.cursor, false);
      conversation.update();
    }
  }

  async #read() {
    const { store, streams, conversations } = this.#connection;
    const query = this.#queries++;
    const before = new Map([...this.all.values()].map(room => [room, { read: room.counts.read, cursor: room.isStreamed && room.cursor }]));
    this.#isQuerying = true;
    const entries = await this.#query().finally(() => { this.#isQuerying = false; });
    if (this.#connection.client.hasEnded) return;
    const isChat = (/** @type {OwnRoom} */ entry) => addressOf(entry.room).kind !== 'conference';
    const listed = new Map(entries.filter(isChat).map(entry => [this.of(entry.room), entry]));
    this.invitations = entries.filter(entry => !isChat(entry) && entry.invited);
    for (const room of this.all.values()) {
      const entry = listed.get(room);
      const { read = 0, cursor = false } = before.get(room) ?? {};
      if (room.changedIn <= query) {
        Object.assign(room, { isListed: Boolean(entry), isInvited: entry?.invited ?? false });
        Object.assign(room, { notify: entry?.notify, mutedUntil: entry?.mutedUntil });
      }
      if (entry && !(entry.invited && room.isStreamed)) room.list(entry);
      if (cursor !== false) {
        room.hasPosition = true;
        if (!entry?.unread) room.clear(Math.min(cursor, room.cursor));
      }
      const position = Math.min(read, room.counts.read);
      if (entry && room.isStreamed && lacksPosition(entry, position)) store.actsIn(room.key).sendPosition(position);
    }
    this.isLoaded = true;
    this.failure = null;
    this.#recount.answered();
    if (!this.#isExact) this.#recountLater();
    this.#cancelIdle();
    if (store.list?.withLast || listed.size > STREAMS_MAX) this.#cancelIdle = this.#connection.after(IDLE_MS, () => this.refresh());
    streams.update();
    store.listSignal.raise();
    for (const conversation of conversations.all) conversation.update();
  }

  async #query() {
    const { client, store } = this.#connection;
    const withLast = store.list?.withLast || undefined;
    const known = [...this.all.values()].filter(room => room.isListed).sort((one, other) => other.at - one.at)
      .map(({ entry }) => (withLast ? entry : { ...entry, last: undefined }));
    /** @type {OwnRoom[]} */
    const entries = [];
    let after;
    do {
      const page = await client.rooms({ after, known: known.slice(entries.length), withLast });
      entries.push(...page.rooms);
      after = page.after;
    } while (after && entries.length < ROOMS_MAX);
    return entries;
  }

  get #isExact() { return [...this.all.values()].every(room => !room.isMember || room.isCurrent); }

  #recountLater() { if (this.#connection.store.list) this.#recount.later(); }

  /** @param {unknown} error */
  #fail(error) {
    const { client, store } = this.#connection;
    if (client.hasEnded) return;
    this.failure = failureOf(error);
    this.#cancelIdle();
    this.#cancelIdle = this.#connection.after(IDLE_MS, () => this.refresh());
    store.listSignal.raise();
    store.emit('onListFailed', this.failure);
  }
}
