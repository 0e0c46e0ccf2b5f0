// The form for a conference's name, and the list of the user's own.

import { addressOf } from '../actor-cluster-client.js';
import { Conference } from '../actor-cluster-conference.js';
import { t } from '../language.js';
import { $ } from '../page.js';
import { element, isolated } from '../room/dom.js';
import { field, onUse } from '../shell/controls.js';
import { addressOfPage } from '../shell/header.js';
import { titleOf } from './names.js';

const LISTED_MAX = 50;

/** @param {import('../actor-cluster-client.js').ClusterClient} client */
export async function showOverview(client) {
  onUse('enter', async () => {
    const name = field('name').value.trim();
    const plan = { lobby: field('lobby').checked, starts: field('starts').value ? +new Date(field('starts').value) : undefined };
    if (plan.lobby || plan.starts) await new Conference(client, name).schedule(plan);
    location.assign(addressOfPage('conference.html', { name }));
  });
  // A call is found in its room.
  const own = (await client.rooms()).rooms
    .filter(({ room, invited }) => addressOf(room).kind === 'conference' && (invited || titleOf(room) === room)).slice(0, LISTED_MAX);
  $('own-part').hidden = own.length === 0;
  $('own').replaceChildren(...own.map(({ room, invited }) => {
    const { name } = addressOf(room);
    const link = element('a', { href: addressOfPage('conference.html', { name }) }, isolated(titleOf(name)));
    return element('li', {}, link, invited && element('span', { class: 'note' }, t('invited')));
  }));
}
