// <actor-cluster-room room="lobby">: a complete chat room in one tag (docs/browser.md). Importing this module defines the element.

import { ClusterClientError, addressOf } from './actor-cluster-client.js';
import { fragmentOf } from './room/address.js';
import { ClientElement, LINK, START, STOP } from './room/element.js';
import { COMMON_ATTRIBUTES, ROOM_ATTRIBUTES, isOn, languageOf, roomOf, setRoomOf } from './room/settings.js';
import { View } from './room/view.js';
import { failureOf } from './store/failures.js';
import { Lease } from './store/lease.js';
import { wordsFor } from './text/words.js';

/** @import { MessageContent } from './actor-cluster-client.js' */
/** @import { Hooks } from './room/lines.js' */

const FLAGS = ['threads', 'header', 'links'];

export class ActorClusterRoom extends ClientElement {
  static observedAttributes = [...ROOM_ATTRIBUTES, ...COMMON_ATTRIBUTES, ...FLAGS];

  #root = this.attachShadow({ mode: 'open' });
  /** The texts and the formatting for which the view was created. @type {unknown[]} */
  #look = [];
  /** Null until the element has been in a document. @type {View | null} */
  #view = null;
  /** @type {Lease | null} */
  #lease = null;
  /** @type {Hooks} */
  #hooks = { renderMessage: null, renderRow: null, actions: null };

  constructor() {
    super();
    this[LINK].upgrade(...Object.keys(this.#hooks));
  }

  get renderMessage() { return this.#hooks.renderMessage; }

  set renderMessage(render) { this.#hook('renderMessage', render); }

  get renderRow() { return this.#hooks.renderRow; }

  set renderRow(render) { this.#hook('renderRow', render); }

  get actions() { return this.#hooks.actions; }

  set actions(actions) { this.#hook('actions', actions); }

  /**
   * @param {string} text
   * @param {MessageContent} [content]
   */
  async send(text, { type, data } = {}) {
    const conversation = this.#conversation();
    const { ending } = conversation.connection;
    if (ending) throw new ClusterClientError(ending.code, ending.message);
    conversation.openNewest();
    try {
      return await conversation.acts.send({ text, type, data });
    } catch (error) {
      if (failureOf(error).code !== 'Discarded') this[LINK].dispatch('error', failureOf(error));
      throw error;
    }
  }

  /** @param {number} seq */
  showMessage(seq) {
    if (!Number.isSafeInteger(seq) || seq < 1) throw new TypeError(`seq is ${seq}; give a message's sequence number, from 1.`);
    const conversation = this.#conversation();
    this.#view?.closePanel();
    conversation.openMessage(seq);
  }

  reopen() {
    const link = this[LINK];
    link.apply();
    if (!this.#lease) return;
    const { membership, ending, acts, me } = this.#lease.conversation;
    if (membership.isBanned && membership.isAdmin) acts.do('forgive', { whom: me });
    const isOutside = ending ? membership.ending !== null : !membership.isStreamed && !membership.isMember;
    if (ending) link.restart();
    if (isOutside) this.#lease?.conversation.acts.join(false, true);
  }

  focus() {
    this[LINK].apply();
    this.#view?.focus();
  }

  connectedCallback() {
    super.connectedCallback();
    this.#view?.moved();
  }

  [STOP]() {
    this.#view?.show(null);
    this.#lease?.release();
    this.#lease = null;
  }

  [START]() {
    const view = this.#viewForLook();
    try {
      const room = roomOf(this);
      if (room === null) this[LINK].release();
      else this.#lease = this.#open(room);
      view.show(this.#lease);
    } catch (error) {
      const { message } = /** @type {Error} */ (error);
      this[LINK].release();
      view.show(null);
      view.notify(message);
      this[LINK].dispatch('error', { code: 'BadAttribute', message });
    }
  }

  /**
   * @template {keyof Hooks} Name
   * @param {Name} name
   * @param {Hooks[Name]} hook
   */
  #hook(name, hook) {
    if (this.#hooks[name] === (hook ?? null)) return;
    this.#hooks = { ...this.#hooks, [name]: hook ?? null };
    if (!this.#view) return;
    this.#view.hooks = this.#hooks;
    this.#view.update();
  }

  #conversation() {
    this[LINK].apply();
    if (!this.#lease) throw new ClusterClientError('NotInRoom', 'The element is not in a document, or names no room.');
    return this.#lease.conversation;
  }

  #viewForLook() {
    const words = wordsFor(languageOf(this));
    const [hasMarkdown, keepsThreadsApart, hasHeader, hasLinks] = ['markdown', ...FLAGS].map(name => isOn(this, name));
    const look = [words, hasMarkdown, keepsThreadsApart, hasHeader, hasLinks];
    if (!this.#view || look.some((part, index) => part !== this.#look[index])) {
      this.#view = new View(this.#root, {
        words,
        hasMarkdown,
        keepsThreadsApart,
        header: hasHeader ? { talk: room => this.#talk(room), left: room => this[LINK].dispatch('left', { room }) } : undefined,
        link: hasLinks ? (room, seq) => new URL(fragmentOf(room, this.#lease?.store.user ?? '', seq), location.href).href : undefined,
        isAlone: true,
        reopen: () => this.reopen(),
        failed: failure => this[LINK].dispatch('error', failure),
      });
      this.#view.hooks = this.#hooks;
      this.#look = look;
    }
    return this.#view;
  }

  /** @param {string} room */
  #talk(room) {
    if (!this[LINK].dispatch('select', { room, ...addressOf(room) }, true)) return;
    setRoomOf(this, room);
    this.reopen();
    this.#view?.focusGently();
  }

  /** @param {string} room */
  #open(room) {
    const link = this[LINK];
    const isShown = (/** @type {string} */ key) => key === store.connection.streams.resolve(room);
    const store = link.open({
      onNews: (key, items) => isShown(key) && link.dispatch('items', { room, items: structuredClone(items) }),
      onEnded: (key, failure) => isShown(key) && this.#lease?.conversation.ending && link.dispatch('error', failure),
    });
    store.visit(room);
    return Object.assign(new Lease(store, room), { isVisit: true });
  }
}

if (globalThis.customElements && !customElements.get('actor-cluster-room')) customElements.define('actor-cluster-room', ActorClusterRoom);
