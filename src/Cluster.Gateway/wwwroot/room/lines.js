// Draws the lines of a room's messages.

import { actionsOf, reactionsOf, stopOf } from './actions.js';
import { attachmentsOf } from './attachments.js';
import { button, element, isolated } from './dom.js';
import { hueOf, initialOf } from '../store/profiles.js';
import { sentenceOf } from '../text/sentences.js';
import { custom } from './custom.js';
import { textOf, unformatted } from './text.js';

/** @import { Item, Message, RoomFile } from '../actor-cluster-client.js' */
/** @typedef {import('../outbox/queue.js').MessageEntry['draft']} Draft */
/** @typedef {Pick<import('../actor-cluster-room.js').ActorClusterRoom, 'renderMessage' | 'renderRow' | 'actions'>} Hooks */
/**
 * @typedef {object} ViewContext
 * @property {import('../store/conversation.js').Conversation} conversation
 * @property {import('../text/words.js').Words} words
 * @property {boolean} hasMarkdown
 * @property {Hooks} hooks
 * @property {(user: string) => string} nameOf
 * @property {(act: () => Promise<unknown>) => Promise<unknown> | null} act Null if the act could not be queued, which it reports.
 * @property {(seq: number) => void} reveal
 * @property {(root: number) => void} openThread
 * @property {((seq: number) => unknown) | undefined} link
 */
/**
 * @typedef {object} PaneContext
 * @property {'room' | 'thread' | 'pins'} place
 * @property {WeakMap<RoomFile[], HTMLElement>} drawnFiles
 * @property {(item: Item) => void} reply
 * @property {(message: {seq: number | string, at?: number, text: string | null}) => void} edit
 * @property {(draft: Draft, action: 'retry' | 'discard' | 'cancel') => void} resolve
 */
/** @typedef {ViewContext & PaneContext} LineContext */
/**
 * @typedef {object} Surroundings What a message's line shows of other items.
 * @property {boolean} continues Whether the line before it is a recent message of the same user.
 * @property {boolean} isPinned
 * @property {boolean} isMention
 * @property {boolean} isUnsaved A change of it waits, and the server is out of reach.
 * @property {string} replies The label of its thread; empty for none.
 * @property {string} readers The names of those who have read up to it.
 */

const QUOTED_MAX = 100;

/**
 * @param {Item} item
 * @param {Surroundings} surroundings
 * @param {LineContext} context
 */
export function messageLine(item, { continues, isPinned, isMention, isUnsaved, replies, readers }, context) {
  const { conversation: { me }, place, words: { t } } = context;
  const style = item.system ? 'system' : item.user === me ? 'own' : 'other';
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
    isUnsaved && unsavedOf(item, context),
    replies && button(replies, () => context.openThread(item.seq), { part: 'replies', class: 'replies', 'data-key': 'replies' }),
    readers && element('div', { part: 'receipt', class: 'receipt' }, t('Seen by {name}', { name: readers })),
    place === 'pins' && button(t('Show in the room'), () => context.reveal(item.seq), { class: 'replies' }),
    !item.deleted && actionsOf(item, context));
  line.classList.toggle('continues', continues);
  line.classList.toggle('mention', isMention);
  if (item.stream === 'open') line.ariaBusy = 'true';
  return replaced(line, item, context);
}

/**
 * @param {Item} item
 * @param {LineContext} context
 */
export function eventLine(item, context) {
  const { nameOf, words } = context;
  const values = { user: isolated(nameOf(item.user)), whom: isolated(nameOf(item.whom || item.user)), text: isolated(item.text ?? '') };
  return replaced(element('li', { part: 'event', class: 'event' }, ...sentenceOf(item, values, words)), item, context);
}

/**
 * The list's own element stays, because scrolling, reading and the keyboard depend on it.
 * @param {HTMLElement} line
 * @param {Item} item
 * @param {LineContext} context
 */
function replaced(line, item, { hooks: { renderRow }, nameOf }) {
  if (!renderRow) return line;
  const standard = new DocumentFragment();
  const parts = [...line.childNodes];
  standard.append(...parts);
  const content = custom('renderRow', () => renderRow(structuredClone(item), { name: nameOf(item.user), standard }));
  line.replaceChildren(...content ? [content] : parts);
  return line;
}

/**
 * @param {Item} item
 * @param {LineContext} context
 */
function unsavedOf({ seq }, { conversation: { connection: { store }, room }, words: { t } }) {
  const cancel = () => {
    for (const entry of store.queue.waiting) if (changes(entry, room, seq)) store.queue.remove(entry);
  };
  return element('div', { part: 'unsaved', class: 'note unsaved' }, t('Not saved yet.'), button(t('Cancel'), cancel));
}

/**
 * @param {import('../outbox/queue.js').Entry} entry
 * @param {string} room
 * @param {number} seq
 */
export const changes = (entry, room, seq) => entry.room === room && entry.command?.fields.seq === seq && entry.command.kind !== 'read';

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
function headOf({ user, at }, isPinned, { conversation: { profiles }, nameOf, words: { t, formats } }) {
  const name = nameOf(user);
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
    isolated(name, { part: 'author', class: 'author' }), ' ', bot && element('span', { part: 'bot' }, `${t('Bot')} · `),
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
 * @param {Item} item
 * @param {LineContext} context
 */
function contentOf(item, context) {
  const { renderMessage } = context.hooks;
  const content = renderMessage && custom('renderMessage', () => renderMessage(/** @type {Message} */ (structuredClone(item))));
  return content ?? textOf(item.text ?? '', item.at, context);
}

/**
 * A reply to a whole thread is labelled, so that it does not read as the answer to the thread's first message.
 * @param {Item} item
 * @param {LineContext} context
 */
function quoteOf({ reply = 0, answers }, { conversation, nameOf, reveal, hasMarkdown, words: { t } }) {
  const seq = answers ?? reply;
  const quoted = conversation.find(seq);
  const attributes = { part: 'quote', class: 'quote', 'data-key': 'quote' };
  if (!quoted || quoted.deleted) return button(t('Reply to an earlier message'), () => reveal(seq), attributes);
  const text = unformatted(quoted.text ?? '', hasMarkdown) || (quoted.files ?? []).map(file => file.name).join(', ');
  const excerpt = [...text].slice(0, QUOTED_MAX).join('');
  const label = element('span', {}, isolated(nameOf(quoted.user)), ': ', isolated(excerpt));
  if (!answers) label.prepend(`${t('In a thread')} · `);
  return button(label, () => reveal(seq), attributes);
}
