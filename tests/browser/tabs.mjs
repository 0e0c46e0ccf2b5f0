// The tabs of one browser in Node.js: they share a storage, and each has a link of its own that can fail.

import { WebSocket } from 'ws';
import { openStore } from '../../src/Cluster.Gateway/wwwroot/actor-cluster-store.js';

const events = new EventTarget();
(await import('node:events')).setMaxListeners(0, events);
for (const name of ['addEventListener', 'removeEventListener', 'dispatchEvent']) globalThis[name] = events[name].bind(events);

export class Tab {
  /** The frames that its stores have sent. */
  sent = [];
  /** 'up', 'down', 'mute' (nothing is sent) or 'deaf' (nothing is received). */
  link = 'up';
  /** The link becomes mute at the first frame for which this returns true. */
  muteAt = null;
  /** While it is an array, frames that arrive wait in it: {frame, deliver}. */
  held = null;
  isFull = false;
  /** The user whom the server sees in place of the store's own. */
  signedInAs = null;
  #items;
  #options;
  #sockets = new Set();
  #page;

  /** items: the browser's storage, a Map. */
  constructor(items, options) {
    this.#items = items;
    this.#options = options;
    this.open();
  }

  open() {
    const tab = this;
    const page = this.#page = { isAlive: true };
    this.storage = this.#storageOf(page);
    this.store = openStore({
      ...this.#options,
      storage: this.storage,
      WebSocket: class extends WebSocket {
        constructor(url) {
          if (tab.link === 'down') throw new Error('The link is down.');
          super(tab.signedInAs ? url.replace(/user=.*/, `user=${tab.signedInAs}`) : url);
          tab.#sockets.add(this);
          this.on('close', () => tab.#sockets.delete(this));
          this.on('error', () => {}); // A close follows.
        }

        send(text) {
          tab.sent.push(JSON.parse(text));
          if (tab.muteAt?.(tab.sent.at(-1))) tab.link = 'mute';
          if (tab.link !== 'mute' && page.isAlive && this.readyState === WebSocket.OPEN) super.send(text);
        }

        emit(name, ...values) {
          const deliver = () => super.emit(name, ...values);
          if (name === 'message' && tab.held) return tab.held.push({ frame: JSON.parse(values[0]), deliver }) > 0;
          return (name === 'message' && tab.link === 'deaf') || deliver();
        }
      },
    });
    return this.store;
  }

  /** Frames that were dropped make a connection unusable, so any change but a failure's beginning ends it. */
  setLink(link) {
    if (link === 'down' || this.link !== 'up') for (const socket of this.#sockets) socket.terminate();
    this.link = link;
  }

  /** A crashed page neither sends nor stores anything more. */
  close({ crashes = false } = {}) {
    this.#page.isAlive = !crashes;
    this.store.close();
    this.#page.isAlive = false;
  }

  reload(options) {
    this.close(options);
    return this.open();
  }

  #storageOf(page) {
    const tab = this;
    const items = this.#items;
    const write = (key, change) => {
      if (!page.isAlive || !change()) return;
      setImmediate(() => events.dispatchEvent(Object.assign(new Event('storage'), { key })));
    };
    return {
      get length() { return items.size; },
      key: index => [...items.keys()][index] ?? null,
      getItem: key => items.get(key) ?? null,
      setItem(key, value) {
        if (tab.isFull) throw new Error('The storage is full.');
        write(key, () => items.set(key, value));
      },
      removeItem: key => write(key, () => items.delete(key)),
    };
  }
}

/** Subscribes to a source, and returns it. */
export function watched(source) {
  source.subscribe(() => {});
  return source;
}
