// Draws the lines of a room's messages.

import { actionsOf, reactionsOf, stopOf } from './actions.js';
import { attachmentsOf } from './attachments.js';
import { button, element, isolated } from './dom.js';
import { mentionsUser } from './mentions.js';
import { hueOf, initialOf } from './profiles.js';
import { textOf, unformatted } from './text.js';

/** @import { Item, Message, RoomFile } from '../actor-cluster-client.js' */
/** @import { Draft } from './outbox.js' */
/**
 * @typedef {object} ViewContext
 * @property {import('./conversation.js').Conversation} conversation
 * @property {import('./words.js').Words} words
 * @property {boolean} hasMarkdown
 * @property {import('../actor-cluster-room.js').MessageRenderer | null} renderMessage
 * @property {(seq: number) => void} reveal
 * @property {(root: number) => void} openThread
 * @property {((seq: number) => unknown) | undefined} link
 */
/**
 * @typedef {object} PaneContext
 * @property {'room' | 'thread' | 'pins'} place
 * @property {WeakMap<RoomFile[], HTMLElement>} drawnFiles
 * @property {(item: Item) => void} reply
 * @property {(item: Item) => void} edit
 * @property {(draft: Draft, action: 'retry' | 'discard' | 'cancel') => void} resolve
 */
/** @typedef {ViewContext & PaneContext} LineContext */
/**
 * @typedef {object} Surroundings What a message's line shows of other items.
 * @property {boolean} continues Whether the line before it is a recent message of the same user.
 * @property {boolean} isPinned
 * @property {string} replies The label of its thread; empty for none.
 * @property {string} readers The names of those who have read up to it.
 */

const QUOTED_MAX = 100;

/**
 * @param {Item} item
 * @param {Surroundings} surroundings
 * @param {LineContext} context
 */
export function messageLine(item, { continues, isPinned, replies, readers }, context) {
  const { conversation: { client, profiles, isChatRoom }, place, words: { t } } = context;
  const style = item.system ? 'system' : item.user === client.user ? 'own' : 'other';
  const isMention = isChatRoom && style !== 'own' && mentionsUser(item.text ?? '', client.user ?? '', profiles);
  const bubble = element('div', { part: `bubble ${style}${isMention ? ' mentioned' : ''}`, class: 'bubble' },
    item.reply && (place !== 'thread' || (item.answers ?? 0) > item.reply) ? quoteOf(item, context) : null,
    item.deleted ? element('i', { class: 'note' }, t('This message was deleted.')) : contentOf(item, context),
    item.edited && !item.deleted && element('span', { class: 'note' }, ` ${t('(edited)')}`),
    endOf(item, context),
    item.files?.length && !item.deleted ? attachmentsOf(item.files, context) : null);
  const line = element('li', { part: 'message', class: `message ${style}`, tabindex: '-1', 'data-seq': `${item.seq}` },
    ...headOf(item, isPinned, context),
    bubble,
    item.stream === 'open' && stopOf(item, context),
    !item.deleted && reactionsOf(item, context),
    replies && button(replies, () => context.openThread(item.seq), { part: 'replies', class: 'replies', 'data-key': 'replies' }),
    readers && element('div', { part: 'receipt', class: 'receipt' }, t('Seen by {name}', { name: readers })),
    place === 'pins' && button(t('Show in the room'), () => context.reveal(item.seq), { class: 'replies' }),
    !item.deleted && actionsOf(item, context));
  line.classList.toggle('continues', continues);
  line.classList.toggle('mention', isMention);
  if (item.stream === 'open') line.ariaBusy = 'true';
  return line;
}

/**
 * @param {string} text
 * @param {'day' | 'unread'} kind
 */
export const dividerLine = (text, kind) => element('li', { part: `divider ${kind}`, class: `divider ${kind}` }, text);

/**
 * @param {Item} item
 * @param {boolean} isPinned
 * @param {LineContext} context
 */
function headOf({ user, at }, isPinned, { conversation: { profiles }, words: { t, formats } }) {
  const name = profiles.nameOf(user);
  const { avatarUrl, bot } = profiles.cached(user);
  const avatar = element('span', { part: 'avatar', class: 'avatar', 'aria-hidden': 'true' }, initialOf(name));
  avatar.style.setProperty('--_hue', `${hueOf(user)}`);
  if (avatarUrl) {
    const image = element('img', { alt: '', referrerpolicy: 'no-referrer', loading: 'lazy', src: avatarUrl });
    image.addEventListener('error', () => image.remove());
    avatar.append(image);
  }
  const attributes = { part: 'time', datetime: new Date(at).toISOString(), title: formats.moment.format(at) };
  return [avatar, element('div', { class: 'head' },
    isolated(name, { part: 'author', class: 'author', title: user }), ' ', bot && element('span', { part: 'bot' }, `${t('Bot')} · `),
    element('time', attributes, formats.time.format(at)),
    isPinned && element('span', { part: 'pinned' }, ` · ${t('Pinned')}`))];
}

/**
 * @param {Item} item
 * @param {LineContext} context
 */
function endOf({ stream, text: written, answers }, { words: { t } }) {
  const note = (/** @type {string} */ text) => element('span', { part: 'stream', class: 'note' }, ` ${text}`);
  if (stream === 'open') return note(t('(writing…)'));
  if (stream === 'stopped') return note(t('(stopped)'));
  return stream === 'interrupted' && note(written || !answers ? t('(interrupted)') : t('No answer could be written.'));
}

/**
 * If the application's renderer throws, only that message falls back to the default rendering.
 * @param {Item} item
 * @param {LineContext} context
 */
function contentOf(item, context) {
  try {
    const custom = context.renderMessage?.call(undefined, /** @type {Message} */ (structuredClone(item)));
    if (custom instanceof Node) return custom;
  } catch (error) {
    reportError(error);
  }
  return textOf(item.text ?? '', context);
}

/**
 * A reply to a whole thread is labelled, so that it does not read as the answer to the thread's first message.
 * @param {Item} item
 * @param {LineContext} context
 */
function quoteOf({ reply = 0, answers }, { conversation, reveal, hasMarkdown, words: { t } }) {
  const seq = answers ?? reply;
  const quoted = conversation.find(seq);
  const attributes = { part: 'quote', class: 'quote', 'data-key': 'quote' };
  if (!quoted || quoted.deleted) return button(t('Reply to an earlier message'), () => reveal(seq), attributes);
  const text = unformatted(quoted.text ?? '', hasMarkdown) || (quoted.files ?? []).map(file => file.name).join(', ');
  const excerpt = [...text].slice(0, QUOTED_MAX).join('');
  const label = element('span', {}, isolated(conversation.profiles.nameOf(quoted.user)), ': ', isolated(excerpt));
  if (!answers) label.prepend(`${t('In a thread')} · `);
  return button(label, () => reveal(seq), attributes);
}
