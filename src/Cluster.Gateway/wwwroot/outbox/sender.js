// Adds entries to a user's queue, and sends them through a client when it is their turn.

import { ClusterClientError } from '../actor-cluster-client.js';
import { attempt } from './attempt.js';
import { changesMembership, firstInLine, isMessage, isQuiet } from './commands.js';
import { Queue, commandEntryOf, outcomeOf, queuesIn } from './queue.js';
import { newKey } from './shelf.js';

/** @import { ClusterClient } from '../actor-cluster-client.js' */
/** @import { OutboxDraft, TextStorage } from '../actor-cluster-outbox.js' */
/** @import { Entry, MessageEntry, Watcher } from './queue.js' */
/**
 * @typedef {object} SenderOptions
 * @property {TextStorage | null} storage
 * @property {string} scope
 * @property {(entry: Entry) => boolean} [accepts] The entries that it sends; all by default.
 */

const MESSAGES_MAX = 200;
const COMMANDS_MAX = 1000;
const READ_EVERY_MS = 2000;
/** While entries wait, it looks this often for a connection, and for pages that have gone. */
const LOOK_EVERY_MS = 300;

export class Sender {
  /** Until the user is known, the queue is not stored. */
  queue = new Queue(null, '', '');
  /** @type {ClusterClient | null} */
  #client = null;
  #options;
  #watcher;
  #timer = 0;
  #isRunDue = false;
  /** When each room's read position was sent, for as long as that delays the next. @type {Map<string, number>} */
  #readAt = new Map();

