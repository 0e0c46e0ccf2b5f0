// One client of a store, and all that the server has said through it. It alone sets the client's handlers.

import { ClusterClient, addressOf } from '../actor-cluster-client.js';
import { offersOf, onReply } from './client-keys.js';
import { Conversations } from './conversations.js';
import { choiceOf } from './overlay.js';
import { OwnMentions } from './own-mentions.js';
import { Presence } from './presence.js';
import { Profiles } from './profiles.js';
import { RoomList } from './room-list.js';
import { Streams } from './streams.js';
import { tokenUrlFaultIn } from './token-url.js';
import { Unconfirmed } from './unconfirmed.js';
import { Waits } from './waits.js';

/** @import { ClusterClientOptions, ConnectionChange, Joined } from '../actor-cluster-client.js' */
/** @import { Failure } from './failures.js' */

/** The client's events, which the store passes on to its listeners. */
export const EVENTS = /** @type {const} */ ([
  'onItems', 'onSkipped', 'onRewound', 'onGrowth', 'onTyping', 'onRooms', 'onRead', 'onReceipt', 'onPeople', 'onProfiles', 'onRoomEnded',
  'onConnection',
]);

/** The user has lost the room, or the server lacks a feature. A view shows the former, and does without the latter. */
const EXPECTED = ['NotInRoom', 'NotAllowed', 'NotSupported', 'BadCommand'];

export class Connection {
  /** @type {'connecting' | 'connected' | 'reconnecting' | 'ended'} */
  state = 'connecting';
  /** @type {Failure | null} */
  ending = null;
  /** The error from the token's URL, if that is why the last attempt has failed. */
  tokenUrlFault = '';
  /** @type {Set<number>} */
  #timers = new Set();
  #isCatchUpDue = false;
  /** @type {Promise<unknown> | null} */
  #catchingUp = null;

