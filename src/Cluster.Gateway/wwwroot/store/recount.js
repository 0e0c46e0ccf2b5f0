// Decides when the list of rooms is read again because only the server can tell a count.

/** By then the server has resolved the mentions of a message. */
const FIRST_MS = 1500;
const LONGEST_MS = 60000;

/** The pause grows only with answers that do not help. Neither time offline nor a doubt that is settled delays the next one. */
export class Recount {
  #pauseMs = FIRST_MS;
  #hasAsked = false;
  /** @type {(() => unknown) | null} */
  #cancel = null;
  #after;
  #isExact;
  #ask;

  /**
   * @param {(ms: number, action: () => void) => () => unknown} after Starts a timer, and returns what cancels it.
   * @param {() => boolean} isExact
   * @param {() => unknown} ask
   */
  constructor(after, isExact, ask) {
    this.#after = after;
    this.#isExact = isExact;
    this.#ask = ask;
  }

  later() {
    this.#cancel ??= this.#after(this.#pauseMs, () => {
      this.#cancel = null;
      if (this.#isExact()) return;
      this.#hasAsked = true;
      this.#ask();
    });
  }

  answered() {
    if (this.#hasAsked) this.#pauseMs = Math.min(2 * this.#pauseMs, LONGEST_MS);
    this.#hasAsked = false;
    if (!this.#isExact()) return;
    this.#pauseMs = FIRST_MS;
    this.#cancel?.();
    this.#cancel = null;
  }
}
