// Shows the chat page's rooms, and the user's invitations to conferences, in the SDK's list.

import { addressOf } from './actor-cluster-client.js';
import { titleOf } from './call/names.js';
import { $, attempt } from './page.js';
import { ListView } from './room/inbox/list-view.js';
import { addressOfPage } from './shell/header.js';
import { words } from './shell/names.js';
import { labelOf } from './store/membership.js';

/** @import { OwnRoom } from './actor-cluster-client.js' */

/** @param {(key: string) => unknown} choose */
export function createList(choose) {
  const root = $('rooms').attachShadow({ mode: 'open' });
  const list = new ListView(root, words, key => {
    const { kind, name } = addressOf(key);
    return kind === 'conference' ? open(addressOfPage('conference.html', { name })) : attempt(() => choose(key));
  }, $('room-name'));
  root.append(list.node);
  return list;
}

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
