// An incoming call rings until it is answered on any device, the caller hangs up, or its time is over.

import { t, tNodes } from '../language.js';
import { $, attempt, button } from '../page.js';
import { element, isolated } from '../room/dom.js';
import { addressOfPage } from '../shell/header.js';
import { named } from '../shell/names.js';
import { ANSWERED, DECLINED_TYPE, HUNG_UP, JOINED_EVENT, RING_MS, conferenceOf } from './calls.js';

/** @import { ClusterClient, Item } from '../actor-cluster-client.js' */
/** @typedef {{key: string, call: Item, line: HTMLElement}} Call */

const CALLS_MAX = 5;
const TONE_EVERY_MS = 3000;

export class Ringing {
  #client;
  /** @type {Set<Call>} */
  #calls = new Set();
  #timer = 0;

  /** @param {ClusterClient} client */
  constructor(client) {
    this.#client = client;
    addEventListener(JOINED_EVENT, event => attempt(() => this.#answer(/** @type {CustomEvent} */ (event).detail)));
  }

  /**
   * @param {{key: string, kind: string, label: string}} room
   * @param {Item} call Any message of which the user wants to be notified.
   */
  async offer({ key, kind, label }, call) {
    const name = conferenceOf(call);
    if (name === null) return;
    if (call.reactions?.[HUNG_UP]?.includes(call.user)) return;
    const caller = named(call.user, 'who');
    const text = kind === 'direct'
      ? tNodes('{name} is calling.', { name: caller })
      : tNodes('{name} is calling in {room}.', { name: caller, room: isolated(label) });
    const end = () => this.#end(other => other.call === call);
    const line = element('p', {}, element('span', {}, ...text),
      button(t('Answer'), () => {
        open(addressOfPage('conference.html', { name }));
        return this.#answer(name);
      }, 'primary'),
      button(t('Decline'), () => {
        end();
        return this.#client.say(key, t('I cannot take the call.'), { reply: call.seq, answers: call.seq, type: DECLINED_TYPE });
      }));
    const ringing = { key, call, line };
    const [oldest] = this.#calls;
    this.#end(other => other.key === key && other.call.user === call.user);
    if (this.#calls.size >= CALLS_MAX) this.#end(other => other === oldest);
    this.#calls.add(ringing);
    const remainingMs = Math.min(RING_MS, call.at + RING_MS - await serverTime());
    setTimeout(end, Math.max(0, remainingMs));
    if (remainingMs <= 0 || !this.#calls.has(ringing)) return;
    $('ringing').append(line);
    if (!this.#timer) playTone();
    this.#timer ||= setInterval(playTone, TONE_EVERY_MS);
  }

  /**
   * @param {string} key
   * @param {Item[]} items
   */
  take(key, items) {
    this.#end(({ key: room, call }) => room === key && items.some(({ kind, user, text, of, reply }) => (of ?? reply) === call.seq
      && (kind === 'deleted' || user === this.#client.user || (user === call.user && text === HUNG_UP))));
  }

  /** @param {string} key */
  stop(key) { this.#end(ringing => ringing.key === key); }

  /** @param {string} conference */
  async #answer(conference) {
    const answered = [...this.#calls].find(({ call }) => conferenceOf(call) === conference);
    this.#end(ringing => ringing === answered);
    if (answered) await this.#client.react(answered.key, answered.call.seq, ANSWERED);
  }

  /** @param {(ringing: Call) => boolean} isOver */
  #end(isOver) {
    for (const ringing of [...this.#calls].filter(isOver)) {
      ringing.line.remove();
      this.#calls.delete(ringing);
    }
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
