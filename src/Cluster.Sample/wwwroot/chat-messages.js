// Shows the open room in the SDK's room view, and passes the streams of the page's client to its conversations.

import { Outbox } from './actor-cluster-outbox.js';
import { offerDrop } from './chat-files.js';
import { callOf } from './chat-lines.js';
import { draftShelfOf } from './chat-writer.js';
import { $ } from './page.js';
import { Conversation } from './room/conversation.js';
import { Drafts } from './room/drafts.js';
import { needsPage } from './room/outbox.js';
import { changesOf } from './room/waits.js';
import { RoomNotices } from './rooms/notices.js';
import { knownProfiles, words } from './shell/names.js';
import { roomViewIn } from './shell/room-view.js';

/** @import { ClusterClient, Item, RoomInfo } from './actor-cluster-client.js' */
/** @typedef {{head: number, read: number, since: number, unread: number, isOutdated: boolean}} Counts */
/** @typedef {Counts & {key: string, label: string, role: string}} Room */
/**
 * @typedef {object} Listener
 * @property {(room: Room, seq: number, messages: Item[]) => void} read
 * @property {(key: string) => string} labelOf
 * @property {(key: string) => boolean} isListed
 * @property {() => void} rejectionsChanged
 * @property {(room: Room) => void} sent
 * @property {(room: Room, info: RoomInfo) => void} described
 * @property {(room: Room, seq: number) => unknown} link
 */

/** This many rooms are cached, so that returning to them needs no query. */
const KEPT_MAX = 10;

export class Messages {
  #client;
  #listener;
  #view;
  #drafts = new Drafts();
  #notices = new RoomNotices($('room-notices'), key => this.#listener.isListed(key) || this.#drafts.keepRejected(this.outbox, key));
  /** @type {unknown[]} */
  #reported = [];
  /** The most recently shown comes last. @type {Map<Room, Conversation>} */
  #conversations = new Map();
  /** @type {Room | null} */
  #shown = null;

  /**
   * @param {ClusterClient} client
   * @param {Listener} listener
   */
  constructor(client, listener) {
    this.#client = client;
    this.#listener = listener;
    const drafts = this.#drafts;
    drafts.assign(client.user ?? '', draftShelfOf(client.user ?? ''));
    this.outbox = new Outbox(client, { scope: new URL('.', location.href).pathname });
    this.outbox.onChange = () => this.#outboxChanged();
    client.onReceipt = receipt => receipt.room === this.#shown?.key && this.#conversations.get(this.#shown)?.receipts.learn(receipt);
    this.#view = roomViewIn($('log'), {
      drafts,
      link: seq => this.#shown && listener.link(this.#shown, seq),
      // An open panel is an entry of the browser's history, so that Back closes it.
      panelToggled: isOpen => (isOpen ? history.pushState({ isPanel: true }, '') : history.state?.isPanel && history.back()),
    });
    this.#view.renderMessage = callOf;
    offerDrop($('log'), files => this.#view.addFiles(files));
    addEventListener('popstate', () => history.state?.isPanel || this.#view.closePanel());
    addEventListener('beforeunload', event => {
      if (drafts.hasUnstored || needsPage(this.outbox) || changesOf(client).length > 0) event.preventDefault();
    });
  }

  get hasPanel() { return this.#view.hasPanel; }

  closePanel() { this.#view.closePanel(); }

  reconnected() { if (this.#shown) this.#conversations.get(this.#shown)?.receipts.reload(); }

  focus() { this.#view.focus(); }

  /**
   * @param {Room | null} room
   * @param {number} seq The message to open it at; 0 for the first unread one.
   */
  show(room, seq = 0) {
    const conversation = room && this.#conversationOf(room);
    this.#shown = room;
    this.#view.show(conversation);
    if (!conversation) return;
    this.#notices.remove(room.key);
    conversation.role = room.role;
    conversation.start(room.head, room);
    conversation.open(seq);
  }

  /** Call it when the list of rooms has changed, or when something no longer covers the view. */
  update() {
    const room = this.#shown;
    const conversation = room && this.#conversations.get(room);
    if (!conversation) return;
    conversation.role = room.role;
    conversation.learnPosition(room.read, room.isOutdated);
    this.#view.update();
  }

  /**
   * @param {Room} room
   * @param {Item[]} items
   */
  take(room, items) { this.#conversations.get(room)?.take(items); }

  /**
   * @param {Room} room
   * @param {number} after
   */
  restart(room, after) {
    const conversation = this.#conversations.get(room);
    conversation?.restart(after);
    conversation?.position.rewind(Math.max(room.read, room.since));
  }

  /**
   * The room has left the user's list. Its rejected messages move to its draft when the user closes their notice.
   * @param {Room} room
   * @param {string} reason Empty if only rejected messages need a notice.
   */
  end(room, reason) {
    const conversation = this.#conversations.get(room);
    const rejection = this.outbox.entries.find(entry => entry.room === room.key && entry.rejection)?.rejection;
    if (rejection) this.#report(room.key, reason || words.explain(rejection), room.label);
    else if (reason && room === this.#shown) this.#report(room.key, reason, room.label);
    if (conversation) conversation.isClosed = true;
    this.#conversations.delete(room);
  }

  /**
   * @param {Room} room
   * @param {string} user
   */
  showTyping(room, user) { this.#conversations.get(room)?.showTyping(user); }

  #outboxChanged() {
    const rejected = this.outbox.entries.filter(entry => entry.rejection);
    const fresh = rejected.filter(entry => !this.#reported.includes(entry.rejection));
    for (const { room, rejection } of fresh) if (rejection && !this.#isSeen(room)) this.#report(room, words.explain(rejection));
    if (fresh.length > 0 || rejected.length !== this.#reported.length) this.#listener.rejectionsChanged();
    this.#reported = rejected.map(entry => entry.rejection);
    this.#view.update();
  }

  /** @param {string} key On a narrow page, the list of rooms replaces the room. */
  #isSeen(key) { return key === this.#shown?.key && this.#conversations.has(this.#shown) && $('log').offsetHeight > 0; }

  /**
   * @param {string} key
   * @param {string} reason
   */
  #report(key, reason, label = this.#listener.labelOf(key)) {
    this.#notices.show({ key, label }, reason, this.outbox.entries.filter(entry => entry.room === key));
  }

  /** @param {Room} room */
  #conversationOf(room) {
    /** @type {Conversation} */
    const conversation = this.#conversations.get(room) ?? new Conversation(this.#client, room.key, knownProfiles(), {
      read: (seq, messages) => this.#listener.read(room, seq, messages),
      described: info => this.#listener.described(room, info),
      outbox: this.outbox,
      failed: failure => this.#isSeen(room.key) || this.#report(room.key, words.explain(failure), room.label),
      sent: () => this.#listener.sent(room),
      isOffline: () => $('connection').dataset.state !== 'connected',
    });
    conversation.state = 'connected'; // The page's header shows the connection.
    this.#conversations.delete(room);
    this.#conversations.set(room, conversation);
    for (const old of [...this.#conversations.keys()].slice(0, -KEPT_MAX)) this.#conversations.delete(old);
    return conversation;
  }
}
