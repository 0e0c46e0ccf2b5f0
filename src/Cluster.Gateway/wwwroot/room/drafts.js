// What the user has written and not sent, for each room and thread.

/** @import { Targeted } from '../actor-cluster-client.js' */
/**
 * @typedef {object} Unsent
 * @property {string} text
 * @property {Targeted & {seq: number, answers?: number, user: string} | null} reply The thread, the answered message and its author.
 * @property {Targeted & {seq: number, text: string} | null} edit While there is one, the text box shows it in place of `text`.
 * @property {File[]} files
 * @property {number} [rootAt] In a thread: the time of its first message, whose number a rollback may give to another.
 * @property {import('./outbox.js').Draft | null} rejected The rejected message that the user is revising.
 */
/**
 * @typedef {object} DraftStore Keeps texts after the page is closed. Files cannot be kept.
 * @property {(key: string) => string | null} read
 * @property {(key: string, value: string | null) => boolean} write Null removes it. Returns whether that succeeded.
 * @property {(changed: () => void) => void} watch Registers a callback for changes that other tabs write.
 */

export const FILES_MAX = 10;
const KEPT_MAX = 100;

/** @type {Unsent} */
export const NOTHING = Object.freeze({ text: '', reply: null, edit: null, files: [], rejected: null });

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
  /** @type {WeakSet<import('./outbox.js').Draft>} */
  #appended = new WeakSet();
  #store;
  #user = '';
  /** Makes the text boxes show the drafts as they are now. */
  changed = () => {};

  /** @param {DraftStore | null} store */
  constructor(store = null) {
    this.#store = store;
    store?.watch(() => this.changed());
  }

  /** The user who owns the drafts; empty while that is not known. Another user does not get them. */
  get user() { return this.#user; }

  set user(user) {
    const isAnother = this.#user !== '' && user !== this.#user;
    this.#user = user;
    if (!isAnother) return;
    this.#kept.clear();
    this.changed();
  }

  /** Whether a draft is not in the store, and would be lost if the page closed. */
  get hasUnstored() { return [...this.#kept.values()].some(({ isStored }) => !isStored); }

  /**
   * The store takes precedence, because another tab may have changed the draft.
   * @param {string} key
   * @returns {Unsent}
   */
  get(key) {
    const { unsent = NOTHING, isStored = true } = this.#kept.get(key) ?? {};
    return this.#store && isStored ? { ...unsent, ...parsed(this.#store.read(key)) } : unsent;
  }

  /**
   * @param {string} key
   * @param {Unsent} unsent
   */
  set(key, unsent) {
    const { text, reply, edit, rootAt } = unsent;
    const isStored = this.#store?.write(key, isEmpty(unsent) ? null : JSON.stringify({ text, reply, edit, rootAt })) ?? false;
    this.#kept.delete(key);
    if (!isEmpty(unsent)) this.#kept.set(key, { unsent, isStored });
    for (const oldest of [...this.#kept.keys()].slice(0, -KEPT_MAX)) this.#kept.delete(oldest);
  }

  /**
   * @param {string} key
   * @param {import('./outbox.js').Draft} draft
   */
  append(key, draft) {
    if (this.#appended.has(draft)) return;
    this.#appended.add(draft);
    const { text, files } = draft;
    const unsent = this.get(key);
    const texts = [unsent.text, text].filter(Boolean);
    this.set(key, { ...unsent, text: texts.join('\n'), files: [...unsent.files, ...files].slice(0, FILES_MAX) });
  }

  /**
   * Moves the draft of a thread that a rollback has lost to its room.
   * @param {string} room
   * @param {number} thread
   */
  detach(room, thread) {
    const key = draftKeyOf(room, thread);
    const { text, edit, files } = this.get(key);
    this.append(room, { text: [text, edit?.text].filter(Boolean).join('\n'), files, reply: 0 });
    this.set(key, NOTHING);
    this.changed();
  }

  /**
   * Adds the rejected messages of a conversation that will not be shown again. A draft cannot hold a type or data.
   * @param {import('./conversation.js').Conversation} conversation
   */
  keepRejected({ room, outbox }) {
    for (const { draft, rejection } of outbox.entries) {
      const isKept = [...this.#kept.values()].some(({ unsent }) => unsent.rejected === draft);
      if (rejection && !isKept && draft.type === undefined && draft.data === undefined) this.append(room, draft);
    }
  }
}

/**
 * @param {string | null} stored
 * @returns {Pick<Unsent, 'text' | 'reply' | 'edit' | 'rootAt'>}
 */
function parsed(stored) {
  try {
    const { text = '', reply = null, edit = null, rootAt } = JSON.parse(stored ?? '{}');
    return { text, reply, edit, rootAt };
  } catch {
    return { text: '', reply: null, edit: null };
  }
}
