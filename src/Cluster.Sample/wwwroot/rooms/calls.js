// A call from a room: a new conference, and a message that leads to it.

import { Conference } from '../actor-cluster-conference.js';
import { addressOfPage } from '../shell/header.js';
import { unguessable } from '../call/names.js';

/** @import { ClusterClient } from '../actor-cluster-client.js' */

export const CALL_TYPE = 'call';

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
    await client.say(room, link, { type: CALL_TYPE, data: { conference: name } });
  } catch (error) {
    tab?.close();
    throw error;
  }
  tab?.location.replace(addressOfPage('conference.html', { name }));
}
