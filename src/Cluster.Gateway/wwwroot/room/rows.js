// Decides which lines a list has, and what each of them depends on.

import { isSameDay } from '../store/arrangement.js';
import { unreadIn } from '../store/read-position.js';
import { emojiSignal } from '../text/emoji.js';
import { hasAtSign } from '../text/mentions.js';
import { changes, comingsLine, deletedLine, dividerLine, eventLine, growLine, messageLine } from './lines.js';
import { outgoingRow } from './outgoing.js';
import { repliesLine } from './replies.js';

/** @import { Item } from '../actor-cluster-client.js' */
/** @import { Arranged } from '../store/arrangement.js' */
/** @import { LineContext, Surroundings } from './lines.js' */
/**
 * @typedef {object} Row
 * @property {unknown} key Identifies the line from one update to the next: a sequence number, or `UNREAD`.
 * @property {unknown[]} inputs The line is drawn again when one of them changes.
 * @property {() => HTMLElement} draw
 * @property {(line: HTMLElement) => unknown} [refresh] Called at each update. If it returns false, the line is drawn again.
 */
/**
 * @typedef {object} Content
 * @property {Arranged[]} lines
 * @property {import('../store/unconfirmed.js').Outgoing[]} outgoing
 * @property {Map<number, import('./replies.js').Summary>} [summaries]
 * @property {Map<number, import('../store/missing-answers.js').MissingAnswer>} [missing]
 */

/** The key of the divider "New". */
export const UNREAD = 'unread';

const CONTINUES_WITHIN_MS = 5 * 60 * 1000;

/**
 * @param {Content} content
 * @param {LineContext} context
 * @returns {Row[]}
 */
export function rowsOf({ lines, outgoing, summaries, missing }, context) {
  const { conversation, place, keepsThreadsApart, words: { t, formats } } = context;
  const { timeline } = conversation;
  const items = lines.map(({ item }) => item);
  const firstNew = place === 'room' ? firstNewOf(items, conversation) : undefined;
  const pinned = new Set(conversation.pinned.map(item => item.seq));
  const whole = lines.filter(({ form }) => form !== 'replies').flatMap(line => line.items);
  const shown = place === 'room' && timeline ? { items: whole, covers: timeline.covers.bind(timeline) } : null;
  const receipts = conversation.receipts.readersIn(shown, conversation.kind !== 'direct');
  const { store, mentions, waits } = conversation.connection;
  const unsaved = conversation.state !== 'connected' || waits.isSlow ? store.queue.waiting : [];
  const rows = lines.flatMap((line, index) => {
    const { item } = line;
    const previous = items[index - 1];
    /** @type {Row[]} */
    const dividers = [];
    if (!previous || !isSameDay(previous, item)) {
      // The first divider stays while older items are dropped.
      const key = `day ${new Date(item.at).toDateString()} ${index > 0 ? line.items[0].seq : ''}`;
      dividers.push({ key, inputs: [], draw: () => dividerLine(formats.day.format(item.at), 'day') });
    }
    if (item === firstNew) dividers.push({ key: UNREAD, inputs: [], draw: () => dividerLine(t('New'), 'unread') });
    if (line.form === 'replies' || line.items.length > 1) return [...dividers, shortRow(line, context)];
    const isPinned = pinned.has(item.seq) && !item.deleted;
    const continues = dividers.length === 0 && !isPinned && previous.kind === 'message' && previous.user === item.user
      && lines[index - 1].form === 'whole' && item.at - previous.at < CONTINUES_WITHIN_MS;
    const followsQuestion = keepsThreadsApart && previous !== undefined && previous.seq === item.answers;
    return [...dividers, itemRow(item, {
      continues,
      isPinned,
      isMention: conversation.isChatRoom && mentions.has(conversation.room, item),
      isUnsaved: unsaved.some(entry => changes(entry, conversation.room, item.seq)),
      isQuoting: Boolean(item.reply) && !followsQuestion && (place !== 'thread' || (item.answers ?? 0) > (item.reply ?? 0)),
      missingAnswer: missingTextOf(missing?.get(item.seq), context),
      readers: (receipts.get(item.seq) ?? []).map(context.nameOf).join(', '),
      replies: summaries?.get(item.seq) ?? null,
    }, context)];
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
 * @param {import('../store/missing-answers.js').MissingAnswer | undefined} missing
 * @param {LineContext} context
 */
function missingTextOf(missing, { nameOf, words: { t } }) {
  if (!missing) return '';
  const values = { name: nameOf(missing.user) };
  if (missing.state === 'queued') return t('Waiting for {name} to answer…', values);
  return missing.state === 'failed' ? t('{name} could not answer. Ask again.', values) : t('The answer of {name} was cancelled.', values);
}

/**
 * @param {Arranged} line
 * @param {LineContext} context
 * @returns {Row}
 */
const shortRow = ({ item, form, items }, context) => ({
  key: item.seq,
  inputs: [item, items.length, context.conversation.profiles.version, context.conversation.profiles.expiries, emojiSignal.version],
  draw: () => (form === 'replies' ? repliesLine : form === 'deleted' ? deletedLine : comingsLine)(items, context),
});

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
  const current = soFar === undefined ? item : { ...item, text: soFar };
  const inputs = [
    item, quoted, JSON.stringify(surroundings), ...names, reacting, mayModerate, isReadOnly, context.hooks, emojiSignal.version,
    profiles.cached(item.user).avatarUrl, profiles.cached(item.user).bot, hasAtSign(item.text ?? '') && profiles.version,
  ];
  const draw = () => messageLine(current, surroundings, context);
  return { key: item.seq, inputs, draw, refresh: line => growLine(line, current, context) };
}
