// Draws the action buttons of a message. The server enforces permissions; buttons are only left out where it would reject the action.

import { directRoom } from '../actor-cluster-client.js';
import { offersOf } from '../store/client-keys.js';
import { isolate } from '../store/signal.js';
import { copyLink } from './dialog.js';
import { button, element } from './dom.js';
import { chooseEmoji } from './emoji.js';
import { icon, iconButton } from './icons.js';

/** @import { Item, Message } from '../actor-cluster-client.js' */
/** @import { LineContext } from './lines.js' */

const EMOJIS = ['👍', '❤️', '😂', '🎉'];

/**
 * @param {Item} item
 * @param {LineContext} context
 */
export function reactionsOf(item, context) {
  const { me } = context.conversation;
  const buttons = Object.entries(item.reactions ?? {}).map(([emoji, users]) => {
    const title = users.map(context.nameOf).join(', ');
    const attributes = { part: 'reaction', 'aria-pressed': `${users.includes(me)}`, 'data-key': `count ${emoji}`, title };
    return button(`${emoji} ${users.length}`, () => toggleReaction(item, emoji, context), attributes);
  });
  return buttons.length > 0 && element('div', { class: 'reactions' }, ...buttons);
}

/**
 * @param {Item} item A message that is being streamed.
 * @param {import('./lines.js').ViewContext} context
 */
export function mayStop({ user, reply, answers }, { conversation }) {
  const { me, kind, mayModerate, isReadOnly } = conversation;
  const isConcerned = [user, reply && conversation.find(answers ?? reply)?.user].includes(me);
  return !isReadOnly && (isConcerned || mayModerate || kind === 'direct');
}

/**
 * @param {Item} item
 * @param {LineContext} context
 */
export function actionsOf(item, context) {
  const { conversation, place, words: { t } } = context;
  const { me, acts, isChatRoom, isReadOnly, mayModerate } = conversation;
  const isOwn = item.user === me;
  if (isReadOnly || !(isChatRoom || isOwn || mayModerate)) return null;
  const reactions = (isChatRoom ? EMOJIS : []).map(emoji =>
    button(emoji, () => toggleReaction(item, emoji, context), { 'aria-label': t('React with {emoji}', { emoji }), 'data-key': emoji }));
  const isOwnBots = conversation.kind === 'direct' && conversation.profiles.cached(item.user).bot;
  const remove = () => context.act(() => acts.delete(item.seq));
  return element('div', { part: 'actions', class: 'actions', role: 'group', 'aria-label': t('Message actions') },
    ...reactions,
    isChatRoom && place !== 'pins' && iconButton('message-square', t('Reply'), () => context.reply(item), { 'data-key': 'reply' }),
    isChatRoom && place !== 'pins' && isOwn && item.stream !== 'open'
      && iconButton('pencil', t('Edit'), () => context.edit(item), { 'data-key': 'edit' }),
    (isOwn || isOwnBots || mayModerate) && confirmed(t('Delete'), t('Confirm delete'), remove, icon('trash')),
    isChatRoom && moreButton(t('More'), () => moreActionsOf(item, context)));
}

/**
 * @param {Item} item
 * @param {LineContext} context
 */
function moreActionsOf(item, context) {
  const { seq, user, reply } = item;
  const { conversation, place, link, act, words: { t } } = context;
  const { me, acts, kind, mayModerate } = conversation;
  const isPinned = () => conversation.pinned.some(pinned => pinned.seq === seq);
  const pin = () => act(() => acts.pin(seq, !isPinned()));
  const moderate = (/** @type {'remove' | 'ban'} */ action) => () => act(() => acts.do(action, { whom: user }));
  const isOfOther = user !== '' && user !== me;
  const isRemovable = mayModerate && isOfOther;
  const { takesReports, blocksHide } = offersOf(conversation.client);
  const block = () => act(() => conversation.connection.store.actsIn(directRoom(user)).block(true));
  const report = (/** @type {HTMLElement} */ node) => {
    const frame = node.closest('.frame') ?? node; // The line may be drawn again while the module loads.
    conversation.attempt(import('./reports/form.js').then(({ showReportForm }) => showReportForm(frame, context, user, seq)));
  };
  const name = context.nameOf(user);
  return [
    ...addedActionsOf(item, context),
    button(t('Choose an emoji'), node => chooseEmoji(node, context.words, emoji => toggleReaction(item, emoji, context))),
    place !== 'thread' && button(t('Open the thread'), () => context.openThread(reply || seq)),
    place === 'thread' && !(context.keepsThreadsApart && reply) && button(t('Show in the room'), () => context.reveal(seq)),
    link && button(t('Copy a link'), node => copyLink(node, context.words, link(conversation.room, seq))),
    (mayModerate || kind === 'direct') && button(isPinned() ? t('Unpin') : t('Pin'), pin),
    isOfOther && takesReports && button(t('Report'), report),
    isOfOther && blocksHide && confirmed(t('Block'), t('Block {name}?', { name }), block),
    isRemovable && confirmed(t('Remove the author'), t('Remove {name}?', { name }), moderate('remove')),
    isRemovable && confirmed(t('Ban the author'), t('Ban {name}?', { name }), moderate('ban')),
  ];
}

/**
 * @param {Item} item
 * @param {LineContext} context
 */
function addedActionsOf(item, { hooks: { actions } }) {
  /** @type {HTMLElement[]} */
  const buttons = [];
  isolate(() => {
    const added = actions?.(/** @type {Message} */ (structuredClone(item))) ?? [];
    for (const { label, run } of added) buttons.push(button(`${label}`, () => run()));
  });
  return buttons;
}

/**
 * @param {string} label
 * @param {() => import('./dom.js').Child[]} actions Drawn only when they are asked for.
 */
function moreButton(label, actions) {
  return iconButton('ellipsis', label, node => {
    node.ariaExpanded = `${node.nextElementSibling === null}`;
    if (node.nextElementSibling) node.nextElementSibling.remove();
    else node.after(element('div', { class: 'more' }, ...actions()));
    node.parentElement?.scrollIntoView({ block: 'nearest' });
  }, { 'aria-expanded': 'false', 'data-key': 'more' });
}

/**
 * A button for an action that cannot be undone. It acts on the second press, but not on a double click or a held key.
 * @param {string} label
 * @param {string} question
 * @param {() => unknown} action
 * @param {Node} [sign] It is shown in place of the label.
 */
function confirmed(label, question, action, sign) {
  const show = (/** @type {boolean} */ isAsking) => {
    node.replaceChildren(isAsking ? question : sign ?? label);
    node.ariaLabel = node.title = isAsking ? question : label;
    node.className = isAsking ? 'danger' : sign ? 'tool' : '';
  };
  const node = button('', () => {
    const isConfirmed = node.textContent === question;
    show(!isConfirmed);
    if (isConfirmed) action();
  }, { 'data-key': label });
  node.addEventListener('keydown', event => event.repeat && event.key === 'Enter' && event.preventDefault());
  node.addEventListener('blur', () => node.textContent === question && show(false));
  show(false);
  return node;
}

/**
 * @param {Item} item
 * @param {string} emoji
 * @param {LineContext} context
 */
function toggleReaction({ seq }, emoji, { conversation, act }) {
  const isOn = conversation.find(seq)?.reactions?.[emoji]?.includes(conversation.me);
  act(() => conversation.acts.react(seq, emoji, !isOn));
}
