// Turns the attributes of an element into a room and the options of a client.

import { directRoom, privateRoom } from '../actor-cluster-client.js';

/** @import { AccessTokenCallback, ClusterClientOptions } from '../actor-cluster-client.js' */

export const ROOM_ATTRIBUTES = ['room', 'private', 'direct'];
export const COMMON_ATTRIBUTES = ['server', 'path', 'token-url', 'user', 'markdown', 'lang'];

/** After a long time offline the element loads the newest page, not all that it missed. */
const MISSED_ITEMS_MAX = 200;

/**
 * @param {Element} element
 * @returns {string | null} Null while the element names no room.
 */
export function roomOf(element) {
  const [name, id, user] = ROOM_ATTRIBUTES.map(attribute => element.getAttribute(attribute));
  const rooms = [name, id && privateRoom(id), user && directRoom(user)].filter(Boolean);
  if (rooms.length > 1) throw new TypeError('Give only one of the attributes room, private and direct.');
  return rooms[0] ?? null;
}

/**
 * @param {Element} element
 * @param {AccessTokenCallback | null} accessToken Takes precedence over the attribute token-url.
 * @returns {ClusterClientOptions}
 */
export function clientOptionsOf(element, accessToken) {
  const servers = element.getAttribute('server')?.trim() || (element.getAttribute('path') ? location.origin : applicationUrl());
  const tokenUrl = element.getAttribute('token-url');
  return {
    hosts: servers.split(/\s+/).map(server => (server.startsWith('/') ? new URL(server, location.href).href : server)),
    path: element.getAttribute('path') || undefined,
    user: element.getAttribute('user') || null,
    accessToken: accessToken ?? (tokenUrl ? signal => fetchToken(tokenUrl, signal) : null),
    newestMax: MISSED_ITEMS_MAX,
    reads: true,
  };
}

/** The page's origin, with the path base if the page and this module belong to one ASP.NET Core application. */
function applicationUrl() {
  const [base] = import.meta.url.split('/_content/ActorCluster.Gateway/');
  return `${location.origin}${location.pathname}/`.toLowerCase().startsWith(`${base.toLowerCase()}/`) ? base : location.origin;
}

/**
 * What `fetchToken` has reported, if that is why a connection attempt failed; else empty.
 * @param {string} reason
 */
export function tokenUrlFaultIn(reason) { return /token-url answered .*/.exec(reason)?.[0] ?? ''; }

/**
 * The messages of its errors never quote the response, which may hold a token.
 * @param {string} url
 * @param {AbortSignal} signal
 * @returns {Promise<string>} Empty if the user is not signed in.
 */
async function fetchToken(url, signal) {
  const response = await fetch(url, { credentials: 'same-origin', cache: 'no-store', signal });
  if (response.status === 401 || response.status === 403) return '';
  if (!response.ok) throw new Error(`token-url answered with status ${response.status}.`);
  const text = (await response.text()).trim();
  if (text.startsWith('<') && response.redirected) return ''; // Cookie authentication redirects to its sign-in page.
  const token = /^[{"]/.test(text) ? tokenInJson(text) : text;
  if (typeof token !== 'string' || token.startsWith('<')) throw new Error('token-url answered without a token.');
  return token;
}

/**
 * @param {string} text
 * @returns {unknown}
 */
function tokenInJson(text) {
  try {
    const value = JSON.parse(text);
    return typeof value === 'string' ? value : value.accessToken ?? value.access_token;
  } catch {
    return null;
  }
}
