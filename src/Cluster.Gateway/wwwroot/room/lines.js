// Draws the lines of a room's messages.

import { actionsOf, reactionsOf } from './actions.js';
import { button, element, isolated } from './dom.js';
import { sentenceOf } from '../text/sentences.js';
import { custom } from './custom.js';
import { attachmentsOf } from './files/attachments.js';
import { avatarOf, icon } from './icons.js';
import { repliesOf } from './replies.js';
import { excerptOf, grow, textOf } from './text.js';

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
 * @property {boolean} keepsThreadsApart
 * @property {(root: number, seq?: number) => void} openThread It shows the reply `seq`, if one is given.
 * @property {((room: string, seq?: number) => string) | undefined} link Returns the URL of a room or a message.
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
 * @property {boolean} isQuoting Whether it names the message that it answers.
 * @property {string} missingAnswer Why an assistant has not answered it; empty for nothing.
 * @property {import('./replies.js').Summary | null} replies
 * @property {string} readers The names of those who have read up to it.
 */

/** The content of each line whose message is being streamed. @type {WeakMap<HTMLElement, {text: string | null, node: Node}>} */
const growing = new WeakMap();

/**
 * @param {Item} item
 * @param {Surroundings} surroundings
 * @param {LineContext} context
 */
export function messageLine(item, { continues, isPinned, isMention, isUnsaved, isQuoting, missingAnswer, replies, readers }, context) {
  const { conversation: { me }, place, words: { t } } = context;
  const style = item.system ? 'system' : item.user === me ? 'own' : 'other';
  const content = item.deleted ? element('i', { class: 'note' }, t('This message was deleted.')) : contentOf(item, context);
  const bubble = element('div', { part: `bubble ${style}${isMention ? ' mentioned' : ''}`, class: 'bubble' },
    isQuoting && quoteOf(item, context),
    content,
    item.edited && !item.deleted && element('span', { class: 'note' }, ` ${t('(edited)')}`),
    endOf(item, context),
    item.files?.length && !item.deleted ? attachmentsOf(item.files, context) : null);
  const line = element('li', { part: 'message', class: `message ${style}`, tabindex: '-1', 'data-seq': `${item.seq}` },
    ...headOf(item, isPinned, context),
    bubble,
    !item.deleted && reactionsOf(item, context),
    isUnsaved && unsavedOf(item, context),
    replies && repliesOf(item.seq, replies, context),
    missingAnswer && element('div', { part: 'answer', class: 'receipt' }, missingAnswer),
    readers && element('div', { part: 'receipt', class: 'receipt' }, t('Seen by {name}', { name: readers })),
    place === 'pins' && button(t('Show in the room'), () => context.reveal(item.seq), { class: 'replies' }),
    !item.deleted && element('div', { class: 'rail' }, actionsOf(item, context)));
  line.classList.toggle('continues', continues);
  line.classList.toggle('mention', isMention);
  line.classList.toggle('streamed', Boolean(item.stream));
  line.classList.toggle('only-files', !item.text && !isQuoting && !item.type && Boolean(item.files?.length));
  if (item.stream === 'open') {
    line.ariaBusy = 'true';
    growing.set(line, { text: item.text, node: content });
  }
  return replaced(line, item, context);
}

/**
 * Shows more of a streamed message in its line. Returns false if the line must be drawn again, because the application draws it.
 * @param {HTMLElement} line
 * @param {Item} item
 * @param {LineContext} context
 */
export function growLine(line, item, context) {
  const drawn = growing.get(line);
  if (!drawn || drawn.text === item.text) return true;
  const next = !context.hooks.renderRow && contentOf(item, context);
  if (!next || ![drawn.node, next].every(node => node instanceof Element && node.matches('bdi.text'))) return false;
  grow(drawn.node, next);
  drawn.text = item.text;
  return true;
}

/**
 * @param {Item[]} items Joins and leaves.
 * @param {LineContext} context
 */
export function comingsLine(items, { conversation: { profiles }, nameOf, words: { tNodes, listOf } }) {
  // An imported id leaves when its person joins with their account. That shows as one join.
  const joined = new Set(items.filter(item => item.kind === 'joined').map(item => item.user));
  const shown = items.filter(({ user }) => !joined.has(profiles.cached(user).successor ?? ''));
  const sentences = ['joined', 'left'].flatMap(kind => {
    const users = [...new Set(shown.filter(item => item.kind === kind).map(item => item.user))];
    const names = isolated(listOf(users, nameOf));
    if (users.length === 0) return [];
    if (users.length === 1) return [kind === 'joined' ? tNodes('{user} joined', { user: names }) : tNodes('{user} left', { user: names })];
    return [kind === 'joined' ? tNodes('{names} joined', { names }) : tNodes('{names} left', { names })];
  });
  return element('li', { part: 'event', class: 'event' }, ...sentences.flatMap((parts, index) => (index > 0 ? [' · ', ...parts] : parts)));
}

/**
 * @param {Item[]} items Deleted messages that follow one another.
 * @param {LineContext} context
 */
export function deletedLine(items, { words: { t } }) {
  return element('li', { part: 'event', class: 'event' }, t('{count} messages were deleted.', { count: items.length }));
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
  const attributes = { part: 'time', datetime: new Date(at).toISOString(), title: formats.moment.format(at) };
  return [avatarOf(user, name, profiles), element('div', { class: 'head' },
    isolated(name, { part: 'author', class: 'author' }), ' ',
    profiles.cached(user).bot && element('span', { part: 'bot', class: 'bot' }, t('Bot')), ' ',
    element('time', attributes, formats.time.format(at)),
    isPinned && element('span', { part: 'pinned' }, ' ', icon('pin'), t('Pinned')))];
}

/**
 * @param {Item} item
 * @param {LineContext} context
 */
function endOf({ stream, text: written, answers }, { words: { t } }) {
  const note = (/** @type {string} */ text) => element('span', { part: 'stream', class: 'note' }, ` ${text}`);
  if (stream === 'open') return note(t('(writing…)'));
  if (stream === 'stopped') return note(t('(stopped)'));
  if (stream !== 'interrupted') return null;
  if (!answers) return note(t('(interrupted)'));
  return note(`${written ? t('(interrupted)') : t('No answer could be written.')} ${t('Any actions may still have taken place.')}`);
}

/**
 * @param {Item} item
 * @param {LineContext} context
 */
function contentOf(item, context) {
  const { renderMessage } = context.hooks;
  const content = renderMessage && custom('renderMessage', () => renderMessage(/** @type {Message} */ (structuredClone(item))));
  return content ?? textOf(item.text ?? '', item.at, context, item.stream === 'open');
}

/**
 * A reply to a whole thread is labelled, so that it does not read as the answer to the thread's first message.
 * @param {Item} item
 * @param {LineContext} context
 */
function quoteOf({ seq: own, reply = 0, answers }, { conversation, place, keepsThreadsApart, nameOf, hasMarkdown, words: { t }, ...view }) {
  const seq = answers ?? reply;
  const quoted = conversation.find(seq);
  const attributes = { part: 'quote', class: 'quote', 'data-key': 'quote' };
  const reveal = () => (keepsThreadsApart && place === 'room' ? view.openThread(reply, own) : view.reveal(seq));
  if (!quoted || quoted.deleted) return button(t('Reply to an earlier message'), reveal, attributes);
  const label = element('span', {}, isolated(nameOf(quoted.user)), ': ', isolated(excerptOf(quoted, hasMarkdown)));
  if (!answers) label.prepend(`${t('In a thread')} · `);
  return button(label, reveal, attributes);
}
