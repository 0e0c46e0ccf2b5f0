// What the sample's pages share. Text from others only ever goes into textContent.

import { ClusterClient } from './actor-cluster-client.js';

const LOST = 'No connection, trying again…';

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
  made.title = when.toLocaleString();
  made.textContent = when.toLocaleTimeString([], { hour: '2-digit', minute: '2-digit' });
  return made;
}

export function notice(message) { $('notice').textContent = message; }

/** Does something and shows why it was not done. */
export async function attempt(act, onRefusal = () => {}) {
  notice('');
  try {
    return await act();
  } catch (error) {
    notice(error.message);
    onRefusal();
    return undefined;
  }
}

/** Asks before something is done that cannot be undone. */
export function sure(question, verb) {
  const [dialog, form, yes, no] = [element('dialog'), element('form'), element('button', verb), element('button', 'Cancel')];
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

/** A new line at the end; whoever reads further up is left there. */
export function append(list, ...lines) {
  const isAtEnd = list.scrollHeight - list.scrollTop - list.clientHeight < 60;
  list.append(...lines);
  if (isAtEnd) list.scrollTop = list.scrollHeight;
}

/** A connected client of whoever uses the page. ?user= names him on the server's own machine; else he signs in, and null is given while the browser goes there. */
export async function connect(options = {}, onConnected = () => {}) {
  const named = new URLSearchParams(location.search).get('user');
  if (!named) {
    const answer = await fetch('account/me');
    if (!answer.ok) throw new Error(await answer.text());
    if ((await answer.json()).user === null) {
      location.assign(`sign-in.html?return=${encodeURIComponent(location.pathname + location.search)}`);
      return null;
    }
  }
  const client = new ClusterClient({ hosts: [new URL('.', location).href], user: named, ...options });
  client.onConnection = change => {
    showConnection(client, change);
    if (change.state === 'connected') onConnected(client);
  };
  await client.connect();
  return client;
}

function showConnection(client, change) {
  const status = $('connection');
  if (change.state !== 'frameRefused') status.dataset.state = change.state;
  if (change.state === 'connected') status.replaceChildren(apart(client.user), ` on ${client.servers.find(server => server.name === client.node)?.description ?? client.node}`);
  else if (change.state === 'ended') {
    const isSignedOut = ['NoUser', 'OtherUser'].includes(change.code);
    const again = element('a', isSignedOut ? 'sign in again' : 'load the page again');
    again.href = isSignedOut ? `sign-in.html?return=${encodeURIComponent(location.pathname + location.search)}` : location.href;
    status.replaceChildren(isSignedOut ? 'You are signed out: ' : 'The connection has ended: ', again);
  } else if (change.state === 'frameRefused') notice(`${change.code}: ${change.message}`);
  else if (status.textContent !== LOST) status.textContent = LOST; // Said once: there may be many attempts.
  if (change.reason) status.title = change.reason;
}
