// Decides which lines a conversation has, and what each of them depends on.

import { dividerLine, eventLine, messageLine, outgoingLine } from './lines.js';

/** @import { Item } from '../actor-cluster-client.js' */
/** @import { LineContext } from './lines.js' */
/**
 * @typedef {object} Row
 * @property {unknown} key Identifies the line from one update to the next.
 * @property {unknown[]} inputs The line is drawn again when one of them changes.
 * @property {() => HTMLElement} draw
 */

const CONTINUES_WITHIN_MS = 5 * 60 * 1000;

/** @param {Item} item */
const dayOf = item => new Date(item.at).toDateString();

/**
 * @param {LineContext} context
 * @returns {Row[]}
 */
export function rowsOf(context) {
  const { timeline, outbox, unread, client } = context.conversation;
  const items = timeline?.items ?? [];
  const firstUnread = items.find(item => item.seq >= unread.from && item.seq <= unread.to
    && item.kind === 'message' && item.user !== client.user);
  const rows = items.flatMap((item, index) => {
    const previous = items[index - 1];
    /** @type {Row[]} */
    const dividers = [];
    if (!previous || dayOf(previous) !== dayOf(item)) {
      const draw = () => dividerLine(new Date(item.at).toLocaleDateString([], { dateStyle: 'full' }), 'day');
      dividers.push({ key: `day ${item.seq}`, inputs: [dayOf(item)], draw });
    }
    if (item === firstUnread) dividers.push({ key: 'unread', inputs: [], draw: () => dividerLine('New', 'unread') });
    const continues = dividers.length === 0 && previous.kind === 'message' && previous.user === item.user
      && item.at - previous.at < CONTINUES_WITHIN_MS;
    return [...dividers, itemRow(item, continues, context)];
  });
  for (const entry of outbox.entries) rows.push({ key: entry, inputs: [entry.rejection], draw: () => outgoingLine(entry, context) });
  return rows;
}

/**
 * @param {Item} item
 * @param {boolean} continues
 * @param {LineContext} context
 * @returns {Row}
 */
function itemRow(item, continues, context) {
  const { timeline, profiles, role } = context.conversation;
  const quoted = item.reply ? timeline?.find(item.reply) : undefined;
  const names = [item.user, item.whom, quoted?.user].map(user => user && profiles.nameOf(user));
  if (item.kind !== 'message') return { key: item.seq, inputs: [item, ...names], draw: () => eventLine(item, context) };
  const inputs = [item, quoted, continues, role, context.renderMessage, profiles.cached(item.user).avatarUrl, ...names];
  return { key: item.seq, inputs, draw: () => messageLine(item, continues, context) };
}
