// Shows the open room in the SDK's room view.

import { offerDrop } from './chat-files.js';
import { callOf } from './chat-lines.js';
import { $ } from './page.js';
import { roomViewIn } from './shell/room-view.js';
import { Lease } from './store/lease.js';

export class Messages {
  #store;
  #view;
  /** @type {Lease | null} */
  #lease = null;

  /**
   * @param {import('./store/store.js').Store} store
   * @param {Required<Pick<import('./room/view.js').ViewOptions, 'link' | 'header'>>} options
   */
  constructor(store, options) {
    this.#store = store;
    this.#view = roomViewIn($('log'), { ...options, keepsThreadsApart: true });
    this.#view.hooks = { ...this.#view.hooks, renderMessage: callOf };
    offerDrop($('log'), files => this.#view.addFiles(files));
    addEventListener('beforeunload', event => store.needsPage && event.preventDefault());
  }

  get hasPanel() { return this.#view.hasPanel; }

  /** @param {string} room On a narrow page, the list of rooms replaces the room. */
  isSeen(room) { return room === this.#lease?.conversation.room && $('log').offsetHeight > 0; }

  closePanel() { this.#view.closePanel(); }

  focus() { this.#view.focusGently(); }

  /**
   * @param {string | null} room
   * @param {number} seq The message to open it at; 0 for where the user was.
   */
  show(room, seq = 0) {
    this.#lease?.release();
    this.#lease = room ? new Lease(this.#store, room) : null;
    this.#view.show(this.#lease);
    if (seq) this.#lease?.conversation.openMessage(seq);
  }
}
