// What a client knows of rooms (docs/client-protocol.md): the keys that name them, what their items tell, and which of them come
// next. Like the rest of `actor-cluster-session.js`, to which it belongs, it knows no clock, no socket and no page.

/** Inside a client a room is one text: a public one is its name, all others have a character before it that no name can have. */
const MARKS = { conference: '\u0002', private: '\u0003', direct: '\u0004' };

function keyOf(kind, name) {
  if (typeof name !== 'string' || name === '') throw new TypeError(`The name is ${JSON.stringify(name)}; give a text that is not empty.`);
  return MARKS[kind] + name;
}

export const conferenceKey = name => keyOf('conference', name);

/** The private room of that id, for all that takes a room. */
export const privateRoom = id => keyOf('private', id);

/** The conversation with that person, for all that takes a room. */
export const directRoom = user => keyOf('direct', user);

/** What a room is: {kind: 'room' | 'private' | 'direct' | 'conference', name}. */
export function addressOf(room) {
  const kind = Object.keys(MARKS).find(k => room.startsWith(MARKS[k]));
  return kind ? { kind, name: room.slice(1) } : { kind: 'room', name: room };
}

/** The field that names a room in frames. */
export function fieldOf(room) {
  const { kind, name } = addressOf(room);
  return { [kind]: name };
}

/** The room that a frame, or an entry of a list, names. */
export function roomOf(frame) {
  const kind = Object.keys(MARKS).find(k => typeof frame[k] === 'string');
  return kind ? MARKS[kind] + frame[kind] : frame.room;
}

/** Every field that the server sends stays. Those that a frame lacks get a value, so that nobody downstream sees `undefined`. */
export const itemOf = raw => ({
  ...raw,
  from: raw.from || raw.seq, kind: raw.kind ?? 'unknown', user: raw.user ?? '', text: raw.text ?? '', at: raw.at ?? 0,
  joined: raw.joined ?? 0, left: raw.left ?? 0, members: raw.members ?? 0,
  ...(raw.kind === 'message' && { reply: raw.reply ?? 0, edited: raw.edited === true, deleted: raw.deleted === true, reactions: raw.reactions ?? {}, files: raw.files ?? [] }),
  ...(raw.of && { off: raw.off === true }),
  ...(raw.kind === 'edited' && { text: raw.text ?? null }), // null: another change followed, which has an item of its own.
  ...(raw.act && { whom: raw.whom ?? '', media: raw.media ?? [] }),
  ...((raw.kind === 'placed' || raw.kind === 'assigned') && { node: raw.node ?? null }),
});

/** The stream of one room: what was delivered, what is held behind a gap. Says which items come next; asks nobody. */
class FollowedRoom {
  constructor(name, heldMax) {
    Object.assign(this, { name, heldMax, cursor: 0, head: 0, following: false, held: [], fill: null, fillWaiting: false, fillRefusals: 0, seen: null });
    this.rejoined = null; // The position in the reply to a join that found the stream running.
    this.drafts = new Map(); // The texts so far of the open messages, by sequence number.
  }

  get hasGap() { return this.following && this.head > this.cursor; }

  /** The stream begins behind `seq`, or goes on where it is. */
  follow(seq, at) {
    this.rejoined = this.following ? { seq, at } : null;
    if (!this.following) this.cursor = Math.max(this.cursor, seq);
    this.following = true;
  }

  /** The server leaves out what lies before. */
  skip(after) {
    this.cursor = after;
    this.head = Math.max(this.head, after);
  }

  /** The time of the item at the cursor, by which the server recognises it; 0 if the client has not seen that item. */
  get cursorAt() { return this.seen?.seq === this.cursor ? this.seen.at : 0; }

  /** Items that the application has got, by the stream or as a page of history. */
  saw(items) {
    const item = items.find(({ seq }) => seq === this.cursor);
    if (item) this.seen = { seq: item.seq, at: item.at ?? 0 };
  }

  /** What was delivered after this sequence is not the room's history. */
  rewind(after) {
    Object.assign(this, { cursor: after, seen: null, rejoined: null });
    this.interrupt();
  }

