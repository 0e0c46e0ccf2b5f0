// What a client of an ActorCluster gateway decides (docs/client-protocol.md): where it connects, which frames go out, which items are
// delivered, how commands end. Knows no clock, no chance, no socket and no page; `actor-cluster-client.js` does what it wants. The .NET
// client has the same two halves under the same names, and both are checked against docs/client-vectors/.

import { CommandWindow, answerOf, expiryOf, opensRoom } from './actor-cluster-commands.js';
import { EntityStreams } from './actor-cluster-entities.js';
import { RoomStreams, roomOf } from './actor-cluster-rooms.js';

export { addressOf, conferenceKey, directRoom, privateRoom } from './actor-cluster-rooms.js';

const SPREAD_MAX_MS = 60000;
const CONNECT_MAX_MS = 30000;

const personOf = raw => ({ user: raw.user ?? '', online: raw.online === true, show: raw.show ?? 'available', text: raw.text ?? '', seen: raw.seen ?? 0 });

const readPositionOf = raw => ({ room: roomOf(raw), head: raw.head ?? 0, read: raw.read ?? 0, unread: raw.unread ?? 0, mentions: raw.mentions ?? 0 });

function isAddress(host) {
  try {
    return /^https?:$/.test(new URL(host).protocol);
  } catch {
    return false;
  }
}

/** Decides which host is tried next, after which pause and for how long. */
class HostList {
  constructor(given, connectTimeoutMs) {
    if (!Array.isArray(given) || given.length === 0) throw new TypeError('hosts is empty; name at least one node, such as http://127.0.0.1:8080.');
    for (const host of given) if (!isAddress(host)) throw new TypeError(`hosts contains '${host}'; give an absolute address such as http://127.0.0.1:8080.`);
    Object.assign(this, { given, connectTimeoutMs, hosts: HostList.distinct(given), nextIndex: 0, tried: 0, answered: 0, current: null });
  }

  get rounds() { return Math.floor(this.tried / this.hosts.length); }

  /** randomMs: the driver adds a part of it to the pause, drawn anew each time, so that many clients do not come at once. */
  next(spreadMs) {
    const isNewRound = this.tried > 0 && this.tried % this.hosts.length === 0;
    const halfMs = isNewRound ? Math.min(2000, 100 * 2 ** Math.min(this.rounds - 1, 10)) / 2 : 0;
    const silentRounds = Math.floor(Math.max(0, this.tried - this.answered) / this.hosts.length); // A prompt answer is no slow link.
    const limitMs = Math.min(this.connectTimeoutMs * 2 ** Math.min(silentRounds, 10), Math.max(CONNECT_MAX_MS, this.connectTimeoutMs));
    this.current = this.hosts[this.nextIndex];
    this.tried++;
    this.nextIndex = (this.nextIndex + 1) % this.hosts.length;
    return { host: this.current, pauseMs: halfMs, randomMs: halfMs + spreadMs, limitMs };
  }

  stay() {
    this.nextIndex = Math.max(0, this.indexOf(this.current));
    this.tried = Math.max(0, this.tried - 1);
  }

  continueFrom(other) {
    this.replace(other.hosts);
    this.nextIndex = Math.max(0, this.indexOf(other.current));
  }

  settled() { this.tried = this.answered = 0; }

  /** Where the server names a given host without a path, the given address stays: it may have a path that the server does not know of. */
  replace(hosts) {
    if (hosts.length === 0) return; // A node that knows no other is no reason to forget the rest.
    this.tried = Math.min(this.tried, 1);
    this.answered = 0;
    this.hosts = HostList.distinct([...hosts.map(host => this.asGiven(host)), ...this.given]);
    this.nextIndex = (this.indexOf(this.current) + 1) % this.hosts.length; // Not in the list: -1 + 1 is its first.
  }

  indexOf(host) { return host === null ? -1 : this.hosts.findIndex(h => HostList.key(h) === HostList.key(host)); }

  asGiven(host) {
    const key = HostList.key(host);
    return this.given.find(g => HostList.key(g) === key) ?? this.given.find(g => new URL(g).origin === key) ?? host;
  }

