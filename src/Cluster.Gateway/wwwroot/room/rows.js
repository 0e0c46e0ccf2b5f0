// Decides which lines a list has, and what each of them depends on.

import { eventLine } from './events.js';
import { dividerLine, messageLine } from './lines.js';
import { hasAtSign } from './mentions.js';
import { outgoingRow } from './outgoing.js';
import { unreadIn } from './read-position.js';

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
 * @param {import('./outbox.js').Outgoing[]} outgoing
 * @param {LineContext} context
 * @returns {Row[]}
 */
export function rowsOf(items, outgoing, context) {
  const { conversation, place, words: { t, formats } } = context;
  const isRoom = place === 'room';
  const firstNew = isRoom ? firstNewOf(conversation) : undefined;
  const replies = isRoom ? replyLabelsOf(items, context) : new Map();
  const pinned = new Set(conversation.pins.items.map(item => item.seq));
  const receipts = conversation.receipts.readersIn(isRoom ? conversation.pager.timeline : null, conversation.kind !== 'direct');
  const days = items.map(item => new Date(item.at).toDateString());
  const rows = items.flatMap((item, index) => {
    const previous = items[index - 1];
    /** @type {Row[]} */
    const dividers = [];
    if (days[index - 1] !== days[index]) {
      dividers.push({ key: `day ${item.seq}`, inputs: [days[index]], draw: () => dividerLine(formats.day.format(item.at), 'day') });
    }
    if (item === firstNew) dividers.push({ key: UNREAD, inputs: [], draw: () => dividerLine(t('New'), 'unread') });
    const isPinned = pinned.has(item.seq) && !item.deleted;
    const continues = dividers.length === 0 && !isPinned && previous.kind === 'message' && previous.user === item.user
      && item.at - previous.at < CONTINUES_WITHIN_MS;
    const readers = (receipts.get(item.seq) ?? []).map(user => conversation.profiles.nameOf(user)).join(', ');
    return [...dividers, itemRow(item, { continues, isPinned, readers, replies: replies.get(item.seq) ?? '' }, context)];
  });
  return [...rows, ...outgoing.map(entry => outgoingRow(entry, context))];
}

/**
 * Returns the first new message; undefined if there is none, or if the timeline's window begins too late to contain it.
 * @param {import('./conversation.js').Conversation} conversation
 */
function firstNewOf({ pager: { timeline }, newAfter, client }) {
  return timeline && timeline.from <= newAfter + 1 ? unreadIn(timeline.items, newAfter, client.user)[0] : undefined;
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
    (conversation.pager.timeline?.hasLater ? t('{count}+ replies', { count }) : t('{count} reply|{count} replies', { count }));
  return new Map([...counts].map(([seq, count]) => [seq, labelOf(count)]));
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
  const names = [item.user, item.whom, quoted?.user].map(user => user && profiles.nameOf(user));
  if (item.kind !== 'message') return { key: item.seq, inputs: [item, ...names], draw: () => eventLine(item, context) };
  const soFar = item.stream === 'open' ? conversation.client.textSoFar(conversation.room, item.seq) : undefined;
  const inputs = [
    item, soFar, quoted, ...Object.values(surroundings), ...names, mayModerate, isReadOnly, context.renderMessage,
    profiles.cached(item.user).avatarUrl, profiles.cached(item.user).bot, hasAtSign(item.text ?? '') && profiles.version,
  ];
  return { key: item.seq, inputs, draw: () => messageLine(soFar === undefined ? item : { ...item, text: soFar }, surroundings, context) };
}
