// A call from a room: a new conference, and a message that leads to it.

import { Conference } from '../actor-cluster-conference.js';
import { t } from '../language.js';
import { element } from '../room/dom.js';
import { addressOfPage } from '../shell/header.js';
import { unguessable } from '../call/names.js';

/** @import { ClusterClient, Item } from '../actor-cluster-client.js' */

const TYPE = 'call';

/**
 * Call it from a click, or the browser blocks the new tab.
 * @param {ClusterClient} client
 * @param {string} room
 * @param {string} title
 */
export async function startCall(client, room, title) {
  const tab = open('', '_blank');
  const name = unguessable(title);
  try {
    await new Conference(client, name).schedule();
    // Clients that do not know the type show the link.
    const link = new URL(`conference.html?${new URLSearchParams({ name })}`, location.href).href;
    await client.say(room, link, { type: TYPE, data: { conference: name } });
  } catch (error) {
    tab?.close();
    throw error;
  }
  tab?.location.replace(addressOfPage('conference.html', { name }));
}

/**
 * What stands in place of a call's text; null for other messages.
 * @param {Item} item
 */
export function callOf({ type, data, edited }) {
  const name = /** @type {{conference?: unknown} | null | undefined} */ (data)?.conference;
  if (type !== TYPE || typeof name !== 'string' || edited) return null;
  const join = element('a', { class: 'button primary', href: addressOfPage('conference.html', { name }), target: '_blank' }, t('Join'));
  return element('span', { class: 'call', 'data-icon': 'video' }, element('span', {}, t('A call has been started.')), join);
}
