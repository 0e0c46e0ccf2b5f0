// <actor-cluster-room room="lobby">: a complete chat room in one tag (docs/browser.md). Importing this module defines the element.

import { ClusterClient, ClusterClientError } from './actor-cluster-client.js';
import { Conversation } from './room/conversation.js';
import { ATTRIBUTES, clientOptionsOf, roomOf } from './room/settings.js';
import { View } from './room/view.js';

/** @import { AccessTokenCallback, MessageContent } from './actor-cluster-client.js' */
/** @import { MessageRenderer } from './actor-cluster-room.js' */

const RESTART_MS = 10000;

// During server-side rendering there is no DOM, and the import must still succeed.
const Base = globalThis.HTMLElement ?? class {};

export class ActorClusterRoom extends Base {
  static observedAttributes = ATTRIBUTES;

  #view = new View(this.attachShadow({ mode: 'open' }), () => this.#restart());
  /** @type {Conversation | null} */
  #conversation = null;
  /** @type {AccessTokenCallback | null} */
  #accessToken = null;
  /** The settings that are in effect, as one text; null while the element is not in a document. @type {string | null} */
  #settings = null;
  #restartTimer = 0;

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

  /** @returns {MessageRenderer | null} */
  get renderMessage() { return this.#view.renderMessage; }

  set renderMessage(render) {
    this.#view.renderMessage = render ?? null;
    this.#view.update();
  }

  get client() {
    this.#apply();
    return this.#conversation?.client ?? null;
  }

  /**
   * @param {string} text
   * @param {MessageContent} [content]
   */
  async send(text, { type, data } = {}) {
    this.#apply();
    if (!this.#conversation) throw new ClusterClientError('NotInRoom', 'The element is not in a document, or names no room.');
    return this.#conversation.send({ text, type, data, reply: 0, files: [] });
  }

  connectedCallback() {
    this.#applySoon();
    this.#view.inserted();
  }

  disconnectedCallback() { this.#applySoon(); }

  attributeChangedCallback() { this.#applySoon(); }

  /** Frameworks move elements and set attributes one by one; only the result counts. */
  #applySoon() { queueMicrotask(() => this.#apply()); }

  #apply() {
    // Another callback does not reconnect, because React passes a new function on each render.
    const values = [...ATTRIBUTES.map(name => this.getAttribute(name)), this.#accessToken !== null];
    const settings = this.isConnected ? JSON.stringify(values) : null;
    if (settings === this.#settings) return;
    this.#settings = settings;
    this.#restart();
  }

  #restart() {
    clearTimeout(this.#restartTimer);
    this.#conversation?.close();
    this.#conversation = null;
    try {
      if (this.isConnected) this.#conversation = this.#open();
      this.#view.show(this.#conversation);
    } catch (error) {
      this.#view.show(null);
      this.#fail({ code: 'BadAttribute', message: /** @type {Error} */ (error).message });
    }
  }

  #open() {
    const room = roomOf(this);
    if (room === null) return null;
    const options = clientOptionsOf(this, this.#accessToken && (signal => this.#accessToken?.(signal)));
    return new Conversation(new ClusterClient(options), room, {
      changed: () => this.#view.update(),
      items: items => {
        this.#view.announce(items);
        this.#dispatch('items', { room, items: structuredClone(items) });
      },
      connection: change => {
        // The element shows users a short text. The cause is for the developer.
        if (change.state === 'ended') console.warn(`<actor-cluster-room>: ${change.code}: ${change.reason}`);
        const isUnreachable = change.state === 'ended' && change.code === 'Unreachable';
        if (isUnreachable) this.#restartTimer = setTimeout(() => this.#restart(), RESTART_MS * (0.5 + Math.random()));
        this.#dispatch('connection', change);
      },
      failed: (failure, isShown) => (isShown ? this.#dispatch('error', failure) : this.#fail(failure)),
    });
  }

  /** @param {import('./room/conversation.js').Failure} failure */
  #fail(failure) {
    this.#view.notify(failure.message);
    this.#dispatch('error', failure);
  }

  /**
   * @param {string} name
   * @param {object} detail
   */
  #dispatch(name, detail) { this.dispatchEvent(new CustomEvent(`actor-cluster-${name}`, { detail, bubbles: true, composed: true })); }
}

if (globalThis.customElements && !customElements.get('actor-cluster-room')) customElements.define('actor-cluster-room', ActorClusterRoom);
