// Draws a list of rooms. It changes entries in place, so that what the user is about to press stays where it is.

import { addressOf } from '../../actor-cluster-client.js';
import { button, element, isTouchScreen, isolated, setText } from '../dom.js';
import { Emblem, icon } from '../icons.js';
import { byArrows } from '../keys.js';
import { folded } from '../../text/mentions.js';
import { ranked } from '../../text/ranking.js';
import { mayHaveArrived } from '../../outbox/commands.js';
import { styleSheet } from '../styles.js';
import { levelOf } from '../../store/membership.js';
import { LIST_CSS } from './styles.js';

/**
 * @typedef {object} Looks
 * @property {string} label
 * @property {string} [author] Of the preview.
 * @property {string} [preview]
 * @property {string} [time]
 * @property {boolean} [hasDraft]
 * @property {import('../../outbox/queue.js').Entry} [rejected]
 * @property {Node | null} [content] It replaces the standard parts.
 * @property {{show: string, words: string}} [presence]
 */
/** @typedef {Looks & import('./notify-choice.js').Choice & {invited: boolean, unread: number, mentions?: number}} Listed */

const COUNT_MAX = 99;
/** The order is kept for this long after the pointer has moved over the list. */
const AIMING_MS = 2000;

export class ListView {
  node = element('ul', { part: 'rooms', class: 'rooms' });
  #words;
  #choose;
  #stopAt;
  /** In the order in which they should be shown. @type {Map<string, Line>} */
  #lines = new Map();
  #wanted = '';
  /** The room that the Enter key would open. @type {string | null} */
  #meant = null;
  #aiming = 0;

