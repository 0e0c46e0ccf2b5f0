// Draws the lines of a room: messages, events, and the user's pending and rejected messages.

import { attachmentsOf } from './attachments.js';
import { button, element, isolated } from './dom.js';
import { urlsIn } from './links.js';

/** @import { Item, Message } from '../actor-cluster-client.js' */
/** @import { Draft, Outgoing } from './outbox.js' */
/**
 * @typedef {object} LineContext
 * @property {import('./conversation.js').Conversation} conversation
 * @property {import('../actor-cluster-room.js').MessageRenderer | null} renderMessage
 * @property {(item: Item) => void} reply
 * @property {(item: Item) => void} edit
 * @property {(seq: number) => void} reveal
 * @property {(draft: Draft, action: 'retry' | 'discard') => void} resolve
 */

const EMOJIS = ['👍', '❤️', '😂', '🎉'];
const QUOTED_MAX = 100;
const EVENTS = new Map(Object.entries({
  created: 'created the room', joined: 'joined', left: 'left', pinned: 'pinned a message', unpinned: 'unpinned a message',
  invite: 'invited', remove: 'removed', ban: 'banned', forgive: 'lifted the ban on',
  title: 'renamed the room to', topic: 'set the topic to',
  owner: 'gave the owner role to', moderator: 'gave the moderator role to', member: 'gave the member role to',
  guest: 'gave the guest role to', close: 'closed the room', open: 'opened the room',
}));

/**
 * @param {Item} item
 * @param {boolean} continues Whether the line before it is a recent message of the same user.
 * @param {LineContext} context
 */
export function messageLine(item, continues, context) {
  const { conversation } = context;
  const style = item.system ? 'system' : item.user === conversation.client.user ? 'own' : 'other';
  const bubble = element('div', { part: `bubble ${style}`, class: 'bubble' },
    item.reply ? quoteOf(item.reply, context) : null,
    item.deleted ? element('i', { class: 'note' }, 'This message was deleted.') : contentOf(item, context),
    item.edited && !item.deleted && element('span', { class: 'note' }, ' (edited)'),
    item.files?.length && !item.deleted ? attachmentsOf(item.files, conversation) : null);
  const attributes = { part: 'message', class: `message ${style}`, tabindex: '-1', 'data-seq': `${item.seq}` };
  const line = element('li', attributes, ...headOf(item, context), bubble);
  line.classList.toggle('continues', continues);
  if (!item.deleted) line.append(reactionsOf(item, context), actionsOf(item, context));
  return line;
}

/**
 * @param {Item} item
 * @param {LineContext} context
 */
export function eventLine({ kind, user, act, whom, text, off, joined, left }, { conversation: { profiles } }) {
  const line = element('li', { part: 'event', class: 'event' });
  const who = user ? profiles.nameOf(user) : 'System';
  if (kind === 'digest') line.append(`${joined} joined, ${left} left`);
  else line.append(isolated(who), ` ${EVENTS.get(act ?? (off ? 'unpinned' : kind)) ?? 'changed the room'}`);
  if (whom) line.append(' ', isolated(profiles.nameOf(whom)));
  if (act && text) line.append(' “', isolated(text), '”');
  return line;
}

/**
 * @param {Outgoing} outgoing
 * @param {LineContext} context
 */
export function outgoingLine({ draft, rejection }, context) {
  const state = rejection === null ? 'pending' : 'rejected';
  const files = draft.files.map(file => element('div', {}, isolated(file.name)));
  const bubble = element('div', { part: 'bubble own', class: 'bubble' }, textOf(`${draft.text}`), ...files);
  const status = rejection === null
    ? element('div', { class: 'note' }, 'Sending…')
    : element('div', { class: 'reason' },
      element('span', { part: 'reason', role: 'alert' }, 'Not sent: ', isolated(rejection)),
      button('Retry', () => context.resolve(draft, 'retry')),
      button('Discard', () => context.resolve(draft, 'discard')));
  return element('li', { part: state, class: `message own ${state}` }, bubble, status);
}

/**
 * @param {string} text
 * @param {'day' | 'unread'} kind
 */
export const dividerLine = (text, kind) => element('li', { part: `divider ${kind}`, class: `divider ${kind}` }, text);

/**
 * @param {Item} item
 * @param {LineContext} context
 */
