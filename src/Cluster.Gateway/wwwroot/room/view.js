// The room view, in a shadow root of its own: draws a room of the store, and passes the user's actions to it.

import { opensRoom } from '../outbox/commands.js';
import { failureOf } from '../store/failures.js';
import { listenTo } from '../store/signal.js';
import { element, frameAttributesOf, isTouchScreen, isolated, outerWindow } from './dom.js';
import { UnsentBar } from './outgoing.js';
import { RoomPane } from './room-pane.js';
import { SidePane } from './side-pane.js';
import { StatusBanner } from './status.js';
import { styleSheet } from './styles.js';
import { unformatted } from './text.js';

/** @import { Item } from '../actor-cluster-client.js' */
/** @import { Conversation } from '../store/conversation.js' */
/** @import { Failure } from '../store/failures.js' */
/** @import { Lease } from '../store/lease.js' */
/**
 * @typedef {object} ViewOptions
 * @property {import('../text/words.js').Words} words
 * @property {boolean} hasMarkdown
 * @property {boolean} [isAlone] Whether it shows the connection and the rejected acts of other rooms, because its page does not.
 * @property {() => void} [reopen] Offered when the room or the connection has ended.
 * @property {(failure: Failure) => void} [failed] An act or a query has failed.
 * @property {(seq: number) => unknown} [link] Copies a link to a message.
 * @property {(isOpen: boolean) => void} [panelToggled] The user has opened or closed the thread or the pinned messages.
 */

const ANNOUNCED_MAX = 5;
/** Below this width the panel covers the room. */
const NARROW_PX = 700;

