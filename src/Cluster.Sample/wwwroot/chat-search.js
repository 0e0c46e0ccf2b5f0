// Finds messages in all rooms of whoever uses the chat page: by their words, or those that mention the user.

import { byArrows } from './chat-keys.js';
import { explain, locale, t } from './language.js';
import { $, apart, attempt, button, element, notice, timeOf } from './page.js';
import { unformatted } from './room/text.js';
import { isComposing } from './shell/controls.js';
import { named } from './shell/names.js';

const FOUND_MAX = 50;
const EMPTY_PAGES_MAX = 20;
const LISTED_MAX = 1000;
const REVISE_AFTER_MS = 1000;
const BEFORE = 30;
const SHOWN = 120;

export class Search {
  #parts;
  #stop;
  #turn = 0;
  #next = null;
  #again = null;
  #revision = 0;
  /** The listed messages: {room, item}. */
  #listed = [];

  /** parts: {form, input, facts, list, rooms}: what is found takes the place of the rooms. labelOf(key): what a room is called; choose(room, item): one was pressed; roomNow(): the key of the open room. */
  constructor(client, parts, { labelOf, choose, roomNow }) {
    this.#parts = parts;
    this.#stop = byArrows(parts.list, 'button', parts.input);
    const begin = event => {
      event.preventDefault();
      const day = (id, time) => ($(id).value ? new Date(`${$(id).value}T${time}`) : undefined);
      const filters = { room: $('here').checked ? roomNow() : undefined, author: $('author').value.trim() || undefined, since: day('since', '00:00'), until: day('until', '23:59:59.999') };
      const text = parts.input.value.trim();
      if (!text) return this.end();
      attempt(() => this.#find(before => client.search(text, { ...filters, before, limit: FOUND_MAX }), text, labelOf, choose));
    };
    $('mentions').addEventListener('click', () => {
      const wasShown = $('mentions').ariaPressed === 'true';
      this.end();
      if (!wasShown) attempt(() => this.#find(before => client.mentions({ before, limit: FOUND_MAX }), '', labelOf, choose));
    });
    parts.form.addEventListener('submit', begin);
    $('filters').addEventListener('change', begin);
    $('more-found').addEventListener('click', () => attempt(() => this.#next?.()));
    parts.input.addEventListener('input', () => { if (!parts.input.value) this.end(); });
    for (const part of [parts.input, parts.list]) part.addEventListener('keydown', event => {
      if (event.key !== 'Escape' || isComposing(event)) return;
      this.end();
      parts.input.focus();
    });
  }

  /** ask(before): a page. text: what is looked for; empty for mentions. after: where the page before ended. */
  async #find(ask, text, labelOf, choose, after) {
    const turn = ++this.#turn;
    this.#again = () => this.#find(ask, text, labelOf, choose);
    let page = { before: after };
    // A page may be empty and not the last, above all while the server builds its index.
    for (let asked = 0; asked < EMPTY_PAGES_MAX; asked++) {
      page = await ask(page.before);
      if (turn !== this.#turn) return;
      if (page.found.length > 0 || !page.before) break;
    }
    const { found, before, partial } = page;
    const { list, facts } = this.#parts;
    this.#show(true, text === '');
    if (!after) list.replaceChildren();
    list.append(...found.map(({ room, item }) => entryOf(labelOf(room), item, text, () => choose(room, item))));
    this.#listed = [...(after ? this.#listed : []), ...found];
    this.#stop();
    const count = list.childElementCount;
    this.#next = () => this.#find(ask, text, labelOf, choose, before);
    $('more-found').hidden = !before || count >= LISTED_MAX;
    facts.textContent = count === 0 ? t('Nothing was found.') : t('{count} message|{count} messages', { count });
    if (partial || (count === 0 && before)) facts.append(` ${t('(Older messages were not searched.)')}`);
  }

  /** Searches again if these items of a room change a listed message. Without items, any of its messages may have changed. */
  revise(key, items = null) {
    const changes = message => items?.some(({ kind, of }) => kind === 'erased' || (of === message.seq && ['edited', 'deleted'].includes(kind))) ?? true;
    if (this.#listed.some(({ room, item }) => room === key && changes(item))) this.#reviseSoon();
  }

  /** There may be new mentions. */
  reviseMentions() { if ($('mentions').ariaPressed === 'true') this.#reviseSoon(); }

  /** After a reconnect. Results may be from rooms without a stream, such as hidden conversations. */
  reviseAll() { if (!this.#parts.list.hidden) this.#reviseSoon(); }

  #reviseSoon() {
    this.#revision ||= setTimeout(() => {
      this.#revision = 0;
      if (!this.#parts.list.hidden) this.#again().catch(error => notice(explain(error)));
    }, REVISE_AFTER_MS);
  }

  /** The rooms are shown again. */
  end() {
    this.#listed = [];
    this.#turn++;
    this.#parts.input.value = '';
    this.#show(false);
  }

  #show(isFound, isMentions = false) {
    [this.#parts.list.hidden, this.#parts.rooms.hidden] = [!isFound, isFound];
    this.#parts.facts.textContent = '';
    $('filters').hidden = !isFound || isMentions;
    $('mentions').ariaPressed = String(isMentions);
    $('mentions').hidden = isFound && !isMentions;
    $('more-found').hidden = true;
    if (!isFound) this.#parts.form.reset();
  }
}

function entryOf(label, item, words, choose) {
  const [entry, choice, where] = [element('li'), button('', choose), element('span', '', 'note')];
  const when = timeOf(item.at);
  when.textContent = new Date(item.at).toLocaleDateString(locale);
  where.append(apart(label), ' · ', named(item.user), ' · ', when);
  choice.append(where);
  if (item.text) choice.append(partOf(words ? item.text : unformatted(item.text, true), words));
  // The names of files are searched too.
  if (item.files.length > 0) choice.append(partOf(item.files.map(file => `📎 ${file.name.normalize()}`).join(' '), words));
  entry.append(choice);
  return entry;
}

/** What stands near the words. */
function partOf(text, words) {
  const word = [words, ...words.split(/\s+/)].find(one => text.toLowerCase().includes(one.toLowerCase())) ?? '';
  const at = text.toLowerCase().indexOf(word.toLowerCase());
  const [from, to] = [Math.max(0, at - BEFORE), at + word.length];
  const made = apart('', 'text');
  made.append(`${from > 0 ? '…' : ''}${text.slice(from, at).toWellFormed()}`, element('mark', text.slice(at, to)), `${text.slice(to, from + SHOWN).toWellFormed()}${text.length > from + SHOWN ? '…' : ''}`);
  return made;
}