  /** A given host keeps its query. A host that the server named without one gets the first query that was given. */
  queryOf(host) {
    const candidates = this.given.includes(host) ? [host] : [host, ...this.given];
    return candidates.map(candidate => new URL(candidate).search).find(query => query !== '') ?? '';
  }

  /** Whether a host is reached without TLS although all given hosts have it. */
  isDowngrade(host) { return new URL(host).protocol !== 'https:' && this.given.every(g => new URL(g).protocol === 'https:'); }

  /** Nodes behind one proxy differ by their paths. */
  static key(host) {
    const url = new URL(host);
    return url.origin + url.pathname.replace(/\/+$/, '');
  }

  static distinct(hosts) {
    const seen = new Map();
    for (const host of hosts) if (!seen.has(HostList.key(host))) seen.set(HostList.key(host), host);
    return [...seen.values()];
  }
}

/**
 * One client's side of the protocol. Every input takes `effects`, an array, and appends what is to be done, in order: {send},
 * {complete, answer}, {reset}, {deliver: {room, items}}, {skip: {room, after}}, {rewind: {room, after}},
 * {endRoom}, {grow: {room, seq, text}}, {typing: {room, user}}, {roomsChanged}, {read}, {receipt}, {people}, {tell},
 * {stream, event}, {stream, rewound}, {stream, ended}, {timer, afterMs}, {disconnect}, {giveUp}.
 * A connection's life is nextHost, opened, received…, lost, with a tick each second; an attempt that fails skips the middle.
 */
export class ClientSession {
  constructor({ hosts, connectTimeoutMs = 2000, connectRoundsMax = 8, reads = false, queued = () => [], ...options }) {
    this.hosts = new HostList(hosts, connectTimeoutMs);
    this.commands = new CommandWindow(options);
    this.rooms = new RoomStreams(this.commands, options);
    this.entities = new EntityStreams(this.commands);
    Object.assign(this, { connectRoundsMax, phase: 'down', token: null, fatalCode: '', welcomedNow: false, welcomedAt: 0 });
    Object.assign(this, { spreadMs: 0, wasWelcomed: false, clientId: '', node: '', user: '', failOvers: 0 });
    Object.assign(this, { expiresInMs: null, lastBye: null, usesEarlierToken: false, reads, queued });
  }

  get isUp() { return this.phase === 'up'; }

  /** {host, pauseMs, randomMs, limitMs}: wait pauseMs and a random part of randomMs, then connect; limitMs for that, and as much for the welcome. */
  nextHost() {
    const spreadMs = this.wasWelcomed ? this.spreadMs : 0; // The first try after a connection that broke.
    this.wasWelcomed = false;
    return this.hosts.next(spreadMs);
  }

  opened(effects) {
    this.phase = 'hello';
    const token = this.token !== null && { token: this.token };
    const hides = ({ kind, fields }) => kind === 'status' && fields.show === 'invisible' && !fields.keepShow;
    const invisible = [...this.commands.unanswered, ...this.commands.waiting, ...this.queued()].some(hides) && { invisible: true };
    effects.push({ send: { op: 'hello', v: 1, ...token, ...invisible, ...(this.reads && { reads: true }), rooms: this.rooms.cursors() } });
  }

  lost(reason, nowMs, effects) {
    if (this.phase === 'ended') return;
    this.phase = 'down';
    if (this.welcomedNow && nowMs - this.welcomedAt >= 1000) this.hosts.settled(); // Sooner: a node in trouble is not hammered.
    effects.push({ tell: this.welcomedNow ? { state: 'lost', reason } : { state: 'attemptFailed', host: this.hosts.current, reason } });
    Object.assign(this, { wasWelcomed: this.welcomedNow, welcomedNow: false, node: '' });
    this.commands.close();
    this.rooms.interrupt();
    if (this.clientId !== '' && this.fatalCode !== 'NoUser') return;
    if (this.fatalCode) effects.push({ giveUp: this.fatalCode, message: `${this.hosts.current} refused this client: ${reason}` });
    else if (this.hosts.rounds >= this.connectRoundsMax && this.lastBye === 'Expired')
      effects.push({ giveUp: 'Expired', message: `The sign-in had expired in ${this.connectRoundsMax} rounds; supply a current one.` });
    else if (this.hosts.rounds >= this.connectRoundsMax)
      effects.push({ giveUp: 'Unreachable', message: `No host welcomed this client in ${this.connectRoundsMax} rounds; the last, ${this.hosts.current}, failed with: ${reason}` });
  }

