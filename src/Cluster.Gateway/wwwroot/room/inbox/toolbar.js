// What a list can have above its rooms: the finder and the search.

import { element } from '../dom.js';
import { Finder } from './finder.js';
import { Search } from './search.js';

/**
 * @typedef {Omit<import('./finder.js').FinderListener, 'filter' | 'mark' | 'focusList' | 'open'>
 *   & Pick<import('./search.js').SearchListener, 'current'>
 *   & {open: (room: string, seq?: number) => unknown}} ToolbarListener
 */

export class Toolbar {
  /**
   * @param {import('../../store/store.js').Store} store
   * @param {import('../../text/words.js').Words} words
   * @param {import('./list-view.js').ListView} list
   * @param {ToolbarListener} listener
   */
  constructor(store, words, list, listener) {
    /** @type {Search} */
    this.search = new Search(store, words, { ...listener, shown: isShown => { list.node.hidden = isShown; } });
    this.finder = new Finder(store, words, {
      ...listener,
      focusList: () => list.focusFirst(),
      mark: room => list.mark(room),
      filter: text => {
        if (text) this.search.end();
        return list.find(text);
      },
    });
    this.node = element('div', { part: 'toolbar', class: 'toolbar' }, this.finder.node, this.search.node);
    store.listeners.add(this.search.events);
    this.close = () => store.listeners.delete(this.search.events);
  }
}
