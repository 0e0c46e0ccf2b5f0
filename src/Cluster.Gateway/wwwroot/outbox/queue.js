// One user's unsent messages. A page's outboxes share one queue, and pages share it through the storage.
// Each message has a storage key of its own, so that two tabs never overwrite each other's.

import { ClusterClientError } from '../actor-cluster-client.js';
import { Shelf, newKey, prefixOf } from './shelf.js';

/** @import { Sequenced } from '../actor-cluster-client.js' */
/** @import { OutboxEntry, TextStorage } from '../actor-cluster-outbox.js' */
/**
 * @typedef {object} Delivery
 * @property {number} at Increases from each message to the next.
 * @property {string} page The page that sends it.
 * @property {boolean} [wasUnkeyed] It was sent without its key, so the server would not recognize a repeat.
 * @property {{isOpen: boolean}} [sender] The outbox of this page that sends it.
 * @property {AbortController} [attempt] Set while it is being sent.
 * @property {Promise<Sequenced>} [outcome]
 * @property {(outcome: Sequenced | Error) => void} [settle]
 */
/** @typedef {OutboxEntry & Delivery} Entry */

export const THIS_PAGE = newKey();
/** The key of an outbox's option for a queue from `Queue.hold`. It is not public. */
export const HELD = Symbol('held');

/** After this silence, another page takes a message over. If both then send it, its key still prevents a duplicate. */
const SILENCE_MS = 5000;
/** Files cannot be taken over, and a hidden tab's timers may run only once a minute. */
const SILENCE_WITH_FILES_MS = 90000;
const NO_STORAGE = {};

/** @type {WeakMap<object, Map<string, Queue>>} */
const queues = new WeakMap();

/** @param {TextStorage | null} storage */
function queuesIn(storage) {
  const found = queues.get(storage ?? NO_STORAGE) ?? /** @type {Map<string, Queue>} */ (new Map());
  queues.set(storage ?? NO_STORAGE, found);
  return found;
}

/**
 * @param {TextStorage | null} storage
 * @param {string} [user] Absent for all.
 */
export const queuesOf = (storage, user) =>
  [...queuesIn(storage).values()].filter(queue => queue.isHeld || (user ?? queue.user) === queue.user);

/** @param {OutboxEntry} entry */
export const needsUpload = entry => entry.fileNames.length > 0 && !entry.uploaded;

/** @param {OutboxEntry} entry */
export const hasLostFiles = entry => needsUpload(entry) && entry.draft.files.length === 0;

export class Queue {
  /** @type {Entry[]} */
  entries = [];
  /** @type {Set<() => void>} */
  watchers = new Set();
  /** The last item that this page has seen of each room. @type {Map<string, {seq: number, at?: number}>} */
  seen = new Map();
  /** Whether its owner will bring another client if one cannot connect. */
  isHeld = false;
  #messages;
  #pages;

  /**
   * @param {TextStorage | null} storage
   * @param {string} user
   * @param {string} scope
   */
  constructor(storage, user, scope) {
    this.user = user;
    this.#messages = new Shelf(storage, prefixOf('message', user, scope));
    this.#pages = new Shelf(storage, prefixOf('page', user, scope));
  }