  interrupt() { Object.assign(this, { held: [], head: this.cursor, fill: null, fillWaiting: false, fillRefusals: 0 }); }

  /** Takes items of the stream; returns those to deliver now. */
  take(items) {
    if (items.length === 0) return [];
    this.head = Math.max(this.head, items.at(-1).seq);
    if (!this.following) return [];
    const ready = [];
    for (const item of items)
      if (!this.append(item, ready) && item.seq > this.cursor && this.held.length < this.heldMax) this.held.push(item);
    this.release(ready);
    return ready;
  }

  /** Takes the answer about what follows the cursor; null if the server does not know yet what was seen already. */
  takeHistory(items, head) {
    const ready = [];
    for (const item of items) {
      if (this.append(item, ready) || item.seq <= this.cursor) continue;
      if (head < this.head) return null;
      this.cursor = item.seq; // What lies between the server has not kept.
      ready.push(item);
    }
    if (items.length === 0 && this.hasGap) {
      if (head < this.head) return null;
      const first = this.held.reduce((least, item) => (least && least.seq <= item.seq ? least : item), null);
      this.cursor = first ? Math.max(this.cursor, first.from - 1) : this.head;
    }
    this.release(ready);
    return ready;
  }

  append(item, ready) {
    if (item.seq <= this.cursor || item.from > this.cursor + 1) return false;
    ready.push({ ...item, from: this.cursor + 1 }); // A digest may begin before the cursor.
    this.cursor = item.seq;
    return true;
  }

  release(ready) {
    if (this.held.length === 0) return;
    this.held.sort((a, b) => a.seq - b.seq);
    let done = 0;
    while (done < this.held.length && this.held[done].from <= this.cursor + 1) this.append(this.held[done++], ready);
    this.held.splice(0, done);
  }
}

/** The rooms that a session follows. Gaps are filled by commands of its own, which end with their connection: the next hello asks the same. */
export class RoomStreams {
  constructor(commands, { heldItemsMax = 1024, newestMax = null }) {
    if (newestMax !== null && !(Number.isInteger(newestMax) && newestMax >= 0 && newestMax <= 500)) throw new TypeError(`newestMax is ${newestMax}; give 0 to 500, or nothing for all.`);
    Object.assign(this, { commands, heldItemsMax, newestMax, rooms: new Map() });
  }

  /** For the hello. A conference is what all its items made it: none may be left out. */
  cursors() {
    const followed = [...this.rooms.values()].filter(r => r.following).sort((a, b) => (a.name < b.name ? -1 : 1));
    const isLimited = room => this.newestMax !== null && addressOf(room.name).kind !== 'conference';
    return followed.map(room => ({
      ...fieldOf(room.name), after: room.cursor, ...(room.cursorAt > 0 && { at: room.cursorAt }), ...(isLimited(room) && { newest: this.newestMax }),
    }));
  }

  /** By the cursor, the server can tell whether a rollback has given the number of a command's target to another item. */
  addCursorTo({ room, fields }) {
    const { cursor, cursorAt } = this.rooms.get(room) ?? {};
    if ((fields.seq || fields.reply || fields.upTo) && cursorAt > 0) fields.asOf ??= { seq: cursor, at: cursorAt };
  }

  /** After a join, the cursor may still be in the name's previous room, and a position without an item may be its tombstone. */
  seenIn(room) {
    const { following, cursor, cursorAt, rejoined } = this.rooms.get(room) ?? {};
    if (!following || this.commands.isOpening(room)) return {};
    const { seq, at } = rejoined?.seq >= cursor ? rejoined : { seq: cursor, at: cursorAt };
    return at > 0 ? { seenSeq: seq, seenAt: at } : { seenSeq: seq + 1 };
  }

  /** Lets the server reject a command that would do harm in a later room of the same name. */
  spareSuccessor({ kind: cmd, room, fields }) {
    const { kind } = addressOf(room);
    const mayHarm = cmd === 'say' ? kind === 'private' : ['do', 'setData', 'leave', 'deleteRoom'].includes(cmd) && kind !== 'conference';
    if (mayHarm && !fields.outboxKey) for (const [name, value] of Object.entries(this.seenIn(room))) fields[name] ??= value;
  }