  submit(command, effects) {
    this.rooms.addCursorTo(command);
    if (typeof command.room === 'string') this.rooms.spareSuccessor(command);
    this.commands.submit(command, effects);
  }

  /** Nothing is sent or answered any more; returns the commands that will never be answered. */
  end() {
    Object.assign(this, { phase: 'ended', node: '' });
    return this.commands.end();
  }

  due(timer, effects) {
    if (timer.connection !== this.commands.connection || !this.isUp) return; // A welcome sends everything again.
    if (timer.room) this.rooms.fillAgain(timer.room);
    else this.commands.due(timer, effects);
    this.commands.advance(effects);
  }

  /** To be called each second. */
  tick(effects) {
    if (this.isUp && !this.commands.tick(effects)) this.disconnect('The node answers neither commands nor a ping.', effects);
  }

  received(text, nowMs, effects) {
    if (this.phase !== 'hello' && !this.isUp) return;
    let frame;
    try {
      frame = JSON.parse(text);
    } catch (error) {
      this.disconnect(`The server sent a frame that is not understood: ${error.message}`, effects);
      return;
    }
    if (frame === null || typeof frame !== 'object') this.disconnect('The server sent a frame that is no JSON object.', effects);
    else if (frame.op === 'bye') this.bye(frame, effects);
    else if (frame.op === 'goaway') this.goAway(frame, effects);
    else if (frame.op === 'token') this.token = frame.token ?? this.token;
    else if (this.isUp) this.take(frame, effects);
    else if (frame.op === 'welcome') this.welcome(frame, nowMs, effects);
  }

  take(frame, effects) {
    this.commands.quietTicks = 0;
    switch (frame.op) {
      case 'ok': this.accepted(frame, effects); break;
      case 'err': this.refused(frame, effects); break;
      case 'items': this.rooms.items(roomOf(frame), frame.items ?? [], effects); break;
      case 'grow': this.rooms.grow(roomOf(frame), frame, effects); break;
      case 'skip': case 'rewind':
        this.rooms[frame.op](roomOf(frame), frame.after, effects);
        if (frame.at) this.rooms.saw(roomOf(frame), [{ seq: frame.after, at: frame.at }]);
        break;
      case 'left': this.rooms.ended(roomOf(frame), frame.code, frame.message, effects); break;
      case 'event': this.entities.event(frame, effects); break;
      case 'unfollowed': this.entities.unfollowed(frame, effects); break;
      case 'typing': effects.push({ typing: { room: roomOf(frame), user: frame.user ?? '' } }); break;
      case 'rooms': effects.push({ roomsChanged: true }); break;
      case 'read': effects.push({ read: readPositionOf(frame) }); break;
      case 'receipt': effects.push({ receipt: { room: roomOf(frame), user: frame.user, read: frame.read } }); break;
      case 'presence': effects.push({ people: (frame.people ?? []).map(personOf) }); break;
      case 'profiles': effects.push({ profilesChanged: frame.users ?? [] }); break;
      case 'spread': this.takeSpread(frame.ms); this.takeHosts(frame); break;
    }
    this.commands.advance(effects);
  }

  welcome(frame, nowMs, effects) {
    if (this.user !== '' && frame.user !== undefined && frame.user !== this.user) { // What waits would be said in his name.
      effects.push({ giveUp: 'OtherUser', message: `The server takes this client for ${frame.user} now, and it was made for ${this.user}; begin anew.` });
      return;
    }
    const isReset = this.clientId !== '' && (!frame.resumed || frame.client !== this.clientId);
    if (this.clientId !== '') this.failOvers++;
    Object.assign(this, { phase: 'up', welcomedNow: true, welcomedAt: nowMs, clientId: frame.client, node: frame.node ?? '' });
    this.user = frame.user ?? this.user;
    this.token = frame.token ?? this.token;
    this.expiresInMs = expiryOf(frame);
    const { replyNotices, deletesRooms, takesReports, blocksHide } = frame;
    this.limits = { ...frame.limits, replyNotices, deletesRooms, takesReports, blocksHide };
    this.takeSpread(frame.spreadMs);
    this.takeHosts(frame);
    effects.push({ tell: { state: 'connected', node: this.node, resumed: Boolean(frame.resumed) } });
    if (isReset) {
      this.commands.startAnew(effects);
      this.rooms.startAnew();
    }
    this.entities.resume();
    this.commands.open(frame.limits, effects);
  }

