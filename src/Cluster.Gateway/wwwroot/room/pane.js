// What the room and the panel beside it have in common: a list of lines, and a composer for them.

import { Composer } from './composer.js';
import { LineList } from './list.js';
import { rowsOf } from './rows.js';

/** @import { Item, RoomFile } from '../actor-cluster-client.js' */
/**
 * @typedef {object} PaneOptions
 * @property {import('../text/words.js').Words} words
 * @property {import('./lines.js').ViewContext['act']} act
 * @property {() => void} threadLost
 * @property {(message: string) => void} notify
 * @property {() => void} update Redraws the whole view.
 */
/** @typedef {Pick<import('./composer.js').ComposerOptions, 'id' | 'label' | 'placeholder' | 'sending'>} ComposerParts */

export class Pane {
  /** @type {Item[]} */
  #items = [];
  /** @type {WeakMap<RoomFile[], HTMLElement>} */
  #drawnFiles = new WeakMap();

  /**
   * @param {PaneOptions} options
   * @param {ComposerParts} parts
   */
  constructor({ words, act, threadLost, notify, update }, parts) {
    this.list = new LineList(words.t('Messages'), update);
    this.composer = new Composer({ ...parts, words, act, threadLost, notify, items: () => this.#items });
  }

  /**
   * @param {import('./lines.js').ViewContext} context
   * @param {object} content
   * @param {import('./lines.js').PaneContext['place']} content.place
   * @param {Item[]} content.items
   * @param {import('../store/unconfirmed.js').Outgoing[]} content.outgoing
   * @param {boolean} content.isComplete Whether the items reach the room's end.
   */
  draw(context, { place, items, outgoing, isComplete }) {
    const { composer } = this;
    this.#items = items;
    composer.draw();
    this.list.update(rowsOf(items, outgoing, {
      ...context,
      place,
      drawnFiles: this.#drawnFiles,
      reply: item => composer.startReply(item),
      edit: item => composer.startEdit(item),
      resolve: (draft, action) => composer.resolve(draft, action),
    }), isComplete);
  }
}
