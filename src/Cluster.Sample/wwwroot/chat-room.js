// One room as the chat page knows it: its entry in the list, its topic, and what is unread. Knows no page and no client.

import { addressOf } from './actor-cluster-client.js';
import { labelOf } from './room/inbox/own-rooms.js';
import { roleAfter } from './room/roles.js';
import { UnreadCounts } from './rooms/unread.js';
import { nameOf, words } from './shell/names.js';

export class Room {
  /** The item as of which the title is known, and that as of which the role is. */
  #titleAt = 0;
  #roleAt = 0;
  /** The newest item of the stream whose text may mention somebody. */
  lastAtSign = 0;
  /** The newest item of the stream that has ended another user's streamed message. */
  lastStreamEnd = 0;

  constructor(key) {
    const { kind, name } = addressOf(key);
    Object.assign(this, { key, kind, name, title: '', topic: '', role: 'member', isAdmin: false, isInvited: false, at: 0 });
    Object.assign(this, { type: '', head: 0, since: 0, members: null, countedTo: 0, isFollowed: false, counts: new UnreadCounts() });
  }

  get read() { return this.counts.read; }

  get unread() { return this.counts.unread; }

  get mentions() { return this.counts.mentions; }

  get isOutdated() { return !this.counts.isExact; }

  /** Its entry in the list, as far as this page knows it. */
  get entry() {
    const { key, title, type, role, since, head, read, unread, mentions, at, notify, mutedUntil } = this;
    return { room: key, title, type, role, since, head, read, unread, mentions, at, notify, mutedUntil };
  }

  /** The role whose actions are offered. */
  get permissions() { return this.isAdmin ? 'owner' : this.role; }

  get label() { return labelOf({ room: this.key, title: this.title }, nameOf, words); }

  /** Takes an entry of the list, which may be ahead of the stream or behind it. */
  list(entry) {
    const { title = '', type = '', role = 'member', invited, at = 0, since = this.since, head = 0, notify, mutedUntil } = entry;
    Object.assign(this, { type, notify, mutedUntil, isInvited: invited === true, since, at: Math.max(this.at, at) });
    if (!this.isFollowed) { // Without a stream, the page does not learn of a rollback.
      this.#titleAt = this.#roleAt = this.head = head;
      Object.assign(this, { at, counts: new UnreadCounts() });
    }
    if (head >= this.#titleAt) [this.title, this.#titleAt] = [title, head];
    if (head >= this.#roleAt) [this.role, this.#roleAt] = [role, head];
    this.counts.learn(entry);
  }

  /** An item of the stream. */
  take(item, me) {
    this.head = Math.max(this.head, item.seq);
    if (this.kind !== 'direct' || item.kind === 'message') this.at = Math.max(this.at, item.at); // A blocked user can still cause other items.
    this.#count(item);
    if (item.kind === 'did' && item.act === 'title' && item.seq > this.#titleAt) [this.title, this.#titleAt] = [item.text, item.seq];
    if (item.kind === 'did' && item.act === 'topic') this.topic = item.text;
    const role = roleAfter(item, me, this.role);
    if (role !== this.role && item.seq > this.#roleAt) [this.role, this.#roleAt] = [role, item.seq];
  }

  /** The stream continues after this item. */
  skip(after) {
    this.head = after;
    this.counts.doubt(after);
  }

  /** The server's database went back: the room ends with this item. */
  rewind(after) {
    for (const mark of ['head', 'countedTo', 'lastAtSign', 'lastStreamEnd']) this[mark] = Math.min(this[mark], after);
    this.#titleAt = this.#roleAt = this.at = 0;
    this.counts.rewind(after);
  }

  /** Members are known as of an item; the stream may have shown it already, or not yet. */
  counted(members, head) { Object.assign(this, { members, countedTo: head }); }

  #count(item) {
    if (this.members === null || item.seq <= this.countedTo) return;
    if (item.kind === 'digest' || (item.kind === 'did' && ['remove', 'ban'].includes(item.act))) this.members = item.members || this.members;
    else if (item.kind === 'joined') this.members++;
    else if (item.kind === 'left') this.members--;
    this.countedTo = item.seq;
  }
}
