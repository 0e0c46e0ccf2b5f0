// The desktop notifications of the chat page. A room has at most one, for as long as its message is unread.

import { addressOf } from './actor-cluster-client.js';
import { t } from './language.js';
import { $ } from './page.js';
import { isAttended } from './room/dom.js';
import { unformatted } from './room/text.js';
import { CALL_TYPE, noticesIn, wantedIn } from './rooms/news.js';
import { byId } from './shell/controls.js';
import { nameOf, words } from './shell/names.js';
import { labelOf, levelOf } from './store/membership.js';
import { lastSeqOf } from './store/read-position.js';

/** @import { Item, OwnRoom } from './actor-cluster-client.js' */
/**
 * @typedef {object} Told What a room had when it was last checked.
 * @property {number} head
 * @property {number} count
 * @property {{notification: Notification, seq: number}} [shown]
 * @property {number} [timer]
 */

/** By then another tab or device has reported what the user reads there. */
const DELAY_MS = 3000;
const MESSAGES_MAX = 20;

const permission = () => globalThis.Notification?.permission;

export const isUndisturbed = () => byId('status', HTMLSelectElement).value === 'doNotDisturb';

export function offerNotifications() {
  const buttons = [$('notify'), $('allow-notifications')];
  const draw = () => buttons.forEach(button => { button.hidden = permission() !== 'default'; });
  for (const button of buttons) button.addEventListener('click', () => Notification.requestPermission().then(draw));
  draw();
}

export class Notifications {
  #store;
  #open;
  /** Null until the first list, whose unread messages are no news. @type {Map<string, Told> | null} */
  #told = null;

  /**
   * @param {import('./store/store.js').Store} store
   * @param {(room: string, seq: number) => unknown} open
   */
  constructor(store, open) {
    this.#store = store;
    this.#open = open;
  }

  /** @param {OwnRoom[]} entries The list as it is now. */
  update(entries) {
    const former = this.#told;
    this.#told = new Map(entries.map(entry => {
      const { room, head } = entry;
      const count = wantedIn(entry, Date.now());
      const told = former?.get(room) ?? { head: former ? 0 : head, count: former ? 0 : count };
      if (count === 0) hide(told);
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
      const count = entry.isListed && !isUndisturbed() ? wantedIn(entry, Date.now()) : 0;
      const messages = count > 0 && (told.shown || !isAttended()) ? await this.#messagesOf(entry) : [];
      // An edit can add a mention to an earlier message.
      const news = messages.findLast(message => lastSeqOf(message) > told.head || (message.edited && count > told.count));
      if (!messages.some(({ seq }) => seq === told.shown?.seq)) hide(told);
      if (news && !isAttended()) await this.#show(entry, news, told);
      Object.assign(told, { head: entry.head, count: wantedIn(entry, Date.now()), timer: 0 });
      this.update(connection.list.entries);
    } catch (error) {
      told.timer = 0;
      connection.warn('The messages for a notification could not be read.', error);
    }
  }

  /** @param {OwnRoom} entry */
  async #messagesOf(entry) {
    const { connection: { client, list }, user } = this.#store;
    const { room, head } = entry;
    const messages = levelOf(entry, Date.now()) === 'all'
      ? (await client.messagesBefore(room, head + 1, MESSAGES_MAX)).items
      : (await client.mentions({ limit: 100 })).found.filter(found => found.room === room).map(({ item }) => item).reverse();
    return noticesIn(messages, list.all.get(room)?.position ?? Infinity, user)
      .filter(message => lastSeqOf(message) <= head && !list.isBlocked(message.user));
  }

  /**
   * @param {OwnRoom} entry
   * @param {Item} message
   * @param {Told} told
   */
  async #show(entry, { user, text, type, files, seq }, told) {
    const { profiles } = this.#store.connection;
    const { room } = entry;
    profiles.want(user);
    await profiles.loaded();
    const name = nameOf(user);
    const title = addressOf(room).kind === 'direct' ? name : t('{name} in {room}', { name, room: labelOf(entry, profiles, words) });
    const body = type === CALL_TYPE ? t('A call has been started.') : unformatted(text ?? '', true) || files?.[0]?.name;
    const options = { body, tag: room, renotify: true };
    try {
      told.shown = { notification: new Notification(title, options), seq };
      told.shown.notification.onclick = () => {
        focus();
        hide(told);
        this.#open(room, seq);
      };
    } catch (error) {
      console.warn('This browser shows notifications only for installed pages.', error);
    }
  }
}

/** @param {Told} told */
function hide(told) {
  told.shown?.notification.close();
  told.shown = undefined;
}
