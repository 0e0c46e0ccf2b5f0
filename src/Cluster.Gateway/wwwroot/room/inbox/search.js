// Finds messages in all of the user's rooms: by their words, those that mention the user, or the replies in their threads.

import { labelOf } from '../../store/membership.js';
import { button, element, isComposing, isolated } from '../dom.js';
import { iconButton } from '../icons.js';
import { byArrows } from '../keys.js';
import { completePerson } from '../suggestions.js';
import { unformatted } from '../text.js';
import { mentionsQuery, threadsQuery, wordsQuery } from './queries.js';

/** @import { Item } from '../../actor-cluster-client.js' */
/** @import { Found, Page, Query } from './queries.js' */
/**
 * @typedef {object} SearchListener
 * @property {(isShown: boolean) => void} shown The results take the place of the rooms.
 * @property {(room: string, seq: number) => unknown} open
 * @property {() => string | null | undefined} current The open room.
 * @property {(error: unknown) => void} failed
 */

const EMPTY_PAGES_MAX = 20;
const LISTED_MAX = 1000;
const REVISE_AFTER_MS = 1000;
/** How many characters a result shows before the found word, and in all. */
const [BEFORE, SHOWN] = [30, 120];

export class Search {
  #store;
  #words;
  #listener;
  #form;
  #input;
  #mentions;
  #threads;
  #filters;
  #facts = element('p', { id: 'found-facts', class: 'aside', role: 'status' });
  #list;
  #more;
  #stop;
  /** @type {Query | null} */
  #query = null;
  /** @type {Found[]} */
  #listed = [];
  #before = 0;
  #turn = 0;
  #revision = 0;

