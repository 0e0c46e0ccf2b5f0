// A client's commands from their submission to their answer (docs/client-protocol.md): ids, order, repeats. Like the rest of
// `actor-cluster-session.js`, to which it belongs, it knows no clock, no socket and no page.

import { HeldEntityCalls } from './actor-cluster-held-calls.js';
import { addressOf, fieldOf, itemOf, roomOf } from './actor-cluster-rooms.js';

/** These take effect once and in order; all others are simply asked again. */
const ORDERED = new Set([
  'create', 'join', 'leave', 'say', 'edit', 'delete', 'react', 'pinMessage', 'unpinMessage', 'do', 'schedule', 'setData', 'block', 'reschedule',
  'stopMessage', 'deleteRoom',
]);
const ROOMLESS = new Set([
  'presence', 'rooms', 'status', 'watch', 'ping', 'users', 'renew', 'directory', 'blocked', 'mentions', 'decide', 'decisions',
  'entityCommand', 'entityState', 'follow', 'unfollow',
]);
/** These end with their connection. */
const TRANSIENT = new Set(['fill', 'renew', 'follow', 'unfollow']);
const isOrdered = command => ORDERED.has(command.kind);
const isRoomless = ({ kind, room }) => ROOMLESS.has(kind) || (room === '' && ['search', 'focus', 'reports'].includes(kind));
const entityOf = ({ kind, fields }) =>
  (kind === 'entityCommand' || kind === 'entityState' ? `${String(fields.kind).toLowerCase()}/${fields.entity}` : null);
export const opensRoom = command => command.kind === 'create' || command.kind === 'join';

/** What op, id and prev add to a command's frame at most. */
const HEAD_BYTES_MAX = 80;
/** One of this many places is kept for the session's own commands, such as token renewals. */
const PLACES_PER_RESERVED = 16;
const FILL_LIMIT = 500;
const PING_AFTER_TICKS = 5;

/** How long to wait before sending again what was refused for the moment; the server's afterMs goes first. */
const retryPauseMs = (refusals, askedMs) =>
  Number.isInteger(askedMs) && askedMs >= 0 ? Math.min(Math.max(askedMs, 1), 60000) : Math.min(2000, 25 * 2 ** Math.min(refusals - 1, 10));

/** Commands are {kind, room, fields}; the window puts id, sent and refusals on them. Those unanswered stand in the order of their ids. */
export class CommandWindow {
  constructor({ unansweredMax = 128, waitingMax = 1000 }) {
    Object.assign(this, { unansweredMax, waitingMax, serverMax: Infinity, frameBytesMax: 65536 });
    Object.assign(this, { isOpen: false, connection: 0, lastId: 0, quietTicks: 0, unanswered: [], waiting: [], fills: [], lanes: new Map() });
    this.held = new HeldEntityCalls(this);
  }

  get size() { return Math.min(this.unansweredMax, this.serverMax); }

  /** Welcomed: what is unanswered goes out again, then what waits. */
  open({ unanswered, frameBytes } = {}, effects) {
    this.serverMax = unanswered || Infinity;
    this.frameBytesMax = frameBytes || this.frameBytesMax;
    this.isOpen = true;
    this.quietTicks = 0;
    for (const command of [...this.unanswered]) this.sendNow(command, effects);
    this.advance(effects);
  }

  close() {
    this.isOpen = false;
    this.connection++;
    this.lanes.clear();
    this.fills = [];
    this.waiting = [...this.held.takeAll(), ...this.waiting];
    this.unanswered = this.unanswered.filter(c => !TRANSIENT.has(c.kind));
  }

  /** Ends everything; returns the commands that will never be answered. */
  end() {
    this.close();
    return [...this.unanswered.splice(0), ...this.waiting.splice(0)];
  }

  /** A new client id: what may have reached a server ends; reads and what never went out take new ids. */
  startAnew(effects) {
    const isLost = command => command.sent && (isOrdered(command) || command.kind === 'entityCommand');
    for (const command of this.unanswered) if (isLost(command)) effects.push({ reset: command });
    this.waiting = [...this.unanswered.filter(c => !isLost(c)), ...this.waiting];
    this.unanswered = [];
    this.lastId = 0;
  }

