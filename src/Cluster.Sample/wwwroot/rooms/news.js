// Decides which calls ring now. It depends on a room's messages, and not on how the page has learned of them.

/** @import { Item } from '../actor-cluster-client.js' */

export const CALL_TYPE = 'call';
export const DECLINED_TYPE = 'call-declined';
/** The reactions to a call's message that end its ringing. */
export const [ANSWERED, HUNG_UP] = ['📞', '📴'];
/** How long a call rings, on the chat pages of the members who want all of the room's notifications. */
export const RING_MS = 45000;

/** @param {Item} item Returns null unless it is a call's message. */
export function conferenceOf({ type, data, edited }) {
  const name = Object(data).conference;
  return type === CALL_TYPE && typeof name === 'string' && !edited ? name : null;
}

/**
 * @param {Item} call
 * @param {Item[]} messages Those after it are among them.
 * @param {string} me
 */
export const isHandled = ({ seq, reactions }, messages, me) =>
  reactions?.[ANSWERED]?.includes(me) || messages.some(({ user, reply }) => user === me && reply === seq);

/**
 * Each caller's last call, if it still rings.
 * @param {Item[]} messages A room's newest.
 * @param {string} me
 * @param {number} now By the server's clock.
 */
export function ringingIn(messages, me, now) {
  const calls = new Map(messages.filter(message => conferenceOf(message) && message.user !== me).map(call => [call.user, call]));
  return [...calls.values()].filter(call =>
    now < call.at + RING_MS && !call.reactions?.[HUNG_UP]?.includes(call.user) && !isHandled(call, messages, me));
}
