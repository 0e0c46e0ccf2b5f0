// Which of a timeline's items the room shows, and which of them share a line. All functions are pure.

/** @import { Item } from '../actor-cluster-client.js' */
/** @import { Thread } from './threads.js' */
/**
 * @typedef {object} Arranged
 * @property {Item} item The last of the line's items.
 * @property {'whole' | 'replies' | 'comings' | 'deleted'} form In full; replies in short; joins and leaves; or deleted messages.
 * @property {Item[]} items
 */
/**
 * @typedef {object} Rules
 * @property {Map<number, Thread | null> | null} threads Null to show all replies in the room.
 * @property {string} me
 * @property {(item: Item) => boolean} mentionsMe
 * @property {boolean} collapsesComings
 * @property {boolean} isDirect Every reply in a direct conversation is meant for the other user.
 * @property {number} seenTo The read position with which the page has first opened the room.
 */

/** A thread's own mark is in sight while fewer whole lines than these follow its first message. */
export const NEAR = 3;
/** With more in one line, a timeline that is full of them could not be scrolled. */
const DELETED_MAX = 20;

/** @param {Item} item An assistant answers where it was asked. */
export const isAnswerInRoom = ({ stream, reply, answers }) => Boolean(stream && reply && answers === reply);

/** @param {Item} item The room says so to keep a member from becoming its owner. Nothing has changed for anybody. */
const isCorrection = ({ kind, act, user }) => kind === 'did' && act === 'member' && !user;

/**
 * The read position passes hidden replies, so the room must lead to each new one: by a line, or by the mark of a thread that is near.
 * `undecidedFrom` is the first reply of which it is not known yet whether it concerns the user; Infinity for none.
 * @param {Item[]} items
 * @param {Rules} rules
 */
export function arrange(items, rules) {
  /** @type {Arranged[]} */
  const lines = [];
  /** @type {Set<number>} */
  const hidden = new Set();
  /** @type {number[]} */
  const wholes = [];
  /** The one line of each far thread that does not concern the user. It moves down to the newest reply. @type {Map<number, Arranged>} */
  const far = new Map();
  let undecidedFrom = Infinity;
  for (const item of items.filter(one => !isCorrection(one))) {
    const { seq, reply = 0 } = item;
    const form = formOf(item, rules, hidden);
    const last = lines.at(-1);
    if (form === 'whole') wholes.push(seq);
    else hidden.add(seq);
    if (form === 'undecided') undecidedFrom = Math.min(undecidedFrom, seq);
    else if (form === 'hidden') {
      if (seq <= rules.seenTo || item.deleted || item.user === rules.me || wholes.slice(-NEAR).includes(reply)) continue;
      const line = far.get(reply) ?? { item, form: 'replies', items: [] };
      if (far.has(reply)) lines.splice(lines.lastIndexOf(line), 1);
      line.items.push(line.item = item);
      far.set(reply, line);
      lines.push(line);
    } else if (last?.form === form && mayShareLine(last, item, rules)) last.items.push(last.item = item);
    else lines.push({ item, form, items: [item] });
  }
  return { lines, undecidedFrom };
}

/**
 * A line shows only its last reply's text, so one that names the user stands alone.
 * @param {Arranged} line
 * @param {Item} next
 * @param {Rules} rules
 */
const mayShareLine = ({ form, item, items }, next, { mentionsMe }) => (form !== 'deleted' || items.length < DELETED_MAX)
  && form !== 'whole' && item.reply === next.reply && isSameDay(item, next) && !mentionsMe(item) && !mentionsMe(next);

/**
 * A reply leaves the room only if its thread can be opened from there.
 * @param {Item} item
 * @param {Rules} rules
 * @param {Set<number>} hidden
 * @returns {Arranged['form'] | 'hidden' | 'undecided'}
 */
function formOf(item, { threads, me, mentionsMe, collapsesComings, isDirect }, hidden) {
  const { kind, seq, user, reply } = item;
  if (kind === 'joined' || kind === 'left') return collapsesComings ? 'comings' : 'whole';
  if (item.deleted && !reply && collapsesComings && !threads?.get(seq)?.replies.size) return 'deleted';
  const thread = reply ? threads?.get(reply) : null;
  if (!threads || isDirect || !reply || thread === null || hidden.has(reply) || item.inRoom || isAnswerInRoom(item)) return 'whole';
  if (thread?.isRootHidden && !item.deleted) return 'replies';
  if (item.deleted || user === me) return 'hidden';
  if (mentionsMe(item) || thread?.user === me || (thread?.firstOwn ?? Infinity) < seq) return 'replies';
  return thread ? 'hidden' : 'undecided';
}

/**
 * @param {Item} one
 * @param {Item} other
 */
export const isSameDay = (one, other) => new Date(one.at).toDateString() === new Date(other.at).toDateString();
