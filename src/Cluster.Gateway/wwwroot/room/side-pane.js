// The panel beside the room, or over it where there is little space: a thread, or the pinned messages.

import { button, element, isComposing, isTouchScreen, setText } from './dom.js';
import { Pane } from './pane.js';
import { positionAfter } from './read-position.js';

/** @import { Conversation } from './conversation.js' */

export class SidePane {
  #pane;
  #title = element('span', { id: 'panel-title', tabindex: '-1' });
  #earlier = button('', () => this.#loadEarlier(), { class: 'bar' });
  /** @type {Conversation | null} */
  #conversation = null;
  /** @type {import('./excerpt.js').Excerpt | null} */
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

  focus() {
    if (this.#excerpt?.root && !isTouchScreen()) this.composer.focus();
    else this.#title.focus();
  }

  /** @param {import('./lines.js').ViewContext} context */
  draw(context) {
    const { conversation, words: { t } } = context;
    const { panel, outbox } = conversation;
    if (!panel) return;
    if (panel !== this.#excerpt) this.#open(conversation);
    const { root, items, hasEarlier, isFull } = panel;
    setText(this.#title, root ? t('Thread') : t('Pinned messages'));
    setText(this.#earlier, isFull ? t('Earlier replies are only shown in the room.') : t('Load earlier messages'));
    this.#earlier.hidden = !hasEarlier;
    this.#earlier.disabled = isFull;
    this.#pane.draw(context, root
      ? { place: 'thread', items, outgoing: outbox.entries.filter(entry => entry.draft.reply === root), isComplete: true }
      : { place: 'pins', items: items.filter(item => !item.deleted), outgoing: [], isComplete: true });
    if (root && conversation.state !== 'ended') this.#look(conversation, root);
  }

  /**
   * @param {Conversation} conversation
   * @param {number} thread
   */
  #look(conversation, thread) {
    const { pager: { timeline }, position, client } = conversation;
    const { shown } = this.#pane.list;
    if (timeline && shown) conversation.markRead(positionAfter(timeline, position.seq, { ...shown, thread }, client.user) ?? 0);
  }

  /** @param {Conversation} conversation */
  #open(conversation) {
    const root = conversation.panel?.root ?? 0;
    this.#conversation = conversation;
    this.#excerpt = conversation.panel;
    this.#pane.list.clear();
    this.composer.open(root ? conversation : null, root);
    if (!root) this.composer.node.remove();
    else if (!this.composer.node.parentNode) this.node.append(this.composer.node); // Appending it again would take its focus.
  }

  async #loadEarlier() {
    if (this.#excerpt) await this.#conversation?.attempt(this.#excerpt.loadEarlier());
    this.#conversation?.changed();
  }
}