  /**
   * @param {import('../../store/store.js').Store} store
   * @param {import('../../text/words.js').Words} words
   * @param {SearchListener} listener
   */
  constructor(store, words, listener) {
    const { t } = this.#words = words;
    const label = t('Search messages');
    const here = element('input', { id: 'here', type: 'checkbox' });
    const author = element('input', { id: 'author', maxlength: '64', autocomplete: 'off' });
    const [since, until] = ['since', 'until'].map(id => element('input', { id, type: 'date', min: '1971-01-01', max: '9999-12-30' }));
    const labelled = (/** @type {string} */ text, /** @type {HTMLElement} */ field) => element('label', {}, text, field);
    this.#store = store;
    this.#listener = listener;
    this.#input = element('input',
      { id: 'wanted', type: 'search', maxlength: '100', autocomplete: 'off', placeholder: label, 'aria-label': label });
    const off = { 'aria-pressed': 'false' };
    this.#mentions = iconButton('at-sign', t('Mentions'), () => this.#toggle(mentionsQuery(store)), { id: 'mentions', ...off });
    this.#threads = iconButton('message-square', t('Your threads'), () => this.#toggle(threadsQuery(store)), { id: 'threads', ...off });
    this.#filters = element('details', { id: 'filters', hidden: '' }, element('summary', {}, t('Filters')),
      element('label', { class: 'in-room' }, here, t('Only in the open room')),
      labelled(t('Written by'), author), labelled(t('From'), since), labelled(t('Until'), until));
    this.#form = element('form', { role: 'search' },
      element('div', { class: 'field' }, this.#input, this.#mentions, this.#threads),
      this.#filters, element('button', { hidden: '' }, label));
    this.#list = element('ul', { id: 'found', hidden: '', 'aria-label': t('Messages found') });
    this.#more = button(t('Show more'), () => this.#find(this.#query, this.#before), { class: 'plain', hidden: '' });
    this.node = element('div', { part: 'search', class: 'search' }, this.#form, this.#facts, this.#list, this.#more);
    this.#stop = byArrows(this.#list, 'button', this.#input);
    const authorOf = completePerson(author, () => store.connection.client, words, () => store.connection.profiles.all);
    const begin = (/** @type {Event} */ event) => {
      event.preventDefault();
      const text = this.#input.value.trim();
      const timeOf = (/** @type {HTMLInputElement} */ { value }, time = '00:00') => (value ? new Date(`${value}T${time}`) : undefined);
      const room = (here.checked && listener.current()) || undefined;
      const options = { room, author: authorOf() || undefined, since: timeOf(since), until: timeOf(until, '23:59:59.999') };
      if (text) this.#find(wordsQuery(store, text, options));
      else this.end();
    };
    this.#form.addEventListener('submit', begin);
    this.#filters.addEventListener('change', begin);
    this.#input.addEventListener('input', () => this.#input.value || this.end());
    this.node.addEventListener('keydown', event => {
      if (event.key !== 'Escape' || isComposing(event)) return;
      this.end();
      this.#input.focus();
    });
  }

  /** The results follow these events of the store. @type {import('../../store/store.js').StoreListener} */
  events = {
    onNews: (room, items) => {
      const isNewMention = this.#query?.text === '' && items.some(item => item.reply || this.#store.connection.list.mentionsMe(item));
      const changes = (/** @type {Item} */ { seq }) =>
        items.some(({ kind, of }) => kind === 'erased' || (of === seq && ['edited', 'deleted'].includes(kind)));
      if (isNewMention || this.#listed.some(found => found.room === room && changes(found.item))) this.#reviseSoon();
    },
    onSkipped: room => this.#reviseRoom(room),
    onRewound: room => this.#reviseRoom(room),
    onEnded: room => this.#reviseRoom(room),
    // Results may be from rooms without a stream, such as hidden conversations.
    onConnection: ({ state }) => (state === 'ended' ? this.end() : state === 'connected' && this.#reviseSoon()),
  };

  /** The rooms are shown again. */
  end() {
    this.#turn++;
    this.#listed = [];
    this.#list.replaceChildren();
    this.#form.reset();
    this.#show(null);
  }

  /** @param {Query} query */
  #toggle(query) {
    const wasShown = this.#query?.kind === query.kind;
    this.end();
    if (!wasShown) this.#find(query);
  }

  /** @param {string} room */
  #reviseRoom(room) { if (this.#listed.some(found => found.room === room)) this.#reviseSoon(); }

  #reviseSoon() {
    if (this.#revision) return;
    this.#revision = setTimeout(() => {
      this.#revision = 0;
      this.#find(this.#query);
    }, REVISE_AFTER_MS);
  }

  /**
   * @param {Query | null} query
   * @param {number} [after] Where the previous page has ended.
   */
  async #find(query, after) {
    if (!query) return;
    const { profiles } = this.#store.connection;
    const turn = ++this.#turn;
    try {
      let page = await query.ask(after);
      // A page may be empty and not the last, above all while the server builds its index.
      for (let asked = 1; asked < EMPTY_PAGES_MAX && page.found.length === 0 && page.before; asked++) page = await query.ask(page.before);
      for (const { item } of page.found) profiles.want(item.user);
      await profiles.loaded();
      if (turn === this.#turn) this.#add(query, page, Boolean(after));
    } catch (error) {
      this.#listener.failed(error);
    }
  }

  /**
   * @param {Query} query
   * @param {Page} page
   * @param {boolean} continues
   */
  #add(query, { found: all, before, partial }, continues) {
    const { t } = this.#words;
    const found = all.filter(({ item }) => !this.#store.connection.list.conceals(item.user));
    this.#show(query);
    if (!continues) this.#list.replaceChildren();
    this.#list.append(...found.map(one => this.#entryOf(one, query.text)));
    const { length: count } = this.#listed = [...continues ? this.#listed : [], ...found];
    this.#stop();
    this.#before = before;
    this.#more.hidden = !before || count >= LISTED_MAX;
    this.#facts.textContent = count === 0 ? t('Nothing was found.')
      : query.kind === 'threads' ? t('{count} thread|{count} threads', { count }) : t('{count} message|{count} messages', { count });
    if (partial || (count === 0 && before)) this.#facts.append(` ${t('(Older messages were not searched.)')}`);
  }

  /** @param {Query | null} query */
  #show(query) {
    this.#query = query;
    this.#list.hidden = !query;
    this.#facts.textContent = '';
    this.#filters.hidden = !query?.text;
    this.#mentions.ariaPressed = `${query?.kind === 'mentions'}`;
    this.#threads.ariaPressed = `${query?.kind === 'threads'}`;
    this.#more.hidden = true;
    this.node.classList.toggle('has-results', query !== null);
    this.#listener.shown(query !== null);
  }

  /**
   * @param {Found} found
   * @param {string} wanted
   */
  #entryOf({ room, item: { seq, user, at, text, files }, isNew }, wanted) {
    const words = this.#words;
    const { list, profiles } = this.#store.connection;
    const where = element('span', { class: 'aside' }, isolated(labelOf(list.entryOf(room), profiles, words)), ' · ',
      isolated(profiles.nameOf(user, words)), ` · ${words.formats.short.format(at)}`);
    const mark = element('span', { part: 'new', class: 'mark' }, words.t('New'));
    const choice = button(where, () => {
      mark.remove();
      this.#listener.open(room, seq);
    });
    if (isNew) choice.append(' ', mark);
    if (text) choice.append(partOf(unformatted(text, true), wanted));
    if (files.length > 0) choice.append(partOf(files.map(file => file.name.normalize()).join(', '), wanted)); // They are searched too.
    return element('li', {}, choice);
  }
}

/**
 * Returns what stands near the found words.
 * @param {string} text
 * @param {string} wanted
 */
function partOf(text, wanted) {
  const word = [wanted, ...wanted.split(/\s+/)].find(one => text.toLowerCase().includes(one.toLowerCase())) ?? '';
  const at = text.toLowerCase().indexOf(word.toLowerCase());
  const [from, to] = [Math.max(0, at - BEFORE), at + word.length];
  const part = isolated('', { class: 'text' });
  part.append(`${from > 0 ? '…' : ''}${text.slice(from, at).toWellFormed()}`, word && element('mark', {}, text.slice(at, to)),
    `${text.slice(to, from + SHOWN).toWellFormed()}${text.length > from + SHOWN ? '…' : ''}`);
  return part;
}
