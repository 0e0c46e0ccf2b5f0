// Shows users on a page by their display names, as soon as the server has sent their profiles.

import { locale } from '../language.js';
import { element } from '../room/dom.js';
import { hueOf, initialOf } from '../store/profiles.js';
import { wordsFor } from '../text/words.js';

/** @import { Store } from '../store/store.js' */

/** The SDK's texts in the page's language. */
export const words = wordsFor(locale);

/** @type {Store | undefined} */
let pageStore;

/** Sends `change` when names have become known. */
export const names = new EventTarget();

/** @param {Store} store */
export function learnNames(store) {
  let drawn = '';
  pageStore = store;
  store.signal.listen(() => {
    const { version, expiries } = store.connection.profiles;
    if (drawn === `${version} ${expiries}`) return;
    drawn = `${version} ${expiries}`;
    for (const node of document.querySelectorAll('[data-name-of]')) node.textContent = nameOf(node.getAttribute('data-name-of') ?? '');
    for (const node of document.querySelectorAll('[data-initial-of]')) {
      node.textContent = initialOf(nameOf(node.getAttribute('data-initial-of') ?? ''));
    }
    names.dispatchEvent(new Event('change'));
  });
}

export function storeOfPage() {
  if (!pageStore) throw new Error('The page has no store yet.');
  return pageStore;
}

/** @param {string} user Empty for the server. */
export const nameOf = user => pageStore?.connection.profiles.nameOf(user, words) ?? user;

/**
 * A name that stays up to date.
 * @param {string} user
 * @param {string} [className]
 */
export const named = (user, className = '') => element('bdi', { class: className, 'data-name-of': user }, nameOf(user));

/** @param {string} user */
export function avatarOf(user) {
  const avatar = element('span', { class: 'initial', 'aria-hidden': 'true', 'data-initial-of': user }, initialOf(nameOf(user)));
  avatar.style.setProperty('--hue', `${hueOf(user)}`);
  return avatar;
}
