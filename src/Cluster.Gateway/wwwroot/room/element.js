// What the SDK's elements share: their connection settings, and a restart whenever those change.

import { ClusterClient } from '../actor-cluster-client.js';
import { Outbox } from '../actor-cluster-outbox.js';
import { HELD, Queue } from '../outbox/queue.js';
import { Shelf, defaultStorage, prefixOf } from '../outbox/shelf.js';
import { Drafts } from './drafts.js';
import { needsPage } from './outbox.js';
import { clientOptionsOf } from './settings.js';
import { changesOf } from './waits.js';

/** @import { AccessTokenCallback, ConnectionChange } from '../actor-cluster-client.js' */
/** @import { TextStorage } from '../actor-cluster-outbox.js' */

const RESTART_MS = 10000;

/** The keys of an element's `Link`, and of the method that replaces its client. Neither is public. */
export const LINK = Symbol('link');
export const RESTART = Symbol('restart');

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

  connectedCallback() { this[LINK].applySoon(); }

  disconnectedCallback() { this[LINK].applySoon(); }

  attributeChangedCallback() { this[LINK].applySoon(); }

  [RESTART]() {}
}

/** The links of the elements that are in a document. @type {Set<Link>} */
const links = new Set();

class Link {
  /** @type {AccessTokenCallback | null} */
  accessToken = null;
  /** @type {TextStorage | null} */
  storage = defaultStorage();
  drafts = new Drafts();
  /** The settings that are in effect. @type {unknown[]} */
  settings = [];
  #host;
  #timer = 0;
  /** The settings that decide who the user is, and where their texts are stored. @type {unknown[]} */
  #identity = [];
  /** The newest client, and earlier ones that are still sending. @type {{client: ClusterClient, outbox: Outbox}[]} */
  #opened = [];
  /** Has the messages that were written before the user was known. @type {ReturnType<typeof Queue.hold> | null} */
  #held = null;
  #connected = () => {};
  #warn = (/** @type {Event} */ event) => {
    const isSending = this.#opened.some(({ client, outbox }) => needsPage(outbox) || changesOf(client).length > 0);
    if (this.drafts.hasUnstored || isSending) event.preventDefault();
  };

  /** @param {ClientElement} host */
  constructor(host) { this.#host = host; }

  /**
   * A property that was set before the element was defined hides its accessor.
   * @param {string[]} more
   */
  upgrade(...more) {
    for (const name of ['accessToken', 'storage', ...more].filter(own => Object.hasOwn(this.#host, own))) {
      const value = Reflect.get(this.#host, name);
      Reflect.deleteProperty(this.#host, name);
      Reflect.set(this.#host, name, value);
    }
  }

  /** Frameworks move elements and set attributes one by one, so only the final state is applied. */
  applySoon() { queueMicrotask(() => this.apply()); }

  apply() {
    const host = this.#host;
    const values = /** @type {typeof ClientElement} */ (host.constructor).observedAttributes.map(name => host.getAttribute(name));
    // A new callback causes no reconnect, because React passes a new function on each render.
    const settings = host.isConnected ? [...values, this.accessToken !== null, this.storage] : [];
    if (isSame(settings, this.settings)) return;
    this.settings = settings;
    if (host.isConnected) {
      links.add(this);
      addEventListener('beforeunload', this.#warn);
    } else {
      links.delete(this);
      this.#release();
      removeEventListener('beforeunload', this.#warn);
    }
    this.restart();
  }

  restart() {
    clearTimeout(this.#timer);
    this.#host[RESTART]();
  }

  /** Returns a new client, which is connecting, and its outbox. */
  open() {
    const { storage, drafts } = this;
    const options = clientOptionsOf(this.#host, this.accessToken && (signal => this.accessToken?.(signal)));
    const scope = [...options.hosts.toSorted(), options.path ?? '/ws'].join(' ');
    const identity = [scope, storage, options.user, this.#host.getAttribute('token-url')];
    // The page's own node may be down, so a new client continues where this element or a like one has failed over to.
    const alike = [this, ...links].filter(link => isSame(identity, link.#identity) && link.accessToken === this.accessToken);
    const predecessor = alike.map(link => link.#opened.at(-1)?.client).find(Boolean);
    // Connecting may take long, and the last user's texts must not show meanwhile.
    if (!isSame(identity, this.#identity)) {
      drafts.forget();
      this.#release();
    }
    this.#identity = identity;
    this.#held ??= Queue.hold(storage);
    const assign = (/** @type {string} */ user) => drafts.assign(user, new Shelf(storage, prefixOf('draft', user, scope)));
    const known = alike.find(link => link.#host.isConnected && link.drafts.user && !link.#opened.at(-1)?.client.hasEnded);
    if (known && drafts.user === '') assign(known.drafts.user);
    // For a user who has been connected, a change of rooms is only a reconnect, which never gives up.
    const client = new ClusterClient({ ...options, predecessor, ...(drafts.user && { connectRoundsMax: Infinity }) });
    const outboxOptions = { storage, scope, user: drafts.user, [HELD]: this.#held.queue };
    const outbox = new Outbox(client, outboxOptions);
    this.#connected = () => assign(client.user ?? '');
    this.#opened = [...this.#opened.filter(earlier => !earlier.client.hasEnded), { client, outbox }];
    return { client, outbox };
  }

  #release() {
    this.#held?.release();
    this.#held = null;
  }

  /** @param {ConnectionChange} change A change of the newest client. */
  report(change) {
    if (change.state === 'connected') this.#connected();
    if (change.state === 'ended') {
      // The element shows users a short text. The cause is for the developer.
      console.warn(`<${this.#host.localName}>: ${change.code}: ${change.reason}`);
      if (change.code === 'Unreachable') this.#timer = setTimeout(() => this.restart(), RESTART_MS * (0.5 + Math.random()));
    }
    this.dispatch('connection', change);
  }

  /**
   * Returns false if a listener has cancelled the event.
   * @param {string} name
   * @param {object} detail
   */
  dispatch(name, detail, cancelable = false) {
    return this.#host.dispatchEvent(new CustomEvent(`actor-cluster-${name}`, { detail, bubbles: true, composed: true, cancelable }));
  }
}

/**
 * @param {unknown[]} one
 * @param {unknown[]} other
 */
const isSame = (one, other) => one.length === other.length && one.every((value, index) => value === other[index]);
