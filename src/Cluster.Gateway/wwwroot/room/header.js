// The bar above a room: its name, its topic or the other user's availability, and the button for its details.

import { addressOf } from '../actor-cluster-client.js';
import { labelOf } from '../store/membership.js';
import { button, element, isolated, setText } from './dom.js';
import { Emblem, icon } from './icons.js';
import { presenceOf } from './presence.js';

export class RoomHeader {
  #words;
  #emblem = new Emblem();
  #title = isolated('');
  #topic = isolated('');
  #label = element('span');
  #more;
  #heading = element('h2', { id: 'title', part: 'title', tabindex: '-1' }, this.#title);
  /** @type {import('../store/store.js').Store | undefined} */
  #store;

  /**
   * @param {import('../text/words.js').Words} words
   * @param {() => void} toggleDetails
   */
  constructor(words, toggleDetails) {
    this.#words = words;
    this.#more = button(this.#label, toggleDetails, { id: 'more', part: 'button details-button', class: 'plain' });
    this.#more.prepend(icon('users'));
    this.node = element('div', { part: 'header', class: 'header' }, element('slot', { name: 'start' }), this.#emblem.node,
      element('div', { class: 'names' }, this.#heading, element('p', { id: 'topic', part: 'topic' }, this.#topic)),
      element('slot', { name: 'end' }), this.#more);
  }

  focus() { this.#heading.focus(); }

  /**
   * @param {import('../store/conversation.js').Conversation | null} conversation
   * @param {boolean} hasDetails Whether they are open.
   */
  draw(conversation, hasDetails) {
    const words = this.#words;
    const { t } = words;
    this.#emblem.node.hidden = !conversation;
    this.#more.hidden = !conversation || conversation.ending !== null;
    this.#more.ariaExpanded = `${hasDetails}`;
    const partner = conversation?.kind === 'direct' ? addressOf(conversation.room).name : null;
    if (this.#store !== conversation?.connection.store) this.#store?.watch(this, []);
    this.#store = conversation?.connection.store;
    this.#store?.watch(this, partner ? [partner] : []);
    if (!conversation) {
      setText(this.#title, t('Choose a conversation'));
      setText(this.#topic, '');
      return;
    }
    const { connection: { list, store }, profiles, room, membership: { members } } = conversation;
    const entry = list.entryOf(room);
    const presence = partner ? presenceOf(store, partner, words) : null;
    const label = labelOf(entry, profiles, words);
    setText(this.#title, label);
    setText(this.#topic, this.#topic.title = presence?.words ?? entry.topic);
    const counted = members === 1 ? t('Invite somebody') : t('{count} member|{count} members', { count: members ?? 0 });
    setText(this.#label, partner ? t('More') : members === null ? t('People') : counted);
    this.#emblem.draw(room, label, profiles, presence?.show);
  }
}
