// The shadow DOM of <actor-cluster-room>: shows a conversation, and passes the user's actions to it.

import { Composer } from './composer.js';
import { button, element, isolated, setText } from './dom.js';
import { LineList } from './list.js';
import { rowsOf } from './rows.js';
import { styleSheet } from './styles.js';

/** @import { Conversation } from './conversation.js' */
/** @import { Draft } from './outbox.js' */

const ANNOUNCED_MAX = 5;
/** A list that does not scroll, such as one of unlimited height, loads no more than about so many items by itself. */
const UNSCROLLED_ITEMS_MAX = 100;
const STATES = { connecting: 'Connecting…', connected: '', reconnecting: 'Connection lost. Reconnecting…', ended: '' };
const ENDINGS = new Map(Object.entries({
  NoUser: 'You are not signed in.',
  Expired: 'Your sign-in has expired.',
  OtherUser: 'Another user has signed in.',
  Unreachable: 'The chat server cannot be reached.',
}));

export class View {
  /** @type {import('../actor-cluster-room.js').MessageRenderer | null} */
  renderMessage = null;
  /** @type {Conversation | null} */
  #conversation = null;
  /** The room that the composer's text was written for. */
  #room = '';
  #isUpdateDue = false;
  #list = new LineList(() => this.update());
  #status = element('span', { role: 'status' });
  #banner = element('div', { part: 'status', class: 'status' }, this.#status);
  #notice = element('div', { part: 'error', class: 'error', role: 'alert' });
  #typing = element('div', { part: 'typing', class: 'typing' });
  /** Screen readers hear new messages from here. The list is no live region, or they would also hear each page of history. */
  #announcements = element('div', { class: 'unseen', role: 'log', 'aria-live': 'polite' });
  #earlier = button('Load earlier messages', () => this.#conversation?.load('earlier'), { class: 'earlier' });
  #newest = button('Jump to newest', () => this.#showNewest(), { class: 'newest' });
  #reconnect;
  #composer = new Composer({
    send: (draft, replaced) => this.#send(draft, replaced),
    edit: (seq, text) => this.#edit(seq, text),
    typing: () => this.#conversation?.reportTyping(),
    notify: message => this.notify(message),
  });
  #onVisibilityChange = () => this.update();

  /**
   * @param {ShadowRoot} root
   * @param {() => void} reconnect
   */
  constructor(root, reconnect) {
    this.#reconnect = button('Reconnect', reconnect);
    this.#banner.append(this.#reconnect);
    const frame = element('section', { class: 'frame', 'aria-label': 'Chat' },
      this.#banner, element('div', { class: 'history' }, this.#earlier, this.#list.node, this.#newest),
      this.#typing, this.#notice, this.#composer.node, this.#announcements);
    frame.addEventListener('dragover', event => event.dataTransfer?.types.includes('Files') && event.preventDefault());
    frame.addEventListener('drop', event => {
      if (!event.dataTransfer?.files.length) return;
      event.preventDefault();
      this.#composer.addFiles(event.dataTransfer.files);
    });
    root.adoptedStyleSheets = [styleSheet()];
    root.append(frame);
  }

  /** @param {Conversation | null} conversation */
  show(conversation) {
    this.#conversation = conversation;
    if (conversation && conversation.room !== this.#room) this.#composer.clear();
    this.#room = conversation?.room ?? this.#room;
    if (conversation) document.addEventListener('visibilitychange', this.#onVisibilityChange);
    else document.removeEventListener('visibilitychange', this.#onVisibilityChange);
    this.#announcements.replaceChildren();
    this.#list.update([]);
    this.notify('');
    this.update();
  }

  /** A browser resets the scroll position of an element that is moved. */
  inserted() {
    this.#list.scrollToEnd();
    this.update();
  }

  /** Draws once for all changes of the current task. */
  update() {
    if (this.#isUpdateDue) return;
    this.#isUpdateDue = true;
    queueMicrotask(() => {
      this.#isUpdateDue = false;
      this.#draw();
    });
  }

  /** @param {string} message Empty to remove it. */
  notify(message) { this.#notice.textContent = message; }

  /** @param {import('../actor-cluster-client.js').Item[]} items */
  announce(items) {
    const conversation = this.#conversation;
    const messages = items.filter(item => item.kind === 'message' && item.user !== conversation?.client.user);
    for (const { user, text } of messages.slice(-ANNOUNCED_MAX)) {
      this.#announcements.append(element('p', {}, isolated(conversation?.profiles.nameOf(user) ?? user), ': ', text));
      if (this.#announcements.childElementCount > ANNOUNCED_MAX) this.#announcements.firstElementChild?.remove();
    }
    if (items.some(item => item.kind === 'deleted')) this.#announcements.replaceChildren();
  }

  #draw() {
    const conversation = this.#conversation;
    const { state = 'ended', ending, timeline, tokenUrlFault } = conversation ?? {};
    const status = ending ? ENDINGS.get(ending.code) ?? ending.message : STATES[state];
    setText(this.#status, tokenUrlFault ? `Signing in to the chat failed: ${tokenUrlFault}` : status);
    this.#banner.dataset.state = state;
    this.#banner.classList.toggle('unseen', this.#status.textContent === '');
    this.#reconnect.hidden = !ending;
    this.#composer.disabled = state === 'ended';
    this.#typing.replaceChildren(...conversation ? typingOf(conversation) : []);
    this.#list.update(conversation ? rowsOf(this.#contextOf(conversation)) : []);
    this.#newest.hidden = this.#list.isAtEnd && !timeline?.hasLater;
    const isLoading = this.#follow();
    this.#earlier.hidden = isLoading || state !== 'connected' || !timeline?.hasEarlier || !this.#list.isAtStart;
  }

  /** Loads the page that the user has scrolled to, and marks what they see as read. Returns whether a page is being loaded. */
  #follow() {
    const conversation = this.#conversation;
    const list = this.#list;
    if (!conversation?.timeline || conversation.state !== 'connected' || !list.isVisible) return false;
    const { hasEarlier, hasLater, items } = conversation.timeline;
    if (list.isAtEnd && !document.hidden) conversation.markRead();
    if (conversation.hasLoadFailed || (!list.isScrollable && items.length >= UNSCROLLED_ITEMS_MAX)) return false;
    const side = hasEarlier && list.isAtStart ? 'earlier' : hasLater && list.isAtEnd ? 'later' : null;
    if (side === 'later') list.isAtEnd = false; // The user reads on from where they are.
    if (side) conversation.load(side);
    return side !== null;
  }

  #showNewest() {
    this.#conversation?.showNewest();
    this.#list.scrollToEnd();
    this.#composer.focus();
    this.update();
  }

  /**
   * @param {Draft} draft
   * @param {Draft | null} replaced
   */
  async #send(draft, replaced) {
    const conversation = this.#conversation;
    if (!conversation) return;
    if (replaced) conversation.outbox.discard(replaced);
    this.notify('');
    this.#showNewest();
    try {
      await conversation.send(draft);
    } catch {
      // The conversation has reported it. The text box cannot hold a draft's type and data.
      if (conversation.room !== this.#room || draft.type !== undefined || draft.data !== undefined) return;
      const quoted = conversation.timeline?.find(draft.reply);
      this.#composer.restore(draft, quoted ? conversation.profiles.nameOf(quoted.user) : 'an earlier message');
    }
  }

  /**
   * @param {number} seq
   * @param {string} text
   */
  async #edit(seq, text) {
    const conversation = this.#conversation;
    this.notify('');
    return conversation !== null && conversation.attempt(conversation.client.edit(conversation.room, seq, text));
  }

  /**
   * @param {Conversation} conversation
   * @returns {import('./lines.js').LineContext}
   */
  #contextOf(conversation) {
    const composer = this.#composer;
    return {
      conversation,
      renderMessage: this.renderMessage,
      reveal: seq => this.#list.reveal(seq),
      reply: item => {
        composer.startReply(item.seq, conversation.profiles.nameOf(item.user));
        composer.focus();
      },
      edit: item => {
        composer.startEdit(item.seq, item.text ?? '');
        composer.focus();
      },
      resolve: (draft, action) => {
        composer.forget(draft);
        composer.focus();
        if (action === 'retry') this.#send(draft, null);
        else conversation.outbox.discard(draft);
      },
    };
  }
}

/** @param {Conversation} conversation */
function typingOf({ typing, profiles }) {
  if (typing.size === 0) return [];
  if (typing.size > 2) return ['Several people are typing…'];
  const [first, second] = [...typing.keys()].map(user => isolated(profiles.nameOf(user)));
  return second ? [first, ' and ', second, ' are typing…'] : [first, ' is typing…'];
}
