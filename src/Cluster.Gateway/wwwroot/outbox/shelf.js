// The keys of a Web Storage that share a prefix. The storage may be missing, full or forbidden.

/** @import { TextStorage } from '../actor-cluster-outbox.js' */

/** The event by which a page learns that it has cleared the storage. Only other pages get `storage`. */
export const FORGOTTEN = 'actor-cluster-forgotten';

let hasWarned = false;

/**
 * @template Result
 * @param {() => Result} use
 * @param {Result} ifFailed
 */
export function guarded(use, ifFailed) {
  try {
    return use();
  } catch (error) {
    if (!hasWarned) console.warn('ActorCluster cannot use the storage, so unsent texts last only as long as the page.', error);
    hasWarned = true;
    return ifFailed;
  }
}

/** @returns {TextStorage | null} */
export const defaultStorage = () => guarded(() => globalThis.window?.localStorage ?? null, null);

/**
 * @param {'message' | 'draft' | 'page' | 'visits' | 'decisions' | 'unopened'} kind
 * @param {(string | undefined)[]} path The user and the scope, as far as they are given.
 */
export const prefixOf = (kind, ...path) => [`actor-cluster ${kind}`, ...path.filter(part => part !== undefined), ''].join('\n');

/** `crypto.randomUUID` exists only in secure contexts. A key need not be secret. */
export const newKey = () => Array.from({ length: 3 }, () => Math.random().toString(36).slice(2)).join('');

export class Shelf {
  #storage;
  #prefix;

  /**
   * @param {TextStorage | null} storage
   * @param {string} prefix
   */
  constructor(storage, prefix) {
    this.#storage = storage;
    this.#prefix = prefix;
  }

  /** @param {StorageEvent} event Another page has changed one key of the storage, or cleared it. */
  isChangedBy({ key }) { return (key ?? this.#prefix).startsWith(this.#prefix); }

  /** Null if the storage has failed. */
  keys() {
    const all = guarded(() => Array.from({ length: this.#storage?.length ?? 0 }, (_, index) => this.#storage?.key(index) ?? ''), null);
    return all && all.filter(key => key.startsWith(this.#prefix)).map(key => key.slice(this.#prefix.length));
  }

  /**
   * @param {string} key
   * @returns {any} Null if it is absent or damaged.
   */
  read(key) { return guarded(() => JSON.parse(this.#storage?.getItem(this.#prefix + key) ?? 'null'), null); }

  /**
   * Returns whether the value is stored.
   * @param {string} key
   * @param {unknown} value
   */
  write(key, value) {
    return guarded(() => {
      this.#storage?.setItem(this.#prefix + key, JSON.stringify(value));
      return this.#storage !== null;
    }, false);
  }

  /** @param {string} key */
  remove(key) { guarded(() => this.#storage?.removeItem(this.#prefix + key), undefined); }

  clear() { for (const key of this.keys() ?? []) this.remove(key); }
}
