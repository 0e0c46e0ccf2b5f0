// Draws what the room shows of a thread: its summary under the first message, and the short line of replies that concern the user.

import { isAnswerInRoom } from '../store/arrangement.js';
import { markUnopened, unopenedIn } from '../store/unopened.js';
import { button, element, isolated } from './dom.js';
import { avatarOf, icon } from './icons.js';
import { excerptOf } from './text.js';

/** @import { Item } from '../actor-cluster-client.js' */
/** @import { LineContext } from './lines.js' */
/** @typedef {{label: string, writers: string[], names: string, hasNews: boolean, hasDraft: boolean}} Summary */

const AVATARS_MAX = 4;

/**
 * Returns the summaries by the threads' first messages. A thread has none while it consists of an answer that the room shows anyway.
 * @param {Item[]} items
 * @param {Map<number, import('../store/threads.js').Thread | null>} threads
 * @param {import('./lines.js').ViewContext} context
 */
export function summariesOf(items, threads, { conversation, keepsThreadsApart, nameOf, words: { t, listOf } }) {
  const drafts = new Set(conversation.connection.store.drafts.threadsOf(conversation.room));
  const answers = new Set(keepsThreadsApart ? items.filter(isAnswerInRoom).map(({ seq }) => seq) : []);
  const unopened = keepsThreadsApart ? unopenedIn(conversation.connection.store, conversation.room) : [];
  /** @type {Map<number, Summary>} */
  const summaries = new Map();
  for (const [root, thread] of threads) {
    const count = thread?.replies.size ?? 0;
    const hasDraft = drafts.has(root);
    if (!thread || (!hasDraft && [...thread.replies.keys()].every(seq => answers.has(seq)))) continue;
    const writers = [...new Set(thread.replies.values())];
    const counted = thread.isPartial ? t('{count}+ replies', { count }) : t('{count} reply|{count} replies', { count });
    const label = count === 0 ? t('Thread') : counted;
    const wasNew = count > 0 && unopened.includes(root);
    const hasNews = wasNew || (keepsThreadsApart && conversation.kind !== 'direct' && conversation.replies.hasNews(root, thread));
    if (hasNews && !wasNew) markUnopened(conversation, root, true);
    summaries.set(root, { label, writers: writers.slice(0, AVATARS_MAX), names: listOf(writers, nameOf), hasNews, hasDraft });
  }
  return summaries;
}

/**
 * @param {number} root
 * @param {Summary} summary
 * @param {LineContext} context
 */
export function repliesOf(root, { label, writers, names, hasNews, hasDraft }, { conversation, nameOf, openThread, words: { t } }) {
  const open = button('', () => openThread(root), { part: 'replies', class: 'replies', 'data-key': 'replies' });
  open.append(...writers.map(user => avatarOf(user, nameOf(user), conversation.profiles)), label);
  return element('div', { class: 'summary' }, open,
    hasNews && element('span', { part: 'new', class: 'mark' }, t('New')),
    hasDraft && element('span', { part: 'draft', class: 'draft' }, icon('pencil'), t('Draft')),
    names && isolated(names, { part: 'writers', class: 'writers' }));
}

/**
 * @param {Item[]} replies Of one thread, in order.
 * @param {LineContext} context
 */
export function repliesLine(replies, { conversation: { connection, room }, nameOf, openThread, hasMarkdown, words: { tNodes, listOf } }) {
  const last = replies[replies.length - 1];
  const names = isolated(listOf([...new Set(replies.map(({ user }) => user))], nameOf), { class: 'author' });
  const count = replies.length;
  const label = element('span', {},
    ...count === 1
      ? tNodes('{names} replied in a thread', { names }) : tNodes('{count} replies in a thread from {names}', { count, names }),
    ': ', isolated(excerptOf(last, hasMarkdown)));
  const open = button(icon('message-square'), () => openThread(last.reply ?? 0, count > 1 ? replies[0].seq : 0), { 'data-key': 'reply' });
  open.append(label);
  open.classList.toggle('names-me', connection.mentions.has(room, last));
  return element('li', { part: 'reply-line', class: 'reply-line', tabindex: '-1', 'data-seq': `${last.seq}` }, open);
}