  submit(command, effects) {
    Object.assign(command, { id: 0, sent: false, refusals: 0, overtakers: 0, entity: entityOf(command) });
    const fault = copyData(command) ?? this.faultOf(command);
    if (fault) {
      effects.push({ complete: command, answer: fault });
      return;
    }
    if (command.kind === 'renew') this.fills.push(command); // Like a fill, it goes first and ends with its connection.
    else this.waiting.push(command);
    this.advance(effects);
  }

  /** Why a command cannot be sent, or null. Sent all the same, it would end the connection, or never be answered, on every node in turn. */
  faultOf(command) {
    const { kind, room, fields } = command;
    if (!isRoomless(command) && !(typeof room === 'string' && addressOf(room).name))
      return { code: 'BadRoomName', message: `The command '${kind}' has ${JSON.stringify(room)} for its room; name one.` };
    const isBad = value => value === undefined || value === null || (typeof value === 'number' && !(Number.isSafeInteger(value) && value >= 0));
    const bad = Object.keys(fields).find(name => name !== 'data' && isBad(fields[name]));
    const wanted = typeof fields[bad] === 'number' ? 'a whole number from 0' : 'a text, or a whole number from 0';
    if (bad) return { code: 'BadCommand', message: `The command '${kind}' has ${fields[bad]} for '${bad}'; give ${wanted}.` };
    const frame = frameOf(command);
    if (Object.values({ ...frame, data: '' }).flat().some(value => /\p{Surrogate}/u.test(value)))
      return { code: 'BadCommand', message: `The command '${kind}' holds half of a surrogate pair, which is no text; repair it with toWellFormed(), or cut texts between characters.` };
    const bytes = new TextEncoder().encode(JSON.stringify(frame)).length;
    if (bytes + HEAD_BYTES_MAX > this.frameBytesMax)
      return { code: 'FrameTooLong', message: `The command '${kind}' takes ${bytes} bytes; the server accepts frames of ${this.frameBytesMax}. Send less at a time.` };
    if (!this.isOpen && this.waiting.length >= this.waitingMax)
      return { code: 'TooManyWaiting', message: `${this.waitingMax} commands wait for a connection; wait for answers first, or raise waitingMax. Nothing was sent.` };
    return null;
  }

  find(id) { return this.unanswered.find(c => c.id === id); }

  settle(command) {
    this.unanswered.splice(this.unanswered.indexOf(command), 1);
    const lane = isOrdered(command) ? this.lanes.get(command.room) : undefined;
    if (!lane) return;
    lane.refusals = 0;
    if (!lane.waiting) this.lanes.delete(command.room);
  }

  /** Go-back-N: after a refusal nothing is sent to the room until the pause is over, then this and all later ones. A read is retried alone. */
  retryLater(command, afterMs, effects) {
    if (command.kind === 'follow') { // It gives up its place, so that failing streams hold up nothing else.
      this.settle(command);
      command.id = 0;
    }
    if (!isOrdered(command)) {
      this.setTimer(retryPauseMs(++command.refusals, afterMs), { read: command }, effects);
      return;
    }
    if (!this.lanes.has(command.room)) this.lanes.set(command.room, { room: command.room, waiting: false, resendFrom: 0, refusals: 0 });
    const lane = this.lanes.get(command.room);
    if (lane.waiting) {
      lane.resendFrom = Math.min(lane.resendFrom, command.id);
      return;
    }
    Object.assign(lane, { waiting: true, resendFrom: command.id });
    this.setTimer(retryPauseMs(++lane.refusals, afterMs), { lane }, effects);
  }

  retryFill(room, effects) { this.setTimer(retryPauseMs(++room.fillRefusals), { room }, effects); }

  setTimer(afterMs, target, effects) { effects.push({ timer: { ...target, connection: this.connection }, afterMs }); }

  due({ lane, read }, effects) {
    if (read?.kind === 'follow') {
      this.fills.push(read);
      this.advance(effects);
    } else if (read && this.unanswered.includes(read)) this.sendNow(read, effects);
    if (!lane) return;
    lane.waiting = false;
    for (const command of [...this.unanswered])
      if (isOrdered(command) && command.id >= lane.resendFrom && command.room === lane.room) this.sendNow(command, effects);
  }

