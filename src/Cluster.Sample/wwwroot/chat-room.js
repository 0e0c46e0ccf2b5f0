// One room as the chat page knows it: its messages as they read now, and what is unread. Knows no page and no client.

import { addressOf } from './actor-cluster-client.js';
import { t } from './language.js';
import { nameOf } from './shell/names.js';

const ITEMS_MAX = 1000;
const CHANGES = ['edited', 'deleted', 'reacted'];

export class Room {
  constructor(key) {
    const { kind, name } = addressOf(key);
    Object.assign(this, { key, kind, name, title: '', role: 'member', isInvited: false, at: 0 });
    Object.assign(this, { head: 0, read: 0, unread: 0, mentions: 0, members: null, countedTo: 0, isFollowed: false, isCounted: false });
    /** Items in order, without changes, which are taken into their messages; null before they were asked for. */
    this.items = null;
    /** The earliest that was read, visible or not; 1: nothing is before it. */
    this.from = Infinity;
    this.changes = [];
    /** Said and not acknowledged yet: {text, files, reply, at, isSaid, seq}; isSaid: nothing is waited for but the cluster. */
    this.pending = [];
    /** user: until when he is shown as writing. */
    this.typing = new Map();
  }

  /** What the room is about, as far as it was read. */
  get topic() { return this.items?.findLast(item => item.act === 'topic' || item.kind === 'created')?.text ?? ''; }

  get label() { return this.title || (this.kind === 'private' ? t('Private room') : this.kind === 'direct' ? nameOf(this.name) : this.name); }

  /** Replies follow their message, so all are here if it is. */
  repliesTo(seq) { return this.items?.filter(item => item.reply === seq && !item.deleted).length ?? 0; }

  /** An entry of the list of one's own rooms. What is streamed is known better here, but for what was left out. */
  list({ title, role, invited, at, head, read, unread, mentions = 0 }) {
    Object.assign(this, { title: title ?? '', role: role ?? 'member', isInvited: invited === true, at: Math.max(this.at, at ?? 0) });
    if (this.isCounted) {
      if (read > this.read) Object.assign(this, { read, mentions: Math.min(this.mentions, mentions), unread: Math.min(this.unread, unread + Math.max(0, this.head - head)) }); // On another device.
      return;
    }
    Object.assign(this, { head: Math.max(this.head, head ?? 0), read: read ?? 0, unread: unread ?? 0, mentions, isCounted: true });
  }

  get isWhole() { return this.from <= 1; }

  /** A page of the history, read before what is there. */
  precede(items, begins) {
    const [first] = this.items;
    this.items.unshift(...items.filter(item => !CHANGES.includes(item.kind) && (!first || item.seq < first.seq)));
    this.from = begins > 0 || items.length === 0 ? 1 : items[0].from;
    for (const change of this.changes) this.#change(change); // It may have been read before they were made.
  }

  /** An item of the stream. Gives the item that is new or different now; null for none. */
  take(item) {
    this.head = Math.max(this.head, item.seq);
    if (this.kind !== 'direct' || item.kind === 'message') this.at = Math.max(this.at, item.at); // A blocked user can still cause other items.
    this.#count(item);
    if (CHANGES.includes(item.kind)) {
      this.changes = [...this.changes.slice(-99), item];
      return this.#change(item);
    }
    if (item.kind === 'did' && item.act === 'title') this.title = item.text;
    if (item.kind === 'message') this.typing.delete(item.user);
    this.pending = this.pending.filter(p => p.seq === 0 || p.seq > item.seq);
    if (this.items === null || this.items.some(known => known.seq === item.seq)) return null;
    this.items.push(item);
    if (this.items.length > ITEMS_MAX) {
      this.items.splice(0, ITEMS_MAX / 10);
      this.from = this.items[0].from;
    }
    return item;
  }

  /** What came before is left out of the stream: what is here would have a hole. */
  skip() {
    Object.assign(this, { items: null, from: Infinity, changes: [], isCounted: false });
    this.pending = this.pending.filter(p => p.seq === 0);
  }

  /** The server's database went back: the room ends with this item. */
  rewind(after) {
    for (const mark of ['head', 'read', 'countedTo']) this[mark] = Math.min(this[mark], after);
  }

  /** One's own message has come, perhaps before its acknowledgement: it is not shown twice. */
  acknowledge(text) {
    const first = this.pending.findIndex(p => p.isSaid && p.seq === 0 && p.text === text);
    if (first >= 0) this.pending.splice(first, 1);
  }

  find(seq) { return this.items?.find(item => item.seq === seq) ?? null; }

  /** Members are known as of an item; the stream may have shown it already, or not yet. */
  counted(members, head) { Object.assign(this, { members, countedTo: head }); }

  #count(item) {
    if (this.members === null || item.seq <= this.countedTo) return;
    if (item.kind === 'digest' || (item.kind === 'did' && ['remove', 'ban'].includes(item.act))) this.members = item.members || this.members;
    else if (item.kind === 'joined') this.members++;
    else if (item.kind === 'left') this.members--;
    this.countedTo = item.seq;
  }

  #change(item) {
    const message = this.find(item.of);
    if (message?.kind !== 'message') return null;
    if (item.kind === 'deleted') Object.assign(message, { text: '', deleted: true, reactions: {} });
    else if (item.kind === 'reacted') {
      const others = (message.reactions[item.text] ?? []).filter(user => user !== item.user);
      message.reactions = { ...message.reactions, [item.text]: item.off ? others : [...others, item.user] };
      if (message.reactions[item.text].length === 0) delete message.reactions[item.text];
    } else if (item.text !== null) Object.assign(message, { text: item.text, edited: true });
    return message;
  }
}
