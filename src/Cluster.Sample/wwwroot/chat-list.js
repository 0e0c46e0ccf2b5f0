// Puts the SDK's list and its toolbar into the chat page, and opens what the user chooses in them.

import { addressOf } from './actor-cluster-client.js';
import { $, attempt } from './page.js';
import { element } from './room/dom.js';
import { ListView } from './room/inbox/list-view.js';
import { Toolbar } from './room/inbox/toolbar.js';
import { addressOfPage } from './shell/header.js';
import { words } from './shell/names.js';
import { offersOf } from './store/client-keys.js';

/**
 * @param {import('./store/store.js').Store} store
 * @param {import('./room/inbox/toolbar.js').ToolbarListener} listener
 */
export function createList(store, listener) {
  const root = $('rooms').attachShadow({ mode: 'open' });
  const list = new ListView(root, words, key => {
    const { kind, name } = addressOf(key);
    return kind === 'conference' ? open(addressOfPage('conference.html', { name })) : attempt(() => listener.open(key));
  });
  const toolbar = new Toolbar(store, words, list, listener);
  root.append(element('div', { part: 'frame', class: 'frame' }, toolbar.node, list.node));
  const addReports = async () => {
    const { addReportsBar } = await import('./room/reports/bar.js');
    addReportsBar(list.node, store, words, listener.open);
  };
  if (offersOf(store.connection.client).takesReports) attempt(addReports);
  return { list, finder: toolbar.finder };
}
