// Keeps what the user is writing in the browser's storage, for a reload and for other tabs, until they sign out.

import { countUnsent, forgetUnsent } from './actor-cluster-outbox.js';
import { t } from './language.js';
import { Shelf, defaultStorage } from './outbox/shelf.js';
import { sure } from './page.js';

/** @param {string} user */
const draftPrefixOf = user => `draft ${user}\n`;

/** Where the chat page's store keeps them. */
export const storageSettings = () => ({ storage: defaultStorage(), scope: new URL('.', location.href).pathname, draftPrefixOf });

/** @param {string} user */
export async function confirmSignOut(user) {
  return countUnsent({ user }) === 0 || sure(t('Some messages have not been sent. Signing out discards them.'), t('Sign out'));
}

/** @param {string} user */
export function forgetDrafts(user) {
  new Shelf(defaultStorage(), draftPrefixOf(user)).clear();
  forgetUnsent({ user });
}
