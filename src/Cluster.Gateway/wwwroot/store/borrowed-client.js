// A ClusterClient that uses a store's connection. Its handlers are its own, and closing it ends only its own calls.

import { ClusterClient, ClusterClientError } from '../actor-cluster-client.js';
import { RUN } from './client-keys.js';
import { EVENTS } from './connection.js';

/** @import { PersonStatus } from '../actor-cluster-client.js' */

/** These return at once, and send nothing. */
const SYNCHRONOUS = ['seenIn', 'textSoFar'];

/**
 * @param {import('./store.js').Store} store
 * @param {() => void} closed Called when the client is closed.
 * @returns {ClusterClient}
 */
export function borrowClient(store, closed = () => {}) {
  const { connection } = store;
  const { client: shared, streams } = connection;
  const closing = new AbortController();
  const error = new ClusterClientError('Disposed', 'The client was closed. A command that had no reply yet may have taken effect.');
  /** @type {Set<(error: Error) => void>} */
  const pending = new Set();
  /** @type {Set<string>} */
  const joined = new Set();
  /** @type {readonly string[]} */
  let watched = [];

  /**
   * @template Result
   * @param {() => Promise<Result>} call
   * @returns {Promise<Result>}
   */
  function guarded(call) {
    const reply = closing.signal.aborted ? Promise.reject(error) : call();
    const answer = new Promise((resolve, reject) => {
      pending.add(reject);
      reply.then(resolve, reject).finally(() => pending.delete(reject));
    });
    answer.catch(() => {}); // As a client's own promises, it need not be observed.
    return answer;
  }

  /**
   * @param {object} target
   * @param {(string | symbol)[]} names
   */
  const commandsOf = (target, names) => Object.fromEntries(names.map(name =>
    [name, (/** @type {unknown[]} */ ...values) => guarded(() => Reflect.apply(Reflect.get(target, name), target, values))]));

  /** @param {'join' | 'subscribe' | 'create'} name The store does not end such a stream. */
  const keeping = name => (/** @type {string} */ room, /** @type {{}} */ options) => guarded(() => {
    joined.add(room);
    streams.kept.add(joined);
    return shared[name](room, options);
  });

  /** @param {string} room */
  function letGo(room) {
    joined.delete(room);
    if (joined.size === 0) streams.kept.delete(joined);
    streams.update();
  }

  const own = Object.create(ClusterClient.prototype);
  const members = Object.entries(Object.getOwnPropertyDescriptors(ClusterClient.prototype)).filter(([name]) => name !== 'constructor');
  /** @type {Record<string, () => unknown>} */
  const getters = { node: () => (closing.signal.aborted ? '' : shared.node), hasEnded: () => closing.signal.aborted || shared.hasEnded };
  for (const [name] of members.filter(([, member]) => member.get)) {
    Object.defineProperty(own, name, { get: getters[name] ?? (() => Reflect.get(shared, name)) });
  }
  /** @type {import('./store.js').StoreListener} */
  const listener = Object.fromEntries(EVENTS.map(name => [name, (/** @type {unknown[]} */ ...values) => own[name](...values)]));
  listener.onPeople = people => {
    const mine = people.filter((/** @type {PersonStatus} */ { user }) => store.watched.size === 1 || watched.includes(user));
    if (watched.length > 0 && mine.length > 0) own.onPeople(mine);
  };
  store.listeners.add(listener);

  /** @type {Partial<ClusterClient>} */
  const overrides = {
    focus() {}, // The store's views decide it.
    defer: action => shared.defer(() => closing.signal.aborted || action()),
    unsubscribe: room => guarded(async () => (letGo(room), { seq: 0 })),
    watch: users => guarded(async () => {
      store.watched.set(own, watched = [...users]);
      const reply = await connection.presence.update(true);
      return { ...reply, unknown: reply.unknown.filter(user => users.includes(user)) };
    }),
    entity(kind, id) {
      const entity = shared.entity(kind, id);
      return /** @type {any} */ ({
        ...commandsOf(entity, ['send', 'get']),
        follow: (/** @type {Parameters<typeof entity.follow>} */ ...[after, onEvent, { signal, onRewound } = {}]) =>
          guarded(() => entity.follow(after, onEvent, { onRewound, signal: either(closing.signal, signal) })),
      });
    },
    conference(name, handlers) {
      let isIn = false;
      const onEnded = (/** @type {string} */ code, /** @type {string} */ message) => {
        isIn = false;
        handlers.onEnded(code, message);
      };
      const commands = shared.conference(name, { ...handlers, onEnded });
      closing.signal.addEventListener('abort', () => {
        if (shared.hasEnded) return;
        shared.conference(name, { onItems() {}, onEnded() {} });
        if (isIn) commands.leave(); // The server would otherwise count the shared connection as a participant's.
        queueMicrotask(() => handlers.onClosed?.(error.code, error.message));
      });
      return /** @type {typeof commands} */ ({
        ...commandsOf(commands, Object.keys(commands)),
        join: fields => guarded(async () => {
          const reply = await commands.join(fields);
          isIn = true;
          return reply;
        }),
        leave: fields => guarded(() => commands.leave(fields).finally(() => { isIn = false; })),
      });
    },
    close() {
      if (closing.signal.aborted) return;
      for (const reject of pending) reject(error);
      closing.abort();
      store.listeners.delete(listener);
      store.watch(own, []);
      for (const room of joined) letGo(room);
      closed();
    },
  };
  return Object.assign(own,
    Object.fromEntries(EVENTS.map(name => [name, () => {}])),
    commandsOf(shared, [RUN, ...members.filter(([, member]) => member.value).map(([name]) => name)]),
    Object.fromEntries(SYNCHRONOUS.map(name => [name, Reflect.get(shared, name).bind(shared)])),
    { join: keeping('join'), subscribe: keeping('subscribe'), create: keeping('create') },
    overrides);
}

/**
 * Safari before 17.4 lacks AbortSignal.any.
 * @param {AbortSignal} lasting
 * @param {AbortSignal} [other]
 */
function either(lasting, other) {
  if (!other || other.aborted) return other ?? lasting;
  const control = new AbortController();
  for (const signal of [lasting, other]) signal.addEventListener('abort', () => control.abort(), { signal: control.signal });
  return control.signal;
}
