// What the SDK's elements share: the store that their settings name, and a restart whenever those change.

import { defaultStorage } from '../outbox/shelf.js';
import { faceOf, storeBehind } from '../store/api/store.js';
import { borrowClient } from '../store/borrowed-client.js';
import { Store } from '../store/store.js';
import { textsSignal } from '../text/words.js';
import { COMMON_ATTRIBUTES, storeSettingsOf } from './settings.js';

/** @import { AccessTokenCallback, ClusterClient } from '../actor-cluster-client.js' */
/** @import { TextStorage } from '../actor-cluster-outbox.js' */
/** @import { ChatStore } from '../actor-cluster-store.js' */
/** @import { StoreListener } from '../store/store.js' */

/** The keys of an element's `Link`, and of its methods that begin and end drawing. None is public. */
export const LINK = Symbol('link');
export const START = Symbol('start');
export const STOP = Symbol('stop');

// During server-side rendering there is no DOM, and the import must still succeed.
const Base = globalThis.HTMLElement ?? class {};

export class ClientElement extends Base {
  /** @type {string[]} */
  static observedAttributes = [];

  /** @type {Link} */
  [LINK] = new Link(this);

  get accessToken() { return this[LINK].accessToken; }

  set accessToken(callback) {
    this[LINK].accessToken = callback ?? null;
    this[LINK].applySoon();
  }

  get storage() { return this[LINK].storage; }

  set storage(storage) {
    this[LINK].storage = storage ?? null;
    this[LINK].applySoon();
  }

  /** @returns {ChatStore | null} */
  get store() {
    this[LINK].apply();
    const store = this[LINK].given ?? this[LINK].store;
    return store && faceOf(store);
  }

  set store(face) {
    const store = face ? storeBehind(face) : null;
    if (store === undefined) throw new TypeError('store must be the result of openStore, or null.');
    this[LINK].given = store;
    this[LINK].applySoon();
  }

  get client() {
    this[LINK].apply();
    return this[LINK].client;
  }

  connectedCallback() { this[LINK].applySoon(); }

  disconnectedCallback() { this[LINK].applySoon(); }

  attributeChangedCallback() { this[LINK].applySoon(); }

  [START]() {}

  [STOP]() {}
}

/** It holds the store for its element. */
class Link {
  /** @type {AccessTokenCallback | null} */
  accessToken = null;
  /** @type {TextStorage | null} */
  storage = defaultStorage();
  /** The store that the application has set. @type {Store | null} */
  given = null;
  /** @type {Store | null} */
  store = null;
  #host;
  /** The settings that are in effect, and those of them that do not name a room. @type {{all: unknown[], common: unknown[]}} */
  #settings = { all: [], common: [] };
  /** @type {Store | null} */
  #former = null;
  /** @type {{client: ClusterClient, connection: object} | null} */
  #borrowed = null;
  #stopListening = () => {};
  #stopTexts = () => {};
  /** @type {import('../store/store.js').Holder} */
  #holder;
  #warn = (/** @type {Event} */ event) => (this.store ?? this.#former)?.needsPage && event.preventDefault();

  /** @param {ClientElement} host */
  constructor(host) {
    const link = this;
    this.#host = host;
    this.#holder = { token: null, get newestToken() { return link.accessToken; }, get isActive() { return host.isConnected; } };
  }

  /** A new one after each change of the settings or of the store's connection. */
  get client() {
    const { store } = this;
    if (!store) return this.#borrowed?.client ?? null;
    if (this.#borrowed?.connection !== store.connection) {
      this.#returnClient();
      const client = borrowClient(store, () => this.#borrowed?.client === client && this.#closedByClient());
      this.#borrowed = { client, connection: store.connection };
    }
    return this.#borrowed.client;
  }

  /**
   * A property that was set before the element was defined hides its accessor.
   * @param {string[]} more
   */
  upgrade(...more) {
    for (const name of ['accessToken', 'storage', 'store', ...more].filter(own => Object.hasOwn(this.#host, own))) {
      const value = Reflect.get(this.#host, name);
      Reflect.deleteProperty(this.#host, name);
      Reflect.set(this.#host, name, value);
    }
  }

  /** Frameworks move elements and set attributes one by one, so only the final state is applied. */
  applySoon() { queueMicrotask(() => this.apply()); }

  apply() {
    const host = this.#host;
    const valuesOf = (/** @type {string[]} */ names) => (host.isConnected
      // A new callback causes no reconnect, because React passes a new function on each render.
      ? [...names.map(name => host.getAttribute(name)), this.accessToken !== null, this.storage, this.given]
      : []);
    const all = valuesOf(/** @type {typeof ClientElement} */ (host.constructor).observedAttributes);
    const common = valuesOf(COMMON_ATTRIBUTES);
    if (isSame(all, this.#settings.all)) return;
    // With another callback, the next room may be another user's.
    const keepsStore = isSame(common, this.#settings.common) && (this.given !== null || this.#holder.token === this.accessToken);
    this.#settings = { all, common };
    this.#stopTexts();
    if (host.isConnected) {
      addEventListener('beforeunload', this.#warn);
      this.#stopTexts = textsSignal.listen(() => this.#redraw());
    } else removeEventListener('beforeunload', this.#warn);
    this.restart(keepsStore);
  }

  /** It also replaces a connection that has ended. */
  restart(keepsStore = true) {
    this.#host[STOP]();
    this.#returnClient();
    if (!keepsStore || this.store?.isClosed) this.release();
    if (!this.#host.isConnected) return;
    if (this.store?.connection.ending) this.store.reconnect();
    this.#host[START]();
    const { store } = this;
    // An application sets its client up on this event, which a connection that is already open does not raise.
    if (store?.connection.state === 'connected') {
      this.dispatch('connection', { state: 'connected', node: store.connection.client.node, resumed: false });
    }
  }

  /** @param {StoreListener} listener */
  open(listener) {
    const store = this.store ??= this.#acquire();
    /** @type {StoreListener} */
    const all = {
      ...listener,
      onConnection: change => {
        this.dispatch('connection', change);
        if (change.state === 'ended') this.dispatch('error', { code: change.code, message: change.reason });
      },
    };
    this.#stopListening();
    store.listeners.add(all);
    this.#stopListening = () => store.listeners.delete(all);
    return store;
  }

  release() {
    if (!this.store) return;
    this.#stopListening();
    this.store.release(this.#holder);
    this.#former = this.store;
    this.store = null;
  }

  /**
   * Returns false if a listener has cancelled the event.
   * @param {string} name
   * @param {object} detail
   */
  dispatch(name, detail, cancelable = false) {
    return this.#host.dispatchEvent(new CustomEvent(`actor-cluster-${name}`, { detail, bubbles: true, composed: true, cancelable }));
  }

  #acquire() {
    if (this.given) return this.given; // The application holds it.
    this.#holder.token = this.accessToken;
    const store = Store.open(storeSettingsOf(this.#host, this.storage), this.#holder, this.#former);
    if (store.connection.ending) store.reconnect();
    return store;
  }

  #redraw() {
    this.#host[STOP]();
    this.#host[START]();
  }

  #returnClient() {
    const client = this.#borrowed?.client;
    this.#borrowed = null;
    client?.close();
  }

  #closedByClient() {
    this.#host[STOP]();
    this.release();
  }
}

/**
 * @param {unknown[]} one
 * @param {unknown[]} other
 */
const isSame = (one, other) => one.length === other.length && one.every((value, index) => value === other[index]);