  interrupt() { for (const room of this.rooms.values()) room.interrupt(); }

  /** A join whose fate is unknown follows nothing; a leave's room is followed until the server says otherwise. */
  startAnew() { for (const room of [...this.rooms.values()]) if (!room.following) this.rooms.delete(room.name); }

  opened(name, after, at) {
    const room = this.roomOf(name);
    room.follow(after, at);
    this.fillGap(room);
  }

  notOpened(name) {
    const room = this.rooms.get(name);
    if (room && !room.following && !this.commands.isOpening(name)) this.rooms.delete(name);
  }

  left(name) {
    // A join sent after the leave may have run already, before a fail-over: its stream was delivered, the cursor must stay.
    if (!this.commands.isOpening(name)) this.rooms.delete(name);
    else if (this.rooms.has(name)) this.rooms.get(name).following = false;
  }

  ended(name, code, message, effects) {
    const room = this.rooms.get(name);
    this.rooms.delete(name);
    if (room?.following && !this.commands.isLeaving(name)) effects.push({ endRoom: { room: name, code, message: message ?? '' } });
  }

  items(name, items, effects) {
    if (!this.rooms.has(name) && !this.commands.isOpening(name)) return; // The tail of a stream that was left.
    const room = this.roomOf(name); // Before the join's answer it remembers the head, and asks after it.
    this.deliver(room, room.take(items.map(itemOf)), effects);
    this.fillGap(room);
  }

  grow(name, { of, text = '', replace }, effects) {
    if (!this.rooms.has(name) && !this.commands.isOpening(name)) return;
    const { drafts } = this.roomOf(name);
    if (!replace && !drafts.has(of)) return;
    drafts.set(of, (replace ? '' : drafts.get(of)) + text);
    effects.push({ grow: { room: name, seq: of, text: drafts.get(of) } });
  }

  skip(name, after, effects) {
    const room = this.rooms.get(name);
    if (!room?.following || !(after > room.cursor)) return;
    room.skip(after);
    effects.push({ skip: { room: name, after } });
  }

  rewind(name, after, effects) {
    const room = this.rooms.get(name);
    if (!room?.following || !(after < room.cursor)) return;
    room.rewind(after);
    effects.push({ rewind: { room: name, after } });
  }

  saw(name, items) { this.rooms.get(name)?.saw(items); }

  filled(fill, frame, effects) {
    const room = this.rooms.get(fill.room);
    if (!room || room.fill !== fill) return;
    room.fill = null;
    const ready = room.takeHistory((frame.items ?? []).map(itemOf), frame.head ?? 0);
    if (ready === null) {
      room.fillWaiting = true; // The answer is older than what the stream showed.
      this.commands.retryFill(room, effects);
      return;
    }
    room.fillRefusals = 0;
    this.deliver(room, ready, effects);
    this.fillGap(room);
  }

  /** The server will not say what is missing: as a rule because the user is no member any more. */
  notFilled(fill, frame, effects) {
    if (this.rooms.get(fill.room)?.fill === fill) this.ended(fill.room, frame.code, frame.message, effects);
  }

  fillAgain(room) {
    if (this.rooms.get(room.name) !== room) return;
    room.fillWaiting = false;
    this.fillGap(room);
  }

  fillGap(room) {
    if (room.hasGap && !room.fill && !room.fillWaiting) room.fill = this.commands.fill(room.name, room.cursor);
  }

  deliver(room, items, effects) {
    room.saw(items);
    for (const item of items) if (item.kind === 'edited' || item.kind === 'deleted') room.drafts.delete(item.of);
    if (items.length > 0) effects.push({ deliver: { room: room.name, items } });
  }

  roomOf(name) {
    if (!this.rooms.has(name)) this.rooms.set(name, new FollowedRoom(name, this.heldItemsMax));
    return this.rooms.get(name);
  }
}
