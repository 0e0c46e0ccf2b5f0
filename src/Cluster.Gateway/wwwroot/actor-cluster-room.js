// <actor-cluster-room room="lobby">: a complete chat room in one tag (docs/browser.md). Importing this module defines the element.

import { ClusterClient, ClusterClientError } from './actor-cluster-client.js';
import { Connection } from './room/connection.js';
import { Drafts } from './room/drafts.js';
import { ATTRIBUTES, clientOptionsOf, roomOf } from './room/settings.js';
import { View } from './room/view.js';
import { languageOf, wordsFor } from './room/words.js';

/** @import { AccessTokenCallback, MessageContent } from './actor-cluster-client.js' */
/** @import { MessageRenderer } from './actor-cluster-room.js' */
/** @import { Words } from './room/words.js' */

const RESTART_MS = 10000;

// During server-side rendering there is no DOM, and the import must still succeed.
const Base = globalThis.HTMLElement ?? class {};

export class ActorClusterRoom extends Base {
  static observedAttributes = ATTRIBUTES;

  #root = this.attachShadow({ mode: 'open' });
  #drafts = new Drafts();
  /** The language and the formatting for which the view was created. */
  #look = '';
  /** Null until the element has been in a document. @type {View | null} */
  #view = null;
  /** @type {Connection | null} */
  #connection = null;
  /** @type {MessageRenderer | null} */
  #renderMessage = null;
  /** @type {AccessTokenCallback | null} */
  #accessToken = null;
  /** The settings that are in effect, as one text; null while the element is not in a document. @type {string | null} */
  #settings = null;
  #restartTimer = 0;
  /** The attribute `user` of the last connection. The server may spell the name differently. */
  #namedUser = '';
  /** The conversation by its user's id, if `direct` is another name. By the next reconnect, that name may belong to another user. */
  #resolved = { named: '', room: '' };

  constructor() {
    super();
    // A property that was set before the element was defined hides the accessor.
    for (const name of /** @type {const} */ (['accessToken', 'renderMessage'])) {
      if (!Object.hasOwn(this, name)) continue;
      const value = this[name];
      Reflect.deleteProperty(this, name);
      Reflect.set(this, name, value);
    }
  }

  get accessToken() { return this.#accessToken; }

  set accessToken(callback) {
    this.#accessToken = callback ?? null;
    this.#applySoon();
  }

  get renderMessage() { return this.#renderMessage; }

  set renderMessage(render) {
    this.#renderMessage = render ?? null;
    if (!this.#view) return;
    this.#view.renderMessage = this.#renderMessage;
    this.#view.update();
  }

  get client() {
    this.#apply();
    return this.#connection?.client ?? null;
  }

  /**
   * @param {string} text
   * @param {MessageContent} [content]
   */
  async send(text, { type, data } = {}) {
    const conversation = this.#conversation();
    conversation.openNewest();
    return conversation.send({ text, type, data, reply: 0, files: [] });
  }

  /** @param {number} seq */
  showMessage(seq) {
    if (!Number.isSafeInteger(seq) || seq < 1) throw new TypeError(`seq is ${seq}; give a message's sequence number, from 1.`);
    const conversation = this.#conversation();
    this.#view?.closePanel();
    conversation.open(seq);
  }

  connectedCallback() {
    this.#applySoon();
    this.#view?.moved();
  }

  disconnectedCallback() { this.#applySoon(); }

  attributeChangedCallback() { this.#applySoon(); }

  #conversation() {
    this.#apply();
    if (!this.#connection) throw new ClusterClientError('NotInRoom', 'The element is not in a document, or names no room.');
    return this.#connection.conversation;
  }

  /** Frameworks move elements and set attributes one by one, so only the final state is applied. */
  #applySoon() { queueMicrotask(() => this.#apply()); }

  #apply() {
    // A new callback causes no reconnect, because React passes a new function on each render.
    const values = [...ATTRIBUTES.map(name => this.getAttribute(name)), this.#accessToken !== null];
    const settings = this.isConnected ? JSON.stringify(values) : null;
    if (settings === this.#settings) return;
    this.#settings = settings;
    this.#resolved = { named: '', room: '' };
    this.#restart();
  }

  #restart() {
    clearTimeout(this.#restartTimer);
    this.#view?.show(null);
    if (this.#connection) this.#drafts.keepRejected(this.#connection.conversation);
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
      this.#dispatch('error', { code: 'BadAttribute', message });
    }
  }

  /**
   * @param {Words} words
   * @param {boolean} hasMarkdown
   */
  #viewFor(words, hasMarkdown) {
    const look = `${words.locale} ${hasMarkdown}`;
    if (!this.#view || look !== this.#look) {
      this.#view = new View(this.#root, { words, hasMarkdown, drafts: this.#drafts, reconnect: () => this.#restart() });
      this.#view.renderMessage = this.#renderMessage;
      this.#look = look;
    }
    return this.#view;
  }

  /** @param {Words} words */
  #open(words) {
    const room = roomOf(this);
    if (room === null) return null;
    const options = clientOptionsOf(this, this.#accessToken && (signal => this.#accessToken?.(signal)));
    const client = new ClusterClient(options);
    const user = options.user ?? '';
    if (user !== this.#namedUser) this.#drafts.user = user; // Connecting may take long, and the last user's draft must not show.
    this.#namedUser = user;
    return new Connection(client, this.#resolved.named === room ? this.#resolved.room : room, words, {
      resolved: stored => {
        const wanted = this.#connection?.conversation.wanted;
        this.#resolved = { named: room, room: stored };
        this.#restart();
        if (wanted) this.showMessage(wanted);
      },
      items: items => this.#dispatch('items', { room, items: structuredClone(items) }),
      connection: change => {
        if (change.state === 'connected') this.#drafts.user = client.user ?? '';
        // The element shows users a short text. The cause is for the developer.
        if (change.state === 'ended') console.warn(`<actor-cluster-room>: ${change.code}: ${change.reason}`);
        const isUnreachable = change.state === 'ended' && change.code === 'Unreachable';
        if (isUnreachable) this.#restartTimer = setTimeout(() => this.#restart(), RESTART_MS * (0.5 + Math.random()));
        this.#dispatch('connection', change);
      },
      failed: failure => this.#dispatch('error', failure),
    });
  }

  /**
   * @param {string} name
   * @param {object} detail
   */
  #dispatch(name, detail) { this.dispatchEvent(new CustomEvent(`actor-cluster-${name}`, { detail, bubbles: true, composed: true })); }
}

if (globalThis.customElements && !customElements.get('actor-cluster-room')) customElements.define('actor-cluster-room', ActorClusterRoom);
