// Shows the open room in the SDK's room view, and passes the streams of the page's client to its conversations.

import { offerDrop } from './chat-files.js';
import { callOf } from './chat-lines.js';
import { draftStoreOf } from './chat-writer.js';
import { $ } from './page.js';
import { Conversation } from './room/conversation.js';
import { Drafts } from './room/drafts.js';
import { RoomNotices } from './rooms/notices.js';
import { knownProfiles, words } from './shell/names.js';
import { roomViewIn } from './shell/room-view.js';

/** @import { ClusterClient, Item, RoomInfo } from './actor-cluster-client.js' */
/** @typedef {{head: number, read: number, since: number, unread: number, isOutdated: boolean}} Counts */
/** @typedef {Counts & {key: string, label: string, role: string}} Room */
/**
 * @typedef {object} Listener
 * @property {(room: Room, seq: number, messages: Item[]) => void} read
 * @property {(room: Room) => void} sent
 * @property {(room: Room, info: RoomInfo) => void} described
 * @property {(room: Room, seq: number) => unknown} link
 */

/** This many rooms are cached, so that returning to them needs no query. Rooms with unsent messages are kept as well. */
const KEPT_MAX = 10;

export class Messages {
  #client;
  #listener;
  #view;
  #drafts;
  #notices = new RoomNotices($('room-notices'));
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
    const drafts = this.#drafts = new Drafts(draftStoreOf(client.user ?? ''));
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
      const hasUnsent = [...this.#conversations.values()].some(({ outbox, isClosed }) => outbox.entries.length > 0 && !isClosed);
      if (drafts.hasUnstored || hasUnsent) event.preventDefault();
    });
  }

  get hasPanel() { return this.#view.hasPanel; }

  closePanel() { this.#view.closePanel(); }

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
   * The room has left the user's list. Messages that were not sent stay in its draft.
   * @param {Room} room
   * @param {string} reason Empty if only rejected messages need a notice.
   */
  end(room, reason) {
    const conversation = this.#conversations.get(room);
    const rejection = conversation?.outbox.entries.find(entry => entry.rejection)?.rejection;
    if (rejection) this.#notices.show(room, reason || words.explain(rejection), conversation.outbox.entries);
    else if (reason && room === this.#shown) this.#notices.show(room, reason, []);
    if (conversation) this.#close(conversation);
    this.#conversations.delete(room);
  }

  /**
   * @param {Room} room
   * @param {string} user
   */
  showTyping(room, user) { this.#conversations.get(room)?.showTyping(user); }

  /** @param {Conversation} conversation */
  #close(conversation) {
    conversation.isClosed = true;
    this.#drafts.keepRejected(conversation);
  }

  /** @param {Room} room */
  #conversationOf(room) {
    /** @type {Conversation} */
    const conversation = this.#conversations.get(room) ?? new Conversation(this.#client, room.key, knownProfiles(), {
      read: (seq, messages) => this.#listener.read(room, seq, messages),
      described: info => this.#listener.described(room, info),
      failed: failure => {
        const isSeen = room === this.#shown && $('log').offsetHeight > 0; // On a narrow page, the list of rooms replaces the room.
        if (!isSeen || conversation.isClosed) this.#notices.show(room, words.explain(failure), conversation.outbox.entries);
        if (['NoUser', 'OtherUser'].includes(failure.code)) this.#close(conversation); // Signing in leaves the page.
      },
      sent: () => this.#listener.sent(room),
      isOffline: () => $('connection').dataset.state !== 'connected',
    });
    conversation.state = 'connected'; // The page's header shows the connection.
    this.#conversations.delete(room);
    this.#conversations.set(room, conversation);
    for (const [old, { outbox }] of [...this.#conversations].slice(0, -KEPT_MAX)) {
      if (outbox.entries.length === 0) this.#conversations.delete(old);
    }
    return conversation;
  }
}
