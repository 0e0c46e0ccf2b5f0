// <actor-cluster-room-list for="chat">: the user's rooms with their last messages (docs/inbox.md). Importing this module defines it.

import { addressOf } from './actor-cluster-client.js';
import { ClientElement, LINK, START, STOP } from './room/element.js';
import { isTouchScreen } from './room/dom.js';
import { Navigation } from './room/inbox/navigation.js';
import { InboxPanel } from './room/inbox/panel.js';
import { paced } from './room/paced.js';
import { COMMON_ATTRIBUTES, ROOM_ATTRIBUTES, isOn, languageOf, roomOf, setRoomOf } from './room/settings.js';
import { attentionIn } from './store/membership.js';
import { listenTo } from './store/signal.js';
import { emojiSignal } from './text/emoji.js';
import { wordsFor } from './text/words.js';

/** @import { OwnRoom } from './actor-cluster-client.js' */

const FLAGS = ['toolbar', 'links', 'notifications'];

export class ActorClusterRoomList extends ClientElement {
  static observedAttributes = [...COMMON_ATTRIBUTES, 'for', 'room-prefix', ...FLAGS];

  #root = this.attachShadow({ mode: 'open' });
  /** @type {InboxPanel | null} */
  #panel = null;
  /** @type {Navigation | null} */
  #navigation = null;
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
  #onLeft = () => { this.selected = null; };

  constructor() {
    super();
    this[LINK].upgrade('selected', 'renderRow');
  }

  get selected() { return this.#target ? roomOf(this.#target) : this.#selected; }

  set selected(room) {
    this.#selected = room;
    if (this.#target) setRoomOf(this.#target, room);
    this.#drawLabel();
    this.#update();
  }

  get selectedLabel() { return this.#label; }

  get rooms() { return structuredClone(this.#entries); }

  get unreadRooms() { return attentionIn(this.#entries); }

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
    this.#navigation?.close();
    this.#navigation = null;
  }

  [START]() {
    const link = this[LINK];
    const words = wordsFor(languageOf(this));
    const [hasMarkdown, hasToolbar, hasLinks, hasNotifications] = ['markdown', ...FLAGS].map(name => isOn(this, name));
    const panel = this.#panel = new InboxPanel(this.#root, words, {
      hasMarkdown,
      reconnect: () => link.restart(),
      choose: room => this.#navigation?.open(room),
    });
    try {
      const store = link.open({ onListFailed: failure => link.dispatch('error', failure) });
      store.showList(true);
      this.#navigation = new Navigation(store, panel, {
        words, hasMarkdown, hasToolbar, hasLinks, hasNotifications, prefix: this.getAttribute('room-prefix') ?? '',
        selected: () => this.selected, select: (room, seq) => this.#choose(room, seq),
      });
      this.#stopListening = listenTo([store.signal, store.listSignal, store.presenceSignal, emojiSignal], this.#update);
      this.#draw();
    } catch (error) {
      panel.notify(Object(error).message);
      link.dispatch('error', { code: 'BadAttribute', message: Object(error).message });
    }
  }

  /**
   * @param {string | null} room
   * @param {number} [seq]
   */
  #choose(room, seq) {
    const link = this[LINK];
    const target = Object(this.#target);
    if (room && !link.dispatch('select', { room, ...addressOf(room) }, true)) return;
    if (room && link.store?.connection.list.entryOf(room).invited) link.store.actsIn(room).join();
    this.selected = room;
    if (!room) return;
    target.reopen?.();
    target.scrollIntoView?.({ block: 'nearest' });
    if (seq) target.showMessage?.(seq);
    else if (isOn(this, 'toolbar') && !isTouchScreen()) queueMicrotask(() => target.focus?.()); // By then the page may have shown it.
  }

  #draw() {
    const { store } = this[LINK];
    if (!store) return;
    const entries = this.#entries;
    if (this.#target) this.#observer.observe(this.#target, { attributeFilter: ROOM_ATTRIBUTES });
    this.#target?.addEventListener('actor-cluster-left', this.#onLeft);
    this.#panel?.draw(store, entries, this.selected, this.#renderRow);
    this.#navigation?.update(entries);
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
