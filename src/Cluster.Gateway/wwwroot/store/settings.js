// Where a store connects, as whom, and where it keeps what is not sent.

import { directRoom, privateRoom } from '../actor-cluster-client.js';
import { defaultStorage } from '../outbox/shelf.js';

/** @import { RoomAddress, StoreOptions } from '../actor-cluster-store.js' */
/**
 * @typedef {object} Settings
 * @property {string[]} hosts
 * @property {string} path
 * @property {string | null} user
 * @property {string | null} tokenUrl
 * @property {import('../actor-cluster-outbox.js').TextStorage | null} storage
 * @property {string} scope Separates the stored texts of several servers.
 * @property {number} newestMax After a long time offline, a room loads its newest page, and not all that it has missed.
 * @property {StoreOptions['WebSocket']} [WebSocket]
 * @property {(user: string) => string} [draftPrefixOf] For a page whose drafts have other storage keys.
 */

/**
 * @param {StoreOptions} options
 * @returns {Settings}
 */
export function settingsOf({ server, path, user, tokenUrl, storage = defaultStorage(), storageScope, WebSocket }) {
  const given = [server ?? []].flat().flatMap(text => `${text}`.split(/\s+/)).filter(Boolean);
  if (given.length === 0 && !globalThis.location) throw new TypeError('There is no page here; give the option server.');
  const servers = given.length > 0 ? given : [path ? location.origin : applicationUrl()];
  const hosts = servers.map(host => (host.startsWith('/') ? new URL(host, location.href).href : host));
  const scope = storageScope || [...hosts.toSorted(), path || '/ws'].join(' ');
  return { hosts, path: path || '/ws', user: user || null, tokenUrl: tokenUrl || null, storage, scope, newestMax: 200, WebSocket };
}

/**
 * @param {Settings} one
 * @param {Settings} other
 */
export const isSamePlace = (one, other) =>
  one.scope === other.scope && one.user === other.user && one.tokenUrl === other.tokenUrl && one.storage === other.storage;

/**
 * Returns null if the address names no room.
 * @param {RoomAddress | {room?: string | null, private?: string | null, direct?: string | null} | null | undefined} address
 */
export function keyOf(address) {
  if (typeof address === 'string') return address || null;
  const { room, private: id, direct } = { room: null, private: null, direct: null, ...address };
  const keys = [room, id && privateRoom(id), direct && directRoom(direct)].filter(Boolean);
  if (keys.length > 1) throw new TypeError('Give only one of room, private and direct.');
  return keys[0] ?? null;
}

/** The page's origin, with the path base if the page and this module belong to one ASP.NET Core application. */
function applicationUrl() {
  const [base] = import.meta.url.split('/_content/ActorCluster.Gateway/');
  return `${location.origin}${location.pathname}/`.toLowerCase().startsWith(`${base.toLowerCase()}/`) ? base : location.origin;
}
