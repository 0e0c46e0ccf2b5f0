// The calls to entities that wait aside, in order for each entity. A call that is retried keeps its place in the window
// of `actor-cluster-commands.js`, so a failing entity would otherwise fill it.

/** @typedef {{ kind: string, entity?: string | null, refusals: number, overtakers: number }} Command */

/** An entity remembers 256 commands of a client, and rejects the retry of an older one. */
const OVERTAKERS_MAX = 255;
const SHARE_OF_ALL = 3 / 4;
const SHARE_OF_ONE = 1 / 2;
const SHARE_OF_RETRIED = 1 / 16;

export class HeldEntityCalls {
  /** @type {Map<string, Command[]>} */
  #calls = new Map();
  #window;

  /** @param {{ unanswered: Command[], size: number }} window */
  constructor(window) { this.#window = window; }

  /** Keeps a command, unless it may enter the window now. @param {Command} command */
  tryHold(command) {
    const { entity } = command;
    if (!entity) return false;
    const calls = this.#calls.get(entity);
    if (!calls && this.#hasPlace() && this.#admits(entity)) return false;
    if (calls) calls.push(command);
    else this.#calls.set(entity, [command]);
    return true;
  }

  /** Removes a call that may enter the window now, if there is one. Entities take turns. */
  take() {
    if (this.#calls.size === 0 || !this.#hasPlace()) return undefined;
    for (const [entity, calls] of this.#calls) {
      if (!this.#admits(entity)) continue;
      this.#calls.delete(entity);
      if (calls.length > 1) this.#calls.set(entity, calls);
      return calls.shift();
    }
    return undefined;
  }

  takeAll() {
    const all = [...this.#calls.values()].flat();
    this.#calls.clear();
    return all;
  }

  /** Records that a command is about to enter the window. @param {Command} command */
  countOvertaker({ kind, entity }) {
    if (kind !== 'entityCommand') return;
    for (const earlier of this.#window.unanswered)
      if (earlier.kind === kind && earlier.entity === entity) earlier.overtakers++;
  }

  #hasPlace() {
    return this.#window.unanswered.filter(command => command.entity).length < this.#window.size * SHARE_OF_ALL;
  }

  /** @param {string} entity */
  #admits(entity) {
    const calls = this.#window.unanswered.filter(command => command.entity === entity);
    const share = calls.some(call => call.refusals > 0) ? SHARE_OF_RETRIED : SHARE_OF_ONE;
    return calls.length < this.#window.size * share && calls.every(call => call.overtakers < OVERTAKERS_MAX);
  }
}