  /**
   * @param {ShadowRoot} root It gets the styles; the caller places `node`.
   * @param {import('../../text/words.js').Words} words
   * @param {(room: string) => unknown} choose
   */
  constructor(root, words, choose) {
    root.adoptedStyleSheets = [styleSheet(), styleSheet(LIST_CSS)];
    this.#words = words;
    this.#choose = choose;
    this.#stopAt = byArrows(this.node, 'button');
    this.node.ariaLabel = words.t('Your rooms');
    this.node.addEventListener('pointermove', () => isTouchScreen() || this.#holdOrder(AIMING_MS));
    this.node.addEventListener('pointerleave', () => this.#holdOrder(0));
  }

  /**
   * @param {Listed[]} rooms
   * @param {string | null | undefined} selected
   * @param {import('../../store/profiles.js').Profiles} profiles
   */
  show(rooms, selected, profiles) {
    const former = this.#lines;
    this.#lines = new Map(rooms.map(entry => {
      const line = former.get(entry.room) ?? new Line(() => this.#choose(entry.room));
      line.fill(entry, entry.room === selected, this.#words, profiles);
      if (!line.node.parentNode) this.node.append(line.node);
      return [entry.room, line];
    }));
    const kept = new Set(this.#sorted);
    for (const node of [...this.node.querySelectorAll('li')]) if (!kept.has(node)) node.remove();
    this.#sort();
    this.find(this.#wanted);
  }

  /**
   * Shows only the rooms whose labels contain a text, and returns them with the best match first.
   * @param {string} text
   */
  find(text) {
    const wanted = folded(this.#wanted = text);
    for (const line of this.#lines.values()) line.node.hidden = wanted !== '' && !folded(line.label).includes(wanted);
    this.mark(wanted ? this.#meant : null);
    const found = wanted ? [...this.#lines].filter(([, line]) => !line.node.hidden) : [];
    return ranked(found.map(([key, { label }]) => ({ key, label })), text, room => room).map(({ one }) => one);
  }

  /** @param {string | null} room */
  mark(room) {
    this.#meant = room;
    for (const [key, line] of this.#lines) line.node.classList.toggle('meant', key === room);
    this.#stopAt(this.#lines.get(room ?? '')?.button ?? this.#current);
  }

  focus() { this.#current?.focus(); }

  /** Returns false if no room is shown. */
  focusFirst() {
    const first = [...this.#lines.values()].find(line => !line.node.hidden)?.button;
    first?.focus();
    return first !== undefined;
  }

  get #current() { return [...this.#lines.values()].find(line => line.button.ariaCurrent === 'true')?.button; }

  get #sorted() { return [...this.#lines.values()].map(line => line.node); }

  /** @param {number} ms */
  #holdOrder(ms) {
    clearTimeout(this.#aiming);
    this.#aiming = setTimeout(() => {
      this.#aiming = 0;
      this.#sort();
    }, ms);
  }

  /** The focused entry would lose its focus by a move, so the others move around it. */
  #sort() {
    const sorted = this.#sorted;
    if (this.#aiming || sorted.every((node, index) => this.node.children[index] === node)) return;
    const { scrollTop } = this.node;
    const fixed = sorted.findIndex(node => node.contains(/** @type {ShadowRoot} */ (node.getRootNode()).activeElement));
    this.node.prepend(...sorted.slice(0, Math.max(0, fixed)));
    this.node.append(...sorted.slice(fixed + 1));
    this.node.scrollTop = scrollTop;
  }
}

class Line {
  #emblem = new Emblem();
  #draft = element('span', { part: 'draft', class: 'draft' });
  #label = isolated('', { part: 'label', class: 'label' });
  #note = element('span', { part: 'note', class: 'aside' });
  #mentions = element('span', { part: 'mentions', class: 'mentions' });
  #mark = element('span', { part: 'count', class: 'mark' });
  #preview = element('span', { part: 'preview', class: 'preview' });

  /** @param {() => unknown} choose */
  constructor(choose) {
    this.button = button('', choose);
    this.node = element('li', {}, this.button);
  }

  get label() { return this.#label.textContent ?? ''; }

  /**
   * @param {Listed} entry
   * @param {boolean} isSelected
   * @param {import('../../text/words.js').Words} words
   * @param {import('../../store/profiles.js').Profiles} profiles
   */
  fill(entry, isSelected, { t }, profiles) {
    const { room, label, author, preview = '', time, invited, unread, mentions = 0, presence, rejected, content, hasDraft } = entry;
    const parts = content
      ? [content] : [this.#emblem.node, this.#label, this.#note, this.#draft, this.#mentions, this.#mark, this.#preview];
    if (this.button.firstChild !== parts[0]) this.button.replaceChildren(...parts);
    const joined = (/** @type {unknown[]} */ parts, separator = ' ') => parts.filter(Boolean).join(separator);
    const silence = entry.notify === 'none' ? t('Silent') : levelOf(entry, Date.now()) === 'none' && t('Muted');
    const failure = rejected && (mayHaveArrived(rejected) ? t('Possibly not sent') : t('Not sent'));
    setText(this.#label, label);
    this.#emblem.draw(room, label, profiles, presence?.show);
    if (this.#draft.hasChildNodes() !== Boolean(hasDraft)) this.#draft.replaceChildren(...hasDraft ? [icon('pencil'), t('Draft')] : []);
    if (this.#preview.textContent !== joined([author, preview], ': ')) {
      this.#preview.replaceChildren(...author ? [isolated(author), ': '] : [], ...preview ? [isolated(preview)] : []);
    }
    setText(this.#note, failure ?? joined([silence, mentions === 0 && time], ' · ')); // Two badges take the time's place.
    setText(this.#mentions, mentions > 0 ? `@${mentions}` : '');
    setText(this.#mark, invited ? t('invited') : unread > COUNT_MAX ? `${COUNT_MAX}+` : `${unread || ''}`);
    this.#mentions.title = mentions > 0 ? t('{count} mention|{count} mentions', { count: mentions }) : '';
    this.button.title = joined([label, presence?.words], ': ');
    const states = [unread > 0 && 'unread', rejected && 'failed', content && 'custom'];
    this.button.className = joined([addressOf(room).kind, presence?.show, ...states]);
    this.button.setAttribute('part', joined(['room', isSelected && 'selected', unread > 0 && 'unread']));
    this.button.ariaCurrent = `${isSelected}`;
  }
}
