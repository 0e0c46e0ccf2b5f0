// <actor-cluster-room-list for="chat">: the user's rooms with their last messages (docs/inbox.md). Importing this module defines it.

import { addressOf } from './actor-cluster-client.js';
import { ClientElement, LINK, START, STOP } from './room/element.js';
import { InboxPanel } from './room/inbox/panel.js';
import { paced } from './room/paced.js';
import { COMMON_ATTRIBUTES, ROOM_ATTRIBUTES, hasMarkdown, languageOf, roomOf } from './room/settings.js';
import { listenTo } from './store/signal.js';
import { wordsFor } from './text/words.js';

/** @import { OwnRoom } from './actor-cluster-client.js' */

export class ActorClusterRoomList extends ClientElement {
  static observedAttributes = [...COMMON_ATTRIBUTES, 'for'];

  #root = this.attachShadow({ mode: 'open' });
  /** @type {InboxPanel | null} */
  #panel = null;
  /** @type {string | null} */
  #selected = null;
  /** @type {import('./actor-cluster-room-list.js').RoomRenderer | null} */
  #renderRow = null;
  #label = '';
  /** The entries of the last event, as text. */
  #reported = 'null';
  #update = paced(() => this.#draw());
  #observer = new MutationObserver(() => this.#draw());
  #stopListening = () => {};

  constructor() {
    super();
    this[LINK].upgrade('selected', 'renderRow');
  }

  get selected() { return this.#target ? roomOf(this.#target) : this.#selected; }

  set selected(room) {
    const address = room ? addressOf(room) : null;
    this.#selected = room;
    for (const name of ROOM_ATTRIBUTES) {
      if (name === address?.kind) this.#target?.setAttribute(name, address.name);
      else this.#target?.removeAttribute(name);
    }
    this.#drawLabel();
    this.#update();
  }

  get selectedLabel() { return this.#label; }

  get rooms() { return structuredClone(this.#entries); }

  get renderRow() { return this.#renderRow; }

  set renderRow(render) {
    this.#renderRow = render ?? null;
    this.#update();
  }

  refresh() { this[LINK].store?.connection.list.refresh(); }

  get #target() {
    const root = /** @type {Document | ShadowRoot} */ (this.getRootNode());
    return this.isConnected ? root.getElementById(this.getAttribute('for') ?? '') : null;
  }

  /** @returns {OwnRoom[]} */
  get #entries() {
    const list = this[LINK].store?.connection.list;
    const isOwnField = (/** @type {[string, unknown]} */ [name, value]) =>
      !['isListed', 'topic', 'waiting'].includes(name) && value !== undefined;
    const entries = list?.isLoaded ? list.entries : [];
    return entries.map(entry => /** @type {any} */ (Object.fromEntries(Object.entries(entry).filter(isOwnField))));
  }

  [STOP]() {
    this.#stopListening();
    this.#observer.disconnect();
  }

  [START]() {
    const link = this[LINK];
    const panel = this.#panel = new InboxPanel(this.#root, wordsFor(languageOf(this)), {
      hasMarkdown: hasMarkdown(this),
      reconnect: () => link.restart(),
      choose: room => this.#choose(room),
    });
    try {
      const store = link.open({ onListFailed: failure => link.dispatch('error', failure) });
      store.showList(true);
      this.#stopListening = listenTo([store.signal, store.listSignal], this.#update);
      this.#draw();
    } catch (error) {
      panel.notify(Object(error).message);
      link.dispatch('error', { code: 'BadAttribute', message: Object(error).message });
    }
  }

  /** @param {string} room */
  #choose(room) {
    const link = this[LINK];
    if (!link.dispatch('select', { room, ...addressOf(room) }, true)) return;
    if (link.store?.connection.list.entryOf(room).invited) link.store.actsIn(room).join();
    this.selected = room;
    Object(this.#target).reopen?.();
    this.#target?.scrollIntoView({ block: 'nearest' });
  }

  #draw() {
    const { store } = this[LINK];
    if (!store) return;
    const entries = this.#entries;
    if (this.#target) this.#observer.observe(this.#target, { attributeFilter: ROOM_ATTRIBUTES });
    this.#panel?.draw(store, entries, this.selected, this.#renderRow);
    const text = JSON.stringify(store.connection.list.isLoaded ? entries : null);
    if (text !== this.#reported) {
      this.#reported = text;
      this[LINK].dispatch('rooms', { rooms: structuredClone(entries) });
    }
    this.#drawLabel();
  }

  #drawLabel() {
    const { store } = this[LINK];
    const label = (store && this.#panel?.labelOf(store, this.selected)) ?? this.#label;
    if (label !== this.#label) this[LINK].dispatch('label', { label: this.#label = label });
  }
}

if (globalThis.customElements && !customElements.get('actor-cluster-room-list')) {
  customElements.define('actor-cluster-room-list', ActorClusterRoomList);
}
