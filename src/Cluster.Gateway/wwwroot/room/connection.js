// The element's own client: joins one room, and passes its stream and the connection's state to a conversation.

import { Conversation, failureOf } from './conversation.js';
import { Profiles } from './profiles.js';
import { lacksPosition } from './read-position.js';
import { followConnection } from './status.js';
import { SLOW_MS, changesOf } from './waits.js';

/** @import { ClusterClient, ConnectionChange, Item } from '../actor-cluster-client.js' */
/** @import { Failure } from './conversation.js' */
/**
 * @typedef {object} Listener
 * @property {(items: Item[]) => void} items
 * @property {(change: ConnectionChange) => void} connection
 * @property {(failure: Failure) => void} failed
 * @property {(failure: Failure) => void} failedAfterClose
 * @property {(room: string) => void} resolved The other user was not named by their id. This is the conversation with that id.
 */

const LIST_PAGES_MAX = 5;
const SEND_AFTER_CLOSE_MS = 60000;

export class Connection {
  #listener;
  /** The room as the server spells it in lists and read positions. */
  #stored;

  /**
   * @param {{client: ClusterClient, outbox: import('../actor-cluster-outbox.js').Outbox}} link The connection owns both.
   * @param {string} room
   * @param {import('./words.js').Words} words
   * @param {Listener} listener
   */
  constructor({ client, outbox }, room, words, listener) {
    const profiles = new Profiles(client, () => this.conversation.changed(), words);
    const { failed, failedAfterClose } = listener;
    const conversation = new Conversation(client, room, profiles, { outbox, failed, failedAfterClose });
    outbox.onChange = () => conversation.changed();
    this.client = client;
    this.conversation = conversation;
    this.#listener = listener;
    this.#stored = room;
    client.onItems = (key, items) => {
      if (key !== room || conversation.isClosed) return;
      conversation.take(items);
      listener.items(items);
    };
    client.onSkipped = client.onRewound = (key, after) => {
      if (key !== room) return;
      conversation.restart(after);
      this.#refresh();
    };
    client.onGrowth = key => key === room && conversation.changed();
    client.onTyping = (key, user) => key === room && conversation.showTyping(user);
    client.onReceipt = receipt => [room, this.#stored].includes(receipt.room) && conversation.receipts.learn(receipt);
    client.onRead = position => {
      if (position.room !== this.#stored) return;
      conversation.learnPosition(position.read);
      conversation.changed();
    };
    client.onRoomEnded = (key, code, message) => key === room && this.#end({ code, message });
    client.onConnection = change => this.#changed(change);
    this.#join().catch(error => this.#end(failureOf(error)));
  }

  /** Messages and changes that are still being sent get some time to finish. */
  async close() {
    const { conversation } = this;
    conversation.position.flush();
    conversation.state = 'ended';
    conversation.isClosed = true;
    const { all, entries } = conversation.outbox;
    const changes = changesOf(this.client);
    if (entries.length > 0 || changes.length > 0) {
      const settled = Promise.allSettled([all.settled(conversation.room), ...changes]);
      await Promise.race([settled, new Promise(resolve => setTimeout(resolve, SEND_AFTER_CLOSE_MS))]);
    }
    all.close();
    this.client.close();
  }

  async #join() {
    const { client, conversation } = this;
    const { after, stored } = await conversation.waits.watch(client.join(conversation.room, { newest: 0 }));
    if (stored && conversation.kind === 'direct') {
      if (!conversation.isClosed) this.#listener.resolved(stored);
      return;
    }
    this.#stored = stored ?? conversation.room;
    // Without the room's entry in the user's room list, there are no moderator buttons, and the room opens at its end.
    // The list may also fail for long because of another room. The read position is then unknown.
    const timer = setTimeout(() => conversation.start(after, { isOutdated: true }), SLOW_MS);
    const entry = await conversation.waits.watch(this.#ownEntry()).catch(() => undefined);
    clearTimeout(timer);
    conversation.role = entry?.role ?? '';
    if (conversation.isStarted) conversation.learnPosition(entry?.read ?? 0);
    else conversation.start(after, entry);
    conversation.changed();
  }

  /** Reads again what the stream does not bring after a reconnect or a gap. */
  async #refresh() {
    const { client, conversation } = this;
    const { role } = conversation;
    client.defer(() => {
      conversation.profiles.expire();
      conversation.receipts.reload();
    });
    const entry = await this.#ownEntry().catch(() => undefined); // After a failure, the element keeps what it has.
    if (!entry) return;
    if (conversation.role === role) conversation.role = entry.role;
    const { seq } = conversation.position;
    if (lacksPosition(entry, seq)) client.read(conversation.room, seq);
    conversation.learnPosition(entry.read);
    conversation.changed();
  }

  async #ownEntry() {
    let after;
    for (let pages = 0; pages < LIST_PAGES_MAX; pages++) {
      const page = await this.client.rooms({ after });
      const entry = page.rooms.find(own => own.room === this.#stored);
      if (entry || !page.after) return entry;
      after = page.after;
    }
    return undefined;
  }

  /** @param {ConnectionChange} change */
  #changed(change) {
    const { conversation } = this;
    if (conversation.state === 'ended') return;
    if (change.state === 'connected' && this.client.failOvers > 0) this.#refresh();
    followConnection(conversation, change);
    conversation.changed();
    this.#listener.connection(change);
    if (change.state === 'ended') this.#end({ code: change.code, message: change.reason });
  }

  /** @param {Failure} failure */
  #end(failure) {
    const { conversation } = this;
    if (conversation.state === 'ended') return;
    conversation.state = 'ended';
    conversation.ending = failure;
    if (failure.code === 'RoomDeleted') {
      conversation.panel = null;
      conversation.restart(conversation.pager.head);
    }
    conversation.changed();
    this.#listener.failed(failure);
  }
}
