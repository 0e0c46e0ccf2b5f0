// All rooms of whoever uses the chat page, kept as the cluster has them. Knows no page.

import { addressOf } from './actor-cluster-client.js';
import { Room } from './chat-room.js';
import { STREAMS_MAX, readOwnRooms } from './room/inbox/own-rooms.js';
import { hasAtSign } from './room/mentions.js';
import { isUnread, lacksPosition } from './room/read-position.js';

/** By then the server has resolved the mentions of an edited message. */
const RECOUNT_AFTER_MS = 1500;
const RECOUNT_AFTER_MAX_MS = 60000;
const EARLIER_NEWS_MAX = 100;
const GONE = 'You are no longer in this room.';

export class Rooms {
  #client;
  #running = null;
  #next = null;
  #blocked = new Set();
  #ownName = '';
  #isListed = false;
  #choices = null;
  #mayLackBlocks = false;
  #recount = { timer: 0, afterMs: RECOUNT_AFTER_MS };

  /** client: a connected ClusterClient. */
  constructor(client) {
    this.#client = client;
    this.all = new Map();
    /** The conferences to which the user is invited. */
    this.invitations = [];
    /** (): the list has changed, or something in it. */
    this.onList = () => {};
    /** (room, items): they are new there. */
    this.onItems = () => {};
    /** (room, message): somebody else has said something. */
    this.onNews = () => {};
    /** (room, items): they precede the stream of a room that has appeared. */
    this.onEarlierItems = () => {};
    /** (room, after): its stream continues there, after a gap or a rollback. */
    this.onRestarted = () => {};
    /** (room, message, code): it is none of one's own any more. */
    this.onEnded = () => {};
    /** (room, user): somebody writes there. */
    this.onTyping = () => {};
    /** (): asks for further choices of the user on which news depends. */
    this.learnOtherChoices = async () => {};
    /** (text): whether it mentions the user. */
    this.mentionsMe = () => false;
    client.onItems = (key, items) => {
      const room = this.all.get(key);
      if (room) for (const item of items) this.#take(room, item);
      if (room) this.onItems(room, items);
      this.onList();
    };
    client.onSkipped = (key, after) => this.#again(this.all.get(key), after);
    client.onRewound = (key, after) => {
      this.all.get(key)?.rewind(after);
      client.onSkipped(key, after);
    };
    client.onRooms = () => {
      this.#awaitChoices(this.learnBlocked(), this.refresh());
    };
    client.onRead = position => {
      const room = this.all.get(position.room);
      if (!room || position.read <= room.read) return;
      room.counts.learn(position);
      if (!room.counts.isExact) this.#recountLater();
      this.onList();
    };
    client.onRoomEnded = (key, code, message) => {
      const room = this.all.get(key);
      if (room && code === 'TooManyRooms') { // The user is still a member, so the entry stays, without a stream.
        Object.assign(room, { isFollowed: false, isOverLimit: true });
        this.onEnded(room, message, code);
        return;
      }
      if (room) this.#drop(room, message, code);
      this.onList();
      this.refresh().catch(() => {});
    };
    client.onTyping = (key, user) => {
      const room = this.all.get(key);
      if (room) this.onTyping(room, user);
    };
  }

  /** Those in which something happened last come first. */
  get list() { return [...this.all.values()].sort((a, b) => b.isInvited - a.isInvited || b.at - a.at); }

  /** The user may have muted or blocked on another device meanwhile. */
  reconnected() {
    this.#mayLackBlocks = true;
    this.#awaitChoices(this.refresh());
  }

