// The panel beside the room, or over it where there is little space: a thread, or the pinned messages.

import { button, element, isComposing, isTouchScreen, setText } from './dom.js';
import { iconButton } from './icons.js';
import { Pane } from './pane.js';
import { positionAfter } from '../store/read-position.js';
import { markUnopened } from '../store/unopened.js';

/** @import { Conversation } from '../store/conversation.js' */

export class SidePane {
  #pane;
  #title = element('span', { id: 'panel-title', tabindex: '-1' });
  #earlier = button('', () => this.#loadEarlier(), { class: 'bar' });
  /** @type {Conversation | null} */
  #conversation = null;
  /** @type {import('../store/excerpt.js').Excerpt | null} */
  #excerpt = null;
  /** The reply to scroll to once it is loaded. */
  wanted = 0;
  #isLoading = false;

  /**
   * @param {import('./pane.js').PaneOptions} options
   * @param {() => void} close
   */
  constructor(options, close) {
    const { t } = options.words;
    const sending = () => this.#pane.list.scrollToEnd();
    const offersRoom = options.keepsThreadsApart;
    this.#pane = new Pane(options, { id: 'thread-text', label: t('Your reply'), placeholder: t('Your reply'), sending, offersRoom });
    this.composer = this.#pane.composer;
    this.node = element('section', { part: 'panel', class: 'pane panel', 'aria-labelledby': this.#title.id },
      element('div', { class: 'title' }, this.#title, iconButton('x', t('Close'), close)),
      this.#earlier, element('div', { class: 'history' }, this.#pane.list.node), this.#pane.activity.node, this.composer.node);
    this.node.addEventListener('keydown', event => {
      if (event.key === 'Escape' && !event.defaultPrevented && !isComposing(event)) close();
    });
  }

  closed() {
    this.#conversation = this.#excerpt = null;
    this.composer.open(null);
    this.node.remove();
  }

  focus() {
    if (this.#excerpt?.root && !isTouchScreen()) this.composer.focus();
    else this.#title.focus();
  }

  /**
   * @param {import('./lines.js').ViewContext} context
   * @param {import('../store/excerpt.js').Excerpt} panel
   */
  draw(context, panel) {
    const { conversation, words: { t } } = context;
    if (panel !== this.#excerpt) this.#open(conversation, panel);
    const { root, hasEarlier, isFull } = panel;
    const items = root ? conversation.shown(panel.items) : conversation.pinned;
    setText(this.#title, root ? t('Thread') : t('Pinned messages'));
    setText(this.#earlier, isFull ? t('Earlier replies can be found by a search.') : t('Load earlier messages'));
    this.#earlier.hidden = !hasEarlier;
    this.#earlier.disabled = isFull;
    const lines = items.map(item => ({ item, form: /** @type {const} */ ('whole'), items: [item] }));
    const outgoing = root ? conversation.outgoing.filter(entry => entry.draft.reply === root) : [];
    this.#pane.activity.draw(context, root ? items : [], root && !panel.isLoaded && !panel.failure ? 'loading' : 'nothing');
    this.#pane.draw(context, root ? 'thread' : 'pins', { lines, outgoing, missing: conversation.answers.of(conversation.items) });
    if (this.wanted && panel.isLoaded) this.#arrive(panel);
    if (root && conversation.state !== 'ended') this.#look(conversation, root);
  }

  /** @param {import('../store/excerpt.js').Excerpt} panel */
  #arrive({ hasEarlier, isFull }) {
    if (this.#pane.list.reveal(this.wanted) || !hasEarlier || isFull) this.wanted = 0;
    else this.#loadEarlier();
  }

  /**
   * @param {Conversation} conversation
   * @param {number} thread
   */
  #look(conversation, thread) {
    const { timeline, position, me } = conversation;
    const { shown } = this.#pane.list;
    if (shown) {
      markUnopened(conversation, thread, false);
      conversation.replies.see(thread, shown.last);
    }
    if (timeline && shown) conversation.markRead(positionAfter(timeline, position, { ...shown, thread }, me) ?? 0);
  }

  /**
   * @param {Conversation} conversation
   * @param {import('../store/excerpt.js').Excerpt} panel
   */
  #open(conversation, panel) {
    const { root } = panel;
    this.#conversation = conversation;
    this.#excerpt = panel;
    this.#pane.list.clear();
    this.composer.open(root ? conversation : null, root);
    if (!root) this.composer.node.remove();
    else if (!this.composer.node.parentNode) this.node.append(this.composer.node); // Appending it again would take its focus.
  }

  async #loadEarlier() {
    if (!this.#excerpt || this.#isLoading) return;
    this.#isLoading = true;
    if (!await this.#conversation?.attempt(this.#excerpt.loadEarlier())) this.wanted = 0;
    this.#isLoading = false;
    this.#conversation?.changed();
  }
}