function headOf({ user, at }, { conversation: { profiles } }) {
  const name = profiles.nameOf(user);
  const { avatarUrl } = profiles.cached(user);
  const avatar = element('span', { part: 'avatar', class: 'avatar', 'aria-hidden': 'true' }, [...name][0].toUpperCase());
  avatar.style.setProperty('--_hue', `${[...user].reduce((sum, character) => (sum * 31 + character.charCodeAt(0)) % 360, 0)}`);
  if (avatarUrl) {
    const image = element('img', { alt: '', referrerpolicy: 'no-referrer', loading: 'lazy', src: avatarUrl });
    image.addEventListener('error', () => image.remove());
    avatar.append(image);
  }
  const date = new Date(at);
  const time = element('time', { part: 'time', datetime: date.toISOString(), title: date.toLocaleString() },
    date.toLocaleTimeString([], { hour: '2-digit', minute: '2-digit' }));
  return [avatar, element('div', { class: 'head' }, isolated(name, { part: 'author', class: 'author', title: user }), ' ', time)];
}

/**
 * A renderer that fails costs its own message the custom look, and nothing else.
 * @param {Item} item
 * @param {LineContext} context
 */
function contentOf(item, { renderMessage }) {
  try {
    const custom = renderMessage?.(/** @type {Message} */ (structuredClone(item)));
    if (custom instanceof Node) return custom;
  } catch (error) {
    reportError(error);
  }
  return textOf(item.text ?? '');
}

/** @param {string} text Its http and https URLs become links. */
function textOf(text) {
  const node = isolated('', { part: 'text', class: 'text' });
  let from = 0;
  for (const { url, index } of urlsIn(text)) {
    node.append(text.slice(from, index), element('a', { href: url, target: '_blank', rel: 'noopener noreferrer' }, url));
    from = index + url.length;
  }
  node.append(text.slice(from));
  return node;
}

/**
 * @param {number} seq
 * @param {LineContext} context
 */
function quoteOf(seq, { conversation, reveal }) {
  const quoted = conversation.timeline?.find(seq);
  const attributes = { part: 'quote', class: 'quote' };
  if (!quoted || quoted.deleted) return element('div', attributes, 'Reply to an earlier message');
  const excerpt = [...quoted.text ?? ''].slice(0, QUOTED_MAX).join('');
  const label = element('span', {}, isolated(conversation.profiles.nameOf(quoted.user)), ': ', isolated(excerpt));
  return button(label, () => reveal(seq), attributes);
}

/**
 * @param {Item} item
 * @param {LineContext} context
 */
function reactionsOf(item, { conversation }) {
  const buttons = Object.entries(item.reactions ?? {}).map(([emoji, users]) => {
    const isOwn = users.includes(conversation.client.user ?? '');
    const title = users.map(user => conversation.profiles.cached(user).displayName).join(', ');
    const toggle = () => conversation.attempt(conversation.client.react(conversation.room, item.seq, emoji, { off: isOwn }));
    const attributes = { part: 'reaction', 'aria-pressed': `${isOwn}`, 'data-key': `count ${emoji}`, title };
    return button(`${emoji} ${users.length}`, toggle, attributes);
  });
  return element('div', { class: 'reactions' }, ...buttons);
}

/**
 * @param {Item} item
 * @param {LineContext} context
 */
function actionsOf(item, { conversation, reply, edit }) {
  const { client, room, role } = conversation;
  const isOwn = item.user === client.user;
  const reactions = EMOJIS.map(emoji => {
    const off = item.reactions?.[emoji]?.includes(client.user ?? '');
    const react = () => conversation.attempt(client.react(room, item.seq, emoji, { off }));
    return button(emoji, react, { 'aria-label': `React with ${emoji}`, 'data-key': emoji });
  });
  return element('div', { part: 'actions', class: 'actions', role: 'group', 'aria-label': 'Message actions' },
    ...reactions,
    button('Reply', () => reply(item), { 'data-key': 'reply' }),
    isOwn && button('Edit', () => edit(item), { 'data-key': 'edit' }),
    (isOwn || role === 'moderator' || role === 'owner') && deleteButton(() => conversation.attempt(client.delete(room, item.seq))));
}

/** @param {() => unknown} remove Called on the second press, because it cannot be undone. */
function deleteButton(remove) {
  const node = button('Delete', () => {
    if (node.textContent === 'Delete') node.textContent = 'Confirm delete';
    else remove();
  }, { 'data-key': 'delete' });
  node.addEventListener('blur', () => node.replaceChildren('Delete'));
  return node;
}
