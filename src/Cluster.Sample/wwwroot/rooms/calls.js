// A call from a room: a new conference, and a message that leads to it.

import { Conference } from '../actor-cluster-conference.js';
import { t } from '../language.js';
import { reported } from '../shell/acts.js';
import { addressOfPage } from '../shell/header.js';
import { nameOf } from '../shell/names.js';
import { unguessable } from '../call/names.js';
import { CALL_TYPE, DECLINED_TYPE, HUNG_UP, RING_MS } from './news.js';

/** @import { Item } from '../actor-cluster-client.js' */
/** @import { Store } from '../store/store.js' */

/** The user has followed the link of a call's message. Its detail is the conference. */
export const JOINED_EVENT = 'call-joined';

const LOOK_EVERY_MS = 500;

/** @typedef {{room: string, seq: number, tab: Window}} Outgoing */
/** This page's last call. @type {Outgoing | null} */
let outgoing = null;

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
 * @param {Store} store
 * @param {Outgoing} call
 */
async function watchForHangUp(store, call) {
  const { room, seq, tab } = outgoing = call;
  let hasLeft = false;
  const signal = AbortSignal.timeout(RING_MS);
  addEventListener('message', ({ source, data }) => { hasLeft ||= source === tab && data === 'left'; }, { signal });
  while (!signal.aborted && isAtConference(tab) && !hasLeft) await new Promise(resolve => setTimeout(resolve, LOOK_EVERY_MS));
  if (!signal.aborted) store.actsIn(room).react(seq, HUNG_UP, true);
}

/**
 * Call it from a click, or the browser blocks the new tab.
 * @param {Store} store
 * @param {string} room
 * @param {string} title
 */
export async function startCall(store, room, title) {
  const tab = open('', '_blank');
  tab?.document.body?.append(t('Connecting…'));
  const name = unguessable(title);
  try {
    await new Conference(store.connection.client, name).schedule({ lobby: false }); // Only those who have the link know the name.
    if (tab?.closed) return; // The user has given up waiting.
    // Clients that do not know the type show the link. Quotes, previews and screen readers get its label.
    const link = new URL(`conference.html?${new URLSearchParams({ name })}`, location.href).href;
    const text = `[${t('A call has been started.')}](${link})`;
    const { seq } = await reported(store, store.actsIn(room).send({ text, type: CALL_TYPE, data: { conference: name } }));
    if (tab && seq) watchForHangUp(store, { room, seq, tab });
  } catch (error) {
    tab?.close();
    throw error;
  }
  tab?.location.replace(addressOfPage('conference.html', { name }));
}
