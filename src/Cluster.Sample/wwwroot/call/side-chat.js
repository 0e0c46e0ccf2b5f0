// The chat beside a conference, in the SDK's room view.

import { conferenceKey } from '../actor-cluster-client.js';
import { $ } from '../page.js';
import { storeOfPage } from '../shell/names.js';
import { roomViewIn } from '../shell/room-view.js';
import { Lease } from '../store/lease.js';

export class SideChat {
  #conference;
  #lease;
  #since = 0;
  #view = roomViewIn($('messages'));

  /**
   * Create it before the user joins, so that it misses no message.
   * @param {import('../actor-cluster-conference.js').Conference} conference
   */
  constructor(conference) {
    this.#conference = conference;
    this.#lease = new Lease(storeOfPage(), conferenceKey(conference.name));
    conference.onMessage = item => {
      this.#conversation.feed(item);
      $('show-chat').classList.toggle('unread', $('chat-panel').hidden === true);
    };
    conference.onDeleted = of => this.#conversation.feed(deletionOf(of, this.#conversation.pager.head));
    conference.onRewound = after => this.#conversation.begin(after);
  }

  get #conversation() { return this.#lease.conversation; }

  start() {
    this.#since = this.#conference.since;
    this.#conversation.begin(Math.max(this.#since, this.#conversation.pager.head));
    this.#view.show(this.#lease);
  }

  focus() { this.#view.focus(); }

  /** Hosts may delete any message. After a long disconnection the user has joined again, and the stream has a gap. */
  draw() {
    const conversation = this.#conversation;
    const { since } = this.#conference;
    if (since !== this.#since) conversation.begin(Math.max(since, conversation.pager.head));
    this.#since = since;
    const role = this.#conference.hosts.has(conversation.me) ? 'moderator' : 'member';
    if (role === conversation.membership.role) return;
    conversation.membership.role = role;
    this.#view.update();
  }

  /** Moves the chat to the last page. The server keeps it readable until the next meeting begins. */
  showAfterEnd() {
    this.#conversation.isReadOnly = true;
    if (this.#conversation.pager.timeline?.items.length === 0 && !this.#conversation.pager.timeline.hasEarlier) return;
    $('last-chat').append($('messages'));
    $('last-chat').hidden = false;
    this.#view.moved();
  }
}

/**
 * A conference reports only which message was deleted.
 * @param {number} of
 * @param {number} seq
 * @returns {import('../actor-cluster-client.js').Item}
 */
const deletionOf = (of, seq) => ({ kind: 'deleted', of, from: seq, seq, user: '', text: '', at: 0, joined: 0, left: 0, members: 0 });
