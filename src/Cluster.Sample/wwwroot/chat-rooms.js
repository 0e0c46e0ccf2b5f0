// The user's rooms, and their invitations to conferences, as the lines of the chat page's list.

import { addressOf } from './actor-cluster-client.js';
import { titleOf } from './call/names.js';
import { words } from './shell/names.js';
import { labelOf } from './store/membership.js';

/** @import { OwnRoom } from './actor-cluster-client.js' */

/**
 * @param {import('./store/store.js').Store} store
 * @param {OwnRoom[]} entries
 * @param {{of: (user: string) => {show: string, words: string}}} people
 * @returns {import('./room/inbox/list-view.js').Listed[]}
 */
export const linesOf = ({ connection: { list, profiles }, queue }, entries, people) => [
  ...list.invitations.map(entry => ({ ...entry, label: titleOf(addressOf(entry.room).name) })),
  ...entries.map(entry => {
    const { kind, name } = addressOf(entry.room);
    return {
      ...entry,
      label: labelOf(entry, profiles, words),
      presence: kind === 'direct' ? people.of(name) : undefined,
      rejected: queue.entries.findLast(({ room, rejection, draft }) => room === entry.room && rejection && draft),
    };
  }),
];