  /**
   * Once a second. False when the connection is to be given up: commands had no answer for so long, and then a ping had none. Calls are
   * counted, not time: the timers of a hidden page come late, and before what arrived meanwhile.
   */
  tick(effects) {
    if (this.unanswered.length === 0) return true;
    this.quietTicks++;
    if (this.quietTicks === PING_AFTER_TICKS) effects.push({ send: { op: 'cmd', id: ++this.lastId, cmd: 'ping' } }); // Also where the window is full.
    return this.quietTicks < 2 * PING_AFTER_TICKS;
  }

  /** Asks for what follows in a room, before all that waits. */
  fill(room, after) { return this.first('fill', room, { after, limit: FILL_LIMIT }); }

  /** Queues one of the session's own commands before all that waits. */
  first(kind, room, fields) {
    const command = { kind, room, fields, id: 0, sent: false, refusals: 0 };
    this.fills.push(command);
    return command;
  }

  isOpening(room) { return this.unanswered.some(c => opensRoom(c) && c.room === room); }
  isLeaving(room) { return this.unanswered.some(c => c.kind === 'leave' && c.room === room); }

  /** Moves commands into the window of unanswered ones while there is a place, and sends them. */
  advance(effects) {
    while (this.isOpen && this.unanswered.length < this.size) {
      const command = this.takeNext();
      if (!command) return;
      if (command.isAbandoned) continue;
      this.held.countOvertaker(command);
      command.id = ++this.lastId;
      this.unanswered.push(command);
      if (!isOrdered(command) || !this.lanes.get(command.room)?.waiting) this.sendNow(command, effects);
    }
  }

  takeNext() {
    if (this.fills.length > 0) return this.fills.shift();
    if (this.unanswered.length >= this.size - Math.floor(this.size / PLACES_PER_RESERVED)) return undefined;
    const call = this.held.take();
    if (call) return call;
    while (this.waiting.length > 0) {
      const next = this.waiting.shift();
      if (!this.held.tryHold(next)) return next;
    }
    return undefined;
  }

  /** `prev` is the newest id before this one that is unanswered and acts on the same room. */
  sendNow(command, effects) {
    if (command.isAbandoned) {
      this.settle(command);
      return;
    }
    command.sent = true;
    const frame = { op: 'cmd', id: command.id };
    const prev = isOrdered(command) ? this.unanswered.findLast(c => c.id < command.id && isOrdered(c) && c.room === command.room) : undefined;
    if (prev) frame.prev = prev.id;
    effects.push({ send: Object.assign(frame, frameOf(command)) });
  }
}

/** Whether JSON loses a value. `written` is the result of its toJSON. Built-in objects, such as a Map, hide their content. */
function isDropped(value, written) {
  if (typeof written === 'number') return !Number.isFinite(written);
  if (written === null) return value instanceof Date;
  if (written instanceof Map || written instanceof Set) return true;
  return typeof written === 'object' && !/ (Object|Array|Number|String|Boolean)]$/.test(Object.prototype.toString.call(written))
    && Object.keys(written).length === 0;
}

/** Replaces `data` by a copy, so that a retry sends the same value whatever the caller does to theirs. Returns why it cannot, or null. */
function copyData({ kind, fields }) {
  if (fields.data === undefined) return null;
  const check = function (key, value) {
    if ([key, value].some(text => typeof text === 'string' && /\p{Surrogate}/u.test(text)))
      throw new Error('it holds half of a surrogate pair.');
    if (kind === 'entityCommand' && isDropped(this[key], value)) throw new Error(`'${key}' is ${this[key]}, which JSON cannot hold.`);
    return value;
  };
  try {
    fields.data = JSON.parse(JSON.stringify(fields.data, check) ?? 'null');
    if (fields.data === null) throw new Error('it is null in JSON; leave it out instead.');
    return null;
  } catch (error) {
    return { code: 'BadCommand', message: `The data of the command '${kind}' cannot be sent: ${error.message}` };
  }
}