  /** @param {ConstructorParameters<typeof Queue>} place */
  static shared(...place) {
    const [storage, user, scope] = place;
    const prefix = prefixOf('message', user, scope);
    const known = queuesIn(storage).get(prefix);
    if (known) return known;
    const queue = new Queue(...place);
    queuesIn(storage).set(prefix, queue);
    globalThis.addEventListener?.('storage', ({ key }) => (key ?? prefix).startsWith(prefix) && queue.load());
    globalThis.addEventListener?.('pagehide', () => queue.#pages.remove(THIS_PAGE));
    return queue;
  }

  /**
   * Returns an unstored queue for a user who is not yet known, which passes from client to client until it is released.
   * @param {TextStorage | null} storage The messages count as unsent ones of this storage.
   */
  static hold(storage) {
    const queue = Object.assign(new Queue(null, '', ''), { isHeld: true });
    const key = newKey();
    queuesIn(storage).set(key, queue);
    const release = () => {
      queue.isHeld = false;
      queuesIn(storage).delete(key);
      const error = new ClusterClientError('Unreachable', 'The element was removed or changed before it could connect.');
      for (const entry of queue.entries) if (!entry.rejection && !entry.sender?.isOpen) queue.reject(entry, error);
    };
    return { queue, release };
  }

  /** @param {string} key */
  find(key) { return this.entries.find(entry => entry.draft.key === key); }

  /** Takes over what other pages have written. */
  load() {
    const keys = this.#messages.keys();
    if (!keys) return;
    const stateOf = () => JSON.stringify(this.entries.map(({ draft, rejection }) => [draft.key, rejection]));
    const before = stateOf();
    for (const entry of this.entries) if (entry.isStored && !keys.includes(entry.draft.key)) this.#drop(entry);
    for (const key of keys) {
      const [stored, known] = [this.#messages.read(key), this.find(key)];
      if (stored?.draft?.key !== key || typeof stored.room !== 'string' || !Array.isArray(stored.fileNames)) continue;
      if (!known) this.entries.push({ ...stored, draft: { ...stored.draft, files: [] }, progress: null, isStored: true });
      else if (known.isStored && !known.attempt) this.#merge(known, stored);
    }
    this.entries.sort((one, other) => one.at - other.at || (one.draft.key < other.draft.key ? -1 : 1));
    if (stateOf() !== before) this.changed();
  }

  /** @param {Entry} entry It replaces one with the same key. */
  add(entry) {
    const at = Math.max(Date.now(), ...this.entries.map(other => other.at + 1));
    this.entries = [...this.entries.filter(other => other.draft.key !== entry.draft.key), entry];
    this.announce();
    this.update(entry, { at });
  }

  /**
   * @param {Entry} entry
   * @param {Partial<Entry>} fields
   */
  update(entry, fields) {
    const { room, draft, fileNames, rejection, at, page, uploaded, wasUnkeyed } = Object.assign(entry, fields);
    if (!this.entries.includes(entry)) return;
    const stored = { room, draft: { ...draft, files: undefined }, fileNames, rejection, at, page, uploaded, wasUnkeyed };
    entry.isStored = this.#messages.write(draft.key, stored);
    this.changed();
  }

  /**
   * @param {Entry} entry
   * @param {Error & {code?: string}} error
   */
  reject(entry, error) {
    entry.settle?.(error);
    this.update(entry, { rejection: { code: error.code ?? 'Failed', message: error.message }, progress: null });
    this.announce();
  }

  /** @param {Entry} entry */
  remove(entry) {
    this.#messages.remove(entry.draft.key);
    this.#drop(entry);
    this.announce();
    this.changed();
  }

  /** Tells other pages whether this one is still sending. */
  announce() {
    const isSending = this.entries.some(({ sender, attempt, rejection }) => (sender?.isOpen || attempt) && !rejection);
    if (isSending) this.#pages.write(THIS_PAGE, Date.now());
    else this.#pages.remove(THIS_PAGE);
  }

  /**
   * Makes an outbox the sender of a message, unless another outbox or page still is.
   * @param {Entry} entry
   * @param {{isOpen: boolean}} sender
   */
  claim(entry, sender) {
    if (entry.attempt) return false;
    if (entry.sender?.isOpen) return entry.sender === sender;
    const silence = Math.abs(Date.now() - this.#pages.read(entry.page));
    if (entry.page !== THIS_PAGE && silence < (needsUpload(entry) ? SILENCE_WITH_FILES_MS : SILENCE_MS)) return false;
    this.#pages.remove(entry.page);
    entry.sender = sender;
    this.announce();
    return true;
  }

  /** Watchers run later, so that none sees half a change. */
  changed() { for (const watcher of this.watchers) queueMicrotask(watcher); }

  /**
   * @param {Entry} known
   * @param {Entry} stored
   */
  #merge(known, { rejection, at, page, uploaded, wasUnkeyed, fileNames, draft: { seenSeq, seenAt } }) {
    Object.assign(known, { at, page, uploaded, wasUnkeyed, fileNames });
    Object.assign(known.draft, { seenSeq, seenAt });
    if (page !== THIS_PAGE) known.sender = undefined;
    if (rejection?.code === known.rejection?.code) return;
    known.rejection = rejection;
    if (rejection) known.settle?.(new ClusterClientError(rejection.code, rejection.message));
  }

  /** @param {Entry} entry */
  #drop(entry) {
    this.entries = this.entries.filter(other => other !== entry);
    entry.attempt?.abort();
    entry.settle?.(new ClusterClientError('Discarded', 'The message was discarded, or another page has sent it.'));
  }
}
