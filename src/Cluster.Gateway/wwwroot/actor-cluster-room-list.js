// <actor-cluster-room-list for="chat">: the user's rooms with their last messages (docs/inbox.md). Importing this module defines it.

import { addressOf } from './actor-cluster-client.js';
import { ClientElement, LINK, RESTART } from './room/element.js';
import { InboxPanel } from './room/inbox/panel.js';
import { RoomsFeed } from './room/inbox/rooms-feed.js';
import { COMMON_ATTRIBUTES, ROOM_ATTRIBUTES, roomOf } from './room/settings.js';
import { languageOf, wordsFor } from './room/words.js';

export class ActorClusterRoomList extends ClientElement {
  static observedAttributes = [...COMMON_ATTRIBUTES, 'for'];

  #root = this.attachShadow({ mode: 'open' });
  /** @type {RoomsFeed | null} */
  #feed = null;
  /** @type {InboxPanel | null} */
  #panel = null;
  /** @type {string | null} */
  #selected = null;
  #label = '';
  /** The join with which each membership of the last list began. @type {Map<string, number>} */
  #joins = new Map();
  #observer = new MutationObserver(() => this.#draw());

  constructor() {
    super();
    this[LINK].upgrade('selected');
  }

  get selected() { return this.#target ? roomOf(this.#target) : this.#selected; }

  set selected(room) {
    const address = room ? addressOf(room) : null;
    this.#selected = room;
    for (const name of ROOM_ATTRIBUTES) {
      if (name === address?.kind) this.#target?.setAttribute(name, address.name);
      else this.#target?.removeAttribute(name);
    }
    this.#draw();
  }

  get selectedLabel() { return this.#label; }

  get rooms() { return structuredClone(this.#feed?.rooms ?? []); }

  get client() {
    this[LINK].apply();
    return this.#feed?.client ?? null;
  }

  refresh() { this.#feed?.refresh(); }

  get #target() {
    const root = /** @type {Document | ShadowRoot} */ (this.getRootNode());
    return this.isConnected ? root.getElementById(this.getAttribute('for') ?? '') : null;
  }

  [RESTART]() {
    const link = this[LINK];
    this.#feed?.close();
    this.#feed = null;
    this.#observer.disconnect();
    if (!this.isConnected) return;
    const words = wordsFor(languageOf(this));
    const panel = this.#panel = new InboxPanel(this.#root, words, {
      hasMarkdown: this.hasAttribute('markdown'),
      reconnect: () => link.restart(),
      choose: room => {
        if (!link.dispatch('select', { room, ...addressOf(room) }, true)) return;
        this.selected = room;
        Object(this.#target).reopen?.();
        this.#target?.scrollIntoView({ block: 'nearest' });
      },
    });
    const failed = (/** @type {import('./room/conversation.js').Failure} */ failure) => link.dispatch('error', failure);
    try {
      this.#feed = new RoomsFeed(link.open(), words, {
        failed,
        changed: () => queueMicrotask(() => this.#draw()),
        listed: () => {
          this.#reopenIfReturned();
          link.dispatch('rooms', { rooms: this.rooms });
        },
        connection: change => link.report(change),
      });
      this.#draw();
    } catch (error) {
      panel.notify(Object(error).message);
      failed({ code: 'BadAttribute', message: Object(error).message });
    }
  }

  #reopenIfReturned() {
    const { selected } = this;
    const joins = new Map(this.#feed?.rooms?.filter(entry => !entry.invited).map(({ room, since }) => [room, since]));
    if (selected && joins.has(selected) && joins.get(selected) !== this.#joins.get(selected)) Object(this.#target).reopen?.();
    this.#joins = joins;
  }

  #draw() {
    if (!this.#feed) return;
    if (this.#target) this.#observer.observe(this.#target, { attributeFilter: ROOM_ATTRIBUTES });
    this.#panel?.draw(this.#feed, this.selected);
    const label = this.#panel?.labelOf(this.#feed, this.selected) ?? '';
    if (label !== this.#label) this[LINK].dispatch('label', { label: this.#label = label });
  }
}

if (globalThis.customElements && !customElements.get('actor-cluster-room-list')) {
  customElements.define('actor-cluster-room-list', ActorClusterRoomList);
}