  /**
   * @param {import('./store.js').Store} store
   * @param {ClusterClientOptions} options
   */
  constructor(store, options) {
    const client = this.client = new ClusterClient(options);
    this.store = store;
    this.waits = new Waits(() => store.signal.raise());
    this.profiles = new Profiles(client, () => {
      this.list.checkOwnName();
      store.signal.raise();
    });
    this.unconfirmed = new Unconfirmed(store.sender);
    this.list = new RoomList(this);
    this.streams = new Streams(this);
    this.conversations = new Conversations(this);
    this.presence = new Presence(this);
    this.mentions = new OwnMentions(this);
    const handlers = this.#handlers();
    for (const name of EVENTS) {
      client[name] = (/** @type {any[]} */ ...values) => {
        Reflect.apply(handlers[name], undefined, values);
        store.emit(name, ...values);
      };
    }
    onReply(client, (...values) => this.#replied(...values));
  }

  /** A page that shows only single rooms reads the list only to learn of those that it cannot read yet. */
  get needsList() { return this.store.list !== null || this.conversations.shown.some(({ membership }) => !membership.isStreamed); }

  get #needsBlocked() { return this.store.list || offersOf(this.client).blocksHide; }

  /**
   * A timer that ends with the connection. Returns a function that cancels it.
   * @param {number} ms
   * @param {() => unknown} action
   */
  after(ms, action) {
    if (this.ending) return () => {};
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      action();
    }, ms);
    this.#timers.add(timer);
    return () => this.#timers.delete(timer) && clearTimeout(timer);
  }

  /**
   * Reports the failure of a query without which the views still work.
   * @param {string} message
   * @param {unknown} error
   */
  warn(message, error) {
    if (!this.client.hasEnded && !EXPECTED.includes(Object(error).code)) console.warn(message, error);
  }

  /** Reads what no stream brings after a reconnect, unless that is done. Resolves once the store knows it. */
  async catchUp() {
    if (this.#isCatchUpDue) {
      this.#isCatchUpDue = false;
      this.profiles.expire();
      for (const conversation of this.conversations.shown) if (conversation.isStarted) conversation.receipts.reload();
      this.#catchingUp = Promise.all([this.presence.refresh(true), this.#needsBlocked && this.list.readBlocked()]);
    }
    await Promise.all([this.#catchingUp, this.list.current()]);
  }

  /** @param {Failure} failure */
  close(failure) {
    if (this.ending) return;
    this.client.close();
    this.#end(failure);
  }

  /** @param {Failure} failure */
  #end(failure) {
    this.state = 'ended';
    this.ending = failure;
    for (const timer of this.#timers) clearTimeout(timer);
    this.list.isLoaded = false; // The user may have signed out.
    this.list.all.clear();
    for (const conversation of this.conversations.all) conversation.restart(0, false);
    this.store.changed();
  }

  /** @returns {Pick<ClusterClient, typeof EVENTS[number]>} */
  #handlers() {
    const { list, streams, conversations, store } = this;
    return {
      onItems: (room, items) => streams.take(room, items),
      onSkipped: (room, after) => streams.jumped(room, after),
      onRewound: (room, after) => streams.jumped(room, after),
      onRoomEnded: (room, code, message) => streams.ended(room, { code, message }),
      onGrowth: room => conversations.of(room).forEach(conversation => conversation.changed()),
      onTyping: (room, user) => user !== store.user && !list.hides(room, user)
        && conversations.of(room).forEach(conversation => conversation.typing.show(user)),
      onReceipt: receipt => conversations.of(receipt.room).forEach(conversation => conversation.receipts.learn(receipt)),
      onPeople: people => this.presence.take(people),
      onProfiles: users => this.profiles.expire(users),
      onConnection: change => this.#changed(change),
      onRooms: () => {
        if (this.needsList) list.refresh();
        if (this.#needsBlocked) list.readBlocked();
      },
      onRead: position => {
        const room = list.all.get(position.room);
        list.doubt(room);
        if (!room || position.read <= room.counts.read) return;
        room.counts.learn(position);
        list.changed(room);
      },
    };
  }

  /** @param {ConnectionChange} change */
  #changed(change) {
    this.tokenUrlFault = 'reason' in change ? tokenUrlFaultIn(change.reason) : '';
    if (change.state === 'lost') this.state = 'reconnecting';
    if (change.state === 'connected') this.#connected();
    if (change.state === 'ended') {
      console.warn(`ActorCluster: ${change.code}: ${change.reason}`); // Users get a short text. The cause is for the developer.
      this.#end({ code: change.code, message: change.reason });
      this.store.ended(change.code);
    }
    this.store.signal.raise();
  }

  /** What it sends goes out in a later microtask, after the commands that the client sends again. */
  #connected() {
    const { client, store, conversations } = this;
    this.state = 'connected';
    store.identify(client.user ?? '');
    if (client.failOvers === 0 && !store.list && this.#needsBlocked) this.list.readBlocked();
    this.streams.update();
    conversations.updateFocus(true);
    if (client.failOvers === 0) return;
    if (store.list || conversations.all.some(conversation => conversation.isChatRoom)) this.list.refresh();
    this.#isCatchUpDue = true;
    client.defer(() => this.catchUp());
  }

  /**
   * The server does not tell a connection what its own commands have changed in the list.
   * @param {import('./client-keys.js').Submitted} command
   * @param {Joined} reply
   * @param {number} cursor
   */
  #replied(command, reply, cursor) {
    const { list, streams } = this;
    const { kind, room: key, fields } = command;
    if (key === '' || addressOf(key).kind === 'conference') return;
    const room = list.all.get(key);
    switch (kind) {
      case 'create':
      case 'join': streams.opened(command, reply, cursor); break;
      case 'unsubscribe': streams.closed(key); break;
      case 'leave':
        list.change(list.of(key), { isListed: false, isInvited: false });
        // A hidden conversation stays readable.
        if (addressOf(key).kind === 'direct') streams.closed(key);
        else streams.ended(key, { code: 'NotInRoom', message: 'You have left the room.' });
        break;
      case 'read':
        list.doubt(room);
        if (room) list.markRead(room, fields.seq ?? 0, null);
        break;
      case 'notify': if (room) list.change(room, choiceOf(fields)); break;
      case 'block': list.block(addressOf(key).name, !fields.off); break;
      case 'say':
        if (room?.isMember) break;
        list.change(list.of(key), { isAbsent: false, isListed: true, isInvited: false });
        streams.update();
    }
  }
}
