// The banner that shows the state of the connection, and why a room has ended.

import { endingOf } from '../store/failures.js';
import { button, element, setText } from './dom.js';

/** @import { Connection } from '../store/connection.js' */
/** @import { Words } from '../text/words.js' */

/** Joining a deleted room would create it again, and the others would be rejected again. */
const FINAL = ['RoomDeleted', 'Banned', 'NotInvited', 'UnknownUser', 'BadRoomName'];

export class StatusBanner {
  #words;
  #text = element('span', { role: 'status' });
  #reopen;

  /**
   * @param {Words} words
   * @param {() => void} [reopen] Offered after an end.
   */
  constructor(words, reopen) {
    this.#words = words;
    this.#reopen = reopen && button('', reopen);
    this.node = element('div', { part: 'status', class: 'status' }, this.#text, this.#reopen);
  }

  /**
   * @param {Connection | null} connection Null if there is none, or the page shows it elsewhere.
   * @param {import('../store/membership.js').Membership} [room]
   */
  draw(connection, room) {
    const { t, explain } = this.#words;
    const ending = connection?.ending ?? (room && endingOf(room));
    setText(this.#text, ending ? explain(ending) : connection ? statusOf(connection, this.#words) : '');
    this.node.dataset.state = ending || !(connection || room) ? 'ended' : connection?.state ?? 'connected';
    this.node.classList.toggle('unseen', this.#text.textContent === '');
    if (!this.#reopen) return;
    const mayLift = ending?.code === 'Banned' && room?.isAdmin;
    this.#reopen.hidden = !ending || (FINAL.includes(ending.code) && !mayLift);
    setText(this.#reopen, mayLift ? t('Lift a ban') : ['NotInRoom', 'Removed'].includes(ending?.code ?? '') ? t('Join') : t('Reconnect'));
  }
}

/**
 * @param {Connection} connection
 * @param {Words} words
 */
function statusOf({ state, tokenUrlFault, waits }, { t }) {
  if (tokenUrlFault) return t('Signing in to the chat failed: {reason}', { reason: tokenUrlFault });
  if (state === 'connecting') return t('Connecting…');
  if (state === 'reconnecting') return t('Connection lost. Reconnecting…');
  return waits.isSlow ? t('Waiting for the server. What you see may be out of date.') : '';
}
