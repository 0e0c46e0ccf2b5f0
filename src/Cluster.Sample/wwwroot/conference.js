// The conference page: lists the user's conferences, or joins the conference that the URL names.

import { Conference, guestPass, readGuestLink } from './actor-cluster-conference.js';
import { Call } from './call/call.js';
import { Devices } from './call/devices.js';
import { enter } from './call/entrance.js';
import { titleOf } from './call/names.js';
import { showOverview } from './call/overview.js';
import { Preview } from './call/preview.js';
import { explain, t } from './language.js';
import { $, attempt, connect, notice } from './page.js';
import { field, onUse } from './shell/controls.js';

/** @import { ClusterClient } from './actor-cluster-client.js' */

const link = new URLSearchParams(location.hash.slice(1)).get('guest');
/** Only participants may ask the server whether a conference is a webinar, so its links say it. */
const isAudience = [location.search, location.hash].some(part => new URLSearchParams(part.slice(1)).has('audience'));

/** @param {string} part */
function show(part) {
  for (const id of ['overview', 'preview', 'conference', 'over']) $(id).hidden = id !== part;
}

/** @param {string} why */
function showEnd(why) {
  show('over');
  $('over-title').textContent = why;
  $('over-title').focus();
}

/**
 * A guest has no sign-in to renew.
 * @param {{code: string, message: string}} error
 */
const forGuest = error => (link !== null && error.code === 'NoUser' ? Object.assign(error, { code: 'BadGuestLink' }) : error);

/**
 * The secret lasts as long as the tab, so that a guest who reloads the page need not be admitted again.
 * @param {string} token
 */
async function connectAsGuest(token) {
  const name = field('guest-name').value.trim();
  const secret = sessionStorage.getItem('guest secret') ?? crypto.getRandomValues(new Uint32Array(5)).join('-');
  sessionStorage.setItem('guest secret', secret);
  sessionStorage.setItem('guest name', name);
  try {
    return await connect({ path: '/ws/guest', accessToken: () => guestPass(token, name, secret) });
  } catch (error) {
    throw forGuest(Object(error));
  }
}

/**
 * @param {string} name
 * @param {() => Promise<ClusterClient | null>} clientNow
 */
function prepare(name, clientNow) {
  const devices = new Devices();
  const preview = new Preview(devices, titleOf(name), isAudience);
  document.title = `${titleOf(name)} – ActorCluster`;
  show('preview');
  onUse('rejoin', () => location.reload());
  onUse('ready', () => preview.whileJoining(async stopped => {
    const client = await clientNow();
    if (!client) return;
    const conference = new Conference(client, name);
    const call = new Call(client, conference, devices);
    if (!await enter(conference, stopped, text => preview.tell(text))) return;
    preview.close();
    show('conference');
    call.run().then(ending => {
      devices.close();
      opener?.postMessage('left', location.origin);
      showEnd(ending ? explain(forGuest(ending)) : t('You have left the conference.'));
    });
  }));
}

/** @param {string} token */
function prepareForGuest(token) {
  const said = readGuestLink(token);
  if (!said) throw new Error(t('This guest link is not valid. Check that it is complete, or ask a host for a new one.'));
  if (said.until <= Date.now()) throw new Error(t('This guest link has expired. Ask a host for a new one.'));
  $('guest-part').hidden = false;
  $('share').hidden = true;
  Object.assign(field('guest-name'), { required: true, pattern: '.*\\S.*' });
  field('guest-name').value = sessionStorage.getItem('guest name') ?? '';
  /** @type {ClusterClient | null} */
  let client = null;
  prepare(said.conference, async () => {
    client?.close(); // The guest may have changed their name.
    return client = await connectAsGuest(token);
  });
}

addEventListener('message', ({ origin, data }) => {
  if (origin !== location.origin || !data?.declinedBy) return;
  notice(t('{name} has declined the call.', { name: data.declinedBy }));
});
addEventListener('hashchange', () => location.reload());
attempt(async () => {
  if (link !== null) return prepareForGuest(link);
  const client = await connect();
  const name = new URLSearchParams(location.search).get('name')?.trim();
  if (!client) return undefined;
  if (name) return prepare(name, async () => client);
  show('overview');
  return showOverview(client);
});
