// The requests that an element waits for. The client retries a temporary failure without end, so only time reveals a lasting one.

/** @import { ClusterClient } from '../actor-cluster-client.js' */

export const SLOW_MS = 5000;

/** The user's changes that have no reply yet, apart from those of the outbox. @type {WeakMap<ClusterClient, Set<Promise<unknown>>>} */
const changes = new WeakMap();

/** @param {ClusterClient} client */
export const changesOf = client => [...changes.get(client) ?? []];

/**
 * @param {ClusterClient} client
 * @param {Promise<unknown>} command
 */
export function trackChange(client, command) {
  const open = changes.get(client) ?? new Set();
  changes.set(client, open.add(command));
  return command.finally(() => open.delete(command));
}

export class Waits {
  /** @type {Set<Promise<unknown>>} */
  #slow = new Set();
  #changed;

  /** @param {() => void} changed */
  constructor(changed) { this.#changed = changed; }

  get isSlow() { return this.#slow.size > 0; }

  /**
   * @template T
   * @param {Promise<T>} request
   */
  async watch(request) {
    const timer = setTimeout(() => {
      this.#slow.add(request);
      this.#changed();
    }, SLOW_MS);
    try {
      return await request;
    } finally {
      clearTimeout(timer);
      if (this.#slow.delete(request)) this.#changed();
    }
  }
}
