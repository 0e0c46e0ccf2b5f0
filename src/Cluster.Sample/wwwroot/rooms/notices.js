// Says what has failed in rooms that are not shown. One reconnect can bring failures in many, so each room has a line of its own.

import { t } from '../language.js';
import { button, element } from '../room/dom.js';
import { mayHaveArrived } from '../room/outbox.js';

const QUOTED_MAX = 1000;

export class RoomNotices {
  #list;
  #closed;
  /** By the room's key. @type {Map<string, HTMLElement>} */
  #lines = new Map();

  /**
   * @param {HTMLElement} list
   * @param {(key: string) => unknown} closed The user has closed a room's line.
   */
  constructor(list, closed) {
    this.#list = list;
    this.#closed = closed;
  }

  /**
   * @param {{key: string, label: string}} room
   * @param {string} reason
   * @param {import('../room/outbox.js').Outgoing[]} outgoing The rejected ones are quoted.
   */
  show({ key, label }, reason, outgoing) {
    const text = `${label}: ${reason} ${quoted(outgoing.filter(entry => entry.rejection))}`;
    const line = element('p', {}, element('span', {}, text), button(t('Close'), () => {
      this.remove(key);
      this.#closed(key);
    }));
    this.remove(key);
    this.#lines.set(key, line);
    this.#list.append(line);
  }

  /** @param {string} key */
  remove(key) {
    this.#lines.get(key)?.remove();
    this.#lines.delete(key);
  }
}

/** @param {import('../room/outbox.js').Outgoing[]} rejected */
function quoted(rejected) {
  if (rejected.length === 0) return '';
  const all = rejected.map(({ draft, fileNames }) => `“${draft.text || fileNames[0]}”`).join(', ');
  const texts = all.length > QUOTED_MAX ? `${all.slice(0, QUOTED_MAX)}…` : all;
  return rejected.some(mayHaveArrived) ? t('Possibly not sent: {texts}', { texts }) : t('Not sent: {texts}', { texts });
}
