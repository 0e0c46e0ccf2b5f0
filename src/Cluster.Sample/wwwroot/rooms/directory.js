// The public rooms, which the chat page shows while no room is open.

import { explain, t } from '../language.js';
import { $, button, notice } from '../page.js';
import { element, isolated } from '../room/dom.js';
import { onUse } from '../shell/controls.js';

/** @import { ClusterClient, ListedRoom } from '../actor-cluster-client.js' */

const PAGE = 30;

export class Directory {
  #client;
  #open;
  #behind = '';
  #turn = 0;

  /**
   * @param {ClusterClient} client
   * @param {(key: string) => unknown} open
   */
  constructor(client, open) {
    this.#client = client;
    this.#open = open;
    onUse('more-rooms', () => this.#read(this.#behind));
  }

  /** It leaves the page's notice as it is, which may say why a room was not opened. */
  show() { this.#read('').catch(error => notice(explain(error))); }

  /** @param {string} after */
  async #read(after) {
    const turn = ++this.#turn;
    const { rooms, behind } = await this.#client.directory('', { behind: after, limit: PAGE });
    if (turn !== this.#turn) return;
    if (after === '') $('directory').replaceChildren();
    $('directory').append(...rooms.map(room => this.#entryOf(room)));
    this.#behind = behind;
    $('more-rooms').hidden = behind === '';
    $('no-rooms').hidden = $('directory').childElementCount > 0;
  }

  /** @param {ListedRoom} room */
  #entryOf({ room, title, topic, members }) {
    const choice = button('', () => this.#open(room));
    const count = element('span', { class: 'note' }, t('{count} member|{count} members', { count: members }));
    choice.append(isolated(title || room, { class: 'who' }), isolated(topic, { class: 'about' }), count);
    return element('li', {}, choice);
  }
}