  /**
   * @param {SenderOptions} options
   * @param {Watcher} watcher
   */
  constructor(options, watcher) {
    this.#options = options;
    this.#watcher = {
      ...watcher,
      changed: () => {
        this.#runSoon();
        watcher.changed();
      },
    };
  }

  get isOpen() { return this.#client?.hasEnded === false; }

  /** @param {ClusterClient} client */
  start(client) {
    this.#client = client;
    this.queue.watchers.add(this.#watcher);
    if (this.queue.user === '') queuesIn(this.#options.storage).set(this.queue.page, this.queue);
  }

  /** The entries stay for the user's next sender. */
  stop() {
    this.#client = null;
    this.queue.watchers.delete(this.#watcher);
    this.queue.announce();
    queuesIn(this.#options.storage).delete(this.queue.page);
    clearTimeout(this.#timer);
    this.#timer = 0;
  }

  /**
   * What was added before the user was known becomes theirs. What was added for another user is rejected.
   * @param {string} user
   * @param {() => void} prepare It may add entries that must precede those.
   */
  assume(user, prepare = () => {}) {
    const { storage, scope } = this.#options;
    const former = this.queue;
    const queue = this.queue = Queue.shared(storage, user, scope);
    former.watchers.delete(this.#watcher);
    queuesIn(storage).delete(former.page);
    queue.watchers.add(this.#watcher);
    queue.load();
    prepare();
    if (former.user === '') for (const entry of former.entries.splice(0)) queue.add(entry);
    else if (former !== queue) this.#reject(former, new ClusterClientError('OtherUser', 'Another user has signed in.'));
    queue.changed();
  }

  /** The user's entries stay for their next sender. */
  forget() {
    const former = this.queue;
    for (const entry of former.entries) if (entry.sender === this) entry.sender = undefined;
    former.watchers.delete(this.#watcher);
    former.announce();
    this.queue = new Queue(null, '', '');
    if (this.#client) this.start(this.#client);
    this.#watcher.changed();
  }

  /** @param {Error} error Why the user will not become known. */
  giveUp(error) {
    if (this.queue.user === '') this.#reject(this.queue, error);
  }

  /**
   * Sending a rejected draft again replaces its entry.
   * @param {string} room
   * @param {OutboxDraft} draft
   * @param {string} [title]
   * @returns {MessageEntry}
   */
  say(room, { key = newKey(), files = [], ...fields }, title) {
    const { queue } = this;
    queue.load();
    const former = queue.entries.filter(isMessage).find(entry => entry.key === key);
    if (former && !former.rejection) return former;
    if (!former) this.#checkRoom(isMessage, MESSAGES_MAX);
    const { seenSeq, seenAt } = this.#client?.seenIn(room) ?? {};
    fields.seenSeq ||= seenSeq ?? queue.seen.get(room)?.seq;
    fields.seenAt ||= seenAt ?? queue.seen.get(room)?.at;
    if (fields.reply && seenSeq && seenAt) fields.asOf ??= { seq: seenSeq, at: seenAt };
    return this.#add({
      key, room, title, draft: { ...fields, data: copyOf(fields.data), key, files }, fileNames: files.map(file => file.name),
      rejection: null, progress: files.length > 0 ? 0 : null, isStored: false, at: 0, page: '', isRevised: former?.isRevised,
      ...(former?.uploaded && files.length === 0 && { uploaded: former.uploaded, fileNames: former.fileNames }),
    });
  }

  /**
   * @param {string} room
   * @param {import('./commands.js').Command} command
   * @param {string} [title]
   */
  command(room, command, title) {
    this.queue.load();
    if (command.kind !== 'read') this.#checkRoom(entry => !isMessage(entry) && !isQuiet(entry), COMMANDS_MAX);
    return this.#add({ ...commandEntryOf(room, { ...command, fields: { ...command.fields, data: copyOf(command.fields.data) } }), title });
  }

  /** Sends the read positions that wait for their interval. */
  flush() {
    this.#readAt.clear();
    this.#run();
  }

  /**
   * @template {Entry} Added
   * @param {Added} entry
   */
  #add(entry) {
    entry.sender = this;
    outcomeOf(entry);
    if (changesMembership(entry)) this.#readAt.delete(entry.room);
    this.queue.add(entry);
    return entry;
  }

  /**
   * @param {(entry: Entry) => boolean} counts
   * @param {number} max
   */
  #checkRoom(counts, max) {
    if (this.queue.entries.filter(counts).length < max) return;
    throw new ClusterClientError('TooManyWaiting', `${max} messages or changes have not been sent. Wait, or discard the rejected ones.`);
  }

  /**
   * @param {Queue} queue
   * @param {Error} error
   */
  #reject(queue, error) {
    for (const entry of queue.waiting) if (entry.sender === this) queue.reject(entry, error);
  }

  #runSoon() {
    if (this.#isRunDue) return;
    this.#isRunDue = true;
    queueMicrotask(() => {
      this.#isRunDue = false;
      this.#run();
    });
  }

  #run() {
    const { queue } = this;
    const client = this.#client;
    const { accepts = () => true } = this.#options;
    const waiting = queue.waiting.filter(accepts);
    if (!client || client.hasEnded || waiting.length === 0) return;
    this.#timer ||= setTimeout(() => {
      this.#timer = 0;
      this.queue.load();
      this.queue.announce();
      this.#run();
    }, LOOK_EVERY_MS);
    if (!client.node || client.user !== queue.user) return;
    for (const [room, at] of this.#readAt) if (performance.now() - at >= READ_EVERY_MS) this.#readAt.delete(room);
    for (const entry of firstInLine(waiting)) {
      const isRead = entry.command?.kind === 'read';
      if ((isRead && this.#readAt.has(entry.room)) || !queue.claim(entry, this)) continue;
      if (isRead) this.#readAt.set(entry.room, performance.now());
      attempt(client, queue, entry);
    }
  }
}

/** @param {OutboxDraft['data']} data The caller may change theirs while the entry waits. */
function copyOf(data) {
  try {
    return data === undefined ? undefined : JSON.parse(JSON.stringify(data));
  } catch (cause) {
    throw new ClusterClientError('BadCommand', `The data of the message cannot be sent: ${Object(cause).message}`);
  }
}