  /** Runs actions in their order, once the user's current choices of notifications are known. */
  withChoices(action) {
    if (this.#choices) this.#choices.then(action);
    else action();
  }

  /** After a failure, the known choices apply. */
  #awaitChoices(...asked) {
    const choices = this.#choices = Promise.allSettled([this.#choices, ...asked]);
    choices.then(() => { if (this.#choices === choices) this.#choices = null; });
  }

  #tell(room, item) {
    if (this.#mayLackBlocks) this.#awaitChoices(this.learnBlocked(), this.learnOtherChoices());
    this.withChoices(() => this.all.get(room.key) === room && !this.#blocked.has(item.user) && this.onNews(room, item));
  }

  /** Fulfilled by an answer that was asked for after this call. */
  refresh() {
    this.#next ??= (this.#running ?? Promise.resolve()).catch(() => {}).then(() => {
      [this.#running, this.#next] = [this.#ask(), null];
      return this.#running;
    });
    return this.#next;
  }

  async #ask() {
    const known = this.list.map(room => room.entry);
    const settled = this.list.filter(room => !room.isJoining); // The reply may be older than a later join.
    const rooms = await readOwnRooms(this.#client, known);
    this.invitations = rooms.filter(entry => addressOf(entry.room).kind === 'conference' && entry.invited);
    const own = rooms.filter(entry => addressOf(entry.room).kind !== 'conference');
    const listed = new Set(own.map(entry => entry.room));
    for (const room of settled) if (!listed.has(room.key) && !room.isJoining) this.#drop(room);
    const readWhenAsked = new Map(known.map(entry => [entry.room, entry.read]));
    for (const entry of own) {
      const room = this.#of(entry.room);
      const hasMissed = room.isOverLimit && (entry.head !== room.head || entry.at !== room.at);
      room.list(entry);
      if (hasMissed) this.onRestarted(room, room.head);
      if (own.length <= STREAMS_MAX) room.isOverLimit = false;
      if (!room.isInvited && !room.isFollowed && !room.isOverLimit) this.#subscribe(room, this.#isListed);
      const read = Math.min(readWhenAsked.get(room.key) ?? 0, room.read);
      if (lacksPosition(entry, read)) this.#client.read(room.key, read);
    }
    if (own.every(entry => this.#of(entry.room).counts.isExact)) this.#recount.afterMs = RECOUNT_AFTER_MS;
    else this.#recountLater();
    this.#isListed = true;
    this.onList();
  }

  /** Joins a room, or opens one that is there. The result has the server's spelling of the name. */
  async open(key) {
    const room = this.#of(key);
    if (!room.isFollowed || room.isInvited) {
      try {
        await this.#follow(room, this.#client.join(key, { newest: 0 }));
      } catch (error) {
        if (!room.isInvited) this.all.delete(key);
        throw error;
      }
      const { stored } = await room.joined;
      if (stored) {
        this.all.delete(key);
        return this.open(stored);
      }
      await this.refresh().catch(() => {}); // Its entry says where the unread messages begin.
    }
    await room.joined; // Its stream begins at the head that the join gives.
    await room.counting;
    return room;
  }

  async create(key, title) {
    const { members, head } = await this.#client.create(key, { title });
    const room = this.#of(key);
    Object.assign(room, { title, role: 'owner', isFollowed: true, at: Math.max(0, ...this.list.map(({ at }) => at)) + 1, head: Math.max(room.head, head) });
    room.counted(members, head);
    room.counts.learn({ head, read: head });
    return room;
  }

  /** sending: resolves to the user's waiting messages once they are stored. What others write meanwhile must not be hidden. */
  async leave(room, sending = []) {
    let seen = room.head;
    for (const { seq } of await sending) if (seq === seen + 1) seen = seq;
    if (this.all.get(room.key) !== room) return; // It has ended meanwhile, and a later membership is not meant.
    room.isLeaving = true;
    try {
      await this.#client.leave(room.key, { upTo: room.kind === 'direct' ? seen : undefined });
      await this.#running?.catch(() => {}); // A list that was read before the leave would show the room again.
    } finally {
      room.isLeaving = false;
    }
    this.all.delete(room.key);
    this.onEnded(room, '', 'NotInRoom');
    this.onList();
    await this.refresh(); // A newer message, or a join on another device, keeps it listed.
  }

  /** The user has seen a room up to an item. messages: those that were unread until now. */
  markRead(room, seq, messages) {
    const counts = [room.unread, room.mentions].join();
    const mentions = messages.filter(item => this.#mentions(item)).length;
    room.counts.markRead(seq, { head: room.head, messages: messages.length, mentions, hasAtSign: messages.some(({ text }) => hasAtSign(text ?? '')) });
    if (!room.counts.isExact) this.#recountLater();
    if (counts !== [room.unread, room.mentions].join()) this.onList();
  }

  /** Asks whom the user has blocked. Those mention nobody, and raise no notification. */
  learnBlocked() {
    this.#mayLackBlocks = false;
    return this.#client.blocked().then(({ users }) => { this.#blocked = new Set(users); }, () => {});
  }

  /** Texts that arrived before the page knew the user's display name may mention it. */
  learnOwnName(name) {
    if (name === this.#ownName) return;
    this.#ownName = name;
    for (const room of this.all.values()) {
      if (room.lastAtSign <= room.read) continue;
      room.counts.doubt(room.lastAtSign);
      this.#recountLater();
    }
  }

  #mentions({ user, text }) { return !this.#blocked.has(user) && this.mentionsMe(text); }

  #of(key) {
    if (!this.all.has(key)) this.all.set(key, new Room(key));
    return this.all.get(key);
  }

  /** A conversation is missing from the list if the user has hidden it, which needs no message. */
  #drop(room, message = room.kind === 'direct' ? '' : GONE, code = 'NotInRoom') {
    if (this.all.get(room.key) !== room) return;
    this.all.delete(room.key);
    if (!room.isLeaving) this.onEnded(room, message, code);
  }

  /** A join would undo a leave or a removal that is newer than the list. */
  #subscribe(room, isNew) {
    this.#follow(room, this.#client.subscribe(room.key)).then(() => isNew && this.#tellEarlierNews(room), ({ code }) => {
      if (code !== 'NotInRoom') return; // The user gets the reason when they open the room.
      this.#drop(room);
      this.onList();
    });
  }

  /** The messages that have made a room appear precede its stream. */
  async #tellEarlierNews(room) {
    try {
      const { items } = await this.#client.historyBefore(room.key, (await room.joined).head + 1, EARLIER_NEWS_MAX);
      const news = items.filter(item => isUnread(item, Math.max(room.read, room.since), this.#client.user) && item.stream !== 'open');
      for (const item of news) this.#tell(room, item);
      this.withChoices(() => this.onEarlierItems(room, items));
    } catch (error) {
      console.warn('The messages of a new room could not be read for a notification.', error);
    }
  }

  async #follow(room, joined) {
    room.isFollowed = room.isJoining = true;
    try {
      room.joined = joined;
      const { members, head } = await joined;
      const hasMissed = room.counts.isExact && !room.isInvited && head > room.head; // It came between the list and the join.
      room.counted(members, head);
      room.isInvited = false;
      room.head = Math.max(room.head, head);
      room.counts.doubt(head);
      if (hasMissed) room.counting = this.refresh().catch(() => {});
    } catch (error) {
      room.isFollowed = false;
      throw error;
    } finally {
      room.isJoining = false;
    }
  }

  #take(room, item) {
    const [isNew, isOwn] = [item.kind === 'message' && item.seq > room.head, item.user === this.#client.user];
    room.take(item, this.#client.user);
    if (isUnread(item, room.read, this.#client.user)) room.counts.add(item.seq, this.#mentions(item));
    if (['edited', 'deleted'].includes(item.kind) && item.text !== null) room.counts.change(item, this.#mentions(item));
    if (item.stream && item.kind === 'edited' && !isOwn) room.lastStreamEnd = item.seq;
    // A message before the read position is unread again if its stream has ended after it.
    if (item.of <= room.read && (room.lastStreamEnd > room.read || (item.kind === 'deleted' && room.unread > 0))) room.counts.doubt(item.seq);
    // The page knows only some members' names, and its list of blocked users may be old.
    const isNewText = ['message', 'edited'].includes(item.kind) && (item.of ?? item.seq) > room.read && !isOwn;
    if (isNewText && hasAtSign(item.text ?? '')) room.lastAtSign = item.seq;
    if (isNewText && item.text && this.mentionsMe(item.text)) room.counts.doubt(item.seq);
    if (!room.counts.isExact) this.#recountLater();
    if (item.kind === 'blocked' && isOwn) this.learnBlocked();
    const isNews = item.stream ? item.kind === 'edited' : isNew; // A streamed message is told once it has its text.
    if (isNews && !isOwn) this.#tell(room, item);
  }

  #recountLater() {
    this.#recount.timer ||= setTimeout(() => {
      this.#recount.timer = 0;
      if ([...this.all.values()].every(room => room.counts.isExact)) return;
      this.#recount.afterMs = Math.min(2 * this.#recount.afterMs, RECOUNT_AFTER_MAX_MS);
      this.refresh().catch(() => this.#recountLater());
    }, this.#recount.afterMs);
  }

  #again(room, after) {
    if (!room) return;
    room.skip(after);
    this.onRestarted(room, after);
    this.refresh().catch(() => {}); // The next connection asks again.
  }
}
