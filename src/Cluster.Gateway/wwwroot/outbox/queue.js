// All that one user has done and the server has not confirmed. A page has one such queue, and pages share it through the storage.
// Each entry has a storage key of its own, so that two tabs never overwrite each other's.
// Web Locks would tell exactly whether a page still sends, but exist only in secure contexts. IndexedDB could hold
// files, but its writes may not finish before a page closes.

import { ClusterClientError } from '../actor-cluster-client.js';
import { followUpOf, isQuiet, opensRoom, isReadOf, replaces } from './commands.js';
import { Shelf, newKey, prefixOf } from './shelf.js';

/** @import { Sequenced } from '../actor-cluster-client.js' */
/** @import { OutboxEntry, TextStorage } from '../actor-cluster-outbox.js' */
/** @import { Command, Fields } from './commands.js' */
/**
 * @typedef {object} Delivery
 * @property {string} key
 * @property {number} at Increases from each entry to the next.
 * @property {string} page The page that sends it.
 * @property {string} [title] Of its room, which the user may have lost by the time of a rejection.
 * @property {boolean} [wasSent] A command may have reached the server.
 * @property {boolean} [wasUnkeyed] Set once a message may have reached the server: whether a repeat would not be recognized.
 * @property {string} [sentText] The text with which this page has first sent the message.
 * @property {boolean} [isRevised] The server may have the message with an earlier text.
 * @property {boolean} [isWithdrawn] The user has cancelled a message that the server may have.
 * @property {boolean} [followsJoin] The message is for the room that an earlier entry has joined or created.
 * @property {{isOpen: boolean}} [sender] The sender of this page that sends it.
 * @property {AbortController} [attempt] Set while it is being sent.
 * @property {Promise<Sequenced>} [outcome]
 * @property {(outcome: Sequenced | Error) => void} [settle]
 */
/** @typedef {OutboxEntry & Delivery & {command?: undefined}} MessageEntry */
/** @typedef {Pick<OutboxEntry, 'room' | 'rejection' | 'isStored'> & Delivery & {command: Command, draft?: undefined}} CommandEntry */
/** @typedef {MessageEntry | CommandEntry} Entry */
/**
 * @typedef {object} Watcher It is called in the middle of a change, so it must not change the queue.
 * @property {() => void} changed
 * @property {(entry: Entry, seq: number) => void} [confirmed]
 * @property {(entry: Entry, error: Error) => void} [rejected]
 */

/** After this silence, another page takes an entry over. If both then send it, it still takes effect once. */
const SILENCE_MS = 5000;
/** Files cannot be taken over, and a hidden tab's timers may run only once a minute. */
const SILENCE_WITH_FILES_MS = 90000;
const SENT_KEYS_MAX = 200;
const NO_STORAGE = {};

/** @type {WeakMap<object, Map<string, Queue>>} */
const queues = new WeakMap();

/** @param {TextStorage | null} storage */
export function queuesIn(storage) {
  const found = queues.get(storage ?? NO_STORAGE) ?? /** @type {Map<string, Queue>} */ (new Map());
  queues.set(storage ?? NO_STORAGE, found);
  return found;
}

/** @param {Entry} entry */
export const needsUpload = entry => !entry.command && entry.fileNames.length > 0 && !entry.uploaded;

/** @param {Entry} entry */
export const hasLostFiles = entry => needsUpload(entry) && entry.draft?.files.length === 0;

/** @param {Entry} entry The queue shows a rejection too, so nobody need wait for the promise. */
export function outcomeOf(entry) {
  entry.outcome ??= new Promise((resolve, reject) => {
    entry.settle = outcome => (outcome instanceof Error ? reject(outcome) : resolve(outcome));
  });
  entry.outcome.catch(() => {});
  return entry.outcome;
}

export class Queue {
  /** @type {Entry[]} */
  entries = [];
  /** @type {Set<Watcher>} */
  watchers = new Set();
  page = newKey();
  /** The last item that this page has seen of each room. @type {Map<string, {seq: number, at?: number}>} */
  seen = new Map();
  /** The sequence numbers of the messages that this page has sent last, by their keys. @type {Map<string, number>} */
  sentAs = new Map();
  #shelf;
  #pages;

