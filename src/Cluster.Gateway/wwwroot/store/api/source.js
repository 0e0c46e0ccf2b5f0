// Turns the store's state into immutable snapshots. What has not changed keeps its identity.

import { flush, isolate, listenTo } from '../signal.js';

/** @import { Signal } from '../signal.js' */

/**
 * @template Snapshot
 * @param {() => Snapshot} compute
 * @param {() => {signals: Signal[], stop?: () => void}} start Called for the first subscriber. `stop` is called after the last.
 * @returns {import('../../actor-cluster-store.js').Source<Snapshot>}
 */
export function sourceOf(compute, start) {
  /** @type {Set<{listener: (snapshot: Snapshot) => void}>} */
  const subscribers = new Set();
  /** @type {{signals: Signal[], stop: () => void} | null} */
  let running = null;
  /** @type {Snapshot} */
  let snapshot;
  /** @type {Snapshot} */
  let told;
  let computedAt = -1;

  function current() {
    const version = running?.signals.reduce((sum, signal) => sum + signal.version, 0) ?? -1;
    if (version < 0 || version !== computedAt) snapshot = reuse(snapshot, compute());
    computedAt = version;
    return snapshot;
  }

  function tell() {
    if (current() === told) return;
    told = snapshot;
    for (const subscriber of [...subscribers]) if (subscribers.has(subscriber)) isolate(() => subscriber.listener(current()));
  }

  return {
    get snapshot() { return current(); },

    subscribe(listener) {
      if (typeof listener !== 'function') throw new TypeError('subscribe takes a function, which it calls after each change.');
      const subscriber = { listener };
      subscribers.add(subscriber);
      if (!running) {
        told = current();
        const { signals, stop } = start();
        const stopListening = listenTo(signals, tell);
        running = { signals, stop: () => [stopListening, stop].forEach(call => call?.()) };
        signals[0].raise(); // Starting may have changed it.
      }
      return () => {
        if (!subscribers.delete(subscriber) || subscribers.size > 0) return;
        running?.stop();
        running = null;
      };
    },
  };
}

/**
 * Adds functions to an object. Subscribers hear of their effects before they return, as a controlled text box of React needs.
 * Vue does not wrap the frozen result in a proxy.
 * @template {object} Target
 * @template {Record<string, (...values: any[]) => unknown>} Actions
 * @param {Target} target
 * @param {Actions} actions
 * @returns {Target & Actions}
 */
export function withActions(target, actions) {
  const flushing = Object.entries(actions).map(([name, action]) => [name, (/** @type {unknown[]} */ ...values) => {
    const result = action(...values);
    flush();
    return result;
  }]);
  return Object.freeze(Object.assign(target, Object.fromEntries(flushing)));
}

/**
 * Returns a frozen copy of a value, with all parts of an earlier result that are equal. Elements of arrays are matched by `id`.
 * @template Value
 * @param {any} former
 * @param {Value} value
 * @returns {Value}
 */
function reuse(former, value) {
  if (value === null || typeof value !== 'object') return value;
  if (Array.isArray(value)) {
    const known = Array.isArray(former) ? former : null;
    const byId = new Map(known?.map((part, index) => [part?.id ?? index, part]));
    const parts = value.map((part, index) => reuse(byId.get(part?.id ?? index), part));
    const isSame = known?.length === parts.length && parts.every((part, index) => part === known[index]);
    return /** @type {Value} */ (isSame ? known : Object.freeze(parts));
  }
  const known = former !== null && typeof former === 'object' && !Array.isArray(former) ? former : null;
  const parts = Object.entries(value).map(([name, part]) => [name, reuse(known && Object.hasOwn(known, name) ? known[name] : null, part)]);
  const isSame = known && Object.keys(known).length === parts.length
    && parts.every(([name, part]) => Object.hasOwn(known, name) && known[name] === part);
  return isSame ? known : Object.freeze(Object.fromEntries(parts));
}
