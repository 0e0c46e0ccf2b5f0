// Shows the chat page's rooms, and the user's invitations to conferences, in the SDK's list.

import { addressOf } from './actor-cluster-client.js';
import { titleOf } from './call/names.js';
import { $, attempt } from './page.js';
import { ListView } from './room/inbox/list-view.js';
import { addressOfPage } from './shell/header.js';
import { words } from './shell/names.js';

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
 * @param {{invitations: OwnRoom[], list: {entry: OwnRoom, kind: string, name: string, label: string, isInvited: boolean}[]}} rooms
 * @param {{of: (user: string) => {show: string, words: string}}} people
 * @param {import('./actor-cluster-outbox.js').Outbox} outbox
 * @returns {import('./room/inbox/list-view.js').Listed[]}
 */
export const entriesOf = ({ invitations, list }, people, outbox) => [
  ...invitations.map(entry => ({ ...entry, label: titleOf(addressOf(entry.room).name) })),
  ...list.map(({ entry, kind, name, label, isInvited }) => ({
    ...entry,
    label,
    invited: isInvited,
    presence: kind === 'direct' ? people.of(name) : undefined,
    rejected: outbox.entries.findLast(({ room, rejection }) => room === entry.room && rejection),
  })),
];
