// The chat beside a conference.

import { t } from '../language.js';
import { $, append, attempt, button, sure, timeOf } from '../page.js';
import { element } from '../room/dom.js';
import { field, isComposing, onUse } from '../shell/controls.js';
import { formatted } from '../shell/markdown.js';
import { named } from '../shell/names.js';

/** @import { Item } from '../actor-cluster-client.js' */

const LINES_MAX = 500;
const EARLIER_ITEMS = 200;

export class SideChat {
  #conference;
  #me;
  #list = $('messages');

  /**
   * Make it before the user joins, so that it misses no message.
   * @param {import('../actor-cluster-conference.js').Conference} conference
   * @param {string} me
   */
  constructor(conference, me) {
    this.#conference = conference;
    this.#me = me;
    conference.onMessage = item => {
      append(this.#list, this.#lineOf(item));
      if (this.#list.childElementCount > LINES_MAX) this.#list.firstElementChild?.remove();
      $('show-chat').classList.toggle('unread', $('chat-panel').hidden === true);
    };
    conference.onDeleted = deleted => this.#remove(seq => seq === deleted);
    conference.onRewound = after => this.#remove(seq => seq > after);
  }

  async start() {
    const input = field('text');
    input.addEventListener('keydown', event => { if (event.key === 'Enter' && isComposing(event)) event.preventDefault(); });
    onUse('say', () => {
      const text = input.value;
      input.value = '';
      return text.trim() && attempt(() => this.#conference.say(text), () => { input.value ||= text; }); // A rejected text is not lost.
    });
    const { since } = this.#conference;
    const { items } = await this.#conference.history(Math.max(0, since - EARLIER_ITEMS), EARLIER_ITEMS);
    this.#list.prepend(...items.filter(({ kind, seq, deleted }) => kind === 'message' && seq <= since && !deleted).map(this.#lineOf, this));
  }

  /** @param {(seq: number) => boolean} isGone */
  #remove(isGone) {
    for (const line of [...this.#list.children]) if (isGone(Number(line.getAttribute('data-seq')))) line.remove();
  }

  /** @param {Item} item */
  #lineOf({ seq, user, at, text }) {
    const remove = async () => await sure(t('Delete this message for everybody?'), t('Delete')) && this.#conference.delete(seq);
    const mayDelete = user === this.#me || this.#conference.hosts.has(this.#me);
    const head = element('div', {}, named(user, 'who'), timeOf(at), mayDelete && button(t('Delete'), remove));
    return element('li', { 'data-seq': `${seq}` }, head, formatted(text ?? ''));
  }
}