  /**
   * @param {TextStorage | null} storage
   * @param {string} user Empty while the user is not known.
   * @param {string} scope
   */
  constructor(storage, user, scope) {
    this.user = user;
    this.#shelf = new Shelf(storage, prefixOf('message', user, scope));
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
    globalThis.addEventListener?.('storage', event => queue.#shelf.isChangedBy(event) && queue.load());
    globalThis.addEventListener?.('pagehide', () => queue.#pages.remove(queue.page));
    return queue;
  }

  get waiting() { return this.entries.filter(entry => !entry.rejection); }

  /** @param {string} room */
  ownReads(room) { return this.entries.filter(entry => entry.room === room && isReadOf(this.page, entry)); }

  /** @param {string} key */
  find(key) { return this.entries.find(entry => entry.key === key); }

  /** Takes over what other pages have written. */
  load() {
    const keys = this.#shelf.keys();
    if (!keys) return;
    const stateOf = () => JSON.stringify(this.entries.map(({ key, room, draft, rejection }) => [key, room, draft?.text, rejection]));
    const before = stateOf();
    for (const entry of this.entries) if (entry.isStored && !keys.includes(entry.key)) this.#drop(entry);
    for (const key of keys) {
      const [stored, known] = [entryOf(key, this.#shelf.read(key)), this.find(key)];
      if (stored && !known) this.entries.push(stored);
      else if (stored && known?.isStored) merge(known, stored, this.page);
    }
    this.entries.sort((one, other) => one.at - other.at || (one.key < other.key ? -1 : 1));
    if (stateOf() !== before) this.changed();
  }

  /** @param {Entry} entry The entries that it replaces get its outcome. */
  add(entry) {
    const at = Math.max(Date.now(), ...this.entries.map(other => other.at + 1));
    for (const older of this.entries.filter(other => replaces(entry, other, this.page))) {
      const { settle } = older;
      if (entry.command && older.command?.fields.data && !older.rejection) entry.command.fields.data ??= older.command.fields.data;
      if (settle) outcomeOf(entry).then(settle, settle);
      older.settle = undefined;
      if (older.key !== entry.key) this.#shelf.remove(older.key);
      this.#drop(older);
    }
    this.entries = [...this.entries, entry];
    this.announce();
    this.update(entry, { at, page: this.page });
  }

  /**
   * @param {Entry} entry
   * @param {Partial<Entry>} fields
   */
  update(entry, fields) {
    Object.assign(entry, fields);
    if (!this.entries.includes(entry)) return;
    const { key, room, title, rejection, at, page } = entry;
    const own = entry.command ? { command: entry.command, wasSent: entry.wasSent } : {
      draft: { ...entry.draft, files: undefined },
      fileNames: entry.fileNames, uploaded: entry.uploaded, wasUnkeyed: entry.wasUnkeyed, isRevised: entry.isRevised,
      isWithdrawn: entry.isWithdrawn, followsJoin: entry.followsJoin,
    };
    entry.isStored = this.#shelf.write(key, { room, title, rejection, at, page, ...own });
    if (!entry.isStored) this.#shelf.remove(key); // Another page would send the outdated version.
    this.changed();
  }

  /**
   * @param {Entry} entry
   * @param {Sequenced} result
   * @param {Fields['asOf']} asOf The last item that has arrived of its room.
   */
  confirm(entry, result, asOf) {
    const { seq } = result;
    entry.settle?.(result);
    this.load();
    for (const watcher of this.watchers) watcher.confirmed?.(entry, seq);
    if (!entry.command) this.#followUp(entry, seq, asOf);
    const isChosen = opensRoom(entry) && !isQuiet(entry);
    const following = isChosen ? this.waiting.filter(other => other.room === entry.room && !other.command) : [];
    for (const message of following) this.update(message, { followsJoin: true });
    this.remove(entry);
  }

  /**
   * @param {Entry} entry
   * @param {Error & {code?: string}} error
   */
  reject(entry, error) {
    entry.settle?.(error);
    for (const watcher of this.watchers) watcher.rejected?.(entry, error);
    if (isQuiet(entry)) this.remove(entry);
    else this.update(entry, { rejection: { code: error.code ?? 'Failed', message: error.message }, progress: null });
    this.announce();
  }

  /**
   * Only a repeat can tell whether a message has arrived, and where. So it is repeated without its content, and then deleted.
   * @param {Entry} entry
   */
  cancel(entry) {
    if (entry.command || entry.rejection || entry.wasUnkeyed !== false) {
      this.remove(entry);
      return;
    }
    const { key, seenSeq, seenAt } = entry.draft;
    entry.attempt?.abort();
    entry.settle?.(discarded());
    this.update(entry, { draft: { key, seenSeq, seenAt, text: '', files: [] }, fileNames: [], uploaded: undefined, isWithdrawn: true });
  }

  /** @param {Entry} entry */
  remove(entry) {
    this.#shelf.remove(entry.key);
    this.#drop(entry);
    this.announce();
    this.changed();
  }

  /** Tells other pages whether this one is still sending. */
  announce() {
    const isSending = this.waiting.some(({ sender, attempt }) => sender?.isOpen || attempt);
    if (isSending) this.#pages.write(this.page, Date.now());
    else this.#pages.remove(this.page);
  }

  /**
   * Gives an entry to a sender, unless another sender or page still has it.
   * @param {Entry} entry
   * @param {{isOpen: boolean}} sender
   */
  claim(entry, sender) {
    if (entry.attempt) return false;
    if (entry.sender?.isOpen) return entry.sender === sender;
    const silence = Math.abs(Date.now() - this.#pages.read(entry.page));
    if (entry.page !== this.page && silence < (needsUpload(entry) ? SILENCE_WITH_FILES_MS : SILENCE_MS)) return false;
    this.#pages.remove(entry.page);
    entry.sender = sender;
    this.announce();
    return true;
  }

  changed() { for (const watcher of this.watchers) watcher.changed(); }

  /**
   * Updates what depends on a message's sequence number.
   * @param {MessageEntry} message
   * @param {number} seq
   * @param {Fields['asOf']} asOf
   */
  #followUp(message, seq, asOf) {
    const { key, room, title, sender } = message;
    this.sentAs.set(key, seq);
    for (const oldest of [...this.sentAs.keys()].slice(0, -SENT_KEYS_MAX)) this.sentAs.delete(oldest);
    const change = followUpOf(message, { seq, asOf });
    if (change) this.add({ ...commandEntryOf(room, change), title, sender });
    // Hiding a conversation covers the user's own waiting messages, but nothing that the other user has written meanwhile.
    for (const entry of this.waiting.filter(other => other.room === room)) {
      const { command } = entry;
      if (command?.fields.upTo === seq - 1) this.update(entry, { command: { ...command, fields: { ...command.fields, upTo: seq } } });
    }
  }

  /** @param {Entry} entry */
  #drop(entry) {
    this.entries = this.entries.filter(other => other.key !== entry.key);
    entry.attempt?.abort();
    entry.settle?.(discarded());
  }
}

const discarded = () => new ClusterClientError('Discarded', 'The message was discarded, or another page has sent it.');

/**
 * @param {string} room
 * @param {Command} command
 * @returns {CommandEntry}
 */
export const commandEntryOf = (room, command) => ({ key: newKey(), room, command, rejection: null, isStored: false, at: 0, page: '' });

/**
 * @param {string} key
 * @param {any} stored
 * @returns {Entry | null} Null if it is damaged.
 */
function entryOf(key, stored) {
  if (typeof stored?.room !== 'string') return null;
  if (typeof stored.command?.kind === 'string' && stored.command.fields) return { ...stored, key, isStored: true };
  if (stored.draft?.key !== key || !Array.isArray(stored.fileNames)) return null;
  return { ...stored, key, draft: { ...stored.draft, files: [] }, progress: null, isStored: true };
}

/**
 * @param {Entry} known
 * @param {Entry} stored
 * @param {string} page This one.
 */
function merge(known, stored, page) {
  const { rejection } = stored;
  const isWithdrawn = stored.isWithdrawn && !known.isWithdrawn;
  const isChanged = rejection?.code !== known.rejection?.code;
  const own = known.command ? {} : { progress: known.progress, draft: { ...stored.draft, files: known.draft.files } };
  Object.assign(known, { wasSent: undefined, wasUnkeyed: undefined }, stored, own, { rejection: isChanged ? rejection : known.rejection });
  if (stored.page !== page) known.sender = undefined;
  if (isWithdrawn) known.attempt?.abort();
  if (!isChanged || !rejection) return;
  known.attempt?.abort();
  known.settle?.(new ClusterClientError(rejection.code, rejection.message));
}
