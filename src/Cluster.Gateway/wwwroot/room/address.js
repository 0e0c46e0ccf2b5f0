// Links to a room and to a message. They are in the URL's fragment, which no server or proxy logs.

import { addressOf, directRoom, privateRoom } from '../actor-cluster-client.js';

/**
 * A link to a conversation names both users, so that it works for either.
 * @param {string} key
 * @param {string} me
 * @param {number} [seq]
 */
export function fragmentOf(key, me, seq) {
  const { kind, name } = addressOf(key);
  const fields = new URLSearchParams({ [kind]: name });
  if (kind === 'direct' && name !== me) fields.append(kind, me);
  if (seq) fields.set('message', `${seq}`);
  return `#${fields}`;
}

/**
 * @param {string} fragment
 * @param {string} me
 * @returns {{key: string, seq: number} | null} `seq` is 0 for no message.
 */
export function placeOf(fragment, me) {
  const fields = new URLSearchParams(fragment.slice(1));
  const [id, users] = [fields.get('private'), fields.getAll('direct')];
  const key = id ? privateRoom(id) : users.length > 0 ? directRoom(users.find(user => user !== me) ?? me) : fields.get('room');
  const seq = Number(fields.get('message'));
  return key ? { key, seq: Number.isSafeInteger(seq) && seq > 0 ? seq : 0 } : null;
}

/**
 * Makes the page's URL name a room. The entry of an open panel makes way for it.
 * @param {string | null} key
 * @param {string} me
 * @param {boolean} replaces Whether Back skips the former room.
 */
export function showAddress(key, me, replaces = false) {
  const address = location.pathname + location.search + (key ? fragmentOf(key, me) : '');
  if (history.state?.isPanel || replaces) history.replaceState(null, '', address);
  else if ((placeOf(location.hash, me)?.key ?? null) !== key) history.pushState(null, '', address);
}

/** @param {boolean} isOpen An open panel is an entry of the browser's history, so that Back closes it. */
export function showPanelInHistory(isOpen) {
  if (isOpen) history.pushState({ isPanel: true }, '');
  else if (history.state?.isPanel) history.back();
}

/** @param {HTMLDialogElement} dialog It becomes an entry of the browser's history. */
export function closeByBack(dialog) {
  history.pushState({ ...history.state, isDialog: true }, '');
  addEventListener('popstate', () => dialog.close(), { once: true });
  dialog.addEventListener('close', () => history.state?.isDialog && history.back());
}

/** @param {string} href Returns whether it is a link to a room of this page. */
export const isOwnLink = href => href.startsWith(`${location.href.split('#')[0]}#`);
