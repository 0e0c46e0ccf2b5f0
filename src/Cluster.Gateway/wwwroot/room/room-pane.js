// The room's timeline: scrolls to where the conversation is opened, loads what the user scrolls to, and marks what they see as read.

import { button, element, isTouchScreen, isolated, setText } from './dom.js';
import { Pane } from './pane.js';
import { positionAfter, unreadIn } from '../store/read-position.js';
import { UNREAD } from './rows.js';

/** @import { Conversation } from '../store/conversation.js' */
/** @import { ViewContext } from './lines.js' */

/** A list that does not scroll, such as one of unlimited height, loads only about this many items automatically. */
const UNSCROLLED_ITEMS_MAX = 100;

export class RoomPane {
  #options;
  #pane;
  #pins;
  #missed;
  #earlier = button('', () => this.#conversation?.pager.load('earlier', 'later'), { class: 'earlier' });
  #newest;
  #typing = element('div', { part: 'typing', class: 'typing' });
  /** @type {Conversation | null} */
  #conversation = null;
  #wasAllRead = false;

  /**
   * @param {import('./pane.js').PaneOptions} options
   * @param {() => void} openPins
   */
  constructor(options, openPins) {
    const { t } = options.words;
    const sending = () => {
      this.#conversation?.acts.readAll();
      this.#conversation?.openNewest();
    };
    this.#options = options;
    this.#pane = new Pane(options, { id: 'text', label: t('Message'), placeholder: t('Write a message'), sending });
    this.composer = this.#pane.composer;
    this.#pins = button('', openPins, { part: 'button pins', class: 'bar' });
    this.#missed = element('div', { part: 'missed', class: 'bar missed' },
      button(t('Jump to the first unread message'), () => this.#go(conversation => conversation.openUnread())),
      button(t('Mark as read'), () => this.#go(conversation => conversation.acts.readAll())));
    this.#newest = button(t('Jump to newest'), () => this.#go(conversation => conversation.openNewest()), { class: 'newest' });
    this.node = element('div', { class: 'pane room' }, this.#pins, this.#missed,
      element('div', { class: 'history' }, this.#earlier, this.#pane.list.node, this.#newest), this.#typing, this.composer.node);
    this.show(null);
  }

  /** @param {Conversation | null} conversation */
  show(conversation) {
    this.#conversation = conversation;
    this.#wasAllRead = false;
    this.#pane.list.clear();
    this.composer.open(conversation);
    this.#typing.replaceChildren();
    for (const part of [this.#pins, this.#missed, this.#earlier, this.#newest]) part.hidden = true;
  }

  /** Whether the user sees the end of the room, where their rejected messages are. */
  get isAtEnd() { return this.#pane.list.follows; }

  /** A browser resets the scroll position of an element that is moved. */
  moved() { this.#pane.list.restore(); }

  /** @param {ViewContext} context */
  draw(context) {
    const { conversation, words: { t } } = context;
    const { pager, timeline, items, outgoing, state } = conversation;
    const { list } = this.#pane;
    if (!timeline || pager.target) this.#wasAllRead = false; // Opening places the divider.
    const count = conversation.pinned.length;
    this.#pins.hidden = count === 0;
    setText(this.#pins, t('{count} pinned message|{count} pinned messages', { count }));
    const isBlank = items.length === 0 && (timeline ? pager.isLoading : state === 'connected');
    this.#typing.replaceChildren(...isBlank ? [t('Loading…')] : typingOf(context));
    this.#pane.draw(context, { place: 'room', items, outgoing, isComplete: !timeline?.hasLater });
    if (pager.target && !pager.isLoading && list.isVisible) this.#arrive(conversation);
    pager.follows = list.follows;
    if (timeline && !pager.target && list.isVisible) conversation.place = list.place;
    this.#newest.hidden = list.follows || pager.target !== null;
    this.#missed.hidden ||= !timeline;
    if (!pager.target && state !== 'ended') this.#look(conversation);
    this.#load(conversation);
  }

  /** @param {(conversation: Conversation) => void} action The action of a button that is hidden afterwards. */
  #go(action) {
    if (this.#conversation) action(this.#conversation);
    if (!isTouchScreen()) this.composer.focus();
    this.#options.update();
  }

  /** @param {Conversation} conversation */
  #arrive({ pager }) {
    const { notify, words: { t } } = this.#options;
    const { list } = this.#pane;
    const { kind, seq = 0, offset = 0 } = pager.target ?? {};
    pager.target = null;
    if (kind === 'place' && list.returnTo(seq, offset)) return;
    if (kind === 'unread' && list.scrollToTopOf(UNREAD)) return;
    if (kind === 'message' && list.reveal(seq)) return;
    if (kind === 'message' && !pager.hasFailed) notify(t('There is no such message, or it was deleted.'));
    list.scrollToEnd();
  }

  /** @param {Conversation} conversation */
  #look(conversation) {
    const { timeline, me } = conversation;
    if (!timeline || !conversation.isChatRoom) return;
    const { shown } = this.#pane.list;
    if (shown) {
      const seq = positionAfter(timeline, conversation.position, shown, me);
      this.#missed.hidden = seq !== null;
      if (seq !== null) conversation.markRead(seq);
    }
    const hasUnread = unreadIn(timeline.items, conversation.position, me).length > 0;
    if (hasUnread && this.#wasAllRead) {
      conversation.newAfter = conversation.position; // Messages have arrived out of sight.
      this.#options.update();
    }
    this.#wasAllRead = !hasUnread && !timeline.hasLater;
  }

  /** @param {Conversation} conversation */
  #load({ pager, timeline, state }) {
    const { t } = this.#options.words;
    const { list } = this.#pane;
    const { hasEarlier = false, hasLater = false, items = [] } = timeline ?? {};
    const mayLoad = state === 'connected' && list.isVisible;
    const side = hasEarlier && list.isNearStart ? 'earlier' : hasLater && list.isNearEnd ? 'later' : null;
    const isUsersTurn = pager.hasFailed || (!list.isScrollable && items.length >= UNSCROLLED_ITEMS_MAX);
    if (side && mayLoad && !isUsersTurn) pager.load(side);
    this.#earlier.hidden = !side || !mayLoad || pager.isLoading;
    setText(this.#earlier, side === 'later' ? t('Load later messages') : t('Load earlier messages'));
  }
}

/** @param {ViewContext} context */
function typingOf({ conversation: { typing: { users } }, nameOf, words: { t, tNodes } }) {
  if (users.length === 0) return [];
  if (users.length > 2) return [t('Several people are typing…')];
  const [name, other] = users.map(user => isolated(nameOf(user)));
  return other ? tNodes('{name} and {other} are typing…', { name, other }) : tNodes('{name} is typing…', { name });
}
