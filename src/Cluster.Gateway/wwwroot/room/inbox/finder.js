// The field that finds a room or a person by a part of the name. It lists existing rooms before it offers to create one.

import { directRoom } from '../../actor-cluster-client.js';
import { isOpaque, namesOf } from '../../store/profiles.js';
import { folded } from '../../text/mentions.js';
import { meantIn, ranked } from '../../text/ranking.js';
import { button, element, isComposing, isolated } from '../dom.js';
import { Emblem, icon, iconButton } from '../icons.js';
import { isUnique } from '../suggestions.js';

/** @import { ListedRoom, UserProfile } from '../../actor-cluster-client.js' */
/**
 * @typedef {object} FinderListener
 * @property {(text: string) => {key: string, label: string}[]} filter Narrows the user's own rooms, and returns those that are left.
 * @property {(key: string | null) => void} mark Shows which of them the Enter key would open.
 * @property {() => boolean} focusList
 * @property {(key: string) => unknown} open
 * @property {(title: string) => unknown} create Makes a private room.
 * @property {string} [prefix] Begins the names of new public rooms, which then get what was typed as their title.
 * @property {() => () => boolean} beginChoice Its result tells whether the user still waits for the room.
 * @property {(error: unknown) => void} failed
 */

const PAUSE_MS = 150;
const SHOWN_MAX = 5;
const BROWSED_MAX = 30;
const PAGES_MAX = 5;
const TEXT_MAX = 100;

export class Finder {
  #store;
  #words;
  #listener;
  #input;
  #suggested;
  #ways;
  #hint = element('p', { class: 'aside' });
  #buttons;
  #new;
  #timer = 0;
  #isListing = true;

