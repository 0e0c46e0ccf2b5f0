// The state of one user's chat in a page. Views hold it, draw it, and pass the user's acts to it. It never touches the DOM.
// The queue and the drafts last as long as the store. All else belongs to its connection, which it replaces once that has ended.

import { isQuiet, opensRoom } from '../outbox/commands.js';
import { Sender } from '../outbox/sender.js';
import { FORGOTTEN, Shelf, prefixOf } from '../outbox/shelf.js';
import { Acts } from './acts.js';
import { Connection } from './connection.js';
import { Drafts } from './drafts.js';
import { failureOf } from './failures.js';
import { isSamePlace } from './settings.js';
import { Signal, isolate } from './signal.js';
import { fetchToken } from './token-url.js';
import { Visits } from './visits.js';

/** @import { AccessTokenCallback, ClusterClient, Item } from '../actor-cluster-client.js' */
/** @import { Entry } from '../outbox/queue.js' */
/** @import { Failure } from './failures.js' */
/** @import { Settings } from './settings.js' */
/**
 * @typedef {object} Holder An element, or the application.
 * @property {AccessTokenCallback | string | null} token The one with which it has opened the store, which stands for the user.
 * @property {AccessTokenCallback | null} [newestToken]
 * @property {boolean} isActive False for an element that has been removed, whose successor may be another user's.
 */
/**
 * @typedef {object} OwnEvents
 * @property {(room: string, items: Item[]) => void} [onNews] Like `onItems`, without history.
 * @property {(room: string, failure: Failure) => void} [onEnded] The user cannot read a room, or no longer.
 * @property {(failure: Failure) => void} [onListFailed]
 */
/** @typedef {Partial<Pick<ClusterClient, typeof import('./connection.js').EVENTS[number]>> & OwnEvents} StoreListener */

const RESTART_MS = 10000;
/** What waits when the last holder goes gets this long to arrive. */
const LINGER_MS = 60000;
const CLOSED = { code: 'Disposed', message: 'The store was closed.' };

/** The stores that have a holder. @type {Set<Store>} */
const stores = new Set();

