// <actor-cluster-room room="lobby">: a complete chat room in one tag (docs/browser.md). Importing this module defines the element.

import { ClusterClientError } from './actor-cluster-client.js';
import { newKey } from './outbox/shelf.js';
import { Connection } from './room/connection.js';
import { ClientElement, LINK, RESTART } from './room/element.js';
import { COMMON_ATTRIBUTES, ROOM_ATTRIBUTES, roomOf } from './room/settings.js';
import { View } from './room/view.js';
import { languageOf, wordsFor } from './room/words.js';

/** @import { MessageContent } from './actor-cluster-client.js' */
/** @import { MessageRenderer } from './actor-cluster-room.js' */
/** @import { Words } from './room/words.js' */

export class ActorClusterRoom extends ClientElement {
  static observedAttributes = [...ROOM_ATTRIBUTES, ...COMMON_ATTRIBUTES];

  #root = this.attachShadow({ mode: 'open' });
  /** The language and the formatting for which the view was created. */
  #look = '';
  /** Null until the element has been in a document. @type {View | null} */
  #view = null;
  /** @type {Connection | null} */
  #connection = null;
  /** @type {MessageRenderer | null} */
  #renderMessage = null;
  /** The conversation by its user's id, if `direct` is another name. By the next reconnect, that name may belong to another user. */
  #resolved = { settings: {}, room: '' };

  constructor() {
    super();
    this[LINK].upgrade('renderMessage');
  }

  get renderMessage() { return this.#renderMessage; }

  set renderMessage(render) {
    this.#renderMessage = render ?? null;
    if (!this.#view) return;
    this.#view.renderMessage = this.#renderMessage;
    this.#view.update();
  }

  get client() {
    this[LINK].apply();
    return this.#connection?.client ?? null;
  }

  /**
   * @param {string} text
   * @param {MessageContent} [content]
   */
  async send(text, { type, data } = {}) {
    const conversation = this.#conversation();
    conversation.openNewest();
    return conversation.send({ text, type, data, key: newKey(), files: [] });
  }

  /** @param {number} seq */
  showMessage(seq) {
    if (!Number.isSafeInteger(seq) || seq < 1) throw new TypeError(`seq is ${seq}; give a message's sequence number, from 1.`);
    const conversation = this.#conversation();
    this.#view?.closePanel();
    conversation.open(seq);
  }

  reopen() {
    this[LINK].apply();
    if (this.#connection?.conversation.state === 'ended') this[LINK].restart();
  }

  connectedCallback() {
    super.connectedCallback();
    this.#view?.moved();
  }

  #conversation() {
    this[LINK].apply();
    if (!this.#connection) throw new ClusterClientError('NotInRoom', 'The element is not in a document, or names no room.');
    return this.#connection.conversation;
  }

  [RESTART]() {
    this.#view?.show(null);
    const former = this.#connection?.conversation;
    if (former?.outbox.all.user === '') this[LINK].drafts.keepRejected(former.outbox.all, former.room); // That outbox is not stored.
    this.#connection?.close();
    this.#connection = null;
    if (!this.isConnected) return;
    const words = wordsFor(languageOf(this));
    const view = this.#viewFor(words, this.hasAttribute('markdown'));
    try {
      this.#connection = this.#open(words);
      view.show(this.#connection?.conversation ?? null);
    } catch (error) {
      const { message } = /** @type {Error} */ (error);
      view.show(null);
      view.notify(message);
      this[LINK].dispatch('error', { code: 'BadAttribute', message });
    }
  }

  /**
   * @param {Words} words
   * @param {boolean} hasMarkdown
   */
  #viewFor(words, hasMarkdown) {
    const look = `${words.locale} ${hasMarkdown}`;
    if (!this.#view || look !== this.#look) {
      const { drafts } = this[LINK];
      this.#view = new View(this.#root, { words, hasMarkdown, drafts, reportsOtherRooms: true, reconnect: () => this[LINK].restart() });
      this.#view.renderMessage = this.#renderMessage;
      this.#look = look;
    }
    return this.#view;
  }

  /** @param {Words} words */
  #open(words) {
    const room = roomOf(this);
    if (room === null) return null;
    const { settings } = this[LINK];
    return new Connection(this[LINK].open(), this.#resolved.settings === settings ? this.#resolved.room : room, words, {
      resolved: stored => {
        const wanted = this.#connection?.conversation.wanted;
        this.#resolved = { settings, room: stored };
        this[LINK].restart();
        if (wanted) this.showMessage(wanted);
      },
      items: items => this[LINK].dispatch('items', { room, items: structuredClone(items) }),
      connection: change => this[LINK].report(change),
      failed: failure => this[LINK].dispatch('error', failure),
      failedAfterClose: failure => {
        const reason = failure.code === 'Disposed' ? '' : words.explain(failure);
        this.#view?.notify(`${words.t('A change in another conversation was not confirmed. Check it there.')} ${reason}`);
        this[LINK].dispatch('error', failure);
      },
    });
  }
}

if (globalThis.customElements && !customElements.get('actor-cluster-room')) customElements.define('actor-cluster-room', ActorClusterRoom);
