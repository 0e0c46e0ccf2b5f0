// What the chat page tells of a room beside its messages, and what one may do with it: its head, who is in it, rights, invitations.

import { t } from './language.js';
import { $, apart, attempt, button, element, notice, sure } from './page.js';
import { NotifyChoice } from './room/inbox/notify-choice.js';
import { reported } from './shell/acts.js';
import { isComposing } from './shell/controls.js';
import { nameOf, named, words as sdkWords } from './shell/names.js';
import { mayModerate, ROLES } from './store/roles.js';

const MEMBERS_MAX = 500;
const ACTS = { moderator: t('Make moderator'), owner: t('Make owner'), member: t('Make plain member'), guest: t('Make guest'), remove: t('Remove'), ban: t('Ban') };
const ROLE_WORDS = { guest: t('guest'), moderator: t('moderator'), owner: t('owner') };
const NAMING = ['title', 'topic'];
const isEdited = field => $(`new-${field}`).value.trim() !== $(`new-${field}`).dataset.stored;

export class About {
  #client;
  #store;
  #people;
  #talk;
  #choice;
  #room = null;
  #members = [];

  /** people: how they are. talk(user), leave(room): what to do when that is wanted. */
  constructor(store, client, people, { talk, leave }) {
    this.#store = store;
    [this.#client, this.#people, this.#talk] = [client, people, talk];
    /** (): other members are shown. */
    this.onMembers = () => {};
    this.#choice = new NotifyChoice(sdkWords, (key, change) => attempt(() => void store.actsIn(key).notify(change)));
    $('block').before(this.#choice.node);
    $('more').addEventListener('click', () => this.#open($('about').hidden));
    $('about').addEventListener('keydown', event => {
      if (event.key !== 'Escape' || isComposing(event)) return;
      this.#open(false);
      $('more').focus();
    });
    $('invite').addEventListener('submit', event => {
      event.preventDefault();
      attempt(async () => {
        const { value } = $('whom');
        await reported(store, this.#room.acts.do(event.submitter?.value ?? 'invite', { whom: value.trim() }));
        if ($('whom').value === value) $('whom').value = '';
      });
    });
    $('naming').addEventListener('submit', event => {
      event.preventDefault();
      attempt(() => Promise.all(NAMING.map(field => this.#save(field))));
    });
    $('leave').addEventListener('click', () => attempt(() => leave(this.#room)));
    $('block').addEventListener('click', () => attempt(async () => {
      const room = this.#room;
      const off = room.isBlocked;
      await reported(store, room.acts.block(!off));
      notice(`${room.label}: ${off ? t('This person can write to you again.') : t('This person can no longer write to you or invite you.')}`, 'done');
    }));
  }

  close() { this.#open(false); }

  /** Sends a title or topic if the user has changed it. Sending an unchanged one could undo another user's change. */
  async #save(field) {
    const { value, dataset } = $(`new-${field}`);
    if (value.trim() !== dataset.stored) await reported(this.#store, this.#room.acts.do(field, { text: value.trim() }));
  }

  /** Those who are shown: to be watched. */
  get members() { return this.#members.map(member => member.user); }

  /** Another room is looked at; null: none. */
  show(room) {
    this.#room = room;
    this.#open(false);
    this.draw();
  }

  /** Something has happened in the room. */
  take(items) {
    if (items.some(item => ['joined', 'left', 'digest', 'did', 'blocked', 'erased'].includes(item.kind))) this.reload();
    this.draw();
  }

  /** Reads the members again, if they are shown. */
  reload() { if (!$('about').hidden) this.#read(); }

  /** Its head, and the people if they are shown. */
  draw() {
    const room = this.#room;
    this.#choice.draw(room?.entry);
    if (!room) return;
    for (const [id, text] of [['title', room.label], ['topic', room.kind === 'direct' ? this.#people.of(room.name).words : room.topic]]) {
      if ($(id).textContent !== text) $(id).replaceChildren(apart(text));
    }
    for (const field of NAMING) {
      const input = $(`new-${field}`);
      const stored = room[field].replace(/[\r\n]/g, '').trim(); // As an input holds it.
      if (stored !== input.dataset.stored && !isEdited(field)) input.value = stored;
      input.dataset.stored = stored;
    }
    const isDirect = room.kind === 'direct';
    $('more').textContent = isDirect ? t('More') : room.members === null ? t('People') : t('{count} member|{count} members', { count: room.members });
    for (const part of document.querySelectorAll('#about .for-moderators')) part.hidden = !mayModerate(room.kind, room.permissions);
    $('invite').hidden = isDirect || room.permissions === 'guest';
    $('members').hidden = isDirect;
    $('block').hidden = !isDirect || room.name === this.#client.user;
    $('block').textContent = isDirect && room.isBlocked ? t('Unblock') : t('Block');
    $('leave').textContent = isDirect ? t('Hide the conversation') : t('Leave the room');
    const former = new Map([...$('members').children].map(entry => [entry.dataset.user, entry]));
    for (const { user, role } of this.#members) {
      const entry = former.get(user) ?? this.#make(user);
      former.delete(user);
      this.#fill(entry, user, role);
      if (!entry.isConnected) $('members').append(entry);
    }
    for (const entry of former.values()) entry.remove();
  }

  #open(isOpen) {
    $('about').hidden = !isOpen;
    $('more').ariaExpanded = String(isOpen);
    this.#members = [];
    if (!isOpen) {
      this.onMembers();
      return;
    }
    for (const field of NAMING) $(`new-${field}`).value = this.#room[field];
    this.draw();
    this.#read();
  }

  async #read() {
    const room = this.#room;
    if (room.kind === 'direct') return;
    const { members } = await this.#client.members(room.key, { limit: MEMBERS_MAX }).catch(() => ({ members: this.#members })); // Without the store it stays as it was.
    if (room !== this.#room || $('about').hidden) return;
    this.#members = members;
    this.draw();
    this.onMembers();
  }

  #make(user) {
    const [entry, person, note] = [element('li'), user === this.#client.user ? element('span') : button('', () => this.#talk(user)), element('span', '', 'note')];
    entry.dataset.user = user;
    person.append(named(user));
    person.title = user === this.#client.user ? t('You') : t('Talk to {name}', { name: nameOf(user) });
    entry.append(person, note);
    return entry;
  }

  #fill(entry, user, role) {
    const { show, words } = this.#people.of(user);
    entry.className = show;
    entry.children[1].textContent = [ROLE_WORDS[role], words].filter(Boolean).join(', ');
    const [own, other] = [ROLES.indexOf(this.#room.permissions), ROLES.indexOf(role)];
    const acts = user === this.#client.user || other > own ? [] : Object.keys(ACTS).filter(act => act !== role && own >= (ROLES.includes(act) ? 3 : 2));
    if (entry.dataset.acts === acts.join()) return; // Somebody may be about to press one.
    entry.dataset.acts = acts.join();
    entry.querySelector('details')?.remove();
    if (acts.length > 0) entry.append(this.#menuOf(user, acts));
  }

  #menuOf(user, acts) {
    const [menu, opener] = [element('details'), element('summary', '⋯')];
    opener.ariaLabel = t('What to do with {name}', { name: nameOf(user) });
    const room = this.#room; // Another one may be shown by the time of the answer.
    menu.append(opener, ...acts.map(act => button(ACTS[act], async () => {
      if (['remove', 'ban'].includes(act) && !await sure(act === 'ban' ? t('Ban {name}?', { name: nameOf(user) }) : t('Remove {name}?', { name: nameOf(user) }), ACTS[act])) return;
      await reported(this.#store, room.acts.do(act, { whom: user }));
    })));
    return menu;
  }
}
