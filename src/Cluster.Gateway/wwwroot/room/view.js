// The room view, in a shadow root of its own: shows a conversation, and passes the user's actions to it.

import { FORGOTTEN } from '../outbox/shelf.js';
import { element, isTouchScreen, isolated, outerWindow } from './dom.js';
import { UnsentBar } from './outgoing.js';
import { RoomPane } from './room-pane.js';
import { SidePane } from './side-pane.js';
import { StatusBanner } from './status.js';
import { styleSheet } from './styles.js';
import { unformatted } from './text.js';

/** @import { Conversation } from './conversation.js' */
/** @import { Words } from './words.js' */
/**
 * @typedef {object} ViewOptions
 * @property {Words} words
 * @property {import('./drafts.js').Drafts} drafts
 * @property {boolean} hasMarkdown
 * @property {boolean} [reportsOtherRooms] Whether it shows the rejected messages of other rooms too.
 * @property {() => void} [reconnect] Offered when the conversation has ended.
 * @property {(seq: number) => unknown} [link] Copies a link to a message.
 * @property {(isOpen: boolean) => void} [panelToggled] The user has opened or closed the thread or the pinned messages.
 */

const ANNOUNCED_MAX = 5;
/** Below this width the panel covers the room. */
const NARROW_PX = 700;

export class View {
  /** @type {import('../actor-cluster-room.js').MessageRenderer | null} */
  renderMessage = null;
  #options;
  /** @type {Conversation | null} */
  #conversation = null;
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
    if (document.hidden) this.#conversation?.position.flush();
    this.update();
  };

  /**
   * @param {ShadowRoot} root Its content is replaced.
   * @param {ViewOptions} options
   */
  constructor(root, options) {
    const { words, drafts, reconnect } = options;
    const paneOptions = { words, drafts, notify: this.notify.bind(this), update: this.update.bind(this) };
    this.#options = options;
    this.#room = new RoomPane(paneOptions, () => this.#openPanel(conversation => (conversation.panel = conversation.pins)));
    this.#side = new SidePane(paneOptions, () => this.closePanel());
    drafts.changed = () => [this.#room, this.#side].forEach(({ composer }) => composer.reload());
    this.#banner = new StatusBanner(words, reconnect);
    this.#frame = element('section', { part: 'frame', class: 'frame', lang: words.language, 'aria-label': words.t('Chat') },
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

  get hasPanel() { return Boolean(this.#conversation?.panel); }

  /** @param {Conversation | null} conversation */
  show(conversation) {
    const former = this.#conversation;
    if (former) {
      former.position.flush();
      former.watcher = former.panel = null;
    }
    this.#conversation = conversation;
    this.#listening.abort();
    this.#frame.querySelector('dialog')?.close();
    if (conversation) {
      conversation.watcher = {
        changed: () => this.update(),
        items: items => this.#announce(items),
        threadLost: root => {
          const { drafts, words: { t } } = this.#options;
          drafts.detach(conversation.room, root);
          this.notify(t('A thread no longer exists. Any unsent text from it is now in the room’s text box.'));
        },
        failed: failure => this.notify(this.#options.words.explain(failure)),
      };
      const { signal } = this.#listening = new AbortController();
      document.addEventListener('visibilitychange', this.#onVisibilityChange, { signal });
      for (const target of [window, outerWindow()]) target.addEventListener('focus', this.#onVisibilityChange, { signal });
      for (const name of ['storage', FORGOTTEN]) addEventListener(name, () => this.#options.drafts.changed(), { signal });
    }
    this.#announcements.replaceChildren();
    this.#side.node.remove();
    this.#frame.classList.remove('covered');
    this.#room.show(conversation);
    this.notify('');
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
    const isForThread = this.#conversation?.panel?.root && (isOnPanel || this.#isCovered);
    (isForThread ? this.#side : this.#room).composer.addFiles(files);
  }

  closePanel() {
    if (!this.#conversation?.panel) return;
    this.#conversation.panel = null;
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

  /** @param {(conversation: Conversation) => unknown} open */
  #openPanel(open) {
    if (!this.#conversation) return;
    const wasOpen = this.hasPanel;
    open(this.#conversation);
    this.#draw();
    this.#side.focus();
    if (!wasOpen) this.#options.panelToggled?.(true);
  }

  /** @param {number} seq */
  #reveal(seq) {
    if (this.#isCovered) this.closePanel();
    this.#conversation?.open(seq);
  }

  /** @param {import('../actor-cluster-client.js').Item[]} items */
  #announce(items) {
    const conversation = this.#conversation;
    const isWhole = (/** @type {typeof items[0]} */ item) => (item.stream ? item.stream !== 'open' : item.kind === 'message');
    const messages = items.filter(item => isWhole(item) && item.user !== conversation?.client.user);
    for (const { user, text } of messages.slice(-ANNOUNCED_MAX)) {
      const name = isolated(conversation?.profiles.nameOf(user) ?? user);
      this.#announcements.append(element('p', {}, name, ': ', unformatted(text ?? '', this.#options.hasMarkdown)));
      if (this.#announcements.childElementCount > ANNOUNCED_MAX) this.#announcements.firstElementChild?.remove();
    }
    if (items.some(item => item.kind === 'deleted')) this.#announcements.replaceChildren();
  }

  #draw() {
    const conversation = this.#conversation;
    const { words, hasMarkdown, link, reportsOtherRooms = false } = this.#options;
    this.#banner.draw(conversation);
    this.#unsent.draw(conversation?.outbox.all, room => reportsOtherRooms && room !== conversation?.room, words);
    if (!conversation) return;
    if (!conversation.pager.timeline) this.#announcements.replaceChildren(); // A gap may hide deletions.
    if (!conversation.panel) this.#side.node.remove();
    else if (!this.#side.node.parentNode) this.#room.node.after(this.#side.node);
    this.#frame.classList.toggle('covered', this.#isCovered);
    /** @type {import('./lines.js').ViewContext} */
    const context = {
      conversation,
      words,
      hasMarkdown,
      link,
      renderMessage: this.renderMessage,
      reveal: seq => this.#reveal(seq),
      openThread: root => this.#openPanel(() => conversation.openThread(root)),
    };
    this.#side.draw(context);
    this.#room.draw(context);
  }
}
