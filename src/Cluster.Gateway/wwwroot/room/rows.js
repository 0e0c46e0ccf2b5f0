// Decides which lines a list has, and what each of them depends on.

import { changes, dividerLine, eventLine, messageLine } from './lines.js';
import { hasAtSign } from '../text/mentions.js';
import { outgoingRow } from './outgoing.js';
import { unreadIn } from '../store/read-position.js';

/** @import { Item } from '../actor-cluster-client.js' */
/** @import { LineContext, Surroundings } from './lines.js' */
/**
 * @typedef {object} Row
 * @property {unknown} key Identifies the line from one update to the next: a sequence number, or `UNREAD`.
 * @property {unknown[]} inputs The line is drawn again when one of them changes.
 * @property {() => HTMLElement} draw
 * @property {(line: HTMLElement) => unknown} [refresh] Called at each update.
 */

/** The key of the divider "New". */
export const UNREAD = 'unread';

const CONTINUES_WITHIN_MS = 5 * 60 * 1000;

/**
 * @param {Item[]} items
 * @param {import('../store/unconfirmed.js').Outgoing[]} outgoing
 * @param {LineContext} context
 * @returns {Row[]}
 */
export function rowsOf(items, outgoing, context) {
  const { conversation, place, words: { t, formats } } = context;
  const isRoom = place === 'room';
  const firstNew = isRoom ? firstNewOf(items, conversation) : undefined;
  const replies = isRoom ? replyLabelsOf(items, context) : new Map();
  const pinned = new Set(conversation.pinned.map(item => item.seq));
  const receipts = conversation.receipts.readersIn(isRoom ? conversation.timeline : null, conversation.kind !== 'direct');
  const { store, mentions, waits } = conversation.connection;
  const unsaved = conversation.state !== 'connected' || waits.isSlow ? store.queue.waiting : [];
  const days = items.map(item => new Date(item.at).toDateString());
  const rows = items.flatMap((item, index) => {
    const previous = items[index - 1];
    /** @type {Row[]} */
    const dividers = [];
    if (days[index - 1] !== days[index]) {
      const key = `day ${days[index]} ${index > 0 ? item.seq : ''}`; // The first divider stays while older items are dropped.
      dividers.push({ key, inputs: [], draw: () => dividerLine(formats.day.format(item.at), 'day') });
    }
    if (item === firstNew) dividers.push({ key: UNREAD, inputs: [], draw: () => dividerLine(t('New'), 'unread') });
    const isPinned = pinned.has(item.seq) && !item.deleted;
    const continues = dividers.length === 0 && !isPinned && previous.kind === 'message' && previous.user === item.user
      && item.at - previous.at < CONTINUES_WITHIN_MS;
    const readers = (receipts.get(item.seq) ?? []).map(context.nameOf).join(', ');
    const isMention = conversation.isChatRoom && mentions.has(conversation.room, item);
    const isUnsaved = unsaved.some(entry => changes(entry, conversation.room, item.seq));
    const surroundings = { continues, isPinned, isMention, isUnsaved, readers, replies: replies.get(item.seq) ?? '' };
    return [...dividers, itemRow(item, surroundings, context)];
  });
  return [...rows, ...outgoing.map(entry => outgoingRow(entry, context))];
}

/**
 * Returns the first new message; undefined if there is none, or if the timeline's window begins too late to contain it.
 * @param {Item[]} items
 * @param {import('../store/conversation.js').Conversation} conversation
 */
function firstNewOf(items, { timeline, newAfter, me }) {
  return timeline && timeline.from <= newAfter + 1 ? unreadIn(items, newAfter, me)[0] : undefined;
}

/**
 * Replies follow their message, so the count is exact if the window reaches the room's end.
 * @param {Item[]} items
 * @param {LineContext} context
 */
function replyLabelsOf(items, { conversation, words: { t } }) {
  /** @type {Map<number, number>} */
  const counts = new Map();
  for (const { reply, deleted } of items) if (reply && !deleted) counts.set(reply, (counts.get(reply) ?? 0) + 1);
  const labelOf = (/** @type {number} */ count) =>
    (conversation.timeline?.hasLater ? t('{count}+ replies', { count }) : t('{count} reply|{count} replies', { count }));
  const labels = new Map(conversation.connection.store.drafts.threadsOf(conversation.room).map(seq => [seq, t('Thread')]));
  for (const [seq, count] of counts) labels.set(seq, labelOf(count));
  return labels;
}

/**
 * @param {Item} item
 * @param {Surroundings} surroundings
 * @param {LineContext} context
 * @returns {Row}
 */
function itemRow(item, surroundings, context) {
  const { conversation } = context;
  const { profiles, mayModerate, isReadOnly } = conversation;
  const quoted = item.reply ? conversation.find(item.answers ?? item.reply) : undefined;
  const reacting = Object.values(item.reactions ?? {}).flat().map(context.nameOf).join();
  const names = [item.user, item.whom, quoted?.user].map(user => user && context.nameOf(user));
  if (item.kind !== 'message') return { key: item.seq, inputs: [item, ...names, context.hooks], draw: () => eventLine(item, context) };
  const soFar = item.stream === 'open' ? conversation.client.textSoFar(conversation.room, item.seq) : undefined;
  const inputs = [
    item, soFar, quoted, ...Object.values(surroundings), ...names, reacting, mayModerate, isReadOnly, context.hooks,
    profiles.cached(item.user).avatarUrl, profiles.cached(item.user).bot, hasAtSign(item.text ?? '') && profiles.version,
  ];
  return { key: item.seq, inputs, draw: () => messageLine(soFar === undefined ? item : { ...item, text: soFar }, surroundings, context) };
}
