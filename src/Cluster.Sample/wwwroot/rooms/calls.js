// A call from a room: a new conference, and a message that leads to it.

import { Conference } from '../actor-cluster-conference.js';
import { explain, t } from '../language.js';
import { notice } from '../page.js';
import { addressOfPage } from '../shell/header.js';
import { nameOf } from '../shell/names.js';
import { unguessable } from '../call/names.js';

/** @import { ClusterClient, Item } from '../actor-cluster-client.js' */

export const CALL_TYPE = 'call';
export const DECLINED_TYPE = 'call-declined';
/** The reactions to a call's message that end its ringing. */
export const [ANSWERED, HUNG_UP] = ['📞', '📴'];
/** The user has followed the link of a call's message. Its detail is the conference. */
export const JOINED_EVENT = 'call-joined';
export const RING_MS = 45000;

const LOOK_EVERY_MS = 500;

/** @typedef {{room: string, seq: number, tab: Window}} Outgoing */
/** This page's last call. @type {Outgoing | null} */
let outgoing = null;

/** @param {Item} item Returns null unless it is a call's message. */
export function conferenceOf({ type, data, edited }) {
  const name = Object(data).conference;
  return type === CALL_TYPE && typeof name === 'string' && !edited ? name : null;
}

/**
 * Tells the caller's conference tab who has declined.
 * @param {string} room
 * @param {Item[]} items
 */
export function reportDeclines(room, items) {
  if (room !== outgoing?.room) return;
  for (const { type, reply, user } of items) {
    if (type === DECLINED_TYPE && reply === outgoing.seq) outgoing.tab.postMessage({ declinedBy: nameOf(user) }, location.origin);
  }
}

/** @param {Window} tab It is blank while it loads. */
function isAtConference(tab) {
  try {
    return !tab.closed && /^blank$|\/conference\.html$/.test(tab.location.pathname);
  } catch {
    return false; // It shows another site.
  }
}

/**
 * @param {ClusterClient} client
 * @param {Outgoing} call
 */
async function watchForHangUp(client, call) {
  const { room, seq, tab } = outgoing = call;
  let hasLeft = false;
  const signal = AbortSignal.timeout(RING_MS);
  addEventListener('message', ({ source, data }) => { hasLeft ||= source === tab && data === 'left'; }, { signal });
  while (!signal.aborted && isAtConference(tab) && !hasLeft) await new Promise(resolve => setTimeout(resolve, LOOK_EVERY_MS));
  if (!signal.aborted) await client.react(room, seq, HUNG_UP);
}

/**
 * Call it from a click, or the browser blocks the new tab.
 * @param {ClusterClient} client
 * @param {string} room
 * @param {string} title
 */
export async function startCall(client, room, title) {
  const tab = open('', '_blank');
  tab?.document.body?.append(t('Connecting…'));
  const name = unguessable(title);
  try {
    await new Conference(client, name).schedule();
    if (tab?.closed) return; // The user has given up waiting.
    // Clients that do not know the type show the link.
    const link = new URL(`conference.html?${new URLSearchParams({ name })}`, location.href).href;
    const { seq } = await client.say(room, link, { type: CALL_TYPE, data: { conference: name } });
    if (tab) watchForHangUp(client, { room, seq, tab }).catch(error => notice(explain(error)));
  } catch (error) {
    tab?.close();
    throw error;
  }
  tab?.location.replace(addressOfPage('conference.html', { name }));
}
