// What the attributes of an element mean.

import { addressOf } from '../actor-cluster-client.js';
import { keyOf, settingsOf } from '../store/settings.js';
import { preferredLanguage } from '../text/words.js';

export const ROOM_ATTRIBUTES = ['room', 'private', 'direct'];
export const COMMON_ATTRIBUTES = ['server', 'path', 'token-url', 'user', 'storage-scope', 'markdown', 'lang'];

/**
 * @param {Element} element
 * @returns {string | null} Null while the element names no room.
 */
export function roomOf(element) {
  const given = ROOM_ATTRIBUTES.filter(name => element.getAttribute(name));
  if (given.length > 1) throw new TypeError('Give only one of the attributes room, private and direct.');
  return keyOf(Object.fromEntries(given.map(name => [name, element.getAttribute(name)])));
}

/**
 * @param {Element} element
 * @param {import('../actor-cluster-outbox.js').TextStorage | null} storage
 */
export function storeSettingsOf(element, storage) {
  const [server, path, tokenUrl, user, storageScope] = COMMON_ATTRIBUTES.map(name => element.getAttribute(name));
  return settingsOf({ server, path, tokenUrl, user, storage, storageScope });
}

/**
 * Vue and React 18 write a false value as a text.
 * @param {Element} element
 * @param {string} name
 */
export const isOn = (element, name) => !['false', null].includes(element.getAttribute(name));

/**
 * Makes an element's attributes name a room.
 * @param {Element} element
 * @param {string | null} room
 */
export function setRoomOf(element, room) {
  const address = room ? addressOf(room) : null;
  for (const name of ROOM_ATTRIBUTES) {
    if (name === address?.kind) element.setAttribute(name, address.name);
    else element.removeAttribute(name);
  }
}

/**
 * The language of the nearest `lang` attribute, else the browser's.
 * @param {Element} element
 * @returns {string}
 */
export function languageOf(element) {
  const tag = element.closest('[lang]')?.getAttribute('lang');
  const root = element.getRootNode();
  return tag || (root instanceof ShadowRoot ? languageOf(root.host) : preferredLanguage());
}
