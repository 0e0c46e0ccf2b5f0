// The public face of a store.

import { privateRoom } from '../../actor-cluster-client.js';
import { newKey } from '../../outbox/shelf.js';
import { preferredLanguage, textsSignal, wordsFor } from '../../text/words.js';
import { borrowClient } from '../borrowed-client.js';
import { fileBytesMaxOf } from '../client-keys.js';
import { keyOf } from '../settings.js';
import { PublicRoom } from './room.js';
import { entryRow, failureRow, profileRow, queueRows } from './rows.js';
import { sourceOf, withActions } from './source.js';

/** @import { ClusterClient } from '../../actor-cluster-client.js' */
/** @import { ChatStore, ConnectionSnapshot } from '../../actor-cluster-store.js' */
/** @import { Store } from '../store.js' */

const STATUSES = /** @type {const} */ ({ connecting: 'connecting', connected: 'connected', reconnecting: 'offline', ended: 'ended' });

/** @type {WeakMap<Store, {face: ChatStore, setLanguage: (language: string) => void}>} */
const faces = new WeakMap();
/** @type {WeakMap<ChatStore, Store>} */
const behind = new WeakMap();

/** @param {ChatStore} face */
export const storeBehind = face => behind.get(face);

/**
 * @param {Store} store
 * @param {string} [language]
 */
export function faceOf(store, language) {
  const known = faces.get(store) ?? createFace(store);
  faces.set(store, known);
  behind.set(known.face, store);
  if (language) known.setLanguage(language);
  return known.face;
}

/** @param {Store} store */
function createFace(store) {
  let language = preferredLanguage();
  const context = { store, get words() { return wordsFor(language); } };
  const signals = [store.signal, textsSignal];
  const handleFor = weakCache();
  /** @type {ClusterClient | null} */
  let client = null;

  /** @type {(address: import('../../actor-cluster-store.js').RoomAddress) => any} */
  function room(address) {
    const key = keyOf(address);
    if (key === null) throw new TypeError('Name a room: { room }, { private } or { direct }, or the id of an entry of the list.');
    return handleFor(`room ${key}`, () => {
      const made = new PublicRoom(context, key, signals);
      return made.handle(root => handleFor(`thread ${root} ${key}`, () => made.threadHandle(root)));
    });
  }

  const sources = {
    get client() { return client = client && (!client.hasEnded || store.connection.ending) ? client : borrowClient(store); },
    connection: Object.freeze(sourceOf(() => connectionOf(context), () => ({ signals }))),
    queue: Object.freeze(sourceOf(() => queueRows(context), () => ({ signals: [...signals, store.listSignal] }))),
    rooms: Object.freeze(sourceOf(() => {
      const { list } = store.connection;
      const rooms = list.entries.map(entry => entryRow(entry, context));
      return { isLoaded: list.isLoaded, failure: failureRow(list.failure, context), rooms };
    }, () => {
      store.showList(true);
      return { signals: [...signals, store.listSignal] };
    })),
  };
  /** @type {Omit<ChatStore, keyof typeof sources>} */
  const actions = {
    room,
    profile: user => Object.freeze(sourceOf(() => profileRow(user, context), () => ({ signals }))),
    presence: user => Object.freeze(sourceOf(() => store.connection.presence.people.get(user) ?? null, () => {
      const part = {};
      store.watch(part, [user]);
      return { signals: [store.presenceSignal], stop: () => store.watch(part, []) };
    })),
    createRoom: fields => createRoom(store, fields),
    setStatus: (show, text = '') => store.actsIn('').status(text === null ? { show, text: '', keepText: true } : { show, text }),
    cancel(id) {
      const entry = store.queue.find(id);
      if (entry) store.queue.cancel(entry);
    },
    retry(id) {
      const entry = store.queue.find(id);
      if (entry) store.actsIn(entry.room).retry(entry);
    },
    reconnect: () => store.reconnect(),
    close: () => store.close(),
  };
  // These are called while a framework renders, when no subscriber may run.
  const { room: getRoom, profile, presence, ...changing } = actions;
  const face = withActions(Object.assign(sources, { room: getRoom, profile, presence }), changing);
  const setLanguage = (/** @type {string} */ tag) => {
    if (tag !== language) store.signal.raise();
    language = tag;
  };
  return { face, setLanguage };
}

/**
 * @param {import('./rows.js').Context} context
 * @returns {ConnectionSnapshot}
 */
function connectionOf(context) {
  const { store, words: { t } } = context;
  const { state, ending, tokenUrlFault, waits, client } = store.connection;
  const tokenFailure = tokenUrlFault
    && { code: 'TokenUrl', message: tokenUrlFault, reason: t('Signing in to the chat failed: {reason}', { reason: tokenUrlFault }) };
  return {
    status: ending?.code === 'Unreachable' ? 'offline' : STATUSES[state],
    me: store.user ? profileRow(store.user, context) : null,
    failure: failureRow(ending, context) ?? (tokenFailure || null),
    isSlow: state === 'connected' && waits.isSlow,
    fileBytesMax: fileBytesMaxOf(client),
  };
}

/**
 * A double click makes one room.
 * @param {Store} store
 * @param {{title: string, topic?: string, sharedHistory?: boolean, prefix?: string}} fields
 */
export function createRoom(store, { title, topic, sharedHistory, prefix = '' }) {
  if (prefix.length > 41) throw new RangeError('A prefix has at most 41 characters.');
  const waiting = store.queue.waiting.find(({ command }) => command?.kind === 'create' && command.fields.title === title);
  if (waiting) return waiting.room;
  const random = globalThis.crypto?.getRandomValues(new Uint32Array(4));
  const id = random ? Array.from(random, part => part.toString(16).padStart(8, '0')).join('') : newKey();
  const key = privateRoom((prefix + id).slice(0, 64));
  store.actsIn(key).create({ title, topic, sharedHistory });
  return key;
}

/** Gives the same object for a key as long as somebody has it. */
function weakCache() {
  /** @type {Map<string, WeakRef<object>>} */
  const known = new Map();
  const registry = new FinalizationRegistry((/** @type {string} */ key) => known.get(key)?.deref() ?? known.delete(key));
  /**
   * @template {{subscribe: unknown}} Handle
   * @param {string} key
   * @param {() => Handle} create
   */
  return (key, create) => {
    const found = /** @type {Handle | undefined} */ (known.get(key)?.deref());
    if (found) return found;
    const made = create();
    known.set(key, new WeakRef(made));
    registry.register(made, key);
    return made;
  };
}
