// Keeps the list element's rooms current. The rooms' streams only say when to read it again, so all counts are the server's.

import { addressOf } from '../../actor-cluster-client.js';
import { failureOf } from '../conversation.js';
import { Profiles } from '../profiles.js';
import { followConnection } from '../status.js';
import { Waits } from '../waits.js';
import { STREAMS_MAX, readOwnRooms } from './own-rooms.js';

/** @import { ClusterClient, ConnectionChange, OwnRoom } from '../../actor-cluster-client.js' */
/** @import { Failure } from '../conversation.js' */
/**
 * @typedef {object} FeedListener
 * @property {() => void} changed
 * @property {() => void} listed
 * @property {(change: ConnectionChange) => void} connection
 * @property {(failure: Failure) => void} failed
 */

const PAUSE_MS = 1000;
/** Twice what an entry costs of the user's budget for lists. */
const PAUSE_PER_ROOM_MS = 4;
/** Nothing reports that a message has expired, or has reached a room without a stream. */
const IDLE_MS = 60000;

export class RoomsFeed {
  /** Null until the first reply. @type {OwnRoom[] | null} */
  rooms = null;
  /** @type {import('../status.js').Status} */
  status = { state: 'connecting', ending: null, tokenUrlFault: '', waits: new Waits(() => this.#listener.changed()) };
  /** Why the last query failed. @type {Failure | null} */
  failure = null;
  #listener;
  /** @type {Set<string>} */
  #followed = new Set();
  #isStale = false;
  #isReading = false;
  #timer = 0;

  /**
   * @param {{client: ClusterClient, outbox: import('../../actor-cluster-outbox.js').Outbox}} link The feed owns both.
   * @param {import('../words.js').Words} words
   * @param {FeedListener} listener
   */
  constructor({ client, outbox }, words, listener) {
    this.client = client;
    this.outbox = outbox;
    this.profiles = new Profiles(client, listener.changed, words);
    this.#listener = listener;
    outbox.onChange = listener.changed;
    client.focus();
    client.onItems = client.onSkipped = client.onRewound = client.onRooms = client.onRead = () => this.refresh();
    client.onRoomEnded = room => {
      this.#followed.delete(room);
      this.refresh();
    };
    client.onConnection = change => this.#connectionChanged(change);
  }

  close() {
    clearTimeout(this.#timer);
    this.outbox.close();
    this.client.close();
  }

  async refresh() {
    this.#isStale = true;
    if (this.#isReading) return;
    this.#isReading = true;
    clearTimeout(this.#timer);
    while (this.#isStale && !this.client.hasEnded) {
      this.#isStale = false;
      await this.status.waits.watch(this.#read()).catch(error => this.#fail(error));
      await new Promise(resolve => setTimeout(resolve, PAUSE_MS + PAUSE_PER_ROOM_MS * (this.rooms?.length ?? 0)));
    }
    this.#isReading = false;
    if (!this.client.hasEnded) this.#timer = setTimeout(() => this.refresh(), IDLE_MS);
  }

  async #read() {
    const before = JSON.stringify(this.rooms);
    const rooms = (await readOwnRooms(this.client, this.rooms ?? [], true)).filter(({ room }) => addressOf(room).kind !== 'conference');
    const joined = rooms.filter(entry => !entry.invited);
    this.rooms = rooms;
    this.failure = null;
    for (const { room, head, at } of rooms) this.outbox.see(room, head, at);
    this.#followed = new Set(joined.map(({ room }) => room).filter(room => this.#followed.has(room)));
    for (const entry of joined) if (!this.#followed.has(entry.room) && this.#followed.size < STREAMS_MAX) this.#follow(entry);
    this.#listener.changed();
    if (JSON.stringify(rooms) !== before) this.#listener.listed();
  }

  /** @param {OwnRoom} entry */
  async #follow({ room, head }) {
    this.#followed.add(room);
    try {
      if ((await this.status.waits.watch(this.client.subscribe(room))).head > head) this.refresh();
    } catch (error) {
      if (failureOf(error).code === 'ClientReset') this.#followed.delete(room);
      else if (!this.client.hasEnded) console.warn(`The list updates ${addressOf(room).name} only once a minute.`, error);
      this.refresh();
    }
  }

  /** @param {ConnectionChange} change */
  #connectionChanged(change) {
    followConnection(this.status, change);
    if (change.state === 'connected') {
      queueMicrotask(() => this.refresh());
      if (this.client.failOvers > 0) this.client.defer(() => this.profiles.expire());
    } else if (change.state === 'ended') {
      this.status.state = 'ended';
      this.status.ending = { code: change.code, message: change.reason };
      this.rooms = null; // The user may have signed out.
      this.#listener.failed(this.status.ending);
      this.#listener.listed();
    }
    this.#listener.changed();
    this.#listener.connection(change);
  }

  /** @param {unknown} error */
  #fail(error) {
    if (this.client.hasEnded) return;
    this.failure = failureOf(error);
    this.#listener.changed();
    this.#listener.failed(this.failure);
  }
}
