// An incoming call rings until it is answered on any device, the caller hangs up, or its time is over.

import { addressOf } from '../actor-cluster-client.js';
import { isUndisturbed } from '../chat-notify.js';
import { t, tNodes } from '../language.js';
import { $, button } from '../page.js';
import { element, isolated } from '../room/dom.js';
import { addressOfPage } from '../shell/header.js';
import { named, words } from '../shell/names.js';
import { labelOf, levelOf } from '../store/membership.js';
import { JOINED_EVENT } from './calls.js';
import { ANSWERED, CALL_TYPE, DECLINED_TYPE, RING_MS, conferenceOf, ringingIn } from './news.js';

/** @import { Item, OwnRoom } from '../actor-cluster-client.js' */
/** @typedef {{room: string, call: Item, line: HTMLElement}} Call */

const CALLS_MAX = 5;
const MESSAGES_MAX = 50;
const TONE_EVERY_MS = 3000;

export class Ringing {
  #store;
  /** Those that the user has answered or declined here stay, without their line, until their time is over. @type {Set<Call>} */
  #calls = new Set();
  /** Each room's newest item that has been considered. @type {Map<string, number>} */
  #heads = new Map();
  /** The rooms that are being checked, and whether to check them once more. @type {Map<string, boolean>} */
  #checking = new Map();
  #clockOffset = serverTime().then(now => now - Date.now());
  #timer = 0;

  /** @param {import('../store/store.js').Store} store */
  constructor(store) {
    this.#store = store;
    addEventListener(JOINED_EVENT, event => this.#answer(/** @type {CustomEvent} */ (event).detail));
  }

  /**
   * @param {string} room
   * @param {Item[]} items The next of its stream.
   */
  take(room, items) {
    if (this.#heads.get(room) === items[0].from - 1) this.#heads.set(room, items[items.length - 1].seq);
    const isRinging = this.#checking.has(room) || [...this.#calls].some(ringing => ringing.room === room);
    if (isRinging || items.some(({ type }) => type === CALL_TYPE)) this.#check(room);
  }

  /** @param {OwnRoom[]} entries The list as it is now. A call may be among the items that no stream has brought. */
  async update(entries) {
    const former = this.#heads;
    this.#heads = new Map(entries.map(({ room, head }) => [room, head]));
    this.#end(({ room }) => !this.#heads.has(room));
    const missed = entries.filter(({ room, head, unread }) => unread > 0 && head !== former.get(room));
    const now = Date.now() + await this.#clockOffset;
    for (const { room, at } of missed) if (now < at + RING_MS) this.#check(room);
  }

  /** @param {string} room */
  async #check(room) {
    const { connection, user } = this.#store;
    const isRunning = this.#checking.has(room);
    this.#checking.set(room, true);
    if (isRunning) return;
    try {
      while (this.#checking.get(room)) {
        this.#checking.set(room, false);
        await connection.catchUp();
        const entry = connection.list.entryOf(room);
        const isWanted = entry.isListed && !isUndisturbed() && levelOf(entry, Date.now()) === 'all';
        const { items } = isWanted ? await connection.client.messagesBefore(room, entry.head + 1, MESSAGES_MAX) : { items: [] };
        const now = Date.now() + await this.#clockOffset;
        const calls = ringingIn(items, user, now).filter(call => !connection.list.isBlocked(call.user));
        this.#end(ringing => ringing.room === room && !calls.some(({ seq }) => seq === ringing.call.seq));
        for (const call of calls) this.#offer(entry, call, Math.min(RING_MS, call.at + RING_MS - now));
      }
    } catch (error) {
      connection.warn('The messages of a call could not be read.', error);
    }
    this.#checking.delete(room);
  }

  /**
   * @param {OwnRoom} entry
   * @param {Item} call
   * @param {number} remainingMs
   */
  #offer(entry, call, remainingMs) {
    const { room } = entry;
    const name = conferenceOf(call) ?? '';
    if (this.#calls.size >= CALLS_MAX || [...this.#calls].some(other => other.room === room && other.call.seq === call.seq)) return;
    const caller = named(call.user, 'who');
    const text = addressOf(room).kind === 'direct'
      ? tNodes('{name} is calling.', { name: caller })
      : tNodes('{name} is calling in {room}.', { name: caller, room: isolated(labelOf(entry, this.#store.connection.profiles, words)) });
    const line = element('p', {}, element('span', {}, ...text),
      button(t('Answer'), () => {
        open(addressOfPage('conference.html', { name }));
        this.#answer(name);
      }, 'primary'),
      button(t('Decline'), () => {
        this.#silence(line);
        const reply = { reply: call.seq, answers: call.seq, inRoom: true };
        this.#store.actsIn(room).send({ text: t('I cannot take the call.'), ...reply, type: DECLINED_TYPE });
      }));
    this.#calls.add({ room, call, line });
    setTimeout(() => this.#end(other => other.line === line), remainingMs);
    $('ringing').append(line);
    if (!this.#timer) playTone();
    this.#timer ||= setInterval(playTone, TONE_EVERY_MS);
  }

  /** @param {string} conference */
  #answer(conference) {
    const answered = [...this.#calls].find(({ call }) => conferenceOf(call) === conference);
    if (!answered) return;
    this.#silence(answered.line);
    this.#store.actsIn(answered.room).react(answered.call.seq, ANSWERED, true);
  }

  /** @param {(ringing: Call) => boolean} isOver */
  #end(isOver) {
    for (const ringing of [...this.#calls].filter(isOver)) {
      this.#calls.delete(ringing);
      this.#silence(ringing.line);
    }
  }

  /** @param {HTMLElement} line */
  #silence(line) {
    line.remove();
    if ($('ringing').childElementCount > 0) return;
    clearInterval(this.#timer);
    this.#timer = 0;
  }
}

/** A call may arrive late, after a reconnect, and this device's clock may be wrong. */
const serverTime = () => fetch('.', { method: 'HEAD', cache: 'no-store' })
  .then(({ headers }) => Date.parse(headers.get('Date') ?? '') || Date.now(), Date.now);

/** A browser plays it only if the user has used the page. */
function playTone() {
  const context = new AudioContext();
  const volume = new GainNode(context, { gain: 0.08 });
  volume.connect(context.destination);
  for (const [index, frequency] of [660, 880, 660, 880].entries()) {
    const note = new OscillatorNode(context, { frequency });
    note.connect(volume);
    note.start(index / 4);
    note.stop((index + 0.8) / 4);
  }
  setTimeout(() => context.close(), TONE_EVERY_MS / 2);
}
