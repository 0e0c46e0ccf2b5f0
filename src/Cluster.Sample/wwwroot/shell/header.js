// Translates a page, and gives it the navigation that all pages have.

import { t, translatePage } from '../language.js';
import { element } from '../room/dom.js';
import { errorsIn } from '../text/words.js';
import { ask } from './server.js';

/** @typedef {{user: string | null, roles: string[]}} Visitor */

await translatePage(language => `assets/languages/${language}.json`, errorsIn);

/** @type {Promise<Visitor> | undefined} */
let visitor;

/**
 * The URL of another page. It keeps `?user=`, which names the user when the browser runs on the server's own machine.
 * @param {string} page
 * @param {Record<string, string>} [query]
 */
export function addressOfPage(page, query = {}) {
  const address = new URL(page, location.href);
  const user = new URLSearchParams(location.search).get('user');
  address.search = `${new URLSearchParams({ ...(user && { user }), ...query })}`;
  return address.href;
}

export const signInAddress = () => `sign-in.html?return=${encodeURIComponent(location.pathname + location.search + location.hash)}`;

/** The user of the page. Null while the browser is being redirected to the sign-in. */
export async function whoIsHere() {
  const here = await (visitor ??= ask('me'));
  if (here.user === null) {
    location.replace(signInAddress());
    return null;
  }
  showNavigation(here);
  return here;
}

/** @param {Visitor} here */
export function showNavigation({ roles }) {
  const pages = [[t('Chat'), './'], [t('Conferences'), 'conference.html'], [t('Account'), 'account.html']];
  if (roles.includes('admin')) pages.push([t('Users'), 'users.html'], [t('Control centre'), 'cluster']);
  const path = location.pathname.replace(/index\.html$/, '');
  const links = pages.map(([title, page]) => element('a', { href: addressOfPage(page) }, title));
  for (const link of links) if (link.pathname === path) link.ariaCurrent = 'page';
  document.querySelector('.top nav')?.remove();
  document.querySelector('.top h1')?.after(element('nav', { 'aria-label': t('Pages') }, ...links));
}
