// How users are called on a page: by their display names, as soon as the server has described them.

import { guestNameOf } from '../actor-cluster-conference.js';
import { t } from '../language.js';
import { element } from '../room/dom.js';
import { Profiles } from '../room/profiles.js';

/** @import { ClusterClient } from '../actor-cluster-client.js' */

const SEEN_MAX = 2000;

/** @type {Profiles | undefined} */
let profiles;
/** @type {Set<string>} */
const seen = new Set();

/** Sends `change` when names have become known. */
export const names = new EventTarget();

/** @param {ClusterClient} client */
export function learnNames(client) {
  profiles = new Profiles(client, () => {
    for (const node of document.querySelectorAll('[data-name-of]')) node.textContent = nameOf(node.getAttribute('data-name-of') ?? '');
    for (const node of document.querySelectorAll('[data-initial-of]')) {
      node.textContent = initialOf(node.getAttribute('data-initial-of') ?? '');
    }
    names.dispatchEvent(new Event('change'));
  });
}

/** @param {string} user Empty for the server. */
export function nameOf(user) {
  if (user === '') return t('System');
  const guest = guestNameOf(user);
  if (guest !== null) return t('{name} (guest)', { name: guest });
  if (seen.size < SEEN_MAX) seen.add(user);
  return profiles?.nameOf(user) ?? user;
}

/** The users whom the page has named so far. */
export const seenUsers = () => [...seen];

/**
 * A name that stays up to date. Its tooltip is the id, which no two users share.
 * @param {string} user
 * @param {string} [className]
 */
export const named = (user, className = '') => element('bdi', { class: className, 'data-name-of': user, title: user }, nameOf(user));

/** @param {string} user */
export function avatarOf(user) {
  const avatar = element('span', { class: 'initial', 'aria-hidden': 'true', 'data-initial-of': user }, initialOf(user));
  avatar.style.setProperty('--hue', `${[...user].reduce((sum, character) => (sum * 31 + (character.codePointAt(0) ?? 0)) % 360, 0)}`);
  return avatar;
}

/** @param {string} user */
const initialOf = user => ([...nameOf(user).replace(/^@/, '')][0] ?? '').toUpperCase();
