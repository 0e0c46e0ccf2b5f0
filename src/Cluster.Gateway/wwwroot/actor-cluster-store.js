// The state of a user's chat, for an interface of the application's own (docs/store.md).

import { faceOf } from './store/api/store.js';
import { settingsOf } from './store/settings.js';
import { Store } from './store/store.js';

/** @import { StoreOptions } from './actor-cluster-store.js' */

/** The application holds a store until it closes it. @type {WeakMap<Store, object>} */
const holders = new WeakMap();

/** @param {StoreOptions} [options] */
export function openStore(options = {}) {
  const { token = null, language } = options;
  if (!['string', 'function'].includes(typeof (token ?? ''))) throw new TypeError('token must be a text, or a function that returns one.');
  const holder = { token, isActive: true };
  const store = Store.open(settingsOf(options), holder);
  if (holders.has(store)) store.release(holder);
  else holders.set(store, holder);
  return faceOf(store, language);
}
