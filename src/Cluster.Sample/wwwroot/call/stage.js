// The pictures of a conference. The stage shows the tile that the user has chosen, else a shared screen, else the speaker.

import { t } from '../language.js';
import { $ } from '../page.js';
import { button, element } from '../room/dom.js';
import { avatarOf, nameOf, named } from '../shell/names.js';
import { layoutOf } from './layout.js';

/** @import { Conference, Participant } from '../actor-cluster-conference.js' */
/** @typedef {{key: string, user: string, kind: 'camera' | 'screen'}} Tile */

/** The most tiles in each layout. Further users appear only in the participant list. */
const TILES_MAX = { grid: 25, stage: 10 };
/** The first raised hands always get a tile. */
const HAND_TILES_MAX = 3;
/** The stage keeps showing a speaker who pauses for less than this time. */
const SPEAKER_KEPT_MS = 1500;

export class Stage {
  #conference;
  #me;
  /** @type {Map<string, HTMLElement>} */
  #tiles = new Map();
  /** @type {Map<string, HTMLMediaElement>} */
  #videos = new Map();
  /** @type {Set<string>} */
  #speaking = new Set();
  #speaker = { user: '', heardAt: 0 };
  #chosen = '';
  #followsSpeaker = false;

  /**
   * @param {Conference} conference
   * @param {string} me
   */
  constructor(conference, me) {
    this.#conference = conference;
    this.#me = me;
  }

  get followsSpeaker() { return this.#followsSpeaker; }

  set followsSpeaker(follows) {
    this.#followsSpeaker = follows;
    this.#chosen = '';
  }

  /**
   * @param {string} user
   * @param {string} kind
   * @param {HTMLMediaElement | null} video
   */
  show(user, kind, video) {
    const key = `${kind} ${user}`;
    const former = this.#videos.get(key);
    if (video) this.#videos.set(key, video);
    else this.#videos.delete(key);
    if (video) Object.assign(video.dataset, { user, kind });
    former?.remove();
    if (former) former.srcObject = null;
    this.draw();
  }

  /** @param {Set<string>} users */
  hear(users) {
    const speaking = new Set([...users].filter(user => !this.#conference.people.get(user)?.muted));
    const isPaused = Date.now() - this.#speaker.heardAt > SPEAKER_KEPT_MS;
    const speaker = speaking.has(this.#speaker.user) ? this.#speaker.user : isPaused ? [...speaking][0] : undefined;
    const isSame = speaking.size === this.#speaking.size && [...speaking].every(user => this.#speaking.has(user))
      && (speaker ?? this.#speaker.user) === this.#speaker.user;
    this.#speaking = speaking;
    if (speaker) this.#speaker = { user: speaker, heardAt: Date.now() };
    if (!isSame) this.draw();
  }

  draw() {
    const all = [...this.#conference.people].filter(([user]) => this.#conference.maySend(user))
      .flatMap(([user, { media }]) => tilesOf(user, media.includes('screen')));
    const staged = this.#stagedOf(all);
    const asking = this.#conference.hands.slice(0, HAND_TILES_MAX);
    const rank = (/** @type {Tile} */ tile) =>
      (tile === staged ? 0 : asking.includes(tile.user) ? 1 : this.#videos.has(tile.key) ? 2 : 3);
    const kept = new Set(all.toSorted((one, other) => rank(one) - rank(other)).slice(0, staged ? TILES_MAX.stage : TILES_MAX.grid));
    const shown = [...(staged ? [staged] : []), ...all.filter(tile => tile !== staged && kept.has(tile))];
    const count = new Set(all.map(({ user }) => user)).size - new Set(shown.map(({ user }) => user)).size;
    $('without-tile').hidden = count === 0;
    $('without-tile').textContent = t('+{count} more', { count });
    const boxes = layoutOf(shown.length, staged !== undefined, $('people').clientWidth, $('people').clientHeight);
    for (const [key, node] of this.#tiles) {
      if (all.some(tile => tile.key === key)) node.hidden = !shown.some(tile => tile.key === key);
      else if (this.#tiles.delete(key)) node.remove();
    }
    shown.forEach((tile, i) => {
      const node = this.#tiles.get(tile.key) ?? this.#add(tile);
      for (const [side, pixels] of Object.entries(boxes[i])) node.style.setProperty(side, `${Math.round(pixels)}px`);
      node.classList.toggle('staged', tile === staged);
      this.#fill(node, tile);
    });
  }

  /** @param {Tile[]} all */
  #stagedOf(all) {
    const others = all.filter(({ user }) => user !== this.#me);
    const speaker = others.find(({ user, kind }) => user === this.#speaker.user && kind === 'camera') ?? others[0];
    return all.find(({ key }) => key === this.#chosen) ?? others.findLast(({ kind }) => kind === 'screen')
      ?? (this.#followsSpeaker || all.filter(({ kind }) => kind === 'camera').length === 2 ? speaker : undefined);
  }

  /** @param {Tile} tile */
  #add({ key, user, kind }) {
    const choose = button('', () => {
      this.#chosen = this.#chosen === key ? '' : key;
      this.draw();
    });
    const node = element('li', { 'data-user': user, 'data-kind': kind }, avatarOf(user), choose, element('span', { class: 'label' }));
    node.classList.toggle('own', user === this.#me);
    this.#tiles.set(key, node);
    return $('people').appendChild(node);
  }

  /**
   * @param {HTMLElement} node
   * @param {Tile} tile
   */
  #fill(node, { key, user, kind }) {
    const video = this.#videos.get(key);
    const choose = /** @type {HTMLElement} */ (node.querySelector('button'));
    if (video && video.parentElement !== node) choose.before(video);
    choose.ariaLabel = choose.title = t('Keep {name} on the stage', { name: nameOf(user) });
    choose.ariaPressed = `${key === this.#chosen}`;
    node.classList.toggle('speaks', kind === 'camera' && this.#speaking.has(user));
    const signs = kind === 'screen' ? [sign('monitor-up', t('shares the screen'))] : signsOf(this.#conference.people.get(user));
    node.lastElementChild?.replaceChildren(...signs, named(user));
  }
}

/**
 * @param {string} user
 * @param {boolean} sharesScreen
 * @returns {Tile[]}
 */
const tilesOf = (user, sharesScreen) =>
  /** @type {Tile['kind'][]} */ (sharesScreen ? ['camera', 'screen'] : ['camera']).map(kind => ({ key: `${kind} ${user}`, user, kind }));

/**
 * @param {string} icon
 * @param {string} meaning
 */
const sign = (icon, meaning) => element('span', { class: 'sign', role: 'img', 'data-icon': icon, 'aria-label': meaning, title: meaning });

/** @param {Participant | undefined} person */
export const signsOf = person => [
  ...(person?.hand ? [sign('hand', t('hand raised'))] : []),
  ...(person?.muted || !person?.media.includes('audio') ? [sign('mic-off', t('muted'))] : []),
];
