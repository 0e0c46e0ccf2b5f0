// The room view, in a shadow root of its own: draws a room of the store, and passes the user's actions to it.

import { opensRoom } from '../outbox/commands.js';
import { failureOf } from '../store/failures.js';
import { listenTo } from '../store/signal.js';
import { emojiSignal } from '../text/emoji.js';
import { showPanelInHistory } from './address.js';
import { element, frameAttributesOf, isTouchScreen, isolated, outerWindow } from './dom.js';
import { RoomHeader } from './header.js';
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
 * @property {boolean} [keepsThreadsApart] Whether replies stay out of the room.
 * @property {(room: string, seq?: number) => string} [link] Returns the URL of a room or a message. With it, Back closes a panel.
 * @property {Omit<import('./details/details.js').DetailsListener, 'close'>} [header] With it, the view has a header and the room's details.
 */

const ANNOUNCED_MAX = 5;
/** Below this width the panel covers the room. */
const NARROW_PX = 700;
/** The panels other than threads, which have the sequence number of their first message. */
const [PINS, DETAILS] = [0, -1];

export class View {
  /** Replace the whole object to draw all lines again. @type {import('./lines.js').Hooks} */
  hooks = { renderMessage: null, renderRow: null, actions: null };
  #options;
  /** @type {Lease | null} */
  #lease = null;
  /** The lease's conversation when it was last drawn. @type {Conversation | null} */
  #conversation = null;
  /** @type {number | null} */
  #panel = null;
  #isUpdateDue = false;
  #frame;
  #room;
  #side;
  #header;
  /** @type {import('./details/details.js').Details | null} */
  #details = null;
  /** Only a view that has a header loads it. @type {typeof import('./details/details.js').Details | undefined} */
  #Details;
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
    const { words, hasMarkdown, keepsThreadsApart = false, reopen } = options;
    const threadLost = () => this.#reportLostThread();
    const paneOptions = {
      words, hasMarkdown, keepsThreadsApart, threadLost, act: this.#act, notify: this.notify.bind(this), update: this.update.bind(this),
    };
    this.#options = options;
    this.#room = new RoomPane(paneOptions, () => this.#openPanel(PINS));
    this.#header = options.header && new RoomHeader(words, () => (this.#panel === DETAILS ? this.closePanel() : this.#openPanel(DETAILS)));
    if (options.header) {
      import('./details/details.js').then(({ Details }) => {
        this.#Details = Details;
        this.update();
      }, error => this.#report(failureOf(error)));
    }
    this.#side = new SidePane(paneOptions, () => this.closePanel());
    this.#banner = new StatusBanner(words, reopen);
    this.#frame = element('section', { ...frameAttributesOf(words), 'aria-label': words.t('Chat') },
      this.#header?.node, this.#banner.node, this.#unsent.node, element('div', { class: 'panes' }, this.#room.node), this.#notice,
      this.#announcements);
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
        listenTo([lease.signal, lease.store.signal, emojiSignal], () => this.#draw()),
        listenTo(this.#header ? [lease.store.presenceSignal] : [], () => this.#drawHeader()),
        lease.store.drafts.signal.listen(() => [this.#room, this.#side].forEach(({ composer }) => composer.reload())),
      ];
      signal.addEventListener('abort', () => stops.forEach(stop => stop()));
      lease.listener = {
        items: items => {
          this.#details?.take(items);
          this.#announce(items);
        },
        failed: failure => this.#report(failure),
      };
      if (this.#options.link) addEventListener('popstate', () => history.state?.isPanel || this.closePanel(), { signal });
      document.addEventListener('visibilitychange', this.#onVisibilityChange, { signal });
      for (const target of [window, outerWindow()]) target.addEventListener('focus', this.#onVisibilityChange, { signal });
    }
    this.#switchTo(lease?.conversation ?? null);
    this.update();
  }

  focus() { this.#room.composer.focus(); }

  /** On a touch screen, the text box would bring up the keyboard. */
  focusGently() { (isTouchScreen() ? this.#header : this)?.focus(); }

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
    (Number(this.#panel) > 0 && (isOnPanel || this.#isCovered) ? this.#side : this.#room).composer.addFiles(files);
  }

  closePanel() {
    if (!this.hasPanel) return;
    this.#panel = null;
    this.#draw();
    if (!isTouchScreen()) this.focus();
    if (this.#options.link) showPanelInHistory(false);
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
    this.#conversation?.discardRejectedJoin();
    this.#conversation = conversation;
    this.#panel = null;
    this.#frame.querySelector('dialog')?.close();
    this.#announcements.replaceChildren();
    this.#side.closed();
    this.#details?.closed();
    this.#details = null;
    this.#frame.classList.remove('covered');
    this.#frame.classList.toggle('vacant', !conversation && this.#header !== undefined);
    this.#room.show(conversation);
    this.notify('');
  }

  /**
   * @param {number} panel
   * @param {number} seq The reply to show in a thread.
   */
  #openPanel(panel, seq = 0) {
    const wasOpen = this.hasPanel;
    this.#panel = panel;
    this.#side.wanted = seq;
    if (panel > 0) this.#conversation?.openThread(panel);
    this.#draw();
    if (!seq) (this.#details ?? this.#side).focus();
    if (!wasOpen && this.#options.link) showPanelInHistory(true);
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
    const messages = items.filter(item => isWhole(item) && item.user !== conversation.me && !conversation.hides(item.user))
      .slice(-ANNOUNCED_MAX);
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
    const { words, isAlone = false } = this.#options;
    if (conversation !== this.#conversation) this.#switchTo(conversation);
    this.#banner.draw(isAlone ? conversation?.connection ?? null : null, conversation?.membership);
    if (conversation) {
      const context = this.#contextOf(conversation);
      if (!conversation.timeline) this.#announcements.replaceChildren(); // A gap may hide deletions.
      this.#drawPanel(context);
      this.#room.draw(context);
    }
    this.#drawHeader();
    this.#unsent.draw(this.#lease?.store, entry => {
      if (entry.room !== conversation?.room) return isAlone;
      return entry.command ? !(opensRoom(entry) && conversation.ending) : !this.#room.isAtEnd;
    }, words);
  }

  /**
   * @param {Conversation} conversation
   * @returns {import('./lines.js').ViewContext}
   */
  #contextOf(conversation) {
    const { words, hasMarkdown, keepsThreadsApart = false, link } = this.#options;
    return {
      conversation, words, hasMarkdown, keepsThreadsApart, link, hooks: this.hooks, act: this.#act,
      nameOf: user => conversation.profiles.nameOf(user, words),
      reveal: seq => this.#reveal(seq),
      openThread: (root, seq) => this.#openPanel(root, seq),
    };
  }

  #drawHeader() {
    this.#header?.draw(this.#conversation, this.#panel === DETAILS);
    if (this.#conversation) this.#details?.draw(this.#contextOf(this.#conversation));
  }

  /** @param {import('./lines.js').ViewContext} context */
  #drawPanel(context) {
    const { conversation } = context;
    const { header } = this.#options;
    const root = this.#panel ?? DETAILS;
    const excerpt = root > 0 ? conversation.thread(root) : root === PINS ? conversation.pins : null;
    if (excerpt?.isLost) this.#reportLostThread();
    if (excerpt?.isLost || conversation.membership.ending) this.#panel = null;
    if (this.#panel !== DETAILS) {
      this.#details?.closed();
      this.#details = null;
    } else if (header && this.#Details) this.#details ??= new this.#Details(context, { ...header, close: () => this.closePanel() });
    const shown = excerpt && this.hasPanel ? this.#side : this.#details;
    if (shown !== this.#side && this.#side.node.parentNode) this.#side.closed();
    if (shown && !shown.node.parentNode) this.#room.node.after(shown.node);
    this.#frame.classList.toggle('covered', this.#isCovered);
    if (excerpt && this.hasPanel) this.#side.draw(context, excerpt);
  }
}
