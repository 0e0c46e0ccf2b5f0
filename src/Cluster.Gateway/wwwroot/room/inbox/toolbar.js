// What a list can have above its rooms: the finder, the search, and the button that allows notifications.

import { button, element } from '../dom.js';
import { icon } from '../icons.js';
import { Finder } from './finder.js';
import { permission } from './notifications.js';
import { Search } from './search.js';

/**
 * @typedef {Omit<import('./finder.js').FinderListener, 'filter' | 'focusList' | 'open'>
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

/**
 * Returns a button that is shown until the user has allowed or refused notifications.
 * @param {import('../../text/words.js').Words} words
 */
export function notificationsButton({ t }) {
  const draw = () => { node.hidden = permission() !== 'default'; };
  const node = button(icon('bell'), () => Notification.requestPermission().then(draw), { part: 'button allow', class: 'way allow' });
  node.append(t('Notify me of messages'));
  draw();
  return node;
}
