// The rooms that an element has shown to a user in this browser. It joins a room only the first time, so a reload undoes no leave.

const KEPT_MAX = 500;

export class Visits {
  #shelf;
  /** For a storage that is off or full. @type {string[]} */
  #unstored = [];

  /** @param {import('../outbox/shelf.js').Shelf | null} shelf */
  constructor(shelf) { this.#shelf = shelf; }

  /** @param {string} room */
  has(room) { return this.#all.includes(room); }

  /** @param {string} room */
  add(room) {
    const all = [...this.#all.filter(other => other !== room), room].slice(-KEPT_MAX);
    this.#unstored = this.#shelf?.write('rooms', all) ? [] : all;
  }

  /** @returns {string[]} */
  get #all() { return [...new Set([this.#shelf?.read('rooms') ?? [], this.#unstored].flat())]; }
}
