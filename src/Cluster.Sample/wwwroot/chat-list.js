// Puts the SDK's list into the chat page, and opens what the user chooses in it.

import { addressOf } from './actor-cluster-client.js';
import { $, attempt } from './page.js';
import { ListView } from './room/inbox/list-view.js';
import { addressOfPage } from './shell/header.js';
import { words } from './shell/names.js';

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