export class View {
  /** Replace the whole object to draw all lines again. @type {import('./lines.js').Hooks} */
  hooks = { renderMessage: null, renderRow: null, actions: null };
  #options;
  /** @type {Lease | null} */
  #lease = null;
  /** The lease's conversation when it was last drawn. @type {Conversation | null} */
  #conversation = null;
  /** The first message of the open thread, 0 for the pinned messages, or null. @type {number | null} */
  #panel = null;
  #isUpdateDue = false;
  #frame;
  #room;
  #side;
  #banner;
  #unsent = new UnsentBar();
  #listening = new AbortController();
  #notice = element('div', { part: 'error', class: 'error', role: 'alert' });
  /** The live region for new messages. The list itself is not one, or screen readers would also announce each page of history. */
  #announcements = element('div', { class: 'unseen', role: 'log', 'aria-live': 'polite' });
  #onVisibilityChange = () => {
    if (document.hidden) this.#lease?.store.sender.flush();
    this.update();
  };

  /**
   * @param {ShadowRoot} root Its content is replaced.
   * @param {ViewOptions} options
   */
  constructor(root, options) {
    const { words, reopen } = options;
    const threadLost = () => this.#reportLostThread();
    const paneOptions = { words, threadLost, act: this.#act, notify: this.notify.bind(this), update: this.update.bind(this) };
    this.#options = options;
    this.#room = new RoomPane(paneOptions, () => this.#openPanel(0));
    this.#side = new SidePane(paneOptions, () => this.closePanel());
    this.#banner = new StatusBanner(words, reopen);
    this.#frame = element('section', { ...frameAttributesOf(words), 'aria-label': words.t('Chat') },
      this.#banner.node, this.#unsent.node, element('div', { class: 'panes' }, this.#room.node), this.#notice, this.#announcements);
    this.#frame.addEventListener('dragover', event => event.dataTransfer?.types.includes('Files') && event.preventDefault());
    this.#frame.addEventListener('drop', event => {
      if (!event.dataTransfer?.files.length) return;
      event.preventDefault();
      this.addFiles(event.dataTransfer.files, event.target instanceof Node && this.#side.node.contains(event.target));
    });
    root.adoptedStyleSheets = [styleSheet()];
    root.replaceChildren(this.#frame);
  }

  get hasPanel() { return this.#panel !== null; }

  /** @param {Lease | null} lease The caller releases it once the view shows another. */
  show(lease) {
    this.#lease = lease;
    this.#listening.abort();
    if (lease) {
      const { signal } = this.#listening = new AbortController();
      const stops = [
        listenTo([lease.signal, lease.store.signal], () => this.#draw()),
        lease.store.drafts.signal.listen(() => [this.#room, this.#side].forEach(({ composer }) => composer.reload())),
      ];
      signal.addEventListener('abort', () => stops.forEach(stop => stop()));
      lease.listener = { items: items => this.#announce(items), failed: failure => this.#report(failure) };
      document.addEventListener('visibilitychange', this.#onVisibilityChange, { signal });
      for (const target of [window, outerWindow()]) target.addEventListener('focus', this.#onVisibilityChange, { signal });
    }
    this.#switchTo(lease?.conversation ?? null);
    this.update();
  }

  focus() { this.#room.composer.focus(); }

  /** Call it after the view's host was moved in the page. */
  moved() {
    this.#room.moved();
    this.update();
  }

  /**
   * @param {FileList} files
   * @param {boolean} isOnPanel If true, the files go to the open thread. They also do if the thread covers the room.
   */
  addFiles(files, isOnPanel = false) {
    (this.#panel && (isOnPanel || this.#isCovered) ? this.#side : this.#room).composer.addFiles(files);
  }

  closePanel() {
    if (!this.hasPanel) return;
    this.#panel = null;
    this.#draw();
    if (!isTouchScreen()) this.focus();
    this.#options.panelToggled?.(false);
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

  get #isCovered() { return this.hasPanel && this.#frame.clientWidth < NARROW_PX; }

  /** @type {import('./lines.js').ViewContext['act']} */
  #act = act => {
    try {
      const outcome = act();
      outcome.catch(error => error.code === 'Discarded' || this.#options.failed?.(failureOf(error)));
      return outcome;
    } catch (error) {
      this.#report(failureOf(error));
      return null;
    }
  };

  /** @param {Failure} failure */
  #report(failure) {
    this.notify(this.#options.words.explain(failure));
    this.#options.failed?.(failure);
  }

  #reportLostThread() {
    const { t } = this.#options.words;
    this.notify(t('A thread no longer exists. Any unsent text from it is now in the room’s text box.'));
  }

  /** @param {Conversation | null} conversation */
  #switchTo(conversation) {
    this.#conversation = conversation;
    this.#panel = null;
    this.#frame.querySelector('dialog')?.close();
    this.#announcements.replaceChildren();
    this.#side.closed();
    this.#frame.classList.remove('covered');
    this.#room.show(conversation);
    this.notify('');
  }

  /** @param {number} panel */
  #openPanel(panel) {
    const wasOpen = this.hasPanel;
    this.#panel = panel;
    if (panel) this.#conversation?.openThread(panel);
    this.#draw();
    this.#side.focus();
    if (!wasOpen) this.#options.panelToggled?.(true);
  }

  /** @param {number} seq */
  #reveal(seq) {
    if (this.#isCovered) this.closePanel();
    this.#conversation?.openMessage(seq);
  }

  /** @param {Item[]} items */
  async #announce(items) {
    const conversation = this.#conversation;
    if (!conversation) return;
    const { words, hasMarkdown } = this.#options;
    const isWhole = (/** @type {Item} */ item) => (item.stream ? item.stream !== 'open' : item.kind === 'message');
    const messages = items.filter(item => isWhole(item) && item.user !== conversation.me).slice(-ANNOUNCED_MAX);
    for (const { user } of messages) conversation.profiles.want(user);
    await conversation.profiles.loaded();
    if (conversation !== this.#conversation) return;
    for (const { user, text } of messages) {
      const name = isolated(conversation.profiles.nameOf(user, words));
      this.#announcements.append(element('p', {}, name, ': ', unformatted(text ?? '', hasMarkdown)));
      if (this.#announcements.childElementCount > ANNOUNCED_MAX) this.#announcements.firstElementChild?.remove();
    }
    if (items.some(item => item.kind === 'deleted')) this.#announcements.replaceChildren();
  }

  #draw() {
    const conversation = this.#lease?.conversation ?? null;
    const { words, hasMarkdown, link, isAlone = false } = this.#options;
    if (conversation !== this.#conversation) this.#switchTo(conversation);
    this.#banner.draw(isAlone ? conversation?.connection ?? null : null, conversation?.membership);
    if (conversation) {
      /** @type {import('./lines.js').ViewContext} */
      const context = {
        conversation,
        words,
        hasMarkdown,
        link,
        hooks: this.hooks,
        act: this.#act,
        nameOf: user => conversation.profiles.nameOf(user, words),
        reveal: seq => this.#reveal(seq),
        openThread: root => this.#openPanel(root),
      };
      if (!conversation.timeline) this.#announcements.replaceChildren(); // A gap may hide deletions.
      this.#drawPanel(context);
      this.#room.draw(context);
    }
    this.#unsent.draw(this.#lease?.store, entry => {
      if (entry.room !== conversation?.room) return isAlone;
      return entry.command ? !(opensRoom(entry) && conversation.ending) : !this.#room.isAtEnd;
    }, words);
  }

  /** @param {import('./lines.js').ViewContext} context */
  #drawPanel(context) {
    const { conversation } = context;
    const panel = this.#panel === null ? null : this.#panel ? conversation.thread(this.#panel) : conversation.pins;
    if (panel?.isLost) this.#reportLostThread();
    if (!panel || panel.isLost || conversation.membership.ending) {
      this.#panel = null;
      if (this.#side.node.parentNode) this.#side.closed();
    } else if (!this.#side.node.parentNode) this.#room.node.after(this.#side.node);
    this.#frame.classList.toggle('covered', this.#isCovered);
    if (panel && this.hasPanel) this.#side.draw(context, panel);
  }
}
