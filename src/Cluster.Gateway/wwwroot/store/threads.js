// Who has replied to the messages of a timeline. A window that reaches the room's end has all replies to its own messages.
// For other threads it asks the server once, and the stream then keeps them current.

import { run } from './client-keys.js';

/** @import { Item } from '../actor-cluster-client.js' */
/** @import { Timeline } from './timeline.js' */
/**
 * @typedef {object} Thread
 * @property {string} user The author of its first message.
 * @property {Map<number, string>} replies The authors of the replies that are not deleted, by sequence number.
 * @property {number} firstOwn The user's own first reply; Infinity for none.
 * @property {boolean} isPartial Whether there may be more replies.
 * @property {boolean} [isRootHidden] The user has blocked the author of its first message.
 */
/** @typedef {{seq: number, user: string, partial?: true, writers: {user: string, first: number, seqs: number[]}[]}} ServersThread */

const BATCH = 50;
const KEPT_MAX = 1500;

export class Threads {
  /** Replies up to this item were there when the room was last read. */
  seenTo = Infinity;
  #conversation;
  /** Null for one whose first message is gone, or that the server could not describe. @type {Map<number, Thread | null>} */
  #fetched = new Map();
  /** The stream's items since the running query began; null while none runs. @type {Item[] | null} */
  #meanwhile = null;
  /** The last reply that the user has seen in each thread that they have opened. @type {Map<number, number>} */
  #seen = new Map();

  /** @param {import('./conversation.js').Conversation} conversation */
  constructor(conversation) { this.#conversation = conversation; }

  /** The stream has a gap. */
  clear() {
    this.#fetched.clear();
    this.#meanwhile = null;
  }

  /** @param {Item} item The next item of the stream. */
  take(item) {
    if (item.kind === 'erased') this.clear();
    if (item.kind === 'deleted') for (const thread of this.#fetched.values()) thread?.replies.delete(item.of ?? 0);
    if (item.reply && !this.#conversation.hides(item.user)) add(this.#fetched.get(item.reply), item, this.#conversation.me);
    if (this.#meanwhile && this.#meanwhile.push(item) > KEPT_MAX) this.#meanwhile = null;
  }

  /**
   * Returns the threads of a timeline's messages and replies, by their first messages. One that is still being read is missing, and one
   * that cannot be opened from the room is null.
   * @param {Timeline} timeline
   * @param {Item[]} items Its items, with the user's waiting commands.
   * @param {boolean} withEarlier Whether the threads that begin before the window are needed.
   */
  of(timeline, items, withEarlier) {
    /** @type {Map<number, Thread | null>} */
    const threads = new Map();
    const messages = items.filter(item => item.kind === 'message');
    for (const message of messages) {
      const { seq, user, reply = 0 } = message;
      threads.set(seq, { user, replies: new Map(), firstOwn: Infinity, isPartial: timeline.hasLater });
      if (reply >= timeline.from && (reply >= seq || !threads.has(reply))) threads.set(reply, reply < seq ? this.#ofHiddenRoot() : null);
      add(threads.get(reply), message, this.#conversation.me);
    }
    const earlier = withEarlier ? messages.flatMap(({ reply }) => (reply && reply < timeline.from ? reply : [])) : [];
    const wanted = new Set([...earlier, ...timeline.hasLater ? messages.map(({ seq }) => seq) : []]);
    for (const root of wanted) {
      const fetched = this.#fetched.get(root);
      if (fetched || (fetched === null && root < timeline.from)) threads.set(root, fetched);
    }
    this.#fetch([...wanted].filter(root => !this.#fetched.has(root)).slice(0, BATCH));
    return threads;
  }

  /**
   * @param {number} root
   * @param {Thread} thread
   */
  hasNews(root, { replies }) {
    const seen = Math.max(this.seenTo, this.#seen.get(root) ?? 0);
    const [last, user] = [...replies].sort(([one], [other]) => other - one)[0] ?? [];
    return last > seen && user !== this.#conversation.me;
  }

  /**
   * @param {number} root
   * @param {number} seq The user has seen that thread up to here.
   */
  see(root, seq) {
    if (seq <= (this.#seen.get(root) ?? 0)) return;
    keep(this.#seen, root, seq);
    this.#conversation.changed();
  }

  /** A timeline lacks the messages of blocked users. */
  #ofHiddenRoot() {
    const conversation = this.#conversation;
    const hidesSome = conversation.connection.list.blocked.some(user => conversation.hides(user));
    return hidesSome ? { user: '', replies: new Map(), firstOwn: Infinity, isPartial: true, isRootHidden: true } : null;
  }

  /** @param {number[]} seqs */
  async #fetch(seqs) {
    const conversation = this.#conversation;
    const { client, room, connection, me } = conversation;
    if (seqs.length === 0 || this.#meanwhile || !conversation.isChatRoom || conversation.state !== 'connected') return;
    /** @type {Item[]} */
    const meanwhile = this.#meanwhile = [];
    /** @type {{threads?: ServersThread[]}} */
    const { threads = [] } = await run(client, 'threads', room, { seqs }).catch(error => {
      connection.warn('The replies could not be counted.', error);
      return {};
    });
    if (this.#meanwhile === meanwhile) {
      this.#meanwhile = null;
      for (const seq of seqs) keep(this.#fetched, seq, null);
      for (const { seq, user, writers, partial } of threads) {
        const replies = new Map(writers.filter(writer => !conversation.hides(writer.user))
          .flatMap(writer => writer.seqs.map(reply => [reply, writer.user])));
        const firstOwn = writers.find(writer => writer.user === me)?.first ?? Infinity;
        this.#fetched.set(seq, { user, replies, firstOwn, isPartial: partial === true, isRootHidden: conversation.hides(user) });
      }
      for (const item of meanwhile) this.take(item);
    }
    conversation.changed();
  }
}

/**
 * @param {Thread | null | undefined} thread
 * @param {Item} reply
 * @param {string} me
 */
function add(thread, { seq, user, deleted }, me) {
  if (!thread) return;
  if (!deleted) thread.replies.set(seq, user);
  if (user === me) thread.firstOwn = Math.min(thread.firstOwn, seq);
}

/**
 * @template Value
 * @param {Map<number, Value>} map
 * @param {number} key
 * @param {Value} value
 */
function keep(map, key, value) {
  map.delete(key);
  map.set(key, value);
  if (map.size > KEPT_MAX) map.delete(map.keys().next().value ?? 0);
}
