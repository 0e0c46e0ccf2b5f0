// The user's rooms, and their invitations to conferences, as the lines of the chat page's list.

import { addressOf } from './actor-cluster-client.js';
import { titleOf } from './call/names.js';
import { listedOf } from './room/inbox/entries.js';
import { words } from './shell/names.js';

/**
 * @param {import('./store/store.js').Store} store
 * @param {import('./actor-cluster-client.js').OwnRoom[]} entries
 * @param {string | undefined} selected
 * @returns {import('./room/inbox/list-view.js').Listed[]}
 */
export const linesOf = (store, entries, selected) => [
  ...store.connection.list.invitations.map(entry => ({ ...entry, label: titleOf(addressOf(entry.room).name) })),
  ...listedOf(entries, selected, { store, words, hasMarkdown: true }),
];
