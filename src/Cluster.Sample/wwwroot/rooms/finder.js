// The field that finds a room or a user by a part of the name. It lists existing rooms before it offers to create one.

import { directRoom } from '../actor-cluster-client.js';
import { t, tNodes } from '../language.js';
import { $, attempt, button } from '../page.js';
import { element, isolated } from '../room/dom.js';
import { field, isComposing } from '../shell/controls.js';
import { folded } from '../text/mentions.js';

/** @import { ClusterClient, ListedRoom, UserProfile } from '../actor-cluster-client.js' */
/**
 * @typedef {object} FinderListener
 * @property {(text: string) => string | null} filter Narrows the user's own rooms, and returns the one that is meant.
 * @property {(key: string) => boolean} isOwn
 * @property {() => () => boolean} beginChoice Its result tells whether the user still waits for the room.
 * @property {(key: string, holds?: () => boolean) => Promise<unknown>} open
 * @property {(title: string) => unknown} create
 */

const PAUSE_MS = 150;
const SHOWN_MAX = 5;
const PAGES_MAX = 5;
const TEXT_MAX = 100;

export class Finder {
  #client;
  #listener;
  #input = field('room-name');
  #timer = 0;

  /**
   * @param {ClusterClient} client
   * @param {FinderListener} listener
   */
  constructor(client, listener) {
    this.#client = client;
    this.#listener = listener;
    this.#input.addEventListener('input', () => this.#changed());
    this.#input.addEventListener('keydown', event => {
      if (isComposing(event)) return;
      if (event.key === 'Escape') this.clear();
      if (event.key !== 'Enter') return;
      event.preventDefault();
      if (this.#text) attempt(() => this.#enter(this.#text));
    });
    $('open').addEventListener('submit', event => {
      event.preventDefault();
      if (this.#text && event.submitter) attempt(() => this.#take(event.submitter?.getAttribute('value'), this.#text));
    });
  }

  clear() {
    this.#input.value = '';
    this.#changed();
  }

  /** @param {string} name A public room, in any spelling. */
  join(name) { return this.#take('room', name); }

  get #text() { return this.#input.value.trim(); }

  #changed() {
    const text = this.#text;
    this.#listener.filter(text);
    clearTimeout(this.#timer);
    $('ways').hidden = text === '';
    $('suggested').replaceChildren();
    const [room, direct, secret] = $('ways').querySelectorAll(':scope > button');
    room.replaceChildren(...tNodes('Join or create the room {name}', { name: isolated(text) }));
    direct.replaceChildren(...tNodes('Talk to {name}', { name: isolated(text) }));
    secret.replaceChildren(...tNodes('New private room {name}', { name: isolated(text) }));
    if (text) this.#timer = setTimeout(() => this.#suggest(text).catch(() => {}), PAUSE_MS); // The buttons work without suggestions.
  }

  /** @param {string} text */
  async #suggest(text) {
    const wanted = text.slice(0, TEXT_MAX).toWellFormed();
    const [rooms, { profiles }] = await Promise.all([this.#roomsLike(wanted, 1), this.#client.searchUsers(wanted, { limit: SHOWN_MAX })]);
    if (text !== this.#text) return;
    const others = rooms.filter(({ room }) => !this.#listener.isOwn(room)).slice(0, SHOWN_MAX);
    const people = profiles.filter(({ user }) => user !== this.#client.user && !this.#listener.isOwn(directRoom(user)));
    $('suggested').replaceChildren(...others.map(room => this.#roomOf(room)), ...people.map(person => this.#personOf(person)));
  }

  /**
   * @param {string} text
   * @param {number} pages
   */
  async #roomsLike(text, pages) {
    /** @type {ListedRoom[]} */
    const found = [];
    for (let page = 0, behind = ''; page < pages && (page === 0 || behind !== ''); page++) {
      const answer = await this.#client.directory(text, { behind, limit: 100 });
      found.push(...answer.rooms);
      behind = answer.behind;
    }
    return found;
  }

  /** @param {ListedRoom} room */
  #roomOf({ room, title, members }) {
    return this.#suggestion(room, 'room', title || room, t('{count} member|{count} members', { count: members }));
  }

  /** @param {UserProfile} person */
  #personOf({ user, displayName }) {
    return this.#suggestion(directRoom(user), 'person', displayName || user, displayName === user ? '' : user);
  }

  /**
   * @param {string} key
   * @param {string} kind
   * @param {string} label
   * @param {string} note
   */
  #suggestion(key, kind, label, note) {
    const choice = button('', () => this.#listener.open(key), kind);
    choice.append(isolated(label), ' ', isolated(note, { class: 'note' }));
    return element('li', {}, choice);
  }

  /**
   * The Enter key creates a room only if nothing else has such a name.
   * @param {string} text
   */
  async #enter(text) {
    const own = this.#listener.filter(text);
    if (own) return this.#listener.open(own);
    clearTimeout(this.#timer);
    const holds = this.#listener.beginChoice();
    await this.#suggest(text);
    if (text !== this.#text || !holds()) return undefined;
    const first = $('suggested').querySelector('button');
    return first ? first.focus() : this.#take('room', text);
  }

  /**
   * @param {string | null | undefined} way
   * @param {string} name
   */
  async #take(way, name) {
    if (way === 'private') return this.#listener.create(name);
    const holds = this.#listener.beginChoice();
    if (way === 'direct') return this.#listener.open(directRoom((await this.#client.users([name])).profiles[0]?.user ?? name), holds);
    const rooms = (await this.#roomsLike(name.slice(0, TEXT_MAX).toWellFormed(), PAGES_MAX)).map(({ room }) => room);
    return this.#listener.open(rooms.includes(name) ? name : rooms.find(room => folded(room) === folded(name)) ?? name, holds);
  }
}
