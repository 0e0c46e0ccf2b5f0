// What the sample's pages share. Text from others only ever goes into textContent.

import { explain, locale, t, tNodes } from './language.js';
import { signInAddress, whoIsHere } from './shell/header.js';
import { learnNames, named } from './shell/names.js';
import { borrowClient } from './store/borrowed-client.js';
import { settingsOf } from './store/settings.js';
import { Store } from './store/store.js';

const LOST = t('No connection, trying again…');
const DONE_SHOWN_MS = 5000;
let noticeTimer = 0;

export const $ = id => document.getElementById(id);

export function element(tag, content = '', className = '') {
  const made = document.createElement(tag);
  made.textContent = content;
  made.className = className;
  return made;
}

/** A name or text of somebody's stands apart: its direction turns nothing else round. */
export function apart(content, className = '') {
  const made = element('bdi', content, className);
  made.dir = 'auto';
  return made;
}

export function button(label, act, className = '') {
  const made = element('button', label, className);
  made.type = 'button';
  made.addEventListener('click', () => attempt(act));
  return made;
}

export function timeOf(at) {
  const [made, when] = [element('time'), new Date(at)];
  made.dateTime = when.toISOString();
  made.title = when.toLocaleString(locale);
  made.textContent = when.toLocaleTimeString(locale, { hour: '2-digit', minute: '2-digit' });
  return made;
}

/** kind: 'done' for a confirmation, which goes by itself. */
export function notice(message, kind = 'fault') {
  clearTimeout(noticeTimer);
  $('notice').dataset.kind = kind;
  $('notice').textContent = message;
  if (kind === 'done') noticeTimer = setTimeout(notice, DONE_SHOWN_MS, '');
}

/** Does something and shows why it was not done. */
export async function attempt(act, onRefusal = () => {}) {
  notice('');
  try {
    return await act();
  } catch (error) {
    notice(explain(error));
    onRefusal();
    return undefined;
  }
}

/** Asks before something is done that cannot be undone. */
export function sure(question, verb) {
  const [dialog, form, yes, no] = [element('dialog'), element('form'), element('button', verb, 'primary'), element('button', t('Cancel'))];
  form.method = 'dialog';
  yes.value = 'yes';
  form.append(no, yes);
  dialog.append(element('p', question), form);
  dialog.ariaLabel = question;
  document.body.append(dialog);
  dialog.showModal();
  return new Promise(resolve => dialog.addEventListener('close', () => {
    dialog.remove();
    resolve(dialog.returnValue === 'yes');
  }));
}

/**
 * Opens the page's store, and returns a connected client on it. ?user= names the user on the server's own machine. Otherwise they sign
 * in, and the result is null while the browser goes there. Without `settings`, nothing is stored.
 */
export async function connect({ path, accessToken = null, settings } = {}) {
  const user = accessToken ? null : new URLSearchParams(location.search).get('user');
  if (!accessToken && !await whoIsHere()) return null;
  const place = settingsOf({ server: new URL('.', location).href, path, user, storage: null });
  const store = Store.open({ ...place, ...settings }, { token: accessToken, isActive: false });
  const client = borrowClient(store);
  learnNames(store);
  client.onConnection = change => {
    showConnection(client, change);
    if (change.state === 'ended' && accessToken) $('connection').replaceChildren(); // A guest cannot sign in.
  };
  try {
    await client.connect();
  } catch (error) {
    store.close();
    throw error;
  }
  return client;
}

function showConnection(client, change) {
  const status = $('connection');
  if (change.state !== 'frameRefused') status.dataset.state = change.state;
  if (change.state === 'connected') {
    status.replaceChildren(named(client.user));
    status.title = t('Connected to {server}', { server: client.servers.find(server => server.name === client.node)?.description ?? client.node });
  } else if (change.state === 'ended') {
    const isSignedOut = ['NoUser', 'OtherUser'].includes(change.code);
    const again = element('a', isSignedOut ? t('You are signed out. Sign in again') : t('The connection has ended. Load the page again'));
    again.href = isSignedOut ? signInAddress() : location.href;
    if (!isSignedOut) again.addEventListener('click', () => location.reload()); // An address with a fragment would not be loaded.
    status.replaceChildren(again);
  } else if (change.state === 'frameRefused') notice(explain(change));
  else if (status.textContent !== LOST) status.textContent = LOST; // Said once: there may be many attempts.
  if (change.reason) status.title = change.reason;
}
