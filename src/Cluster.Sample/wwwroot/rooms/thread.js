// A message with its replies, beside the room.

import { t } from '../language.js';
import { $, attempt, timeOf } from '../page.js';
import { element } from '../room/dom.js';
import { byId, isComposing, onUse } from '../shell/controls.js';
import { named } from '../shell/names.js';
import { textOf } from './message-text.js';

/** @import { ClusterClient, Item } from '../actor-cluster-client.js' */

const PAGE = 50;
const REPLIES_MAX = 1000;

export class Thread {
  #client;
  #input = byId('thread-text', HTMLTextAreaElement);
  /** @type {{room: string, root: number, before: number, messages: Map<number, Item>} | null} */
  #shown = null;

  /** @param {ClusterClient} client */
  constructor(client) {
    this.#client = client;
    this.#input.addEventListener('input', () => sessionStorage.setItem(this.#draftKey, this.#input.value));
    onUse('thread-earlier', () => this.#read());
    onUse('thread-say', () => this.#send());
    onUse('thread-close', () => this.#leave());
    $('thread').addEventListener('keydown', event => {
      if (isComposing(event)) return;
      if (event.key === 'Escape') this.#leave();
      if (event.key !== 'Enter' || event.shiftKey || event.target !== this.#input) return;
      event.preventDefault();
      attempt(() => this.#send());
    });
  }

  /**
   * @param {string} room
   * @param {Item} root
   */
  async open(room, root) {
    this.#shown = { room, root: root.seq, before: 0, messages: new Map([[root.seq, root]]) };
    this.#input.value = sessionStorage.getItem(this.#draftKey) ?? '';
    $('thread').hidden = false;
    this.#draw();
    this.#input.focus();
    await this.#read();
    $('replies').scrollTop = $('replies').scrollHeight;
  }

  close() {
    this.#shown = null;
    $('thread').hidden = true;
  }

  /**
   * An item of the room's stream.
   * @param {string} room
   * @param {Item} item
   */
  take(room, item) {
    const shown = this.#shown;
    if (shown?.room !== room) return;
    const changed = shown.messages.get(item.of ?? 0);
    if (item.kind === 'message' && item.reply === shown.root) shown.messages.set(item.seq, item);
    else if (changed && item.kind === 'deleted') shown.messages.set(changed.seq, { ...changed, text: '', deleted: true });
    else if (changed && item.kind === 'edited' && item.text !== null) shown.messages.set(changed.seq, { ...changed, text: item.text });
    else return;
    const list = $('replies');
    const isAtEnd = list.scrollHeight - list.scrollTop - list.clientHeight < 60;
    this.#draw();
    if (isAtEnd) list.scrollTop = list.scrollHeight;
  }

  get #draftKey() { return `draft ${this.#client.user} ${this.#shown?.room} ${this.#shown?.root}`; }

  #leave() {
    this.close();
    $('text').focus();
  }

  async #read() {
    const shown = this.#shown;
    if (!shown) return;
    const { found, before } = await this.#client.thread(shown.room, shown.root, { before: shown.before || undefined, limit: PAGE });
    for (const { item } of found) if (!shown.messages.has(item.seq)) shown.messages.set(item.seq, item);
    shown.before = before;
    this.#draw();
  }

  async #send() {
    const [shown, text] = [this.#shown, this.#input.value];
    if (!shown || text.trim() === '') return;
    this.#input.value = '';
    sessionStorage.removeItem(this.#draftKey);
    try {
      await this.#client.say(shown.room, text, { reply: shown.root });
    } catch (error) {
      if (shown === this.#shown) this.#input.value = [text, this.#input.value].filter(Boolean).join('\n');
      throw error;
    }
  }

  #draw() {
    if (!this.#shown) return;
    const { messages, before } = this.#shown;
    const [root, ...replies] = [...messages.values()].sort((one, other) => one.seq - other.seq);
    for (const { seq } of replies.splice(0, replies.length - REPLIES_MAX)) messages.delete(seq);
    $('thread-earlier').hidden = before === 0 || replies.length >= REPLIES_MAX;
    $('replies').replaceChildren(...[root, ...replies].map(({ user, at, text, deleted, files = [] }) => element('li', {},
      element('div', {}, named(user, 'who'), ' ', timeOf(at)),
      deleted ? element('i', { class: 'note' }, t('deleted')) : textOf(text ?? '', this.#client.user ?? ''),
      !deleted && element('span', { class: 'note' }, files.map(({ name }) => ` 📎 ${name}`).join('')))));
  }
}
