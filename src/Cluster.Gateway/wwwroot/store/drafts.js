// What the user has written and not sent, for each room and thread.

import { Signal } from './signal.js';

/** @import { Targeted } from '../actor-cluster-client.js' */
/** @import { Shelf } from '../outbox/shelf.js' */
/**
 * @typedef {object} Unsent
 * @property {string} text
 * @property {Targeted & {seq: number, answers?: number, user: string} | null} reply The thread, the answered message and its author.
 * @property {Targeted & {seq: number | string, text: string, original?: string} | null} edit The text box shows it in place of `text`.
 *   A waiting message has its key as `seq`.
 * @property {File[]} files
 * @property {number} [rootAt] In a thread: the time of its first message, whose number a rollback may give to another.
 * @property {string | null} rejected The key of the rejected message that the user is revising.
 * @property {string[]} [lostFiles] The names of files that were attached on another page. Files cannot be stored.
 */

export const FILES_MAX = 10;
const KEPT_MAX = 100;
/** A longer draft lasts only as long as its page, so that the storage has room for the outbox. */
const STORED_CHARACTERS_MAX = 20_000;

/** @type {Unsent} */
export const NOTHING = Object.freeze({ text: '', reply: null, edit: null, files: [], lostFiles: [], rejected: null });

/** @param {Unsent} unsent */
export const isEmpty = ({ text, reply, edit, files }) => text === '' && !reply && !edit && files.length === 0;

/**
 * @param {string} room
 * @param {number} thread Its first message; 0 for the room itself.
 */
export const draftKeyOf = (room, thread) => (thread ? `${room}\n${thread}` : room);

export class Drafts {
  /** @type {Map<string, {unsent: Unsent, isStored: boolean}>} */
  #kept = new Map();
  /** @type {Shelf | null} */
  #shelf = null;
  #user = '';
  #isObsolete;
  signal = new Signal();

  /** @param {(room: string) => boolean} isObsolete Whether the user has lost a room. Its drafts then make way for others. */
  constructor(isObsolete) { this.#isObsolete = isObsolete; }

  /** The user who owns the drafts; empty while that is not known. Another user does not get them. */
  get user() { return this.#user; }

  /**
   * What was typed before the user was known is added to their stored drafts.
   * @param {string} user
   * @param {Shelf | null} shelf Keeps the user's texts after the page is closed.
   */
  assign(user, shelf) {
    if (user === this.#user) return;
    const early = this.#user === '' ? [...this.#kept] : [];
    this.#user = user;
    this.#shelf = shelf;
    this.#kept.clear();
    for (const [key, { unsent }] of early) this.append(key, unsent);
    this.signal.raise();
  }

  /** @param {StorageEvent} event Most concern other keys, and each signal makes all shown rooms compute their rows. */
  follow(event) { if (this.#shelf?.isChangedBy(event)) this.signal.raise(); }

  /** Returns the first messages of a room's threads that have a draft. @param {string} room */
  threadsOf(room) { return this.keys.filter(key => key.startsWith(`${room}\n`)).map(key => Number(key.split('\n')[1])); }

  /** Those of all drafts that are not empty. */
  get keys() { return [...[...this.#kept].filter(([, { isStored }]) => !isStored).map(([key]) => key), ...this.#shelf?.keys() ?? []]; }

  /** Whether a draft or its files would be lost if the page closed. */
  get hasUnstored() { return [...this.#kept.values()].some(({ isStored, unsent }) => !isStored || unsent.files.length > 0); }

  /**
   * The storage takes precedence, because another tab may have changed the draft.
   * @param {string} key
   * @returns {Unsent}
   */
  get(key) {
    const { unsent = NOTHING, isStored = true } = this.#kept.get(key) ?? {};
    if (!this.#shelf || !isStored) return unsent;
    const { text = '', reply = null, edit = null, rootAt, rejected = null, fileNames = [] } = this.#shelf.read(key) ?? {};
    const lostFiles = /** @type {string[]} */ (fileNames).filter(name => !unsent.files.some(file => file.name === name));
    return { ...unsent, text, reply, edit, rootAt, rejected, lostFiles };
  }

  /**
   * @param {string} key
   * @param {Unsent} unsent
   */
  set(key, unsent) {
    const isStored = this.#store(key, unsent);
    this.#kept.delete(key);
    if (!isEmpty(unsent)) this.#kept.set(key, { unsent, isStored });
    for (const oldest of [...this.#kept.keys()].slice(0, -KEPT_MAX)) this.#kept.delete(oldest);
    this.signal.raise();
  }

  /**
   * @param {string} key
   * @param {Pick<Unsent, 'text' | 'files'>} addition
   */
  append(key, { text, files }) {
    const unsent = this.get(key);
    const texts = [unsent.text, text].filter(Boolean);
    this.set(key, { ...unsent, text: texts.join('\n'), files: [...unsent.files, ...files].slice(0, FILES_MAX) });
  }

  /**
   * Adds one draft to another, as when a rollback has lost its thread.
   * @param {string} from
   * @param {string} to
   */
  move(from, to) {
    const unsent = this.get(from);
    if (isEmpty(unsent)) return;
    this.append(to, { text: [unsent.text, unsent.edit?.text].filter(Boolean).join('\n'), files: unsent.files });
    this.set(from, NOTHING);
  }

  /**
   * @param {string} key
   * @param {Unsent} unsent
   */
  #store(key, unsent) {
    const { files, lostFiles = [], ...texts } = unsent;
    const others = this.#shelf?.keys()?.filter(other => other !== key) ?? [];
    const obsolete = others.length < KEPT_MAX ? undefined : others.find(other => this.#isObsolete(other.split('\n')[0]));
    if (obsolete && !isEmpty(unsent)) this.#shelf?.remove(obsolete);
    const fits = (others.length < KEPT_MAX || obsolete) && JSON.stringify(texts).length <= STORED_CHARACTERS_MAX;
    const fileNames = [...lostFiles, ...files.map(file => file.name)];
    if (!isEmpty(unsent) && fits && this.#shelf?.write(key, { ...texts, fileNames })) return true;
    this.#shelf?.remove(key);
    return false;
  }
}
