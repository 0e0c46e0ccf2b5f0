// The conversations of a connection: those that views show, and the most recently hidden ones.

import { run } from './client-keys.js';
import { Conversation } from './conversation.js';

/** @import { Lease } from './lease.js' */

const HIDDEN_MAX = 15;

export class Conversations {
  /** The most recently shown or hidden comes last. @type {Conversation[]} */
  all = [];
  #connection;
  /** What this connection was told last; null for nothing. @type {string | null} */
  #focus = null;

  /** @param {import('./connection.js').Connection} connection */
  constructor(connection) { this.#connection = connection; }

  get shown() { return this.all.filter(conversation => conversation.lease && conversation.isChatRoom); }

  /** @param {string} key */
  of(key) { return this.all.filter(conversation => conversation.room === key); }

  /** @param {string} key Returns the conversation that a view of that room would get, if there is one already. */
  hiddenOf(key) { return this.of(key).findLast(conversation => !conversation.lease); }

  /**
   * @param {string} key
   * @param {Lease} lease
   */
  show(key, lease) {
    const { list, streams } = this.#connection;
    const membership = list.of(key);
    const conversation = this.hiddenOf(key) ?? new Conversation(this.#connection, membership);
    if (this.of(key).every(other => !other.lease)) Object.assign(membership, { ending: null, isAbsent: false }); // It is tried again.
    this.all = [...this.all.filter(other => other !== conversation), conversation];
    if (conversation.isChatRoom && !membership.isStreamed) list.refresh();
    streams.update();
    this.updateFocus();
    conversation.show(lease);
    return conversation;
  }

  /** @param {Conversation} conversation */
  hide(conversation) {
    if (!this.all.includes(conversation)) return;
    const isKept = conversation.membership.isStreamed && conversation.isChatRoom && !this.hiddenOf(conversation.room);
    conversation.hide();
    this.all = [...this.all.filter(other => other !== conversation), ...isKept ? [conversation] : []];
    const dropped = this.all.filter(other => !other.lease).slice(0, -HIDDEN_MAX);
    this.all = this.all.filter(other => !dropped.includes(other));
    this.#connection.streams.update();
    this.updateFocus();
  }

  /** @param {string} key The server spells that room otherwise, so its views take another conversation. */
  rename(key) {
    for (const conversation of this.of(key)) conversation.changed();
    this.all = this.all.filter(conversation => conversation.room !== key);
  }

  /** @param {boolean} isNewConnection The server sends typing and receipts only for the rooms that are shown. */
  updateFocus(isNewConnection = false) {
    if (isNewConnection) this.#focus = null;
    queueMicrotask(() => {
      const { client, state, store } = this.#connection;
      const rooms = [...new Set(this.shown.map(conversation => conversation.room))];
      const focus = JSON.stringify(rooms);
      if (state !== 'connected' || focus === this.#focus || (rooms.length === 0 && this.#focus === null && !store.list)) return;
      this.#focus = focus;
      run(client, 'focus', rooms.at(-1) ?? '', { allRooms: rooms.length > 1 || undefined })
        .catch(error => this.#connection.warn('The focus could not be set.', error));
    });
  }
}
