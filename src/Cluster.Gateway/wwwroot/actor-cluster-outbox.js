// An outbox that outlasts its page (docs/inbox.md). It sends one message at a time for each room, under a key by which the server
// recognizes a repeat.

import { ClusterClientError } from './actor-cluster-client.js';
import { attempt } from './outbox/attempt.js';
import { HELD, Queue, THIS_PAGE, queuesOf } from './outbox/queue.js';
import { FORGOTTEN, Shelf, defaultStorage, newKey, prefixOf } from './outbox/shelf.js';

/** @import { ClusterClient, Sequenced } from './actor-cluster-client.js' */
/** @import { OutboxDraft, OutboxOptions } from './actor-cluster-outbox.js' */
/** @import { Entry } from './outbox/queue.js' */

const ENTRIES_MAX = 200;
const SEEN_ROOMS_MAX = 10000;
/** While messages wait, it looks this often for a connection, and for pages that have gone. */
const LOOK_EVERY_MS = 300;

export class Outbox {
  onChange = () => {};
  #client;
  /** Until the user is known, the queue is not stored. */
  #queue;
  #sender = { isOpen: true };
  #timer = 0;
  #watcher = () => {
    this.#run();
    this.onChange();
  };

  /**
   * @param {ClusterClient} client
   * @param {OutboxOptions & {[HELD]?: Queue}} [options]
   */
  constructor(client, { storage = defaultStorage(), scope = '', user, [HELD]: early = new Queue(null, '', '') } = {}) {
    this.#client = client;
    this.#queue = early;
    this.#use(user ? Queue.shared(storage, user, scope) : this.#queue);
    client.connect().then(() => this.#sender.isOpen && this.#use(Queue.shared(storage, client.user ?? '', scope)), error => {
      if (this.user !== '' || (early.isHeld && ['Unreachable', 'Disposed'].includes(error.code))) return;
      for (const entry of early.entries) if (!entry.rejection) early.reject(entry, error);
    });
  }

  get user() { return this.#queue.user; }

  get entries() { return this.#queue.entries; }

  /**
   * @param {string} room
   * @param {OutboxDraft} draft
   * @returns {Promise<Sequenced>}
   */
  async send(room, { key = newKey(), files = [], ...fields }) {
    if (typeof room !== 'string' || room === '') throw new ClusterClientError('BadRoomName', 'Name the room of the message.');
    if (this.#client.hasEnded) await this.#client.ping(); // It throws the reason.
    if (!this.#sender.isOpen) throw new ClusterClientError('Disposed', 'The outbox was closed.');
    const queue = this.#queue;
    queue.load();
    const former = queue.find(key);
    if (former && !former.rejection) return outcomeOf(former);
    if (!former && queue.entries.length >= ENTRIES_MAX) {
      throw new ClusterClientError('TooManyWaiting', `${ENTRIES_MAX} messages have not been sent. Wait, or discard the rejected ones.`);
    }
    const { seenSeq, seenAt } = this.#client.seenIn(room);
    fields.seenSeq ||= seenSeq ?? queue.seen.get(room)?.seq;
    fields.seenAt ||= seenAt ?? queue.seen.get(room)?.at;
    if (fields.reply && seenSeq && seenAt) fields.asOf ??= { seq: seenSeq, at: seenAt };
    /** @type {Entry} */
    const entry = {
      room, draft: { ...fields, data: copyOf(fields.data), key, files }, fileNames: files.map(file => file.name), rejection: null,
      progress: files.length > 0 ? 0 : null, isStored: false, at: 0, page: THIS_PAGE, sender: this.#sender,
      ...(former?.uploaded && files.length === 0 && { uploaded: former.uploaded, fileNames: former.fileNames }),
    };
    const outcome = outcomeOf(entry);
    queue.add(entry);
    this.#run();
    return outcome;
  }

  /**
   * @param {string} room
   * @param {number} seq
   * @param {number} [at]
   */
  see(room, seq, at) {
    const { seen } = this.#queue;
    if (seen.size < SEEN_ROOMS_MAX || seen.has(room)) seen.set(room, { seq, at });
  }

  /** @param {string} key */
  discard(key) {
    const entry = this.#queue.find(key);
    if (entry) this.#queue.remove(entry);
  }

  /** @param {string} room */
  async settled(room) {
    const results = await Promise.allSettled(this.entries.filter(entry => entry.room === room && !entry.rejection).map(outcomeOf));
    return results.flatMap(result => (result.status === 'fulfilled' ? [result.value] : []));
  }

  close() {
    this.#sender.isOpen = false;
    this.#queue.watchers.delete(this.#watcher);
    this.#queue.announce();
    clearTimeout(this.#timer);
  }

  /** @param {Queue} queue */
  #use(queue) {
    const former = this.#queue;
    const early = former === queue ? [] : former.entries.filter(entry => former.user === '' || entry.sender === this.#sender);
    if (former !== queue && former.user === '') former.entries = [];
    former.watchers.delete(this.#watcher);
    this.#queue = queue;
    queue.watchers.add(this.#watcher);
    queue.load();
    for (const entry of early) {
      if (former.user === '') queue.add(Object.assign(entry, { sender: this.#sender }));
      else former.reject(entry, new ClusterClientError('OtherUser', 'Another user has signed in.'));
    }
    queue.changed();
  }

  #run() {
    const [client, queue] = [this.#client, this.#queue];
    if (client.hasEnded) this.#sender.isOpen = false;
    const waiting = queue.entries.filter(entry => !entry.rejection);
    if (!this.#sender.isOpen || waiting.length === 0) return;
    this.#timer ||= setTimeout(() => {
      this.#timer = 0;
      this.#queue.load();
      this.#queue.announce();
      this.#run();
    }, LOOK_EVERY_MS);
    if (!client.node || client.user !== queue.user) return;
    const firstOfEachRoom = new Map(waiting.reverse().map(entry => [entry.room, entry]));
    for (const entry of firstOfEachRoom.values()) if (queue.claim(entry, this.#sender)) attempt(client, queue, entry);
  }
}

/** @param {Entry} entry */
const outcomeOf = entry => entry.outcome ??= new Promise((resolve, reject) => {
  entry.settle = outcome => (outcome instanceof Error ? reject(outcome) : resolve(outcome));
});

/** @param {OutboxDraft['data']} data The caller may change theirs while the message waits. */
function copyOf(data) {
  try {
    return data === undefined ? undefined : JSON.parse(JSON.stringify(data));
  } catch (cause) {
    throw new ClusterClientError('BadCommand', `The data of the message cannot be sent: ${Object(cause).message}`);
  }
}

/** @param {OutboxOptions} [options] */
export function countUnsent({ storage = defaultStorage(), user } = {}) {
  const unstored = queuesOf(storage, user).flatMap(queue => queue.entries).filter(entry => !entry.isStored);
  return unstored.length + (new Shelf(storage, prefixOf('message', user)).keys()?.length ?? 0);
}

/** @param {OutboxOptions} [options] */
export function forgetUnsent({ storage = defaultStorage(), user } = {}) {
  for (const queue of queuesOf(storage, user)) for (const entry of queue.entries) queue.remove(entry);
  for (const kind of /** @type {const} */ (['message', 'draft', 'page'])) new Shelf(storage, prefixOf(kind, user)).clear();
  globalThis.dispatchEvent?.(new Event(FORGOTTEN));
}
