// What the store knows of one room apart from its timeline: its entry in the user's list, and where its stream stands.

import { addressOf } from '../actor-cluster-client.js';
import { hasAtSign } from '../text/mentions.js';
import { changed, isChange } from './changes.js';
import { OwnThreads } from './own-threads.js';
import { isUnread } from './read-position.js';
import { roleAfter } from './roles.js';
import { UnreadCounts } from './unread.js';

/** @import { Item, Message, NotifyLevel, OwnRoom, RoomInfo } from '../actor-cluster-client.js' */
/** @typedef {Pick<OwnRoom, 'room' | 'notify' | 'mutedUntil'>} Choice */

/** The server shortens a last message in the same way. */
const LAST_TEXT_MAX = 200;

/** @param {Choice} choice */
export const chosenLevelOf = ({ room, notify }) => notify ?? (addressOf(room).kind === 'room' ? 'mentions' : 'all');

/**
 * The level of notices that applies at a time. The server has the same rule.
 * @param {Choice} choice
 * @param {number} at
 */
export const levelOf = (choice, at) => (at < (choice.mutedUntil ?? 0) ? 'none' : chosenLevelOf(choice));

/**
 * How many rooms want the user's attention: invitations, and those with unread messages unless they are silent or muted.
 * @param {OwnRoom[]} entries
 */
export const attentionIn = entries =>
  entries.filter(entry => entry.invited || (entry.unread > 0 && levelOf(entry, Date.now()) !== 'none')).length;

/**
 * @param {Pick<OwnRoom, 'room' | 'title'>} entry
 * @param {import('./profiles.js').Profiles} profiles
 * @param {import('../text/words.js').Words} words
 */
export function labelOf({ room, title }, profiles, words) {
  const { kind, name } = addressOf(room);
  return title || (kind === 'private' ? words.t('Private room') : kind === 'direct' ? profiles.nameOf(name, words) : name);
}

export class Membership {
  isListed = false;
  isInvited = false;
  title = '';
  topic = '';
  type = '';
  /** @type {OwnRoom['role']} */
  role = '';
  /** An admin has an owner's permissions, whatever their role is. */
  isAdmin = false;
  /** The item with which the membership began. */
  since = 0;
  head = 0;
  at = 0;
  /** @type {NotifyLevel | undefined} */
  notify;
  /** @type {number | undefined} */
  mutedUntil;
  /** @type {Message | undefined} */
  last;
  /** @type {number | null} */
  members = null;
  counts = new UnreadCounts();
  /** Whether the server has said how far the user has read. */
  hasPosition = false;
  /** The number of the last query for the list that had begun when a command of this connection changed the entry. */
  changedIn = -1;
  /** The newest item of the stream whose text may mention somebody. */
  lastAtSign = 0;

  isStreamed = false;
  /** A subscription, or its end, awaits the server's reply. */
  isSwitching = false;
  /** A direct conversation that has no message yet. */
  isAbsent = false;
  /** Why the user cannot read the room. @type {import('./failures.js').Failure | null} */
  ending = null;
  isBanned = false;
  /** The last item of the stream. */
  cursor = 0;
  /** The stream's items up to this one are history. */
  liveFrom = 0;

  /** Nothing up to this item is unread. */
  #clearTo = 0;
  /** Only the list knows what the items up to this one have changed; 0 once it has said so. */
  #gapTo = 0;
  /** The items as of which the title, the role and the number of members are known. */
  #asOf = { title: 0, role: 0, members: 0 };
  /** The newest item of the stream that has ended another user's streamed message. */
  #lastStreamEnd = 0;
  #threads = new OwnThreads();

  /** @param {string} key */
  constructor(key) {
    this.key = key;
    this.kind = addressOf(key).kind;
  }

  get isMember() { return this.isListed && !this.isInvited; }