  /**
   * @param {import('../../store/store.js').Store} store
   * @param {import('../../text/words.js').Words} words
   * @param {FinderListener} listener
   */
  constructor(store, words, listener) {
    const { t } = this.#words = words;
    const way = (/** @type {string} */ value) => button('', () => this.#attempt(this.#take(value, this.#text)), { value, class: 'way' });
    this.#store = store;
    this.#listener = listener;
    this.#input = element('input', {
      id: 'room-name', maxlength: '200', autocomplete: 'off', placeholder: t('Find a room or a person'),
      'aria-label': t('Name of a room, or of a person'),
    });
    this.#suggested = element('ul', { id: 'suggested', 'aria-label': t('Rooms and people') });
    this.#buttons = { room: way('room'), direct: way('direct'), secret: way('private') };
    this.#ways = element('div', { id: 'ways', hidden: '' }, this.#hint, this.#suggested, ...Object.values(this.#buttons));
    this.#new = iconButton('plus', t('New room or conversation'), () => (this.#ways.hidden ? this.browse() : this.clear()),
      { class: 'tool primary', 'aria-expanded': 'false' });
    this.node = element('div', { part: 'finder', class: 'finder' }, element('div', { class: 'field' }, this.#input, this.#new), this.#ways);
    this.#input.addEventListener('input', () => this.#changed(false));
    this.node.addEventListener('keydown', event => this.#keyDown(event));
  }

  focus() { this.#input.focus(); }

  /** Shows the public rooms that the user is not in. */
  browse() {
    this.focus();
    this.#changed(true);
  }

  clear() {
    this.#input.value = '';
    this.#changed(false);
  }

  /** @param {string} name A public room, in any spelling. */
  join(name) { return this.#take('room', name); }

  get #client() { return this.#store.connection.client; }

  get #text() { return this.#input.value.trim().replace(/^[#@]\s*/, ''); }

  /** @param {KeyboardEvent} event */
  #keyDown(event) {
    const isInField = event.target === this.#input;
    const stops = [this.#input, ...this.#ways.hidden ? [] : this.#ways.querySelectorAll('button:not([hidden])')];
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (isComposing(event)) return;
    if (event.key === 'Escape') {
      this.clear();
      this.focus();
    } else if (step) {
      const next = stops[stops.indexOf(/** @type {Element} */ (event.target)) + step];
      if (next instanceof HTMLElement) next.focus();
      else if (step > 0) this.#listener.focusList();
    } else if (event.key === 'Enter' && isInField && this.#text) this.#attempt(this.#enter(this.#text));
    else return;
    event.preventDefault();
  }

  /** @param {Promise<unknown>} work */
  #attempt(work) { work.catch(this.#listener.failed); }

  /** @param {boolean} isBrowsing */
  #changed(isBrowsing) {
    const { t, tNodes } = this.#words;
    const text = this.#text;
    const { room, direct, secret } = this.#buttons;
    this.#markMeant(text, []);
    clearTimeout(this.#timer);
    this.#ways.hidden = text === '' && !isBrowsing;
    this.#new.ariaExpanded = `${!this.#ways.hidden}`;
    this.#hint.textContent = text ? '' : t('Type a name to find a person, or to create a public or a private room.');
    this.#suggested.replaceChildren();
    room.hidden = secret.hidden = text === '';
    direct.hidden = true;
    /** @type {(way: HTMLElement, sign: import('../icons.js').IconName, label: (Node | string)[]) => void} */
    const fill = (way, sign, label) => way.replaceChildren(icon(sign), element('span', {}, ...label));
    fill(room, 'hash', tNodes('Join or create the public room {name}', { name: isolated(text) }));
    fill(direct, 'at-sign', tNodes('Talk to {name}', { name: isolated(text) }));
    fill(secret, 'lock', tNodes('New private room {name}', { name: isolated(text) }));
    if (!this.#ways.hidden) this.#timer = setTimeout(() => this.#attempt(this.#suggest(text)), isBrowsing ? 0 : PAUSE_MS);
  }

  /**
   * Returns the key of what the Enter key would open, or null.
   * @param {string} text
   * @param {{key: string, label: string}[]} others What the server has found.
   */
  #markMeant(text, others) {
    const own = this.#listener.filter(text).map(room => ({ ...room, isOwn: true }));
    const meant = meantIn([...own, ...others.map(other => ({ ...other, isOwn: false }))], text);
    this.#listener.mark(meant);
    return meant;
  }

  /** @param {string} text */
  async #suggest(text) {
    const { list } = this.#store.connection;
    const wanted = text.slice(0, TEXT_MAX).toWellFormed();
    const [rooms, { profiles }, user] = await Promise.all([
      this.#roomsLike(wanted, 1), wanted ? this.#client.searchUsers(wanted, { limit: SHOWN_MAX }) : { profiles: [] }, this.#userOf(text)]);
    if (text !== this.#text) return null;
    const isNew = (/** @type {string} */ room) => !list.entryOf(room).isListed;
    const others = ranked(rooms.filter(({ room }) => isNew(room)), text, ({ room, title }) => ({ label: title || room, alias: room }))
      .slice(0, text ? SHOWN_MAX : BROWSED_MAX).map(({ one }) => one);
    const people = ranked(profiles.filter(person => person.user !== this.#store.user), text, namesOf).map(({ one }) => one);
    this.#suggested.replaceChildren(...people.map(person => this.#personOf(person, profiles)), ...others.map(room => this.#roomOf(room)));
    this.#buttons.direct.hidden = !user || people.some(person => person.user === user);
    return this.#markMeant(text, [
      ...people.map(person => ({ ...namesOf(person), key: directRoom(person.user) })),
      ...others.map(({ room, title }) => ({ key: room, label: title || room })),
    ]);
  }

  /** @param {string} name Returns the id of the user whom it names; null if it names nobody. */
  async #userOf(name) {
    if (name === '') return null;
    const { profiles, unknown } = await this.#client.users([name]).catch(error => {
      if (error.code !== 'BadCommand') throw error;
      return { profiles: [], unknown: [name] }; // It cannot be an id.
    });
    return unknown?.length ? null : profiles[0]?.user ?? this.#store.connection.profiles.userNamed(name);
  }

  /**
   * @param {string} text
   * @param {number} pages
   */
  async #roomsLike(text, pages) {
    /** @type {ListedRoom[]} */
    const found = [];
    for (let page = 0, behind = ''; page < pages && (page === 0 || behind !== ''); page++) {
      const answer = await this.#client.directory(text, { behind, limit: 100 }).catch(error => {
        if (error.code !== 'NotAllowed') throw error;
        this.#isListing = false;
        return { rooms: [], behind: '' };
      });
      found.push(...answer.rooms);
      behind = answer.behind;
    }
    return found;
  }

  /** @param {ListedRoom} room */
  #roomOf({ room, title, members }) {
    return this.#suggestion(room, title || room, this.#words.t('{count} member|{count} members', { count: members }));
  }

  /**
   * @param {UserProfile} person
   * @param {UserProfile[]} all
   */
  #personOf(person, all) {
    const { user, displayName } = person;
    const showsId = displayName !== user && (!isOpaque(user) || !isUnique(person, all));
    return this.#suggestion(directRoom(user), displayName || user, showsId ? user : '');
  }

  /**
   * @param {string} key
   * @param {string} label
   * @param {string} note
   */
  #suggestion(key, label, note) {
    const emblem = new Emblem();
    const choice = button(emblem.node, () => this.#open(key), { class: 'way', value: label });
    emblem.draw(key, label, this.#store.connection.profiles);
    choice.append(isolated(label), ' ', isolated(note, { class: 'aside' }));
    return element('li', {}, choice);
  }

  /** @param {string} key */
  #open(key) {
    this.clear();
    return this.#listener.open(key);
  }

  /**
   * It waits for the server's people, because a room whose title has a person's name must not get a private message.
   * It never creates a room, which a misspelled person would otherwise become.
   * @param {string} text
   */
  async #enter(text) {
    clearTimeout(this.#timer);
    const holds = this.#listener.beginChoice();
    const meant = this.#store.connection.state === 'connected' ? await this.#suggest(text) : this.#markMeant(text, []);
    if (text !== this.#text || !holds()) return undefined;
    return meant ? this.#open(meant) : (this.#suggested.querySelector('button') ?? this.#buttons.room).focus();
  }

  /**
   * @param {string} way
   * @param {string} name
   */
  async #take(way, name) {
    if (way === 'private') {
      if (name.length > TEXT_MAX) throw new Error(this.#words.t('A title has at most 100 characters, and a topic 1,000.'));
      this.clear();
      return this.#listener.create(name);
    }
    const holds = this.#listener.beginChoice();
    const key = way === 'direct' ? directRoom(await this.#userOf(name) ?? name) : await this.#publicRoom(name);
    if (!holds()) return undefined;
    // Merely opening a new room would leave it without an owner.
    if (way !== 'direct' && !this.#store.connection.list.entryOf(key).isListed) this.#store.actsIn(key).join();
    return this.#open(key);
  }

  /** @param {string} text Returns an existing public room, if its name or title differs only in case, width or accents; or a new one. */
  async #publicRoom(text) {
    const { prefix = '' } = this.#listener;
    const title = text.startsWith(prefix) ? text.slice(prefix.length) : text;
    const name = prefix + title;
    const rooms = await this.#roomsLike(title.slice(0, TEXT_MAX).toWellFormed(), PAGES_MAX);
    const existing = (rooms.find(({ room }) => room === name) ?? rooms.find(({ room }) => folded(room) === folded(name))
      ?? rooms.find(listed => listed.room.startsWith(prefix) && folded(listed.title ?? '') === folded(title)))?.room;
    if (prefix && !existing && this.#isListing) this.#store.actsIn(name).create({ title });
    return existing ?? name;
  }
}
