// Keeps what the user is writing in the browser's storage, for a reload and for other tabs, until they sign out.

import { countUnsent, forgetUnsent } from './actor-cluster-outbox.js';
import { t } from './language.js';
import { Shelf, defaultStorage } from './outbox/shelf.js';
import { sure } from './page.js';

/** @param {string} user */
export const draftShelfOf = user => new Shelf(defaultStorage(), `draft ${user}\n`);

/** @param {string} user */
export async function confirmSignOut(user) {
  return countUnsent({ user }) === 0 || sure(t('Some messages have not been sent. Signing out discards them.'), t('Sign out'));
}

/** @param {string} user */
export function forgetDrafts(user) {
  draftShelfOf(user).clear();
  forgetUnsent({ user });
}
