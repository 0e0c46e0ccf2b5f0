// The threads in which the user takes part, as far as a room's stream has shown them.

const KEPT_MAX = 200;

export class OwnThreads {
  /** Their first messages. @type {Set<number>} */
  #roots = new Set();
  /** Nothing is known of the threads that begin up to this item. */
  #unknownTo = 0;

  /** @param {number} after The stream begins or continues after this item. */
  skip(after) { this.#unknownTo = Math.max(this.#unknownTo, after); }

  /** @param {import('../actor-cluster-client.js').Item} message One of the user's own. */
  add({ seq, reply }) {
    this.#roots.add(seq).add(reply || seq);
    for (const oldest of [...this.#roots].slice(0, -KEPT_MAX)) {
      this.#roots.delete(oldest);
      this.skip(oldest);
    }
  }

  /** @param {number} root */
  mayHave(root) { return root <= this.#unknownTo || this.#roots.has(root); }
}
