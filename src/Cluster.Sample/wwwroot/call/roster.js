// Lists a conference's participants and waiting users, with a host's actions for each.

import { guestNameOf } from '../actor-cluster-conference.js';
import { t, tNodes } from '../language.js';
import { $, button, sure } from '../page.js';
import { element } from '../room/dom.js';
import { labelIcon } from '../shell/controls.js';
import { nameOf, named } from '../shell/names.js';
import { signsOf } from './stage.js';

/** @import { Conference, Participant } from '../actor-cluster-conference.js' */

/** The most raised hands that the banner shows. The others appear only in the participant list. */
const HANDS_MAX = 3;

/**
 * @param {Conference} conference
 * @param {string} me
 */
export function drawRoster(conference, me) {
  const isHost = conference.hosts.has(me);
  const { hands, people } = conference;
  const placeOf = (/** @type {string} */ user) => hands.indexOf(user) + 1 || hands.length + 1;
  /** @type {[string, () => HTMLElement][]} */
  const requests = [...conference.waiting].map(user => [`waits ${user}`, () => waitingEntry(conference, user)]);
  for (const user of hands.slice(0, HANDS_MAX)) {
    requests.push([`asks ${placeOf(user)} ${conference.maySend(user)} ${user}`, () => handEntry(conference, user)]);
  }
  update($('waiting'), isHost ? requests : []);
  $('hands').textContent = hands.length > 0 ? `${hands.length}` : '';
  const raised = t('{count} raised hand|{count} raised hands', { count: hands.length });
  labelIcon($('show-people'), hands.length > 0 ? `${t('People')}: ${raised}` : t('People'));
  update($('roster'), [...people].sort(([one], [other]) => placeOf(one) - placeOf(other)).map(([user, person]) => [
    JSON.stringify([user, person, hands.indexOf(user), isHost, conference.hosts.has(user)]),
    () => personEntry(conference, user, person, me),
  ]));
}

/**
 * Unchanged entries are kept, so that no button is replaced while the user presses it.
 * @param {HTMLElement} list
 * @param {[string, () => HTMLElement][]} entries Each entry has a key that changes whenever the entry does.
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
 */
const handEntry = (conference, whom) => element('li', {},
  element('span', {}, ...tNodes('{name} has raised their hand.', { name: named(whom, 'who') })),
  !conference.maySend(whom) && button(t('Bring on stage'), () => conference.do('stage', { whom }), 'primary'),
  button(t('Lower hand'), () => conference.do('unhand', { whom })));

/**
 * @param {Conference} conference
 * @param {string} whom
 * @param {Participant} person
 * @param {string} me
 */
function personEntry(conference, whom, person, me) {
  const isHost = conference.hosts.has(whom);
  const leads = conference.hosts.has(me) && whom !== me;
  const role = isHost ? t('host') : person.stage && t('on stage');
  const unstage = person.stage && !isHost && (leads || whom === me)
    && button(t('Move to the audience'), () => conference.do('unstage', { whom }));
  const remove = async () => await sure(t('Remove {name}?', { name: nameOf(whom) }), t('Remove')) && conference.do('remove', { whom });
  const who = element('div', {}, named(whom), ' ', role && element('span', { class: 'note' }, role), ' ', ...signsOf(person));
  if (person.hand) who.prepend(`${conference.hands.indexOf(whom) + 1}. `);
  return element('li', {}, who, unstage, ...(leads ? [
    person.hand && !conference.maySend(whom) && button(t('Bring on stage'), () => conference.do('stage', { whom })),
    !person.muted && conference.maySend(whom) && button(t('Mute'), () => conference.do('mute', { whom })),
    person.hand && button(t('Lower hand'), () => conference.do('unhand', { whom })),
    !isHost && guestNameOf(whom) === null && button(t('Make host'), () => conference.do('host', { whom })),
    button(t('Remove'), remove, 'danger'),
  ] : []));
}
