// An incoming call rings until it is answered on any device, the caller hangs up, or its time is over.

import { t, tNodes } from '../language.js';
import { $, button } from '../page.js';
import { element, isolated } from '../room/dom.js';
import { addressOfPage } from '../shell/header.js';
import { named } from '../shell/names.js';
import { ANSWERED, DECLINED_TYPE, HUNG_UP, RING_MS, conferenceOf } from './calls.js';

/** @import { ClusterClient, Item } from '../actor-cluster-client.js' */

const CALLS_MAX = 5;
const TONE_EVERY_MS = 3000;

export class Ringing {
  #client;
  /** By the room's key. @type {Map<string, {call: Item, line: HTMLElement}>} */
  #calls = new Map();
  #timer = 0;

  /** @param {ClusterClient} client */
  constructor(client) { this.#client = client; }

  /**
   * @param {{key: string, kind: string, label: string}} room
   * @param {Item} call Any message of which the user wants to be notified.
   */
  async offer({ key, kind, label }, call) {
    const name = conferenceOf(call);
    if (name === null || this.#calls.size >= CALLS_MAX) return;
    if (call.reactions?.[HUNG_UP]?.includes(call.user)) return;
    const caller = named(call.user, 'who');
    const text = kind === 'direct'
      ? tNodes('{name} is calling.', { name: caller })
      : tNodes('{name} is calling in {room}.', { name: caller, room: isolated(label) });
    const line = element('p', {}, element('span', {}, ...text),
      button(t('Answer'), () => {
        this.stop(key);
        open(addressOfPage('conference.html', { name }));
        return this.#client.react(key, call.seq, ANSWERED);
      }, 'primary'),
      button(t('Decline'), () => {
        this.stop(key);
        return this.#client.say(key, t('I cannot take the call.'), { reply: call.seq, answers: call.seq, type: DECLINED_TYPE });
      }));
    this.stop(key);
    this.#calls.set(key, { call, line });
    const remainingMs = Math.min(RING_MS, call.at + RING_MS - await serverTime());
    const isCurrent = () => this.#calls.get(key)?.call === call;
    setTimeout(() => isCurrent() && this.stop(key), Math.max(0, remainingMs));
    if (remainingMs <= 0 || !isCurrent()) return;
    $('ringing').append(line);
    if (!this.#timer) playTone();
    this.#timer ||= setInterval(playTone, TONE_EVERY_MS);
  }

  /**
   * @param {string} key
   * @param {Item[]} items
   */
  take(key, items) {
    const call = this.#calls.get(key)?.call;
    const ends = (/** @type {Item} */ { kind, user, text, of, reply }) => (of ?? reply) === call?.seq
      && (kind === 'deleted' || user === this.#client.user || (user === call?.user && text === HUNG_UP));
    if (call && items.some(ends)) this.stop(key);
  }

  /** @param {string} key */
  stop(key) {
    this.#calls.get(key)?.line.remove();
    this.#calls.delete(key);
    if (this.#calls.size > 0) return;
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
