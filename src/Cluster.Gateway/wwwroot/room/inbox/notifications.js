// Desktop notifications. A room has at most one, for as long as its message is unread. They depend on what is unread now, and not on how
// the page has learned of it.

import { addressOf } from '../../actor-cluster-client.js';
import { labelOf, levelOf } from '../../store/membership.js';
import { isUnread, lastSeqOf } from '../../store/read-position.js';
import { fragmentOf } from '../address.js';
import { button, isAttended } from '../dom.js';
import { icon } from '../icons.js';
import { unformatted } from '../text.js';
import { showCard } from './cards.js';
import { invitationTo } from './invitation.js';

/** @import { Item, OwnRoom } from '../../actor-cluster-client.js' */
/**
 * @typedef {object} NotificationOptions
 * @property {import('../../text/words.js').Words} words
 * @property {boolean} hasMarkdown
 * @property {(room: string, seq: number) => unknown} open
 * @property {() => boolean} [isUndisturbed]
 * @property {(message: Item, others: Item[]) => string | false | undefined} [describe] Returns another text, or false for no notification.
 */
/**
 * @typedef {object} Told What a room had when it was last checked.
 * @property {number} head
 * @property {number} count
 * @property {{card: import('./cards.js').Card, seq: number}} [shown]
 * @property {number} [timer]
 */

/** By then another tab or device has reported what the user reads there. */
const DELAY_MS = 3000;
const MESSAGES_MAX = 20;

export const permission = () => globalThis.Notification?.permission;

/**
 * How many of a room's unread messages the user wants to be notified of.
 * @param {OwnRoom} entry
 * @param {number} now
 */
export const wantedIn = (entry, now) => ({ all: entry.unread, mentions: entry.mentions ?? 0, none: 0 })[levelOf(entry, now)];

export class Notifications {
  #store;
  #options;
  /** Null until the first list, whose unread messages are no news. @type {Map<string, Told> | null} */
  #told = null;

  /**
   * @param {import('../../store/store.js').Store} store
   * @param {NotificationOptions} options
   */
  constructor(store, options) {
    this.#store = store;
    this.#options = options;
  }

  /** @param {OwnRoom[]} entries The list as it is now. */
  update(entries) {
    const former = this.#told;
    this.#told = new Map(entries.map(entry => {
      const { room, head } = entry;
      const count = wantedIn(entry, Date.now());
      const told = former?.get(room) ?? { head: former ? 0 : head, count: former ? 0 : count };
      if (entry.invited && former && !former.has(room)) this.#tellOfInvitation(entry, told);
      if (count === 0 && !entry.invited) hide(told);
      if (count === 0 || permission() !== 'granted' || head < told.head) Object.assign(told, { head, count });
      else if (head !== told.head || count !== told.count) told.timer ||= setTimeout(() => this.#check(room, told), DELAY_MS);
      return [room, told];
    }));
    for (const [room, told] of former ?? []) if (!this.#told.has(room)) hide(told);
  }

  /**
   * @param {string} room
   * @param {Told} told
   */
  async #check(room, told) {
    const { connection } = this.#store;
    try {
      await connection.catchUp(); // The user may have read, muted or blocked on another device meanwhile.
      const entry = connection.list.entryOf(room);
      const count = entry.isListed && !this.#options.isUndisturbed?.() ? wantedIn(entry, Date.now()) : 0;
      const messages = count > 0 && (told.shown || !isAttended()) ? await this.#messagesOf(entry) : [];
      // An edit can add a mention to an earlier message, and the server counts a reply only after it has arrived.
      const isLate = (/** @type {Item} */ { edited, reply }) => (edited || reply) && count > told.count;
      const fresh = messages.filter(message => lastSeqOf(message) > told.head || isLate(message));
      const isNamed = (/** @type {Item} */ message) => lastSeqOf(message) > told.head && connection.mentions.has(room, message);
      const news = fresh.findLast(isNamed) ?? fresh.at(-1);
      if (!messages.some(({ seq }) => seq === told.shown?.seq)) hide(told);
      if (news && !isAttended()) await this.#show(entry, news, told);
      Object.assign(told, { head: entry.head, count: wantedIn(entry, Date.now()), timer: 0 });
      this.update(connection.list.entries);
    } catch (error) {
      told.timer = 0;
      connection.warn('The messages for a notification could not be read.', error);
    }
  }

  /**
   * @param {OwnRoom} entry
   * @param {Told} told
   */
  async #tellOfInvitation(entry, told) {
    const { words, isUndisturbed } = this.#options;
    if (permission() !== 'granted' || isAttended() || isUndisturbed?.()) return;
    const name = labelOf(entry, this.#store.connection.profiles, words);
    await this.#raise(entry.room, 0, told, name, await invitationTo(this.#store, entry.room, words));
  }

  /** @param {OwnRoom} entry */
  async #messagesOf(entry) {
    const { connection: { client, list }, user } = this.#store;
    const { room, head } = entry;
    const messages = levelOf(entry, Date.now()) === 'all'
      ? (await client.messagesBefore(room, head + 1, MESSAGES_MAX)).items
      : (await client.mentions({ limit: 100 })).found.filter(found => found.room === room).map(({ item }) => item).reverse();
    const position = list.all.get(room)?.position ?? Infinity;
    return messages.filter(message => isUnread(message, position, user) && message.stream !== 'open' && lastSeqOf(message) <= head
      && !list.isBlocked(message.user) && this.#options.describe?.(message, messages) !== false);
  }

  /**
   * @param {OwnRoom} entry
   * @param {Item} message
   * @param {Told} told
   */
  async #show(entry, message, told) {
    const { user, text, files, seq } = message;
    const { words, hasMarkdown, describe } = this.#options;
    const { t } = words;
    const { profiles } = this.#store.connection;
    const { room } = entry;
    profiles.want(user);
    await profiles.loaded();
    const name = profiles.nameOf(user, words);
    const title = addressOf(room).kind === 'direct' ? name : t('{name} in {room}', { name, room: labelOf(entry, profiles, words) });
    const body = describe?.(message, []) || unformatted(text ?? '', hasMarkdown) || files?.[0]?.name;
    await this.#raise(room, seq, told, title, body);
  }

  /**
   * @param {string} room
   * @param {number} seq
   * @param {Told} told
   * @param {string} title
   * @param {string} [body]
   */
  async #raise(room, seq, told, title, body) {
    try {
      const card = await showCard(title, { body, room, seq, fragment: fragmentOf(room, this.#store.user, seq) }, () => {
        focus();
        hide(told);
        this.#options.open(room, seq);
      });
      told.shown = { card, seq };
    } catch (error) {
      console.warn('This browser shows notifications only for installed pages.', error);
    }
  }
}

/** @param {Told} told */
function hide(told) {
  told.shown?.card.close();
  told.shown = undefined;
}

/**
 * Returns a button that is shown until the user has allowed or refused notifications.
 * @param {import('../../text/words.js').Words} words
 */
export function notificationsButton({ t }) {
  const draw = () => { node.hidden = permission() !== 'default'; };
  const node = button(icon('bell'), () => Notification.requestPermission().then(draw), { part: 'button allow', class: 'way allow' });
  node.append(t('Notify me of messages'));
  draw();
  return node;
}
