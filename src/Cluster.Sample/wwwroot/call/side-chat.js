// The chat beside a conference, in the SDK's room view.

import { conferenceKey } from '../actor-cluster-client.js';
import { $ } from '../page.js';
import { Conversation } from '../room/conversation.js';
import { Drafts } from '../room/drafts.js';
import { knownProfiles } from '../shell/names.js';
import { roomViewIn } from '../shell/room-view.js';

export class SideChat {
  #conference;
  #conversation;
  #since = 0;
  #view = roomViewIn($('messages'), { drafts: new Drafts() });

  /**
   * Create it before the user joins, so that it misses no message.
   * @param {import('../actor-cluster-client.js').ClusterClient} client
   * @param {import('../actor-cluster-conference.js').Conference} conference
   */
  constructor(client, conference) {
    const conversation = new Conversation(client, conferenceKey(conference.name), knownProfiles());
    this.#conference = conference;
    this.#conversation = conversation;
    conference.onMessage = item => {
      conversation.take([item]);
      $('show-chat').classList.toggle('unread', $('chat-panel').hidden === true);
    };
    conference.onDeleted = of => conversation.take([deletionOf(of, conversation.pager.head)]);
    conference.onRewound = after => conversation.restart(after);
  }

  start() {
    this.#conversation.state = 'connected'; // The page's header shows the connection.
    this.#since = this.#conference.since;
    this.#conversation.start(this.#since);
    this.#view.show(this.#conversation);
  }

  focus() { this.#view.focus(); }

  /** Hosts may delete any message. After a long disconnection the user has joined again, and the stream has a gap. */
  draw() {
    const conversation = this.#conversation;
    const { since } = this.#conference;
    if (since !== this.#since) conversation.restart(Math.max(since, conversation.pager.head));
    this.#since = since;
    const role = this.#conference.hosts.has(conversation.client.user ?? '') ? 'moderator' : 'member';
    if (role === conversation.role) return;
    conversation.role = role;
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