  takeSpread(ms) { if (ms >= 0) this.spreadMs = Math.min(ms, SPREAD_MAX_MS); }

  takeHosts(frame) {
    if (frame.hosts?.length > 0) this.servers = frame.hosts;
    this.hosts.replace((frame.hosts ?? []).map(h => h.url).filter(isAddress));
  }

  bye(frame, effects) {
    this.lastBye = frame.code;
    if (frame.code === 'NotServing') this.hosts.answered++;
    if (frame.code === 'NoUser' && this.usesEarlierToken) { // Not final: the callback may work again.
      this.disconnect('The accessToken callback failed, and the server rejected the earlier token.', effects);
      return;
    }
    if (frame.code === 'BadToken' && this.token !== null) {
      this.token = null; // The next hello, to the same host, asks for a new client id.
      this.hosts.stay();
    } else if (frame.code === 'ForeignOrigin') { // Behind a proxy, a node's own address may reject a page that the given one accepts.
      if (this.hosts.given.includes(this.hosts.current)) this.fatalCode = frame.code;
    } else if (['NoUser', 'BadVersion', 'BadFrame', 'FrameTooLong'].includes(frame.code)) {
      this.fatalCode = frame.code;
    }
    this.disconnect(`${frame.code}: ${frame.message}`, effects);
  }

  goAway(frame, effects) {
    this.takeHosts(frame);
    effects.push({ tell: { state: 'goAway', reason: frame.reason ?? '' } });
    this.disconnect(`The node asked its clients to go: ${frame.reason ?? ''}`, effects);
  }

  disconnect(reason, effects) {
    this.phase = 'closing';
    this.commands.isOpen = false;
    effects.push({ disconnect: reason });
  }

  accepted(frame, effects) {
    const command = this.commands.find(frame.id);
    if (!command) return; // A repeat's answer: the first one counted. Or that of a ping.
    this.commands.settle(command);
    if (opensRoom(command)) this.rooms.opened(command.room, frame.after ?? frame.seq ?? 0, frame.at);
    else if (['leave', 'unsubscribe'].includes(command.kind)) this.rooms.left(command.room);
    if (opensRoom(command) && frame.at) this.rooms.saw(command.room, [{ seq: frame.after, at: frame.at }]);
    if (command.kind === 'history') this.rooms.saw(command.room, frame.items ?? []);
    if (command.kind === 'fill') this.rooms.filled(command, frame, effects);
    else if (command.kind === 'follow') this.entities.opened(command, frame, effects);
    else if (command.kind !== 'unfollow') effects.push({ complete: command, answer: answerOf(command, frame) });
  }

  refused(frame, effects) {
    if (frame.id === 0) effects.push({ tell: { state: 'frameRefused', code: frame.code, message: frame.message } });
    const command = this.commands.find(frame.id);
    if (!command) return;
    if (frame.retry) {
      this.commands.retryLater(command, frame.afterMs, effects);
    } else if (frame.code === 'IdUsed') {
      command.sent = false; // Not under this id: it goes out again under the next client id.
      this.token = null;
      this.disconnect('Another client has the token of this one.', effects);
    } else {
      this.commands.settle(command); // A final refusal ends the wait of those behind it as well.
      if (opensRoom(command)) this.rooms.notOpened(command.room);
      if (command.kind === 'fill') this.rooms.notFilled(command, frame, effects);
      else if (command.kind === 'follow') this.entities.end(frame, effects);
      else if (command.kind !== 'unfollow') effects.push({ complete: command, answer: { code: frame.code, message: frame.message ?? '', ...(frame.starts && { starts: frame.starts }) } });
    }
  }
}
