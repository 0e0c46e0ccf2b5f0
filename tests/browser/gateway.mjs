// A mock gateway for one page, whose user is "ann". It serves the modules and speaks enough of the protocol for the element.

import { EventEmitter, once } from 'node:events';
import { fileURLToPath } from 'node:url';

export const ORIGIN = 'http://localhost:1'; // Never contacted: the page's requests and sockets are all intercepted.
const MODULES = process.env.SDK_MODULES ?? fileURLToPath(new URL('../../src/Cluster.Gateway/wwwroot', import.meta.url));
const NOON = Date.UTC(2025, 0, 15, 12);

export class Gateway {
  /** All frames that the page has sent. */
  received = [];
  sockets = [];
  profiles = [{ user: 'bob', displayName: 'Bob Builder' }];
  user = 'ann';
  role = 'member';
  read = 0;
  isAdmin = false;
  pinned = [];
  /** By command name. A handler returns the reply's fields (with `code` for an error), or null for no reply. */
  handlers = {};
  /** The code of a `bye` that answers every hello. */
  bye = null;
  hosts = [];
  limits;
  /** The host that rejects the page's origin. */
  foreignHost = '';
  #rooms = new Map();
  #events = new EventEmitter();

  async attach(page, html) {
    await page.route('**/*', route => {
      const { pathname } = new URL(route.request().url());
      if (pathname.endsWith('.js')) return route.fulfill({ path: MODULES + pathname, contentType: 'text/javascript' });
      if (pathname !== '/') return route.fulfill({ status: 404 });
      return route.fulfill({ contentType: 'text/html', body: `<!doctype html><meta charset="utf-8">${html}` });
    });
    await page.routeWebSocket(/.*/, socket => {
      this.sockets.push(socket);
      socket.onMessage(text => this.#take(socket, JSON.parse(text)));
      socket.onClose(() => this.#record({ op: 'closed' }));
    });
  }

  itemsOf(room = 'lobby') {
    if (!this.#rooms.has(room)) this.#rooms.set(room, []);
    return this.#rooms.get(room);
  }

  /** Stores an item without streaming it. */
  store(fields, room = 'lobby') {
    const items = this.itemsOf(room);
    items.push({ seq: items.length + 1, kind: 'message', user: 'bob', at: NOON + items.length * 1000, ...fields });
    return items.at(-1);
  }

  post(fields, room = 'lobby') {
    const item = this.store(fields, room);
    this.send({ op: 'items', room, items: [item] });
    return { seq: item.seq };
  }

  /** Stores the messages "m1.", "m2." and so on. */
  fill(count) {
    for (let i = 1; i <= count; i++) this.store({ text: `m${i}.` });
  }

  /** The frames of one command that the page has sent. */
  commands(name) { return this.received.filter(frame => frame.cmd === name); }

  send(frame) { this.sockets.at(-1).send(JSON.stringify(frame)); }

  /** Waits for a frame of the page that has these fields. */
  async frame(fields) {
    const signal = AbortSignal.timeout(10000);
    for (;;) {
      const found = this.received.find(frame => Object.entries(fields).every(([name, value]) => frame[name] === value));
      if (found) return found;
      await once(this.#events, 'frame', { signal });
    }
  }

  #record(frame) {
    this.received.push(frame);
    this.#events.emit('frame');
  }

  #take(socket, frame) {
    const send = reply => socket.send(JSON.stringify(reply));
    const bye = new URL(socket.url()).host === this.foreignHost ? 'ForeignOrigin' : this.bye;
    if (frame.op === 'hello' && bye) {
      send({ op: 'bye', code: bye, message: 'Rejected.' });
    } else if (frame.op === 'hello') {
      const { user, hosts, limits } = this;
      const resumed = 'token' in frame;
      send({ op: 'welcome', v: 1, client: 'c1', token: 't1', resumed, node: 'n1', user, hosts, outboxKeys: true, limits });
    } else {
      const reply = this.handlers[frame.cmd] ? this.handlers[frame.cmd](frame) : this.#reply(frame);
      if (reply) send({ op: reply.code ? 'err' : 'ok', id: frame.id, ...reply });
    }
    this.#record(frame);
  }

  #reply({ cmd, room, seq, text, type, data, reply, off, users, files, before, after, limit }) {
    const items = this.itemsOf(room);
    const head = items.length;
    const { user } = this;
    const found = matches => ({ found: items.filter(matches).reverse().map(item => ({ room, item })) });
    switch (cmd) {
      case 'join': return { seq: 1, members: 2, head, after: head };
      case 'rooms': return { rooms: [{ room: 'lobby', role: this.role, read: this.read, unread: this.read > 0 ? 1 : 0 }] };
      case 'users': return { profiles: this.profiles.filter(profile => users.includes(profile.user)) };
      case 'history': return { head, items: before ? items.slice(0, before - 1).slice(-limit) : items.slice(after, after + limit) };
      case 'say': return this.post({ user, text, type, data, reply, files: files?.map(id => ({ id, name: 'a.txt', bytes: 2 })) }, room);
      case 'edit': return this.post({ kind: 'edited', user, of: seq, text, data }, room);
      case 'delete': return this.post({ kind: 'deleted', user, of: seq }, room);
      case 'react': return this.post({ kind: 'reacted', user, of: seq, text, off }, room);
      case 'info': return { head, admin: this.isAdmin };
      case 'members': return { members: this.profiles.map(profile => ({ user: profile.user, role: 'member' })) };
      case 'search': return found(item => item.reply === reply);
      case 'pinnedMessages': return found(item => this.pinned.includes(item.seq));
      case 'pinMessage':
      case 'unpinMessage':
        this.pinned = cmd === 'pinMessage' ? [...this.pinned, seq] : this.pinned.filter(other => other !== seq);
        return this.post({ kind: 'pinned', user, of: seq, off: cmd === 'unpinMessage' }, room);
      case 'attach':
      case 'file': return { url: 'ws/files/ticket' };
      default: return {};
    }
  }
}
