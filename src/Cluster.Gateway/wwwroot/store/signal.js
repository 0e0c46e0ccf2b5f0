// Tells listeners that something has changed. They run once for all changes of a task, so that none sees half a change.

/** @type {Set<() => void>} */
const due = new Set();
let isFlushing = false;

export class Signal {
  /** Increases with each change. */
  version = 0;
  /** @type {Set<() => void>} */
  #listeners = new Set();

  raise() {
    this.version++;
    if (due.size === 0 && this.#listeners.size > 0) queueMicrotask(flush);
    for (const listener of this.#listeners) due.add(listener);
  }

  /**
   * @param {() => void} listener
   * @returns {() => void} Removes the listener.
   */
  listen(listener) {
    this.#listeners.add(listener);
    return () => {
      this.#listeners.delete(listener);
      due.delete(listener);
    };
  }
}

/** Runs the listeners that are due now. */
export function flush() {
  if (isFlushing) return;
  isFlushing = true;
  for (const listener of due) {
    due.delete(listener);
    isolate(listener);
  }
  isFlushing = false;
}

/** @param {() => unknown} call Its failure is reported as an uncaught error, and affects nothing else. */
export function isolate(call) {
  try {
    call();
  } catch (error) {
    (globalThis.reportError ?? console.error)(error);
  }
}

/**
 * @param {Signal[]} signals
 * @param {() => void} listener
 */
export function listenTo(signals, listener) {
  const stops = signals.map(signal => signal.listen(listener));
  return () => stops.forEach(stop => stop());
}
