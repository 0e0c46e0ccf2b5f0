// The numbers of unread messages and mentions in one room: the server's counts as of an item, and what the stream has brought since.

/** A list that lags behind the stream by more messages is read again. */
const STREAMED_MAX = 20;

export class UnreadCounts {
  read = 0;
  unread = 0;
  mentions = 0;
  /** False while only the server can tell the counts. */
  isExact = false;
  /** The server's counts include the items up to this one. */
  #countedTo = 0;
  /** Counts as of an earlier item than this cannot be brought up to date. */
  #needsFrom = 0;
  /** Whether each of the newest streamed messages mentions the user, by sequence number. @type {Map<number, boolean>} */
  #streamed = new Map();

  /**
   * Takes the server's counts, which may be ahead of the stream or behind it.
   * @param {{head?: number, read?: number, unread?: number, mentions?: number}} entry
   */
  learn({ head = 0, read = 0, unread = 0, mentions = 0 }) {
    const isAllRead = this.read >= head;
    const isCurrent = head >= this.#needsFrom && (read >= this.read || isAllRead);
    const isOwnBetter = !isCurrent && this.isExact && read <= this.read;
    this.isExact = isCurrent; // Blocks, new names and retention change the counts without an item.
    if (isOwnBetter) return;
    this.read = Math.max(this.read, read);
    const later = [...this.#streamed].filter(([seq]) => seq > Math.max(head, this.read));
    this.unread = (isAllRead ? 0 : unread) + later.length;
    this.mentions = (isAllRead ? 0 : mentions) + later.filter(([, isMention]) => isMention).length;
    this.#countedTo = head;
  }

  /**
   * The stream has brought an unread message of another user.
   * @param {number} seq
   * @param {boolean} isMention
   */
  add(seq, isMention) {
    if (seq <= this.#countedTo) {
      this.#needsFrom = Math.max(this.#needsFrom, seq);
      return;
    }
    this.unread++;
    this.mentions += Number(isMention);
    this.#streamed.set(seq, isMention);
    if (this.#streamed.size <= STREAMED_MAX) return;
    const [oldest] = this.#streamed.keys();
    this.#streamed.delete(oldest);
    this.#needsFrom = Math.max(this.#needsFrom, oldest);
  }

  /**
   * The stream has brought an edit or a deletion.
   * @param {{kind: string, seq: number, of: number}} change
   * @param {boolean} isMention Whether the new text mentions the user.
   */
  change({ kind, seq, of }, isMention) {
    if (of <= this.read) return;
    this.#needsFrom = Math.max(this.#needsFrom, seq);
    const wasMention = this.#streamed.get(of);
    if (kind === 'edited' && wasMention !== undefined) this.#streamed.set(of, isMention);
    else this.#streamed.delete(of);
    if (seq <= this.#countedTo) return;
    if (of > this.#countedTo && wasMention !== undefined) {
      this.mentions = Math.max(0, this.mentions + Number(isMention) - Number(wasMention));
      if (kind === 'deleted') this.unread = Math.max(0, this.unread - 1);
    } else if (kind === 'edited' ? isMention || this.mentions > 0 : this.unread > 0) {
      this.isExact = false;
    }
  }

  /**
   * The user has read up to an item on this device.
   * @param {number} seq
   * @param {{head: number, messages: number, mentions: number, mayMention?: boolean}} seen The room's newest item, and what was unread
   * until now. Only the server knows for certain whom a message mentions.
   */
  markRead(seq, { head, messages, mentions, mayMention }) {
    if (seq <= this.read) return;
    this.read = seq;
    this.unread = seq >= Math.max(head, this.#countedTo) ? 0 : Math.max(0, this.unread - messages);
    if (mayMention && this.unread > 0 && this.mentions > 0) this.isExact = false;
    this.mentions = Math.min(this.unread, Math.max(0, this.mentions - mentions));
  }

  /** @param {number} seq Only the server can count up to this item, for example because the stream has left some out. */
  doubt(seq) {
    this.#needsFrom = Math.max(this.#needsFrom, seq);
    if (seq > this.#countedTo) this.isExact = false;
  }

  /** @param {number} after The server's database has lost the items after this one. */
  rewind(after) {
    this.read = Math.min(this.read, after);
    this.#countedTo = this.#needsFrom = after;
    this.#streamed.clear();
    this.isExact = false;
  }
}