  /** False while the entry must be read again. */
  get isCurrent() { return this.counts.isExact && this.#gapTo === 0; }

  get position() { return Math.max(this.counts.read, this.since, this.#clearTo); }

  /** @returns {OwnRoom} */
  get entry() {
    const { key, title, type, role, since, head, at, notify, mutedUntil, last, counts: { read, unread, mentions } } = this;
    return {
      room: key, title, type, role, invited: this.isInvited, since, head, read, unread, at,
      ...(mentions > 0 && { mentions }), ...(notify && { notify }), ...(mutedUntil && { mutedUntil }), ...(last && { last }),
    };
  }

  /** @param {OwnRoom} entry It may be ahead of the stream or behind it. */
  list(entry) {
    const { title, type, role, since, head, at, last } = entry;
    if (!this.isStreamed) { // Without a stream, a rollback goes unnoticed.
      this.counts = new UnreadCounts();
      this.rewind(head);
    } else if (Math.max(head, this.cursor) < this.head) { // So does a rollback of items that the stream had not brought yet.
      this.rewind(Math.max(head, this.cursor));
      this.#gapTo = this.cursor;
    }
    if (since > this.since) this.ending = null;
    if (head >= this.head) this.last = last;
    if (head >= this.head || (head >= this.#gapTo && (this.last?.seq ?? 0) > this.#gapTo)) this.#gapTo = 0;
    if (head >= this.#asOf.title) this.#set('title', title, head);
    if (head >= this.#asOf.role) this.#set('role', role, head);
    this.type = type;
    this.since = since || this.since;
    this.head = Math.max(this.head, head);
    this.at = Math.max(this.at, at);
    this.isAbsent = false;
    this.hasPosition ||= since > 0;
    this.counts.learn(entry);
    if (entry.unread === 0) this.clear(head);
  }

  /** @param {number} seq Nothing up to this item is unread. */
  clear(seq) { this.#clearTo = Math.max(this.#clearTo, seq); }

  /** @param {Pick<RoomInfo, 'members' | 'head'>} info */
  count({ members, head }) {
    if (head >= this.#asOf.members) this.#set('members', members, head);
  }

  /**
   * @param {Item} item The next item of the stream.
   * @param {string} me
   * @param {(item: Item) => boolean} mentionsMe
   * @param {boolean} hasReplyNotices Whether the server counts a reply as a mention of those who take part in its thread.
   */
  take(item, me, mentionsMe, hasReplyNotices = false) {
    const { kind, seq, act, text } = item;
    this.cursor = seq;
    this.head = Math.max(this.head, seq);
    // A blocked user can still cause other items than messages.
    if (this.kind !== 'direct' || kind === 'message') this.at = Math.max(this.at, item.at);
    if (kind === 'message' && seq > (this.last?.seq ?? 0)) this.last = shortened(/** @type {Message} */ (item));
    else if (this.last && isChange(item) && item.of === this.last.seq) this.last = shortened(changed(this.last, item));
    if (act === 'title' && seq > this.#asOf.title) this.#set('title', text ?? '', seq);
    if (act === 'topic') this.topic = text ?? '';
    if (act === 'ban' && item.whom === me && seq > this.liveFrom) this.isBanned = true;
    const role = roleAfter(item, me, this.role);
    if (role !== this.role && seq > this.#asOf.role) this.#set('role', role, seq);
    if (this.members !== null && seq > this.#asOf.members) this.#set('members', membersAfter(item, this.members), seq);
    this.#countUnread(item, me, mentionsMe);
    if (!hasReplyNotices || kind !== 'message' || this.kind === 'direct') return;
    if (item.user === me) this.#threads.add(item);
    else if (item.reply && seq > this.position && this.#threads.mayHave(item.reply)) this.counts.doubt(seq);
  }

  /** Only the list knows the message before a deleted one. */
  doubtLast() { if (this.last?.deleted) this.#gapTo = this.cursor; }

  /** @param {number} after The stream begins or continues after this item. */
  skip(after) {
    if (after > this.head) this.#gapTo = after;
    this.cursor = after;
    this.head = Math.max(this.head, after);
    this.counts.doubt(after);
    this.#threads.skip(after);
  }

  /** @param {number} after The room ends with this item, even if it had later ones. */
  rewind(after) {
    this.head = after;
    this.at = 0;
    this.liveFrom = Math.min(this.liveFrom, after);
    this.lastAtSign = Math.min(this.lastAtSign, after);
    this.#lastStreamEnd = Math.min(this.#lastStreamEnd, after);
    this.#clearTo = Math.min(this.#clearTo, after);
    this.#asOf = { title: 0, role: 0, members: 0 };
    if (this.last && this.last.seq > after) this.last = undefined;
    this.counts.rewind(after);
  }

  /**
   * @param {'title' | 'role' | 'members'} field
   * @param {string | number} value
   * @param {number} asOf
   */
  #set(field, value, asOf) {
    Object.assign(this, { [field]: value });
    this.#asOf[field] = asOf;
  }

  /**
   * @param {Item} item
   * @param {string} me
   * @param {(item: Item) => boolean} mentionsMe
   */
  #countUnread(item, me, mentionsMe) {
    const { counts, position } = this;
    const { kind, seq, of, text } = item;
    const isOwn = item.user === me;
    if (isUnread(item, position, me)) counts.add(seq, mentionsMe(item));
    if (of && (kind === 'edited' || kind === 'deleted') && text !== null) counts.change({ kind, seq, of }, mentionsMe(item));
    if (item.stream && kind === 'edited' && !isOwn) this.#lastStreamEnd = seq;
    // A message before the read position is unread again if its stream has ended after it.
    const mayBeUnread = this.#lastStreamEnd > counts.read || (kind === 'deleted' && counts.unread > 0);
    if (of && of <= counts.read && mayBeUnread) counts.doubt(seq);
    const isNewText = (kind === 'message' || kind === 'edited') && (of ?? seq) > counts.read && !isOwn;
    if (!isNewText || !hasAtSign(text ?? '')) return;
    this.lastAtSign = seq;
    if (mentionsMe(item)) counts.doubt(seq); // The page knows only some members' names.
  }
}

/**
 * @param {Message} message
 * @returns {Message}
 */
function shortened(message) {
  const text = message.text.slice(0, LAST_TEXT_MAX).replace(/\p{Surrogate}$/u, '');
  return { ...message, text, files: message.files.slice(0, 1), reactions: {}, data: undefined };
}

/**
 * @param {Item} item
 * @param {number} members
 */
function membersAfter({ kind, act, members: counted }, members) {
  if (kind === 'digest' || act === 'remove' || act === 'ban') return counted || members;
  return members + Number(kind === 'joined') - Number(kind === 'left');
}
