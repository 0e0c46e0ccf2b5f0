// What the room and the panel beside it have in common: a list of lines, and a composer for them.

import { Activity } from './activity.js';
import { Composer } from './composer.js';
import { LineList } from './list.js';
import { rowsOf } from './rows.js';

/** @import { Item, RoomFile } from '../actor-cluster-client.js' */
/**
 * @typedef {object} PaneOptions
 * @property {import('../text/words.js').Words} words
 * @property {boolean} hasMarkdown
 * @property {boolean} keepsThreadsApart
 * @property {import('./lines.js').ViewContext['act']} act
 * @property {() => void} threadLost
 * @property {(message: string) => void} notify
 * @property {() => void} update Redraws the whole view.
 */
/** @typedef {Pick<import('./composer.js').ComposerOptions, 'id' | 'label' | 'placeholder' | 'sending' | 'offersRoom'>} ComposerParts */

export class Pane {
  activity = new Activity();
  /** @type {Item[]} */
  #items = [];
  /** @type {WeakMap<RoomFile[], HTMLElement>} */
  #drawnFiles = new WeakMap();

  /**
   * @param {PaneOptions} options
   * @param {ComposerParts} parts
   */
  constructor({ words, hasMarkdown, act, threadLost, notify, update }, parts) {
    this.list = new LineList(words.t('Messages'), update);
    this.composer = new Composer({ ...parts, words, hasMarkdown, act, threadLost, notify, items: () => this.#items });
  }

  /**
   * @param {import('./lines.js').ViewContext} context
   * @param {import('./lines.js').PaneContext['place']} place
   * @param {import('./rows.js').Content} content
   * @param {boolean} isComplete Whether the lines reach the room's end.
   */
  draw(context, place, content, isComplete = true) {
    const { composer } = this;
    const opensThreads = context.keepsThreadsApart && place === 'room';
    this.#items = content.lines.map(({ item }) => item);
    composer.draw();
    this.list.update(rowsOf(content, {
      ...context,
      place,
      drawnFiles: this.#drawnFiles,
      reply: item => (opensThreads ? context.openThread(item.reply || item.seq) : composer.startReply(item)),
      edit: item => composer.startEdit(item),
      resolve: (draft, action) => composer.resolve(draft, action),
    }), isComplete);
  }
}
