// The form for a conference's name, and the list of the user's own.

import { addressOf } from '../actor-cluster-client.js';
import { Conference } from '../actor-cluster-conference.js';
import { t } from '../language.js';
import { $ } from '../page.js';
import { element, isolated } from '../room/dom.js';
import { field, onUse } from '../shell/controls.js';
import { addressOfPage } from '../shell/header.js';
import { timeOf, titleOf } from './names.js';

const LISTED_MAX = 50;

/** @param {import('../actor-cluster-client.js').ClusterClient} client */
export async function showOverview(client) {
  onUse('enter', async () => {
    const name = field('name').value.trim();
    const starts = field('starts').value ? +new Date(field('starts').value) : undefined;
    const plan = { lobby: field('lobby').checked, webinar: field('webinar').checked || undefined, starts };
    if (plan.starts && plan.starts < Date.now()) throw new Error(t('The start is in the past.'));
    if (plan.lobby || plan.webinar || plan.starts) await new Conference(client, name).schedule(plan);
    location.assign(addressOfPage('conference.html', { name }));
  });
  // A call that was started from a chat room is not listed here; users find it in that room.
  const own = (await client.rooms()).rooms
    .filter(({ room, invited }) => addressOf(room).kind === 'conference' && (invited || titleOf(room) === room)).slice(0, LISTED_MAX);
  $('own-part').hidden = own.length === 0;
  $('own').replaceChildren(...own.map(({ room, invited, role }) => {
    const { name } = addressOf(room);
    const link = element('a', { href: addressOfPage('conference.html', { name }) }, isolated(titleOf(name)));
    const note = element('span', { class: 'note' }, invited && t('invited'));
    if (role === 'owner') startOf(client, name).then(start => note.append(start), () => {}); // The link works without it.
    return element('li', {}, link, note);
  }));
}

/**
 * Only hosts and participants may query a conference's start.
 * @param {import('../actor-cluster-client.js').ClusterClient} client
 * @param {string} name
 */
async function startOf(client, name) {
  const { starts = 0 } = /** @type {{starts?: number}} */ (await client.conference(name, { onItems() {}, onEnded() {} }).state());
  return starts > Date.now() ? timeOf(starts) : '';
}
