// The content of the list element: its connection, the rooms with their last messages, and the notices of the selected room.

import { failureOf } from '../conversation.js';
import { element, setText } from '../dom.js';
import { UnsentBar } from '../outgoing.js';
import { StatusBanner } from '../status.js';
import { unformatted } from '../text.js';
import { trackChange } from '../waits.js';
import { ListView } from './list-view.js';
import { NotifyChoice } from './notify-choice.js';
import { labelOf } from './own-rooms.js';

/** @import { Message } from '../../actor-cluster-client.js' */
/** @import { RoomsFeed } from './rooms-feed.js' */

export class InboxPanel {
  #words;
  #hasMarkdown;
  #banner;
  #list;
  #choice;
  #empty;
  #unsent = new UnsentBar();
  #notice = element('div', { part: 'error', class: 'error', role: 'alert' });
  #fault = '';
  /** @type {RoomsFeed | undefined} */
  #feed;

  /**
   * @param {ShadowRoot} root Its content is replaced.
   * @param {import('../words.js').Words} words
   * @param {{hasMarkdown: boolean, reconnect: () => void, choose: (room: string) => void}} options
   */
  constructor(root, words, { hasMarkdown, reconnect, choose }) {
    const { t } = words;
    this.#words = words;
    this.#hasMarkdown = hasMarkdown;
    this.#banner = new StatusBanner(words, reconnect);
    this.#list = new ListView(root, words, choose);
    this.#empty = element('p', { part: 'empty', class: 'empty', hidden: '' }, t('You have no conversations yet.'));
    this.#choice = new NotifyChoice(words, async (room, change) => {
      this.notify('');
      if (!this.#feed) return;
      const { client, status } = this.#feed;
      await status.waits.watch(trackChange(client, client.notify(room, change)))
        .catch(error => this.notify(words.explain(failureOf(error))));
      this.#feed?.refresh();
    });
    this.#choice.draw(undefined);
    root.replaceChildren(element('nav', { part: 'frame', class: 'frame', lang: words.language, 'aria-label': t('Your rooms') },
      this.#banner.node, this.#unsent.node, this.#empty, this.#list.node, this.#choice.node, this.#notice));
  }

  /** @param {string} message */
  notify(message) { setText(this.#notice, this.#fault = message); }

  /**
   * @param {RoomsFeed} feed
   * @param {string | null} selected
   */
  draw(feed, selected) {
    const words = this.#words;
    const { rooms, outbox, profiles, failure } = this.#feed = feed;
    const rejected = new Map(outbox.entries.filter(entry => entry.rejection).map(entry => [entry.room, entry]));
    const waiting = new Set(outbox.entries.filter(entry => !entry.rejection && entry.room !== selected).map(entry => entry.room));
    const timeOf = (/** @type {NonNullable<typeof rooms>[0]} */ entry) => entry.last?.at ?? entry.at;
    const sorted = rooms?.toSorted((one, other) => +other.invited - +one.invited || timeOf(other) - timeOf(one)) ?? [];
    this.#banner.draw(feed.status);
    this.#empty.hidden = rooms?.length !== 0;
    setText(this.#notice, failure ? words.explain(failure) : this.#fault);
    // A room element reports them while it shows a room.
    this.#unsent.draw(outbox, room => !selected && rooms?.some(entry => entry.room === room) === false, words);
    this.#choice.draw(rooms?.find(entry => entry.room === selected && !entry.invited));
    this.#list.show(sorted.map(entry => ({
      ...entry,
      ...(entry.last && this.#previewOf(entry.last, feed)),
      ...(waiting.has(entry.room) && { preview: words.t('Sending…') }),
      ...(rejected.has(entry.room) && { preview: rejected.get(entry.room)?.draft.text }),
      label: labelOf(entry, user => profiles.nameOf(user), words),
      rejected: rejected.get(entry.room),
    })), selected);
  }

  /**
   * @param {RoomsFeed} feed
   * @param {string | null} room It need not be in the list yet.
   */
  labelOf({ rooms, profiles }, room) {
    if (!room) return '';
    return labelOf(rooms?.find(entry => entry.room === room) ?? { room, title: '' }, user => profiles.nameOf(user), this.#words);
  }

  /**
   * @param {Message} last
   * @param {RoomsFeed} feed
   */
  #previewOf({ user, text, files, deleted, stream, at }, { client, profiles }) {
    const { t, formats } = this.#words;
    const time = (new Date(at).toDateString() === new Date().toDateString() ? formats.time : formats.date).format(at);
    if (deleted) return { time, preview: t('This message was deleted.') };
    const content = unformatted(text, this.#hasMarkdown) || files[0]?.name || (stream === 'open' ? t('(writing…)') : t('Message'));
    return { time, preview: `${user === client.user ? t('You') : profiles.nameOf(user)}: ${content}` };
  }
}
