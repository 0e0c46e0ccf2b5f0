// Which of a timeline's items the room shows, and which of them share a line. All functions are pure.

/** @import { Item } from '../actor-cluster-client.js' */
/** @import { Thread } from './threads.js' */
/**
 * @typedef {object} Arranged
 * @property {Item} item The last of the line's items.
 * @property {'whole' | 'replies' | 'comings'} form In full; replies in short; or joins and leaves.
 * @property {Item[]} items
 */
/**
 * @typedef {object} Rules
 * @property {Map<number, Thread | null> | null} threads Null to show all replies in the room.
 * @property {string} me
 * @property {(item: Item) => boolean} mentionsMe
 * @property {boolean} collapsesComings
 * @property {number} seenTo The read position with which the room was opened.
 */

/** A thread's own mark is in sight if no more lines than these follow its first message. */
const NEAR = 5;

/** @param {Item} item An assistant answers where it was asked. */
export const isAnswerInRoom = ({ stream, reply, answers }) => Boolean(stream && reply && answers === reply);

/**
 * `undecidedFrom` is the first reply of which it is not known yet whether it concerns the user; Infinity for none.
 * @param {Item[]} items
 * @param {Rules} rules
 */
export function arrange(items, rules) {
  /** @type {Arranged[]} */
  const lines = [];
  /** @type {Set<number>} */
  const hidden = new Set();
  /** The threads that have a short line. @type {Set<number>} */
  const announced = new Set();
  let undecidedFrom = Infinity;
  for (const item of items) {
    let form = formOf(item, rules, hidden);
    const { seq, reply = 0 } = item;
    // The room's unread count includes this reply, so the user must be able to find it.
    const isNews = form === 'hidden' && seq > rules.seenTo && reply <= rules.seenTo && !item.deleted && item.user !== rules.me;
    if (isNews && !announced.has(reply) && !lines.slice(-NEAR).some(line => line.item.seq === reply)) form = 'replies';
    if (form === 'replies') announced.add(reply);
    const last = lines.at(-1);
    if (form !== 'whole') hidden.add(item.seq);
    if (form === 'undecided') undecidedFrom = Math.min(undecidedFrom, item.seq);
    if (form === 'hidden' || form === 'undecided') continue;
    if (form !== 'whole' && last?.form === form && last.item.reply === item.reply && isSameDay(last.item, item)) {
      last.items.push(last.item = item);
    } else lines.push({ item, form, items: [item] });
  }
  return { lines, undecidedFrom };
}

/**
 * A reply leaves the room only if its thread can be opened from there.
 * @param {Item} item
 * @param {Rules} rules
 * @param {Set<number>} hidden
 * @returns {Arranged['form'] | 'hidden' | 'undecided'}
 */
function formOf(item, { threads, me, mentionsMe, collapsesComings }, hidden) {
  const { kind, seq, user, reply } = item;
  if (kind === 'joined' || kind === 'left') return collapsesComings ? 'comings' : 'whole';
  const thread = reply ? threads?.get(reply) : null;
  if (!threads || !reply || thread === null || hidden.has(reply) || item.inRoom || isAnswerInRoom(item)) return 'whole';
  if (item.deleted || user === me) return 'hidden';
  if (mentionsMe(item) || thread?.user === me || (thread?.firstOwn ?? Infinity) < seq) return 'replies';
  return thread ? 'hidden' : 'undecided';
}

/**
 * @param {Item} one
 * @param {Item} other
 */
export const isSameDay = (one, other) => new Date(one.at).toDateString() === new Date(other.at).toDateString();
