// Draws icons and avatars.

import { addressOf } from '../actor-cluster-client.js';
import { hueOf, initialOf } from '../store/profiles.js';
import ICONS from '../vendor/icons.js';
import { button, element } from './dom.js';

/** @typedef {keyof typeof ICONS} IconName */

const SVG = 'http://www.w3.org/2000/svg';
/** @type {Record<string, IconName>} */
const ROOM_ICONS = { room: 'hash', private: 'lock', conference: 'video' };

/** @param {IconName} name */
export function icon(name) {
  const shapeOf = (/** @type {any[]} */ [tag, attributes]) => {
    const shape = document.createElementNS(SVG, tag);
    for (const [attribute, value] of Object.entries(attributes)) shape.setAttribute(attribute, value);
    return shape;
  };
  const node = shapeOf(['svg', { class: 'icon', viewBox: '0 0 24 24', 'aria-hidden': 'true' }]);
  node.append(...ICONS[name].map(shapeOf));
  return node;
}

/**
 * @param {IconName} name
 * @param {string} label
 * @param {Parameters<typeof button>[1]} action
 * @param {Record<string, string>} [attributes]
 */
export const iconButton = (name, label, action, attributes = {}) =>
  button(icon(name), action, { class: 'tool', title: label, 'aria-label': label, ...attributes });

/**
 * The initial is an attribute, so that it is neither selected nor copied with the texts around it.
 * @param {string} user
 * @param {string} name
 * @param {import('../store/profiles.js').Profiles} profiles
 */
export function avatarOf(user, name, profiles) {
  const { avatarUrl } = profiles.cached(user);
  const avatar = element('span', { part: 'avatar', class: 'avatar', 'aria-hidden': 'true', 'data-initial': initialOf(name) });
  avatar.style.setProperty('--_hue', `${hueOf(user)}`);
  if (avatarUrl) {
    const image = element('img', { alt: '', referrerpolicy: 'no-referrer', loading: 'lazy', src: avatarUrl });
    image.addEventListener('error', () => image.remove());
    avatar.append(image);
  }
  return avatar;
}

/** The picture of a room, or of the other user of a direct conversation. It is drawn again only when it changes. */
export class Emblem {
  node = element('span', { class: 'emblem' });
  #drawn = '';

  /**
   * @param {string} room
   * @param {string} label
   * @param {import('../store/profiles.js').Profiles} profiles
   * @param {string} [show] The other user's availability.
   */
  draw(room, label, profiles, show = '') {
    const { kind, name } = addressOf(room);
    const drawn = kind === 'direct' ? `${room} ${label} ${profiles.cached(name).avatarUrl}` : kind;
    if (this.node.dataset.show !== show) this.node.dataset.show = show;
    if (drawn !== this.#drawn) this.node.replaceChildren(kind === 'direct' ? avatarOf(name, label, profiles) : icon(ROOM_ICONS[kind]));
    this.#drawn = drawn;
  }
}