/** The time until the sign-in expires, from a welcome or the reply to a renewal; null for never. */
export const expiryOf = frame => (Number.isFinite(frame.expiresInMs) ? frame.expiresInMs : null);

/** A command's frame but for what is put before it at each sending: op, id and prev. */
function frameOf(command) {
  const { kind, room, fields } = command;
  return { cmd: kind === 'fill' ? 'history' : kind, ...(!isRoomless(command) && fieldOf(room)), ...fields };
}

export function answerOf({ kind, room }, frame) {
  const seq = frame.seq ?? 0;
  switch (kind) {
    case 'create':
    case 'join': return {
      seq, members: frame.members ?? 0, head: frame.head ?? seq, after: frame.after ?? seq,
      ...(frame.stored && { stored: roomOf({ [addressOf(room).kind]: frame.stored }) }),
    };
    case 'history': return { items: (frame.items ?? []).map(itemOf), head: frame.head ?? 0, begins: frame.begins ?? 0, stale: frame.stale === true };
    case 'mentions':
    case 'pinnedMessages':
    case 'search': return {
      found: (frame.found ?? []).map(entry => ({ room: roomOf(entry), item: itemOf(entry.item) })), before: frame.before ?? 0,
      ...(frame.partial && { partial: true }),
    };
    case 'directory': return { rooms: frame.listed ?? [], behind: frame.behind ?? '' };
    case 'receipts': return { receipts: frame.receipts ?? [] };
    case 'report': return { report: frame.report };
    case 'reports': return { reports: frame.reports.map(reportOf), open: frame.open, before: frame.before ?? 0, admin: frame.admin === true };
    case 'decisions': return { decisions: frame.decisions.map(reportOf) };
    case 'inviter': return { inviter: frame.inviter ?? '' };
    case 'threads': return { threads: frame.threads };
    case 'answers': return { answers: frame.answers ?? [] };
    case 'blocked': return { users: frame.blocked ?? [] };
    case 'members': return { members: frame.members ?? [] };
    case 'attach':
    case 'file': return { url: frame.url ?? '' };
    case 'rooms': return { rooms: (frame.rooms ?? []).map(ownRoomOf), ...(frame.after && { after: frame.after }), ...(frame.same && { same: frame.same }) };
    case 'presence': return { online: new Set(frame.online ?? []), unknown: frame.unknown ?? [] };
    case 'watch': return { seq, unknown: frame.unknown ?? [] };
    case 'users': return { profiles: frame.profiles ?? [], ...(frame.unknown && { unknown: frame.unknown }) };
    case 'renew': return { expiresInMs: expiryOf(frame) };
    case 'info': return {
      title: frame.title ?? '', topic: frame.topic ?? '', type: frame.type ?? '', members: frame.members ?? 0, head: frame.head ?? 0,
      ...(frame.data !== undefined && { data: frame.data }),
      ...(frame.admin && { admin: true }),
    };
    case 'state': return { seq: frame.head ?? 0, iceServers: frame.iceServers ?? [], ...frame.state };
    case 'entityState': return { state: frame.data, seq };
    case 'guestLink': return { token: frame.token ?? '', until: frame.until ?? 0 };
    case 'publish':
    case 'subscribe': return { sdp: frame.sdp ?? null, new: frame.new === true, sections: frame.sections ?? [] };
    default: return { seq };
  }
}

const reportOf = raw => ({ ...raw, room: roomOf(raw) ?? '', ...(raw.item && { item: itemOf(raw.item) }) });

const ownRoomOf = raw => ({
  room: roomOf(raw), title: raw.title ?? '', role: raw.role ?? '', invited: raw.invited === true, type: raw.type ?? '',
  since: raw.since ?? 0, head: raw.head ?? 0, read: raw.read ?? 0, unread: raw.unread ?? 0, at: raw.at ?? 0,
  ...(raw.mentions && { mentions: raw.mentions }),
  ...(raw.notify && { notify: raw.notify }),
  ...(raw.mutedUntil && { mutedUntil: raw.mutedUntil }),
  ...(raw.last && { last: itemOf(raw.last) }),
});
