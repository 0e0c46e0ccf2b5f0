// The requests that the user waits for. The client retries a temporary failure without end, so only time reveals a lasting one.

export const SLOW_MS = 5000;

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
