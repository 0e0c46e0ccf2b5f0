// One room as the chat page knows it: its entry in the list, its topic, and what is unread. Knows no page and no client.

import { addressOf } from './actor-cluster-client.js';
import { t } from './language.js';
import { nameOf } from './shell/names.js';

const COUNTED_MAX = 1000;

export class Room {
  constructor(key) {
    const { kind, name } = addressOf(key);
    Object.assign(this, { key, kind, name, title: '', topic: '', role: 'member', isAdmin: false, isInvited: false, at: 0 });
    Object.assign(this, { head: 0, since: 0, read: 0, unread: 0, mentions: 0, members: null, countedTo: 0, isFollowed: false, isCounted: false });
    /** The newest unread messages that were streamed, each with whether it mentions the user. */
    this.streamed = new Map();
  }

  /** The role whose actions are offered. */
  get permissions() { return this.isAdmin ? 'owner' : this.role; }

  get label() { return this.title || (this.kind === 'private' ? t('Private room') : this.kind === 'direct' ? nameOf(this.name) : this.name); }

  /** An entry of the list of one's own rooms. What is streamed is known better here, but for what was left out. */
  list({ title, role, invited, at, since = this.since, head, read, unread, mentions = 0 }) {
    Object.assign(this, { title: title ?? '', role: role ?? 'member', isInvited: invited === true, since, at: Math.max(this.at, at ?? 0) });
    if (this.isCounted) {
      if (read > this.read) Object.assign(this, { read, mentions: Math.min(this.mentions, mentions), unread: Math.min(this.unread, unread + Math.max(0, this.head - head)) }); // On another device.
      return;
    }
    Object.assign(this, { head: Math.max(this.head, head ?? 0), read: Math.max(this.read, read ?? 0), unread: unread ?? 0, mentions, isCounted: true });
    if (this.read >= this.head) this.unread = this.mentions = 0; // The server hears of it a little later.
  }

  /** An item of the stream. */
  take(item) {
    this.head = Math.max(this.head, item.seq);
    if (this.kind !== 'direct' || item.kind === 'message') this.at = Math.max(this.at, item.at); // A blocked user can still cause other items.
    this.#count(item);
    if (item.kind === 'did' && item.act === 'title') this.title = item.text;
    if (item.kind === 'did' && item.act === 'topic') this.topic = item.text;
  }

  /** Somebody else's message is new. */
  addUnread(seq, isMention) {
    this.unread++;
    if (isMention) this.mentions++;
    this.streamed.set(seq, isMention);
    if (this.streamed.size > COUNTED_MAX) this.streamed.delete(this.streamed.keys().next().value);
  }

  /** An unread message was edited or deleted. False if only the server knows how that changes the counts. */
  changeUnread({ kind, of }, isMention) {
    if (!this.streamed.has(of)) return kind === 'edited' ? !isMention && this.mentions === 0 : this.unread === 0;
    this.mentions = Math.max(0, this.mentions + isMention - this.streamed.get(of));
    if (kind === 'edited') this.streamed.set(of, isMention);
    else if (this.streamed.delete(of)) this.unread = Math.max(0, this.unread - 1);
    return true;
  }

  /** The user has read up to an item, and with that so many messages and mentions. */
  markRead(seq, messages, mentions) {
    if (seq <= this.read) return;
    this.read = seq;
    this.unread = seq >= this.head ? 0 : Math.max(0, this.unread - messages);
    this.mentions = Math.min(this.unread, Math.max(0, this.mentions - mentions));
  }

  /** The stream continues after this item, so the counts are asked for again. */
  skip(after) {
    this.head = after;
    this.isCounted = false;
    this.streamed.clear();
  }

  /** The server's database went back: the room ends with this item. */
  rewind(after) {
    for (const mark of ['head', 'read', 'countedTo']) this[mark] = Math.min(this[mark], after);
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
