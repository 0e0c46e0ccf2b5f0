// Renders a call's message on the chat page with a link to the call, in place of its text.

import { t } from './language.js';
import { element } from './room/dom.js';
import { JOINED_EVENT } from './rooms/calls.js';
import { conferenceOf } from './rooms/news.js';
import { addressOfPage } from './shell/header.js';

/**
 * Null for other messages.
 * @param {import('./actor-cluster-client.js').Item} item
 */
export function callOf(item) {
  const name = conferenceOf(item);
  if (name === null) return null;
  const join = element('a', { part: 'call-link', href: addressOfPage('conference.html', { name }), target: '_blank' }, t('Join'));
  join.addEventListener('click', () => dispatchEvent(new CustomEvent(JOINED_EVENT, { detail: name })));
  return element('span', { part: 'call' }, t('A call has been started.'), join);
}
