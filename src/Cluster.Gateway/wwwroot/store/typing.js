// Tracks who is typing in a room, and sends the user's own typing notifications.

const SEND_EVERY_MS = 5000;
const SHOWN_MS = 7000;
const USERS_MAX = 20;

export class Typing {
  /** Each user with the timer that removes them. @type {Map<string, number>} */
  #timers = new Map();
  #sentAt = -Infinity;
  #send;
  #changed;

  /**
   * @param {() => Promise<unknown>} send
   * @param {() => void} changed
   */
  constructor(send, changed) {
    this.#send = send;
    this.#changed = changed;
  }

  get users() { return [...this.#timers.keys()]; }

  /** @param {string} user */
  show(user) {
    if (!this.#timers.has(user) && this.#timers.size >= USERS_MAX) return;
    clearTimeout(this.#timers.get(user));
    this.#timers.set(user, setTimeout(() => this.hide(user), SHOWN_MS));
    this.#changed();
  }

  /** @param {string} user */
  hide(user) {
    clearTimeout(this.#timers.get(user));
    if (this.#timers.delete(user)) this.#changed();
  }

  clear() { for (const user of this.users) this.hide(user); }

  /** The user has typed something. */
  report() {
    if (performance.now() - this.#sentAt < SEND_EVERY_MS) return;
    this.#sentAt = performance.now();
    this.#send().catch(() => {});
  }

  /** The user's message has ended their typing, so the next key is reported at once. */
  sent() { this.#sentAt = -Infinity; }
}
