// How the user of a list gets from room to room: by its toolbar, by a link, by an invitation and by a notification.

import { addressOf } from '../../actor-cluster-client.js';
import { createRoom } from '../../store/api/store.js';
import { offersOf } from '../../store/client-keys.js';
import { failureOf } from '../../store/failures.js';
import { placeOf, showAddress } from '../address.js';
import { ask, showDialog } from '../dialog.js';
import { element } from '../dom.js';
import { partnersIn } from './entries.js';
import { invitationTo } from './invitation.js';

/**
 * @typedef {object} NavigationOptions
 * @property {import('../../text/words.js').Words} words
 * @property {boolean} hasMarkdown
 * @property {boolean} hasToolbar
 * @property {boolean} hasLinks
 * @property {boolean} hasNotifications
 * @property {string} prefix Begins the names of new rooms.
 * @property {() => string | null} selected
 * @property {(room: string | null, seq?: number) => void} select Shows a room, which the user has agreed to be in.
 */

export class Navigation {
  #store;
  #panel;
  #options;
  /** @type {import('./toolbar.js').Toolbar | undefined} */
  #toolbar;
  /** @type {import('./notifications.js').Notifications | undefined} */
  #notifications;
  /** What was unread then is no news. @type {import('../../actor-cluster-client.js').OwnRoom[] | undefined} */
  #firstList;
  #hasReports = false;
  #closing = new AbortController();
  #choices = 0;
  /**
   * The room that the URL names; undefined until the first list, before which a link cannot be followed.
   * @type {string | null | undefined}
   */
  #addressed;
  #isFollowing = false;

  /**
   * @param {import('../../store/store.js').Store} store
   * @param {import('./panel.js').InboxPanel} panel
   * @param {NavigationOptions} options
   */
  constructor(store, panel, options) {
    const { hasToolbar, hasLinks, hasNotifications } = this.#options = options;
    this.#store = store;
    this.#panel = panel;
    if (hasToolbar) this.#addToolbar().catch(error => this.#report(error));
    if (hasNotifications) this.#addNotifications().catch(error => this.#report(error));
    if (hasLinks) addEventListener('hashchange', () => this.#addressed !== undefined && this.#follow(), this.#closing);
  }

  close() {
    this.#closing.abort();
    this.#toolbar?.close();
    this.#store.watch(this, []);
    this.#notifications?.update([]);
  }

  /** @param {import('../../actor-cluster-client.js').OwnRoom[]} entries The list as it is now. */
  update(entries) {
    const { hasToolbar, hasLinks, selected } = this.#options;
    if (!this.#store.connection.list.isLoaded) return;
    if (hasToolbar) this.#store.watch(this, partnersIn(entries));
    this.#firstList ??= entries;
    this.#notifications?.update(entries);
    if (!this.#hasReports && offersOf(this.#store.connection.client).takesReports) this.#addReports().catch(error => this.#report(error));
    if (!hasLinks || this.#isFollowing) return;
    if (this.#addressed === undefined && placeOf(location.hash, this.#store.user)) this.#follow();
    else if (this.#addressed !== selected()) {
      const replaces = this.#addressed === undefined;
      showAddress(this.#addressed = selected(), this.#store.user, replaces);
    }
  }

  /**
   * With a toolbar, the user may also decline an invitation.
   * @param {string} room
   * @param {number} seq
   */
  async open(room, seq = 0) {
    const { words, hasToolbar, select } = this.#options;
    const { t } = words;
    const { invited } = this.#store.connection.list.entryOf(room);
    const turn = ++this.#choices;
    this.#panel.notify('');
    if (invited && hasToolbar) {
      const question = await invitationTo(this.#store, room, words);
      if (turn !== this.#choices) return;
      const answer = await ask(this.#panel.node, words, question, t('Join'), t('Decline'));
      if (answer === 'no') this.#attempt(() => this.#store.actsIn(room).leave());
      if (answer !== 'yes') return;
    }
    this.#toolbar?.finder.clear();
    select(room, seq);
  }

  // Only a page that has one of the following parts loads its code.

  async #addNotifications() {
    const { Notifications, notificationsButton } = await import('./notifications.js');
    const { words, hasMarkdown } = this.#options;
    if (this.#closing.signal.aborted) return;
    this.#notifications = new Notifications(this.#store, { words, hasMarkdown, open: (room, seq) => this.open(room, seq) });
    this.#panel.list.node.after(notificationsButton(words));
    if (this.#firstList) for (const entries of [this.#firstList, this.#store.connection.list.entries]) this.#notifications.update(entries);
  }

  async #addReports() {
    this.#hasReports = true;
    const { addReportsBar } = await import('../reports/bar.js');
    addReportsBar(this.#panel.list.node, this.#store, this.#options.words, (room, seq) => this.open(room, seq), this.#closing.signal);
  }

  async #addToolbar() {
    const place = element('div', { class: 'toolbar' });
    this.#panel.node.prepend(place);
    const { Toolbar } = await import('./toolbar.js');
    const { words, selected, select, prefix } = this.#options;
    if (this.#closing.signal.aborted) return;
    this.#toolbar = new Toolbar(this.#store, words, this.#panel.list, {
      open: (room, seq) => this.open(room, seq),
      current: selected,
      prefix,
      create: title => this.#attempt(() => select(createRoom(this.#store, { title, prefix, sharedHistory: true }))),
      failed: error => this.#report(error),
      beginChoice: () => {
        const turn = ++this.#choices;
        return () => turn === this.#choices;
      },
    });
    place.replaceWith(this.#toolbar.node);
  }

  /** @param {unknown} error */
  #report(error) { this.#panel.notify(this.#options.words.explain(failureOf(error))); }

  /** @param {() => unknown} act */
  #attempt(act) {
    try {
      act();
    } catch (error) {
      this.#report(error);
    }
  }

  /** A link alone makes nobody a member, so the user is asked. */
  async #follow() {
    const { words, select, selected } = this.#options;
    const { user, connection: { list } } = this.#store;
    const place = placeOf(location.hash, user);
    const { kind, name } = addressOf(place?.key ?? '');
    const isOutside = place && !list.entryOf(place.key).isListed;
    const mustAsk = isOutside && kind === 'room';
    this.#isFollowing = true;
    if (!place) select(null);
    else if (isOutside && kind === 'private') showDialog(this.#panel.node, words.t('You need an invitation to this private room.'), words);
    else if (!mustAsk || await ask(this.#panel.node, words, words.t('Join the room {name}?', { name }), words.t('Join')) === 'yes') {
      await this.open(place.key, place.seq);
    }
    this.#isFollowing = false;
    showAddress(this.#addressed = selected(), user, true);
  }
}
