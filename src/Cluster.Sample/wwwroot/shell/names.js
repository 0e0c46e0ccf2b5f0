// Shows users on a page by their display names, as soon as the server has sent their profiles.

import { locale } from '../language.js';
import { element } from '../room/dom.js';
import { hueOf, initialOf, Profiles } from '../room/profiles.js';
import { wordsFor } from '../room/words.js';

/** @import { ClusterClient } from '../actor-cluster-client.js' */

/** The SDK's texts in the page's language. */
export const words = wordsFor(locale);

/** @type {Profiles | undefined} */
let profiles;

/** Sends `change` when names have become known. */
export const names = new EventTarget();

/** @param {ClusterClient} client */
export function learnNames(client) {
  profiles = new Profiles(client, () => {
    for (const node of document.querySelectorAll('[data-name-of]')) node.textContent = nameOf(node.getAttribute('data-name-of') ?? '');
    for (const node of document.querySelectorAll('[data-initial-of]')) {
      node.textContent = initialOf(nameOf(node.getAttribute('data-initial-of') ?? ''));
    }
    names.dispatchEvent(new Event('change'));
  }, words);
}

export function knownProfiles() {
  if (!profiles) throw new Error('The page has no client yet.');
  return profiles;
}

/** @param {string} user Empty for the server. */
export const nameOf = user => profiles?.nameOf(user) ?? user;

/**
 * A name that stays up to date. Its tooltip is the id, which no two users share.
 * @param {string} user
 * @param {string} [className]
 */
export const named = (user, className = '') => element('bdi', { class: className, 'data-name-of': user, title: user }, nameOf(user));

/** @param {string} user */
export function avatarOf(user) {
  const avatar = element('span', { class: 'initial', 'aria-hidden': 'true', 'data-initial-of': user }, initialOf(nameOf(user)));
  avatar.style.setProperty('--hue', `${hueOf(user)}`);
  return avatar;
}
