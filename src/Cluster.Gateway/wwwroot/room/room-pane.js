// The room's timeline: scrolls to where the conversation is opened, loads what the user scrolls to, and marks what they see as read.

import { arrange } from '../store/arrangement.js';
import { button, element, isTouchScreen, setText } from './dom.js';
import { Pane } from './pane.js';
import { positionAfter, unreadIn } from '../store/read-position.js';
import { summariesOf } from './replies.js';
import { UNREAD } from './rows.js';

/** @import { Item } from '../actor-cluster-client.js' */
/** @import { Conversation } from '../store/conversation.js' */
/** @import { ViewContext } from './lines.js' */

/** A list that does not scroll, such as one of unlimited height, loads only about this many items automatically. */
const UNSCROLLED_ITEMS_MAX = 100;
/** Hidden replies may fill the timeline's window, which would then move on and on. */
const UNSCROLLED_WINDOW_MAX = 450;
/** Joins share one line, so a longer run of them would push the messages out of that window. */
const JOINS_MAX = 300;

export class RoomPane {
  #options;
  #pane;
  #pins;
  #missed;
  #earlier = button('', () => this.#conversation?.pager.load('earlier', 'later'), { class: 'earlier' });
  #newest;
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
    this.node = element('div', { class: 'pane room' }, this.#pins,
      element('div', { class: 'history' }, this.#missed, this.#earlier, this.#pane.list.node, this.#newest),
      this.#pane.activity.node, this.composer.node);
    this.show(null);
  }

  /** @param {Conversation | null} conversation */
  show(conversation) {
    this.#conversation = conversation;
    this.#wasAllRead = false;
    this.#pane.list.clear();
    this.composer.open(conversation);
    this.#pane.activity.clear();
    for (const part of [this.#pins, this.#missed, this.#earlier, this.#newest]) part.hidden = true;
  }

  /** Whether the user sees the end of the room, where their rejected messages are. */
  get isAtEnd() { return this.#pane.list.follows; }

  /** A browser resets the scroll position of an element that is moved. */
  moved() { this.#pane.list.restore(); }

  /** @param {ViewContext} context */
  draw(context) {
    const { conversation, keepsThreadsApart, hooks, words: { t } } = context;
    const { pager, timeline, items, state, me, room, connection } = conversation;
    const threads = timeline ? conversation.replies.of(timeline, items, keepsThreadsApart) : new Map();
    const mentionsMe = (/** @type {Item} */ item) => connection.mentions.has(room, item);
    const { lines, undecidedFrom } = arrange(items, {
      threads: keepsThreadsApart ? threads : null, me, mentionsMe, collapsesComings: !hooks.renderRow, seenTo: conversation.replies.seenTo,
      isDirect: conversation.kind === 'direct',
    });
    const shown = lines.map(({ item }) => item);
    const outgoing =
      conversation.outgoing.filter(({ draft, rejection }) => !keepsThreadsApart || !draft.reply || draft.inRoom || rejection);
    const { list } = this.#pane;
    if (!timeline || pager.target) this.#wasAllRead = false; // Opening places the divider.
    const count = conversation.pinned.length;
    this.#pins.hidden = count === 0;
    setText(this.#pins, t('{count} pinned message|{count} pinned messages', { count }));
    const isBlank = items.length === 0 && (timeline ? pager.isLoading : state === 'connected');
    this.#pane.activity.draw(context, shown, isBlank ? 'loading' : 'typing');
    const content = { lines, outgoing, summaries: summariesOf(items, threads, context), missing: conversation.answers.of(items) };
    this.#pane.draw(context, 'room', content, !timeline?.hasLater);
    const mayArrive = !pager.isLoading && list.isVisible && (undecidedFrom === Infinity || state !== 'connected');
    if (pager.target && mayArrive) this.#arrive(context, lines);
    pager.follows = list.follows;
    if (timeline && !pager.target && list.isVisible) conversation.place = list.place;
    this.#newest.hidden = list.follows || pager.target !== null;
    this.#missed.hidden ||= !timeline;
    if (!pager.target && state !== 'ended') this.#look(conversation, shown, undecidedFrom);
    this.#load(conversation, lines.length);
  }

  /** @param {(conversation: Conversation) => void} action The action of a button that is hidden afterwards. */
  #go(action) {
    if (this.#conversation) action(this.#conversation);
    if (!isTouchScreen()) this.composer.focus();
    this.#options.update();
  }

  /**
   * @param {ViewContext} context
   * @param {import('../store/arrangement.js').Arranged[]} lines
   */
  #arrive({ conversation, openThread }, lines) {
    const { pager } = conversation;
    const { notify, words: { t } } = this.#options;
    const { list } = this.#pane;
    const { kind, seq = 0, offset = 0 } = pager.target ?? {};
    pager.target = null;
    if (kind === 'place' && list.returnTo(seq, offset)) return;
    if (kind === 'unread' && list.scrollToTopOf(UNREAD)) return;
    const root = kind === 'message' && conversation.find(seq)?.reply;
    if (root && !lines.some(({ item, form }) => item.seq === seq && form === 'whole')) {
      if (!list.reveal(root) && !list.reveal(lines.findLast(({ item }) => item.seq <= seq && item.kind === 'message')?.item.seq ?? 0)) {
        list.scrollToEnd();
      }
      queueMicrotask(() => openThread(root, seq));
      return;
    }
    if (kind === 'message' && list.reveal(seq)) return;
    const mayBeBlocked = conversation.connection.list.blocked.some(user => conversation.hides(user));
    if (kind === 'message' && !pager.hasFailed && mayBeBlocked) notify(t('That message was deleted, or you have blocked its author.'));
    else if (kind === 'message' && !pager.hasFailed) notify(t('There is no such message, or it was deleted.'));
    list.scrollToEnd();
  }

  /**
   * The room's one read position covers its hidden replies, but none that may yet turn out to concern the user.
   * @param {Conversation} conversation
   * @param {Item[]} items Those that have a line.
   * @param {number} undecidedFrom
   */
  #look(conversation, items, undecidedFrom) {
    const { timeline, me } = conversation;
    if (!timeline || !conversation.isChatRoom) return;
    const { shown } = this.#pane.list;
    if (shown) {
      const seq = positionAfter({ items, from: timeline.from, to: timeline.to }, conversation.position, shown, me);
      this.#missed.hidden = seq !== null;
      if (seq !== null) conversation.markRead(Math.min(seq, undecidedFrom - 1));
    }
    const hasUnread = unreadIn(items, conversation.position, me).length > 0;
    if (hasUnread && this.#wasAllRead) {
      conversation.newAfter = conversation.position; // Messages have arrived out of sight.
      this.#options.update();
    }
    this.#wasAllRead = !hasUnread && !timeline.hasLater;
  }

  /**
   * @param {Conversation} conversation
   * @param {number} lines
   */
  #load({ pager, timeline, state }, lines) {
    const { t } = this.#options.words;
    const { list } = this.#pane;
    const { hasEarlier = false, hasLater = false, items = [] } = timeline ?? {};
    const mayLoad = state === 'connected' && list.isVisible;
    const side = hasEarlier && list.isNearStart ? 'earlier' : hasLater && list.isNearEnd ? 'later' : null;
    const isUsersTurn = pager.hasFailed || (!list.isScrollable && lines >= UNSCROLLED_ITEMS_MAX)
      || (list.isNearStart && list.isNearEnd && items.length >= UNSCROLLED_WINDOW_MAX)
      || (side === 'earlier' && items.findIndex(item => item.kind !== 'joined') > JOINS_MAX);
    if (side && mayLoad && !isUsersTurn) pager.load(side);
    this.#earlier.hidden = !side || !mayLoad || pager.isLoading;
    setText(this.#earlier, side === 'later' ? t('Load later messages') : t('Load earlier messages'));
  }
}
