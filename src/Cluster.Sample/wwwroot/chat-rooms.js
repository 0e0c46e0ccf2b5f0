// All rooms of whoever uses the chat page, kept as the cluster has them. Knows no page.

import { addressOf } from './actor-cluster-client.js';
import { Room } from './chat-room.js';

const PAGE = 50;
const PAGE_MAX = 500;
const ROOMS_MAX = 5000;
const ROLES = ['guest', 'member', 'moderator', 'owner'];
const TYPING_SHOWN_MS = 7000;
const formOf = key => key.normalize('NFC').replace(/(?![\u200c\u200d])\p{Cf}/gu, '').replace(/[^\S\n]+/gu, ' ').trim();

export class Rooms {
  #client;
  #running = null;
  #next = null;

  /** client: a connected ClusterClient. */
  constructor(client) {
    this.#client = client;
    this.all = new Map();
    /** (): the list has changed, or something in it. */
    this.onList = () => {};
    /** (room, item): an item is new there, or reads otherwise now. */
    this.onItem = () => {};
    /** (room, message): somebody else has said something. */
    this.onNews = () => {};
    /** (room): all of it is to be shown anew. */
    this.onRoom = () => {};
    /** (room, message, code): it is none of one's own any more. */
    this.onEnded = () => {};
    /** (room): somebody writes there. */
    this.onTyping = () => {};
    /** (room, item): any item of a stream, also a change of a message that is not here. */
    this.onStreamed = () => {};
    /** (text): whether it mentions the user. */
    this.mentionsMe = () => false;
    client.onItems = (key, items) => {
      const room = this.all.get(key);
      if (room) for (const item of items) this.#take(room, item);
      this.onList();
    };
    client.onSkipped = key => this.#again(this.all.get(key)).catch(() => {}); // Whoever opens it asks again.
    client.onRewound = (key, after) => {
      this.all.get(key)?.rewind(after);
      client.onSkipped(key);
    };
    client.onRooms = () => this.refresh().catch(() => {});
    client.onRoomEnded = (key, code, message) => {
      const room = this.all.get(key);
      this.all.delete(key);
      if (room) this.onEnded(room, message, code);
      this.onList();
      this.refresh().catch(() => {});
    };
    client.onTyping = (key, user) => {
      const room = this.all.get(key);
      if (!room) return;
      room.typing.set(user, Date.now() + TYPING_SHOWN_MS);
      this.onTyping(room);
    };
  }

  /** Those in which something happened last come first. */
  get list() { return [...this.all.values()].sort((a, b) => b.isInvited - a.isInvited || b.at - a.at); }

  /** Fulfilled by an answer that was asked for after this call. */
  refresh() {
    this.#next ??= (this.#running ?? Promise.resolve()).catch(() => {}).then(() => {
      [this.#running, this.#next] = [this.#ask(), null];
      return this.#running;
    });
    return this.#next;
  }

  async #ask() {
    const rooms = [];
    let after;
    do {
      const page = await this.#client.rooms({ after });
      rooms.push(...page.rooms);
      after = page.after;
    } while (after && rooms.length < ROOMS_MAX);
    const own = rooms.filter(entry => addressOf(entry.room).kind !== 'conference');
    for (const key of this.all.keys()) if (!own.some(entry => entry.room === key) && !this.all.get(key).isJoining) this.all.delete(key);
    for (const entry of own) {
      const room = this.#of(entry.room);
      room.list(entry);
      if (!room.isInvited && !room.isFollowed) this.#follow(room).catch(() => {}); // Whoever opens it hears why.
    }
    this.onList();
  }

  /** Joins a room, or opens one that is there, back to a message if one is given. A name is taken as the cluster writes it in its lists. */
  async open(name, seq = Infinity) {
    const key = formOf(name);
    const room = this.#of(key);
    if (!room.isFollowed || room.isInvited) {
      try {
        await this.#follow(room);
      } catch (error) {
        if (!room.isInvited) this.all.delete(key);
        throw error;
      }
      this.refresh().catch(() => {});
    }
    if (room.items === null) await this.earlier(room);
    while (room.from > seq && !room.isWhole) await this.earlier(room, PAGE_MAX);
    return room;
  }

  async create(key, title) {
    await this.#client.create(key, { title });
    const room = this.#of(key);
    Object.assign(room, { title, role: 'owner', isFollowed: true, at: Date.now() });
    await this.earlier(room);
    return room;
  }

  /** Reads a page more of what was said before. */
  async earlier(room, limit = PAGE) {
    const before = Math.min(room.from, room.head + 1);
    const isFirst = room.items === null;
    room.items ??= []; // What comes meanwhile is kept.
    try {
      const { items, begins } = await this.#client.historyBefore(room.key, Math.max(1, before), limit);
      room.precede(items, begins);
    } catch (error) {
      if (isFirst) room.items = null;
      throw error;
    }
  }

  async leave(room) {
    await this.#client.leave(room.key);
    await this.#running?.catch(() => {}); // A list that was read before the leave would make this page join the room again.
    this.all.delete(room.key);
    this.onList();
  }

  /** Somebody has seen it to its end. */
  markRead(room) {
    room.unread = room.mentions = 0;
    if (room.read >= room.head) return;
    room.read = room.head;
    this.#client.read(room.key, room.head).catch(() => {}); // The next one says it too.
  }

  #of(key) {
    if (!this.all.has(key)) this.all.set(key, new Room(key));
    return this.all.get(key);
  }

  async #follow(room) {
    room.isFollowed = room.isJoining = true;
    try {
      const { members, head } = await this.#client.join(room.key, { newest: 0 });
      room.counted(members, head);
      room.isInvited = false;
      room.head = Math.max(room.head, head);
    } catch (error) {
      room.isFollowed = false;
      throw error;
    } finally {
      room.isJoining = false;
    }
  }

  #take(room, item) {
    const [isNew, isOwn] = [item.kind === 'message' && item.seq > room.head, item.user === this.#client.user];
    const shown = room.take(item);
    if (isNew && !isOwn) room.unread++;
    if (isNew && !isOwn && this.mentionsMe(item.text)) room.mentions++;
    this.onStreamed(room, item);
    if (isNew && isOwn) room.acknowledge(item.text);
    if (item.kind === 'did' && item.whom === this.#client.user && ROLES.includes(item.act)) room.role = item.act;
    if (shown) this.onItem(room, shown);
    if (isNew && !isOwn) this.onNews(room, item);
  }

  async #again(room) {
    if (!room) return;
    room.skip();
    await this.refresh();
    await this.onRoom(room);
  }
}
