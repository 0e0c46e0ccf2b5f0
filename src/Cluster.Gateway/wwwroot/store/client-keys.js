// The members of a ClusterClient that only the SDK uses.

/** @import { ClusterClient, Joined } from '../actor-cluster-client.js' */
/** @typedef {{kind: string, room: string, fields: import('../outbox/commands.js').Fields & {ifMember?: boolean}}} Submitted */

export const RUN = Symbol('run');
export const ON_REPLY = Symbol('onReply');
export const LIMITS = Symbol('limits');
/** An option of `say`, with the meaning of the `signal` of `run`. */
export const SIGNAL = Symbol('signal');

/**
 * Sends a command with the protocol's fields.
 * @param {ClusterClient} client
 * @param {string} kind
 * @param {string} room
 * @param {object} fields
 * @param {AbortSignal} [signal] Once it is aborted, the command is not sent again.
 * @returns {Promise<any>} The reply.
 */
export const run = (client, kind, room, fields, signal) => Object(client)[RUN](kind, room, fields, signal);

/**
 * Unlike a promise, the handler gets a command's success before the frames that follow it.
 * @param {ClusterClient} client
 * @param {(command: Submitted, reply: Joined, cursor: number) => void} handler `cursor` is that of the room's stream.
 */
export function onReply(client, handler) { Object(client)[ON_REPLY] = handler; }

/**
 * What the server accepts and offers.
 * @param {ClusterClient} client
 * @returns {{fileBytes?: number, thumbnailBytes?: number, replyNotices?: boolean, deletesRooms?: boolean, takesReports?: boolean,
 *   blocksHide?: boolean}}
 */
export const offersOf = client => Object(client)[LIMITS] ?? {};

/** @param {ClusterClient} client */
export const fileBytesMaxOf = client => offersOf(client).fileBytes ?? Infinity;
