// The content of the list element: its connection, the rooms with their last messages, and the notices of the selected room.

import { directRoom } from '../../actor-cluster-client.js';
import { isMessage } from '../../outbox/commands.js';
import { failureOf } from '../../store/failures.js';
import { labelOf } from '../../store/membership.js';
import { custom } from '../custom.js';
import { button, element, frameAttributesOf, setText } from '../dom.js';
import { UnsentBar } from '../outgoing.js';
import { StatusBanner } from '../status.js';
import { showUndoList } from '../undo-list.js';
import { listedOf } from './entries.js';
import { ListView } from './list-view.js';
import { NotifyChoice } from './notify-choice.js';

/** @import { OwnRoom } from '../../actor-cluster-client.js' */
/** @import { RoomRenderer } from '../../actor-cluster-room-list.js' */
/** @import { Store } from '../../store/store.js' */

export class InboxPanel {
  #words;
  #hasMarkdown;
  #banner;
  #choice;
  #empty;
  #blocks;
  #unsent = new UnsentBar();
  #notice = element('div', { part: 'error', class: 'error', role: 'alert' });
  #fault = '';
  /** @type {Store | undefined} */
  #store;
  /** What the application's renderer has made of each room, and from what. @type {Map<string, {inputs: unknown[], node: Node | null}>} */
  #rendered = new Map();

  /**
   * @param {ShadowRoot} root Its content is replaced.
   * @param {import('../../text/words.js').Words} words
   * @param {{hasMarkdown: boolean, reconnect: () => void, choose: (room: string) => void}} options
   */
  constructor(root, words, { hasMarkdown, reconnect, choose }) {
    const { t } = words;
    this.#words = words;
    this.#hasMarkdown = hasMarkdown;
    this.#banner = new StatusBanner(words, reconnect);
    this.list = new ListView(root, words, choose);
    this.#empty = element('p', { part: 'empty', class: 'empty', hidden: '' }, t('You have no conversations yet.'));
    this.#choice = new NotifyChoice(words, (room, change) => this.#act(store => store.actsIn(room).notify(change)));
    this.#blocks = button(t('Blocked people'), node => this.#showBlocks(node), { part: 'button blocks', class: 'way allow', hidden: '' });
    this.#choice.draw(undefined);
    this.node = element('nav', { ...frameAttributesOf(words), 'aria-label': t('Your rooms') },
      this.#banner.node, this.#unsent.node, this.#empty, this.list.node, this.#blocks, this.#choice.node, this.#notice);
    root.replaceChildren(this.node);
  }

  /** @param {string} message */
  notify(message) { setText(this.#notice, this.#fault = message); }

  /**
   * @param {Store} store
   * @param {OwnRoom[]} rooms
   * @param {string | null} selected
   * @param {RoomRenderer | null} renderRow
   */
  draw(store, rooms, selected, renderRow) {
    const words = this.#words;
    const { list, profiles, conversations } = (this.#store = store).connection;
    this.#banner.draw(store.connection);
    this.#blocks.hidden = list.blocked.length === 0;
    this.#empty.hidden = !list.isLoaded || rooms.length > 0;
    setText(this.#notice, list.failure ? words.explain(list.failure) : this.#fault);
    // A room element reports them while it shows a room.
    const isAlone = !selected || conversations.shown.length === 0;
    this.#unsent.draw(store, entry => isAlone && !(isMessage(entry) && rooms.some(({ room }) => room === entry.room)), words);
    this.#choice.draw(rooms.find(entry => entry.room === selected && !entry.invited));
    const former = this.#rendered;
    this.#rendered = new Map();
    const entries = new Map(rooms.map(entry => [entry.room, entry]));
    this.list.show(listedOf(rooms, selected, { store, words, hasMarkdown: this.#hasMarkdown }).map(listed => ({
      ...listed,
      content: renderRow && this.#render(renderRow, entries.get(listed.room) ?? listed, listed, former.get(listed.room)),
    })), selected, profiles);
  }

  /**
   * @param {Store} store
   * @param {string | null} room It need not be in the list yet.
   */
  labelOf({ connection: { list, profiles } }, room) { return room ? labelOf(list.entryOf(room), profiles, this.#words) : ''; }

  /** @param {(store: Store) => Promise<unknown>} act Returns null if it could not be queued. */
  #act(act) {
    this.notify('');
    try {
      return this.#store ? act(this.#store) : null;
    } catch (error) {
      this.notify(this.#words.explain(failureOf(error)));
      return null;
    }
  }

  /** @param {HTMLElement} opener */
  #showBlocks(opener) {
    const { t } = this.#words;
    const { list, profiles } = /** @type {Store} */ (this.#store).connection;
    const undo = (/** @type {string} */ user) => this.#act(store => store.actsIn(directRoom(user)).block(false));
    return showUndoList(opener, profiles, this.#words, { title: t('Blocked people'), label: t('Unblock'), users: list.blocked, undo });
  }

  /**
   * @param {RoomRenderer} renderRow
   * @param {OwnRoom} entry
   * @param {{label: string, author: string, preview: string}} looks
   * @param {{inputs: unknown[], node: Node | null}} [known]
   */
  #render(renderRow, entry, { label, author, preview: text }, known) {
    const preview = author ? `${author}: ${text}` : text;
    const inputs = [renderRow, JSON.stringify(entry), label, preview];
    const isCurrent = known && inputs.every((input, index) => input === known.inputs[index]);
    const content = isCurrent ? known.node : custom('renderRow', () => renderRow(structuredClone(entry), { label, preview }));
    const node = content instanceof DocumentFragment ? element('span', {}, content) : content; // A fragment is empty once it is placed.
    this.#rendered.set(entry.room, { inputs, node });
    return node;
  }
}
