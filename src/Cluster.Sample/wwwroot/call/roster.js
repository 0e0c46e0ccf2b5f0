// Who is in a conference and who waits, with what a host can do about them.

import { guestNameOf } from '../actor-cluster-conference.js';
import { t, tNodes } from '../language.js';
import { $, button, sure } from '../page.js';
import { element } from '../room/dom.js';
import { nameOf, named } from '../shell/names.js';
import { signsOf } from './stage.js';

/** @import { Conference, Participant } from '../actor-cluster-conference.js' */

/**
 * @param {Conference} conference
 * @param {string} me
 */
export function drawRoster(conference, me) {
  const isHost = conference.hosts.has(me);
  update($('waiting'), isHost ? [...conference.waiting].map(user => [user, () => waitingEntry(conference, user)]) : []);
  update($('roster'), [...conference.people].map(([user, person]) => [
    JSON.stringify([user, person, isHost, conference.hosts.has(user)]),
    () => personEntry(conference, user, person, isHost && user !== me),
  ]));
}

/**
 * Entries that are the same stay, so that no button is replaced while the user presses it.
 * @param {HTMLElement} list
 * @param {[string, () => HTMLElement][]} entries Each with a text that changes whenever it does.
 */
function update(list, entries) {
  const former = new Map([...list.children].map(entry => [entry.getAttribute('data-state'), entry]));
  const wanted = new Set(entries.map(([state]) => state));
  for (const [state, entry] of former) if (!wanted.has(state ?? '')) entry.remove();
  entries.forEach(([state, make], i) => {
    if (former.has(state)) return;
    const entry = make();
    entry.dataset.state = state;
    list.insertBefore(entry, list.children[i] ?? null);
  });
}

/**
 * @param {Conference} conference
 * @param {string} whom
 */
const waitingEntry = (conference, whom) => element('li', {},
  element('span', {}, ...tNodes('{name} is waiting.', { name: named(whom, 'who') })),
  button(t('Let in'), () => conference.do('admit', { whom }), 'primary'),
  button(t('Refuse'), () => conference.do('remove', { whom })));

/**
 * @param {Conference} conference
 * @param {string} whom
 * @param {Participant} person
 * @param {boolean} leads
 */
function personEntry(conference, whom, person, leads) {
  const isHost = conference.hosts.has(whom);
  const remove = async () => await sure(t('Remove {name}?', { name: nameOf(whom) }), t('Remove')) && conference.do('remove', { whom });
  const who = element('div', {}, named(whom), ' ', isHost && element('span', { class: 'note' }, t('host')), ' ', ...signsOf(person));
  return element('li', {}, who, ...(leads ? [
    !person.muted && button(t('Mute'), () => conference.do('mute', { whom })),
    person.hand && button(t('Lower hand'), () => conference.do('unhand', { whom })),
    !isHost && guestNameOf(whom) === null && button(t('Make host'), () => conference.do('host', { whom })),
    button(t('Remove'), remove, 'danger'),
  ] : []));
}
