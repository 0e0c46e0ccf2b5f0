// An outbox that outlasts its page (docs/store.md). It sends one message at a time for each room, under a key by which the server
// recognizes a repeat. It has the messages of the same queue as a store.

import { ClusterClientError } from './actor-cluster-client.js';
import { isMessage, isQuiet } from './outbox/commands.js';
import { outcomeOf, queuesIn } from './outbox/queue.js';
import { Sender } from './outbox/sender.js';
import { FORGOTTEN, Shelf, defaultStorage, prefixOf } from './outbox/shelf.js';

/** @import { ClusterClient, Sequenced } from './actor-cluster-client.js' */
/** @import { OutboxDraft, OutboxOptions, TextStorage } from './actor-cluster-outbox.js' */

const SEEN_ROOMS_MAX = 10000;

export class Outbox {
  onChange = () => {};
  #client;
  #sender;

  /**
   * @param {ClusterClient} client
   * @param {OutboxOptions} [options]
   */
  constructor(client, { storage = defaultStorage(), scope = '', user } = {}) {
    const sender = new Sender({ storage, scope, accepts: isMessage }, { changed: () => queueMicrotask(() => this.onChange()) });
    this.#client = client;
    this.#sender = sender;
    sender.start(client);
    if (user) sender.assume(user);
    client.connect().then(() => sender.isOpen && sender.assume(client.user ?? ''), error => sender.giveUp(error));
  }

  /** Vue wraps only plain objects in its proxies, which private fields reject. */
  get [Symbol.toStringTag]() { return 'Outbox'; }

  get user() { return this.#sender.queue.user; }

  get entries() { return this.#sender.queue.entries.filter(isMessage).filter(entry => !entry.isWithdrawn); }

  /**
   * @param {string} room
   * @param {OutboxDraft} draft
   * @returns {Promise<Sequenced>}
   */
  async send(room, draft) {
    if (typeof room !== 'string' || room === '') throw new ClusterClientError('BadRoomName', 'Name the room of the message.');
    if (this.#client.hasEnded) await this.#client.ping(); // It throws the reason.
    if (!this.#sender.isOpen) throw new ClusterClientError('Disposed', 'The outbox was closed.');
    return outcomeOf(this.#sender.say(room, draft));
  }

  /**
   * @param {string} room
   * @param {number} seq
   * @param {number} [at]
   */
  see(room, seq, at) {
    const { seen } = this.#sender.queue;
    if (seen.size < SEEN_ROOMS_MAX || seen.has(room)) seen.set(room, { seq, at });
  }

  /** @param {string} key */
  discard(key) {
    const entry = this.#sender.queue.find(key);
    if (entry) this.#sender.queue.remove(entry);
  }

  /** @param {string} room */
  async settled(room) {
    const results = await Promise.allSettled(this.entries.filter(entry => entry.room === room && !entry.rejection).map(outcomeOf));
    return results.flatMap(result => (result.status === 'fulfilled' ? [result.value] : []));
  }

  close() { this.#sender.stop(); }
}

/**
 * A queue whose user is not known yet may be anybody's.
 * @param {TextStorage | null} storage
 * @param {string} [user] Absent for all.
 */
const queuesOf = (storage, user) => [...queuesIn(storage).values()].filter(queue => ['', user ?? queue.user].includes(queue.user));

/** @param {OutboxOptions} [options] */
export function countUnsent({ storage = defaultStorage(), user } = {}) {
  const shelf = new Shelf(storage, prefixOf('message', user));
  const unstored = queuesOf(storage, user).flatMap(queue => queue.entries).filter(entry => !entry.isStored);
  const stored = (shelf.keys() ?? []).map(key => shelf.read(key) ?? {});
  return [...unstored, ...stored].filter(entry => !isQuiet(entry)).length;
}

/** @param {OutboxOptions} [options] */
export function forgetUnsent({ storage = defaultStorage(), user } = {}) {
  for (const queue of queuesOf(storage, user)) for (const entry of queue.entries) queue.remove(entry);
  for (const kind of /** @type {const} */ (['message', 'draft', 'page', 'visits', 'unopened'])) {
    new Shelf(storage, prefixOf(kind, user)).clear();
  }
  globalThis.dispatchEvent?.(new Event(FORGOTTEN));
}