export class Store {
  /** Raised when the connection, the queue or a profile has changed. */
  signal = new Signal();
  listSignal = new Signal();
  presenceSignal = new Signal();
  /** @type {Set<StoreListener>} */
  listeners = new Set();
  /** The users whose presence each part of the page shows. @type {Map<object, readonly string[]>} */
  watched = new Map();
  /** Null until a view shows the list of rooms. From then on all rooms are streamed. @type {{withLast: boolean} | null} */
  list = null;
  isStopped = false;
  /** The application has closed it for good. */
  isClosed = false;
  /** @type {Drafts} */
  drafts = new Drafts(room => this.connection.list.lacks(room));
  #visits = new Visits(null);
  /** The rooms that elements have shown before the connection has named its user. @type {Set<string>} */
  #earlyVisits = new Set();
  /** @type {Set<Holder>} */
  #holders = new Set();
  /** @type {Holder} */
  #lastHolder;
  #timer = 0;
  #joins = 0;
  /** The page's events, by their names. */
  #handlers = Object.entries({
    storage: (/** @type {Event} */ event) => this.drafts.follow(/** @type {StorageEvent} */ (event)),
    [FORGOTTEN]: () => this.drafts.signal.raise(),
    online: () => this.connection.ending?.code === 'Unreachable' && this.reconnect(),
  });

  /**
   * @param {Settings} settings
   * @param {Holder} holder
   */
  constructor(settings, holder) {
    const { storage, scope } = this.settings = settings;
    this.#lastHolder = holder;
    this.sender = new Sender({ storage, scope }, {
      changed: () => this.#queueChanged(),
      confirmed: (entry, seq) => this.#confirmed(entry, seq),
      rejected: (entry, error) => this.#rejected(entry, failureOf(error)),
    });
    /** @type {Connection} */
    this.connection = this.#connect();
  }

  /**
   * Returns the page's store for these settings and this token, or a new one.
   * @param {Settings} settings
   * @param {Holder} holder
   * @param {Store | null} [former] The holder's last store, which has its drafts if they are not stored.
   */
  static open(settings, holder, former) {
    const isShared = (/** @type {Store} */ store) => [...store.#holders].some(other => other.isActive && other.token === holder.token);
    const shared = [...stores].find(store => isSamePlace(store.settings, settings) && isShared(store));
    const isFree = former && !former.isClosed && former.#holders.size === 0 && isSamePlace(former.settings, settings);
    if (shared || !isFree) return (shared ?? new Store(settings, holder)).hold(holder);
    former.hold(holder).reconnect();
    return former;
  }

  /** Empty until a connection has named the user. */
  get user() { return this.sender.queue.user; }

  get queue() { return this.sender.queue; }

  /** Why it takes no acts. After another user has signed in, it is unknown whose they would be. */
  get refusal() {
    const { ending } = this.connection;
    return this.isStopped ? CLOSED : ending?.code === 'OtherUser' ? ending : null;
  }

  /** Whether closing the page would delay or lose something that the user has done. */
  get needsPage() {
    const isAtRisk = (/** @type {Entry} */ { rejection, isStored, draft }) =>
      !rejection || (draft && (!isStored || draft.files.length > 0));
    return this.drafts.hasUnstored || this.queue.entries.some(entry => !isQuiet(entry) && isAtRisk(entry));
  }

  /** @param {Holder} holder */
  hold(holder) {
    this.#holders.add(this.#lastHolder = holder);
    if (!this.isClosed) stores.add(this);
    return this;
  }

  /** @param {Holder} holder */
  release(holder) {
    if (!this.#holders.delete(holder)) return;
    this.#lastHolder = [...this.#holders].at(-1) ?? holder;
    if (this.#holders.size > 0) return;
    stores.delete(this);
    this.sender.flush();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#stop(), LINGER_MS);
    this.#stopIfDone();
  }

  close() {
    this.isClosed = true;
    stores.delete(this);
    this.sender.flush();
    this.#stop();
    this.#forgetUser();
  }

  /** Replaces the connection. The server may then name another user. */
  reconnect() {
    if (this.isClosed || this.#holders.size === 0) return;
    const former = this.connection;
    former.close(CLOSED);
    this.connection = this.#connect(former.client);
    if (this.list) this.#readList();
    this.connection.presence.refresh();
    this.changed();
  }

  /** @param {string} room */
  actsIn(room) { return new Acts(this, room); }

  /** @param {boolean} withLast Whether the view shows each room's last message. */
  showList(withLast) {
    if (this.list && (this.list.withLast || !withLast)) return;
    this.list = { withLast };
    this.#readList();
  }

  /**
   * @param {object} part
   * @param {readonly string[]} users They replace those that this part of the page has watched.
   */
  watch(part, users) {
    if (users.length > 0) this.watched.set(part, users);
    else this.watched.delete(part);
    this.connection.presence.refresh();
  }

  /** @param {string} room An element shows it, which joins it the first time, or accepts an invitation. */
  async visit(room) {
    const { list, conversations, client } = this.connection;
    if (!client.clientId) this.#earlyVisits.add(room);
    if (this.refusal || this.user === '') return;
    const { isMember, isInvited } = list.all.get(room) ?? {};
    if (isInvited || !(isMember || this.#visits.has(room))) {
      this.actsIn(room).join(true);
      return;
    }
    this.#visits.add(room);
    await Promise.resolve(); // By then the element has asked for the list.
    await list.current();
    if (list.all.get(room)?.isInvited && conversations.shown.some(shown => shown.room === room)) this.actsIn(room).join(true);
  }

  /**
   * @param {keyof StoreListener} name
   * @param {unknown[]} values
   */
  emit(name, ...values) {
    for (const listener of [...this.listeners]) isolate(() => Reflect.apply(listener[name] ?? (() => {}), listener, values));
  }

  changed() { for (const signal of [this.signal, this.listSignal, this.presenceSignal]) signal.raise(); }

  /** @param {string} user The server has named them. */
  identify(user) {
    const { storage, scope, draftPrefixOf } = this.settings;
    if (user !== this.user) this.#visits = new Visits(new Shelf(storage, prefixOf('visits', user, scope)));
    this.drafts.assign(user, new Shelf(storage, draftPrefixOf?.(user) ?? prefixOf('draft', user, scope)));
    const { client, conversations } = this.connection;
    const shown = client.failOvers > 0 ? [] : conversations.shown.filter(({ lease }) => lease?.isVisit).map(({ room }) => room);
    this.sender.assume(user, () => new Set([...this.#earlyVisits, ...shown]).forEach(room => this.visit(room)));
    this.#earlyVisits.clear();
  }

  /** @param {string} code The connection has given up. */
  ended(code) {
    if (code === 'OtherUser' || (code === 'NoUser' && this.user && this.settings.storage)) this.#forgetUser();
    if (code !== 'Unreachable') this.sender.giveUp(Object.assign(new Error(this.connection.ending?.message), { code }));
    else if (this.#holders.size > 0) this.#timer = setTimeout(() => this.reconnect(), RESTART_MS * (0.5 + Math.random()));
  }

  /** @param {ClusterClient} [predecessor] The page's own node may be down, so the new client continues where that one was. */
  #connect(predecessor) {
    const { hosts, path, user, tokenUrl, newestMax, WebSocket } = this.settings;
    /** @type {AccessTokenCallback} */
    const getToken = signal => {
      const token = this.#lastHolder.newestToken ?? this.#lastHolder.token;
      return typeof token === 'function' ? token(signal) : token ?? (tokenUrl && fetchToken(tokenUrl, signal));
    };
    const accessToken = this.#lastHolder.token !== null || tokenUrl ? getToken : null;
    const connection = new Connection(this, {
      hosts, path, user, accessToken, newestMax, reads: true, predecessor, ...(WebSocket && { WebSocket }),
      ...{ queued: () => this.queue.waiting.flatMap(({ command }) => command ?? []) }, // The hello says if the user becomes invisible.
      ...(this.user && { connectRoundsMax: Infinity }), // For a user who has been connected, this is only a reconnect.
    });
    clearTimeout(this.#timer);
    this.isStopped = false;
    this.sender.start(connection.client);
    for (const [name, handler] of this.#handlers) globalThis.addEventListener?.(name, handler);
    connection.client.connect();
    return connection;
  }

  /** Their texts stay in the storage. */
  #forgetUser() {
    this.sender.forget();
    this.drafts.assign('', null);
  }

  #readList() {
    const { list, conversations } = this.connection;
    list.refresh();
    list.readBlocked();
    conversations.updateFocus();
  }

  #queueChanged() {
    const joins = this.queue.waiting.filter(opensRoom).length;
    if (joins < this.#joins) this.connection.streams.update(); // A room is not subscribed to while its join waits.
    this.#joins = joins;
    this.signal.raise();
    if (this.#holders.size === 0) queueMicrotask(() => this.#stopIfDone());
  }

  /**
   * @param {Entry} entry
   * @param {number} seq
   */
  #confirmed(entry, seq) {
    const { conversations, unconfirmed } = this.connection;
    const isAwaited = conversations.of(entry.room).some(({ pager }) => seq > pager.head);
    if (entry.command?.isVisit) this.#visits.add(entry.room);
    if (!entry.command) unconfirmed.name(entry, seq);
    if (isAwaited && !isQuiet(entry) && !opensRoom(entry) && entry.command?.kind !== 'leave') unconfirmed.acknowledge(entry, seq);
  }

  /**
   * @param {Entry} entry
   * @param {Failure} failure
   */
  #rejected(entry, failure) {
    const { streams, list, ending } = this.connection;
    if (!opensRoom(entry) || ending || list.all.get(entry.room)?.isStreamed) return;
    list.of(entry.room).isBanned = failure.code === 'Removed';
    streams.ended(entry.room, failure);
  }

  #stopIfDone() {
    const isSending = !this.connection.ending && this.queue.waiting.some(entry => entry.sender === this.sender && !entry.command?.isVisit);
    if (this.#holders.size === 0 && !isSending) this.#stop();
  }

  #stop() {
    if (this.isStopped) return;
    this.isStopped = true;
    clearTimeout(this.#timer);
    this.connection.close(CLOSED);
    this.sender.giveUp(Object.assign(new Error('The chat was closed before it could connect.'), { code: 'Unreachable' }));
    this.sender.stop();
    for (const [name, handler] of this.#handlers) globalThis.removeEventListener?.(name, handler);
  }
}
