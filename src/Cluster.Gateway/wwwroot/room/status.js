// The banner that shows the state of an element's connection.

import { button, element, setText } from './dom.js';
import { tokenUrlFaultIn } from './settings.js';

/** @import { Words } from './words.js' */
/** @typedef {Pick<import('./conversation.js').Conversation, 'state' | 'ending' | 'tokenUrlFault' | 'waits'>} Status */

export class StatusBanner {
  #words;
  #text = element('span', { role: 'status' });
  #reconnect;

  /**
   * @param {Words} words
   * @param {() => void} [reconnect] Offered after an end.
   */
  constructor(words, reconnect) {
    this.#words = words;
    this.#reconnect = reconnect && button(words.t('Reconnect'), reconnect);
    this.node = element('div', { part: 'status', class: 'status' }, this.#text, this.#reconnect);
  }

  /** @param {Status | null} status */
  draw(status) {
    setText(this.#text, status ? statusOf(status, this.#words) : '');
    this.node.dataset.state = status?.state ?? 'ended';
    this.node.classList.toggle('unseen', this.#text.textContent === '');
    // Joining a deleted room would create it again.
    if (this.#reconnect) this.#reconnect.hidden = !status?.ending || status.ending.code === 'RoomDeleted';
  }
}

/**
 * @param {Status} status
 * @param {import('../actor-cluster-client.js').ConnectionChange} change
 */
export function followConnection(status, change) {
  if (change.state === 'connected') status.state = 'connected';
  else if (change.state === 'lost') status.state = 'reconnecting';
  status.tokenUrlFault = 'reason' in change ? tokenUrlFaultIn(change.reason) : '';
}

/**
 * @param {Status} status
 * @param {Words} words
 */
function statusOf({ state, ending, tokenUrlFault, waits }, { t, explain }) {
  if (tokenUrlFault) return t('Signing in to the chat failed: {reason}', { reason: tokenUrlFault });
  if (state === 'connecting') return t('Connecting…');
  if (state === 'reconnecting') return t('Connection lost. Reconnecting…');
  if (state === 'connected' && waits.isSlow) return t('Waiting for the server. What you see may be out of date.');
  switch (ending?.code) {
    case 'Expired': return t('Your sign-in has expired.');
    case 'Unreachable': return t('The chat server cannot be reached.');
    default: return ending ? explain(ending) : '';
  }
}
