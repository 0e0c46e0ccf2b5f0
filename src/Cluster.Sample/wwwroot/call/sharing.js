// The dialog with a conference's links and invitations.

import { explain, t } from '../language.js';
import { $ } from '../page.js';
import { completePerson } from '../room/suggestions.js';
import { words } from '../shell/names.js';
import { byId, field, onUse } from '../shell/controls.js';
import { timeOf } from './names.js';

const DAY_MS = 24 * 60 * 60 * 1000;

/**
 * @param {import('../actor-cluster-client.js').ClusterClient} client
 * @param {import('../actor-cluster-conference.js').Conference} conference
 */
export function offerSharing(client, conference) {
  const page = new URL('conference.html', location.href).href;
  const audience = conference.webinar ? '&audience' : '';
  field('link').value = `${page}?${new URLSearchParams({ name: conference.name })}${audience}`;
  const whom = completePerson(field('whom'), () => client, words);
  onUse('share', () => {
    $('shared').textContent = '';
    byId('sharing', HTMLDialogElement).showModal();
  });
  inDialog('copy-link', () => copy(field('link')));
  inDialog('copy-guest-link', () => copy(field('guest-link')));
  inDialog('invite', async () => {
    const [found] = (await client.users([whom()])).profiles;
    if (!found) return t('There is no user of that name.');
    await conference.do('invite', { whom: found.user });
    field('whom').value = '';
    return t('{name} finds it among their conferences.', { name: found.displayName });
  });
  inDialog('make-link', async () => {
    const { token, until } = await conference.guestLink(Date.now() + Number(byId('lasts', HTMLSelectElement).value) * DAY_MS);
    field('guest-link').value = `${page}#guest=${token}${audience}`;
    $('guest-line').hidden = false;
    return t('The link is valid until {time}.', { time: timeOf(until) });
  });
  inDialog('revoke', async () => {
    await conference.do('revokeLinks');
    $('guest-line').hidden = true;
    return t('The guest links are revoked. Guests who are here stay.');
  });
}

/**
 * The dialog covers the page's own notice.
 * @param {string} id
 * @param {() => Promise<string>} action Returns what to tell the user.
 */
function inDialog(id, action) {
  onUse(id, async () => { $('shared').textContent = await action().catch(explain); });
}

/** @param {HTMLInputElement} input */
async function copy(input) {
  input.select();
  try {
    await navigator.clipboard.writeText(input.value);
    return t('The link is copied.');
  } catch {
    return t('Copy this link: {address}', { address: input.value });
  }
}
