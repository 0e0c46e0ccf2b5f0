// The panel beside the room, or over it where there is little space: a thread, or the pinned messages.

import { button, element, isComposing, isTouchScreen, setText } from './dom.js';
import { Pane } from './pane.js';
import { positionAfter } from '../store/read-position.js';

/** @import { Conversation } from '../store/conversation.js' */

export class SidePane {
  #pane;
  #title = element('span', { id: 'panel-title', tabindex: '-1' });
  #earlier = button('', () => this.#loadEarlier(), { class: 'bar' });
  /** @type {Conversation | null} */
  #conversation = null;
  /** @type {import('../store/excerpt.js').Excerpt | null} */
  #excerpt = null;

  /**
   * @param {import('./pane.js').PaneOptions} options
   * @param {() => void} close
   */
  constructor(options, close) {
    const { t } = options.words;
    const sending = () => this.#pane.list.scrollToEnd();
    this.#pane = new Pane(options, { id: 'thread-text', label: t('Your reply'), placeholder: t('Your reply'), sending });
    this.composer = this.#pane.composer;
    this.node = element('section', { part: 'panel', class: 'pane panel', 'aria-labelledby': this.#title.id },
      element('div', { class: 'title' }, this.#title, button('×', close, { 'aria-label': t('Close') })),
      this.#earlier, element('div', { class: 'history' }, this.#pane.list.node), this.composer.node);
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
    setText(this.#earlier, isFull ? t('Earlier replies are only shown in the room.') : t('Load earlier messages'));
    this.#earlier.hidden = !hasEarlier;
    this.#earlier.disabled = isFull;
    this.#pane.draw(context, root
      ? { place: 'thread', items, outgoing: conversation.outgoing.filter(entry => entry.draft.reply === root), isComplete: true }
      : { place: 'pins', items, outgoing: [], isComplete: true });
    if (root && conversation.state !== 'ended') this.#look(conversation, root);
  }

  /**
   * @param {Conversation} conversation
   * @param {number} thread
   */
  #look(conversation, thread) {
    const { timeline, position, me } = conversation;
    const { shown } = this.#pane.list;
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

  #loadEarlier() {
    if (this.#excerpt) this.#conversation?.attempt(this.#excerpt.loadEarlier());
  }
}
