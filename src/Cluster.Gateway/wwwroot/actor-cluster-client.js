// Browser client of an ActorCluster gateway: fails over in host-list order, resumes, and neither loses, repeats nor reorders a
// room's items. No dependencies; import it as a module:
//
//   const client = new ClusterClient({ hosts: [location.origin], user: 'ada' });
//   client.onItems = (room, items) => …;  await client.connect();  await client.join('raku');  await client.say('raku', 'hi');
//
// A command's promise is fulfilled when the server has it on stable storage, however many fail-overs that takes. A handler that throws
// ends the client ('HandlerFailed'), since an item that was half handled can be neither repeated nor skipped.
//
// `room` is the name of a public room, or what privateRoom(id) and directRoom(user) give; addressOf(room) tells which it is.

import { ClusterClientError, upload } from './actor-cluster-files.js';
import { KNOWN_MAX, copyOf, fingerprintOf, pageOf } from './actor-cluster-list.js';
import { addressOf, directRoom } from './actor-cluster-rooms.js';
import { ClientSession, conferenceKey } from './actor-cluster-session.js';
import { AccessTokens, subprotocolsOf } from './actor-cluster-tokens.js';
import { LIMITS, ON_REPLY, RUN, SIGNAL } from './store/client-keys.js';

export { ClusterClientError } from './actor-cluster-files.js';
export { ClientSession, addressOf, conferenceKey, directRoom, privateRoom } from './actor-cluster-session.js';

const ASK_AFTER_MS = 15000;
const DEFER_MAX_MS = 8000;
const DEFER_SPREADS = 12;

/** Options that were not given are no fields. */
const given = fields => Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
const positionOf = item => (item ? { seq: item.seq, at: item.at } : undefined);

export class ClusterClient {
  #session;
  #options;
  #tokens;
  #socket = null;
  #ended = null;
  #connecting = null;
  #timers = new Set();
  #heardAt = 0;
  #asked = false;
  #conferences = new Map();
  /** The room that focus() named last; empty for none, and null if it was never called. */
  #focus = null;
  /** Ends what goes over HTTP when another node is connected to: the former one may be frozen, and would never answer. */
  #stay = new AbortController();
  #stayedAt = '';
  #address = null; // Of the gateway that was connected to last.

  /**
   * hosts: addresses ('http://h:8080') in fail-over order; a path counts, as behind a proxy. user: sent as ?user=, where the server
   * believes it. newestMax: 0 to 500, how many items of a room are told at most after a time without a connection (see onSkipped).
   * WebSocket: the class to use, for where there is no global one. The rest has defaults.
   * accessToken: returns the token before each connection attempt and for renewals. path: the gateway's, appended to each host.
   * reads: true to get onRead, and not onRooms, when the user reads on another device.
   */
  constructor({ user = null, accessToken = null, path = '/ws', WebSocket = globalThis.WebSocket, predecessor, ...session }) {
    if (!WebSocket) throw new TypeError('There is no WebSocket here; pass a class as the option WebSocket.');
    if (!/^\/[^?#]*$/.test(path))
      throw new TypeError(`path is '${path}'; give one that starts with a slash and has no query, such as /ws.`);
    this.#session = new ClientSession(session);
    this.#options = { user, WebSocket, path: path.replace(/(.)\/+$/, '$1') };
    this.#tokens = accessToken === null ? null : new AccessTokens(accessToken, predecessor?.#tokens);
    if (predecessor) this.#session.hosts.continueFrom(predecessor.#session.hosts);
    /** (room, items): in order, each item once. Items are {from, seq, kind, user, text, at, …}, as docs/client-protocol.md has them. */
    this.onItems = () => {};
    /** (room, after): what lies between the last item and this one was left out; history() has it. Only where newestMax is given. */
    this.onSkipped = () => {};
    /** (room, after): the server's database went back. Drop the items after this one; onItems goes on from there with what the room has now. */
    this.onRewound = () => {};
    /** (room, seq, text): an open message has this text so far. An `edited` item ends it. */
    this.onGrowth = () => {};
    /** (room, user): he writes something now. It is told again every 5 s. */
    this.onTyping = () => {};
    /** (): what rooms() answers has changed. After a time without a connection ask again in any case. */
    this.onRooms = () => {};
    /** ({room, head, read, unread, mentions}): the user has read elsewhere. Only with the option `reads`. */
    this.onRead = () => {};
    /** ({room, user, read}): another member has read up to there. Only after receipts() on this connection. */
    this.onReceipt = () => {};
    /** (people): how those are now whom watch() names, {user, online, show, text, seen}; first all of them, then who has changed. */
    this.onPeople = () => {};
    /** (users): their profiles have changed since users() was asked about them. Ask again, also after a reconnect. */
    this.onProfiles = () => {};
    /** (room, code, message): the room's stream ended without a leave() of this client. */
    this.onRoomEnded = () => {};
    /** ({state: 'connected' | 'lost' | 'attemptFailed' | 'goAway' | 'frameRefused' | 'ended', …}); after 'ended' the client does nothing any more. */
    this.onConnection = () => {};
  }

  /** Name of the node connected to; empty while there is none. */
  get node() { return this.#session.node; }
  /** The user's name as the server has it; before the first welcome the option, or null. */
  get user() { return this.#session.user || this.#options.user; }
  /** The nodes that the server named last, in fail-over order: {name, url, description}. */
  get servers() { return this.#session.servers ?? []; }
  get clientId() { return this.#session.clientId; }
  get failOvers() { return this.#session.failOvers; }
  get hasEnded() { return this.#ended !== null; }

  /** Vue wraps only plain objects in its proxies, which private fields reject. */
  get [Symbol.toStringTag]() { return 'ClusterClient'; }
  get [LIMITS]() { return this.#session.limits; }

  [RUN](kind, room, fields, signal) { return this.#run(kind, room, given(fields), signal); }

  seenIn(room) { return this.#session.rooms.seenIn(room); }

  /** Fulfilled at the first welcome; from then on the client keeps itself connected until close(). */
  connect() {
    if (this.#connecting === null) {
      const promise = new Promise((resolve, reject) => { this.#connecting = { resolve, reject }; });
      promise.catch(() => {}); // Observed, should nobody be waiting.
      this.#connecting.promise = promise;
      if (this.#ended) this.#connecting.reject(this.#ended);
      else this.#dial();
    }
    return this.#connecting.promise;
  }

  /** {seq}: makes a room, the user its owner. */
  create(room, { title, topic, type, data, sharedHistory } = {}) { return this.#run('create', room, given({ title, topic, type, data, sharedHistory })); }

  deleteRoom(room) { return this.#run('deleteRoom', room); }

  /** {receipts: [{user, read}]} */
  receipts(room) { return this.#run('receipts', room); }

  /** level: all, mentions, none or default. until: the end of a mute, or 0 for none. */
  notify(room, { level, until } = {}) { return this.#run('notify', room, given({ level, until: until && +until })); }

  /** {seq}: replaces the room's type and data; what is absent is cleared. */
  setData(room, { type, data } = {}) { return this.#run('setData', room, given({ type, data })); }

  /** {title, topic, type, data, members, head} of a chat room; `members` is their number. */
  info(room) { return this.#run('info', room); }

  /**
   * {seq, members, head, after}: the user becomes a member, at `seq`; there are so many after item `head`. Items behind `after` follow, some
   * maybe before this is fulfilled. newest: how many of those before the join are among them, 0 to 500.
   */
  join(room, { newest } = {}) { return this.#run('join', room, given({ newest })); }

  /** The same for a chat room of the user's list, but it never makes the user a member. */
  subscribe(room, { newest = 0 } = {}) { return this.#run('join', room, { newest, ifMember: true }); }

  /** Ends a chat room's stream, and keeps the membership. Await the room's join first. */
  unsubscribe(room) { return this.#run('unsubscribe', room); }

  /** {seq}: ends the membership and forgets the room. */
  leave(room, { upTo } = {}) { return this.#run('leave', room, given({ upTo })); }

  /**
   * {seq} of the message, which comes in the stream as well. reply: the first message of its thread.
   * answers: the one there that it answers. files: 10 at most, as attach() gave them.
   */
  say(room, text, { reply, answers, inRoom, files = [], type, data, asOf, outboxKey, seenSeq, seenAt, [SIGNAL]: signal } = {}) {
    const thumbnails = files.filter(f => f.thumbnail).map(({ id, thumbnail, width, height }) => ({ file: id, id: thumbnail, width, height }));
    const fields = given({ reply, answers, inRoom, thumbnails: thumbnails.length > 0 ? thumbnails : undefined, type, data, outboxKey, seenSeq, seenAt, asOf: positionOf(asOf) });
    return this.#run('say', room, { text, ...fields, ...(files.length > 0 && { files: files.map(f => f.id) }) }, signal);
  }

  /** {id, name, type, bytes}: brings a File, or a Blob with a name, to a room; within a day a message of the user there may carry it. */
  attach(room, file, { name = file.name, signal, onProgress } = {}) {
    return upload(() => this.#addressOf('attach', room, { name, bytes: file.size }), file, () => this.#stay.signal, signal, onProgress);
  }

  /** Where a file of a message is, for a minute: for an <img>, a link or fetch(). */
  file(room, id) { return this.#addressOf('file', room, { file: id }); }

  /** {seq} of the change. `seq` is that of the user's own message. Without `data` the message keeps its data. */
  edit(room, seq, text, { data, asOf } = {}) { return this.#run('edit', room, { seq, text, ...given({ data, asOf: positionOf(asOf) }) }); }

  /** {seq} of the change. */
  delete(room, seq) { return this.#run('delete', room, { seq }); }

  /** {seq} of the change, 0 where it was so already. off: takes the emoji back. */
  react(room, seq, emoji, { off = false } = {}) { return this.#run('react', room, { seq, text: emoji, ...(off && { off }) }); }

  /** Ends an open message with its text so far: the user's own, a reply to theirs, or as a moderator any. */
  stopMessage(room, seq) { return this.#run('stopMessage', room, { seq }); }

  /** What onGrowth has told last of an open message; undefined for nothing. */
  textSoFar(room, seq) { return this.#session.rooms.rooms.get(room)?.drafts.get(seq); }

  /** Pins a message; for moderators and owners, and for both users of a direct conversation. */
  pinMessage(room, seq) { return this.#run('pinMessage', room, { seq }); }

  unpinMessage(room, seq) { return this.#run('unpinMessage', room, { seq }); }

  /** {seq} of the change, 0 where it was so already: invite, remove, ban … whom, or title, topic with a text, or close, open. */
  do(room, act, { whom, text } = {}) { return this.#run('do', room, { act, ...given({ whom, text }) }); }

  /** The user has read up to there. */
  read(room, seq) { return this.#run('read', room, { seq }); }

  /** The others are told that he writes; to be repeated every 5 s. */
  typing(room) { return this.#run('typing', room); }

  /** From now on onTyping is called only for this room; without a room, not at all. It lasts across reconnects. */
  focus(room = '') {
    if (room === this.#focus) return;
    this.#focus = room;
    this.#sendFocus();
  }

  /** {items, head, begins, stale}: what was said after `after`; moves no cursor. */
  history(room, after, limit) { return this.#run('history', room, { after, limit }); }

  /** The same for the newest items before `before`, in order. */
  historyBefore(room, before, limit) { return this.#run('history', room, { before, limit }); }

  /** The same without other items than messages; 100 at most. */
  messagesBefore(room, before, limit) { return this.#run('history', room, { before, limit, onlyMessages: true }); }

  /** {found: [{room, item}], before}: messages with all words of a text, the newest first; in one room, or in all of the user's. */
  search(text, { room = '', author, since, until, before, limit = 20 } = {}) {
    return this.#run('search', room, { text, limit, ...given({ author, since: since && +since, until: until && +until, before }) });
  }

  /** {found, before}: the replies to a message, the newest first. */
  thread(room, seq, { before, limit = 100 } = {}) { return this.#run('search', room, { reply: seq, limit, ...given({ before }) }); }

  /** {found, before}: the read and unread messages that mention the user, the newest first. */
  mentions({ before, limit = 20 } = {}) { return this.#run('mentions', '', { limit, ...given({ before }) }); }

  /** {rooms: [{room, title, topic, members}], behind}: the public rooms, if the server lists them. */
  directory(text = '', { behind, limit = 50 } = {}) { return this.#run('directory', '', { text, limit, ...given({ behind }) }); }

  /** {seq}: that user can neither write to this one directly nor invite them. off: ends that. */
  block(user, { off = false } = {}) { return this.#run('block', directRoom(user), off ? { off } : {}); }

  /** {users} whom this user has blocked. */
  blocked() { return this.#run('blocked', ''); }

  /** {report}: reports the message `seq`, or the member `whom`. */
  report(room, { seq, whom, reason }) { return this.#run('report', room, given({ seq, whom, reason })); }

  /** {reports, open, before, admin}: the open reports that the user may decide. */
  reports({ room = '', before, limit = 50 } = {}) { return this.#run('reports', room, given({ before, limit })); }

  decide(report, decision = {}) { return this.#run('decide', '', given({ ...decision, report })); }

  /** {decisions} of the user's reports, and against the user. */
  decisions() { return this.#run('decisions', ''); }

  /** {found: [{room, item}], before}: the pinned messages, the newest message first. */
  pinnedMessages(room, { before } = {}) { return this.#run('pinnedMessages', room, given({ before })); }

  /** {members: [{user, role}]}: by name, from the one after `behind`. */
  members(room, { behind, invited, banned, limit = 500 } = {}) { return this.#run('members', room, { ...given({ behind, invited, banned }), limit }); }

  /** {rooms: [{room, title, role, invited, since, head, read, unread, at}]}: what the user is in or invited to. */
  rooms({ after, known = [], withLast } = {}) {
    if (!Array.isArray(known) || known.some(entry => typeof entry?.room !== 'string'))
      throw new TypeError('known must be an array of entries, as rooms() returns them.');
    if (known.length === 0) return this.#run('rooms', '', given({ after, withLast }));
    const copies = known.slice(0, KNOWN_MAX).map(copyOf);
    const fields = given({ after, withLast, known: copies.map(entry => fingerprintOf(addressOf(entry.room), entry)) });
    const page = this.#run('rooms', '', fields).then(reply => pageOf(reply, copies));
    page.catch(() => {}); // Observed, as in #run.
    return page;
  }

  /** After a reconnect: calls an action once the node's other clients have had time to return, unless the connection ends first. */
  defer(action) {
    const socket = this.#socket;
    const longestMs = Math.min(DEFER_MAX_MS, DEFER_SPREADS * this.#session.spreadMs);
    this.#after(longestMs * (1 + Math.random()) / 2, () => this.#socket === socket && this.#raise(action));
  }

  /** {profiles: [{user, displayName, avatarUrl, locked, ambiguous}]} of 1 to 500 users; unknown users are left out. */
  users(users) { return this.#run('users', '', { users }); }

  /** {profiles}: searches the application's user directory. */
  searchUsers(text, { limit = 20 } = {}) { return this.#run('users', '', { text, limit }); }

  /** {online, unknown}: the set of those users who are connected to any node, and the names that no user has. */
  presence(users) { return this.#run('presence', '', { users }); }

  /** Whether the user wants to be spoken to: available, away, busy, doNotDisturb or invisible, with a line of text, on all of his devices. */
  status(show, text = '', { keepShow = false, keepText = false } = {}) {
    return this.#run('status', '', { show, text, ...(keepShow && { keepShow }), ...(keepText && { keepText }) });
  }

  /** Watches these people and no others, 1,000 at most; to be repeated after each 'connected'. */
  watch(users) { return this.#run('watch', '', { users }); }

  /** Fulfilled when the node connected to has answered. */
  ping() { return this.#run('ping', ''); }

  /** For Conference (actor-cluster-conference.js), which hears of it by {onItems(items), onEnded(code, message)}. */
  conference(name, listener) {
    const room = conferenceKey(name);
    this.#conferences.set(room, listener);
    const run = kind => (fields = {}) => this.#run(kind, room, given(fields));
    const kinds = ['schedule', 'reschedule', 'join', 'leave', 'say', 'delete', 'history', 'do', 'state', 'guestLink', 'publish', 'subscribe', 'answer', 'candidates', 'stop'];
    return Object.fromEntries(kinds.map(kind => [kind, run(kind)]));
  }

  /** One of the application's entities: {send(name, data), get(), follow(after, onEvent, {onRewound, signal})}. */
  entity(kind, id) {
    const address = { kind, entity: id };
    return {
      send: (name, data) => this.#run('entityCommand', '', { ...address, name, ...given({ data }) }),
      get: () => this.#run('entityState', '', { ...address }),
      follow: (after, onEvent, options) => this.#follow({ ...address, after }, onEvent, options),
    };
  }

  /** Ends the client; commands without an answer are rejected, their effect is unknown. */
  close() {
    const socket = this.#socket;
    this.#finish('Disposed', 'The client was closed. A command that had no reply yet may have taken effect.');
    socket?.close(1000);
  }

  async #addressOf(kind, room, fields) { return new URL((await this.#run(kind, room, fields)).url, this.#address).href; }

  #sendFocus() { if (this.#focus !== null && this.#session.isUp) this.#run('focus', this.#focus); }

  #run(kind, room, fields = {}, signal = null) {
    const answer = new Promise((resolve, reject) => {
      if (this.#ended) throw this.#ended;
      const effects = [];
      const command = { kind, room, fields, resolve, reject };
      signal?.addEventListener('abort', () => {
        command.isAbandoned = true;
        reject(new ClusterClientError('Discarded', 'The command was cancelled. It may have taken effect.'));
      });
      this.#session.submit(command, effects);
      this.#perform(effects);
    });
    answer.catch(() => {}); // Whoever does not wait for the answer need not hear of it; unobserved it would end a process of Node.js.
    return answer;
  }

  #follow(fields, onEvent, { onRewound, signal } = {}) {
    let stop;
    const ended = new Promise((resolve, reject) => {
      if (this.#ended) throw this.#ended;
      if (typeof onEvent !== 'function') throw new TypeError('follow takes the seq to begin after, and then a function for the events.');
      if (signal?.aborted) return resolve();
      const stream = { fields, onEvent, onRewound, signal, reject };
      stop = () => {
        this.#feed(this.#socket, effects => this.#session.entities.unfollow(stream, effects));
        resolve();
      };
      signal?.addEventListener('abort', stop);
      this.#feed(this.#socket, effects => this.#session.entities.follow(stream, effects));
    });
    ended.catch(() => {}).then(() => signal?.removeEventListener('abort', stop)); // Observed, as in #run.
    return ended;
  }

  #tellFollower({ stream, event, rewound, ended }) {
    if (stream.signal?.aborted) return;
    if (ended) stream.reject(new ClusterClientError(ended.code, ended.message));
    else this.#raise(() => (event ? stream.onEvent(event) : stream.onRewound?.(rewound)));
  }

  #dial() {
    const { host, pauseMs, randomMs, limitMs } = this.#session.nextHost();
    this.#after(pauseMs + Math.random() * randomMs, () => (this.#tokens ? this.#openWithToken(host, limitMs) : this.#open(host, limitMs)));
  }

  #openWithToken(host, limitMs) {
    if (this.#session.hosts.isDowngrade(host)) {
      this.#lost(null, `${host} is not encrypted, unlike the given hosts, so it does not get the access token.`);
      return;
    }
    this.#tokens.forAttempt(limitMs).then(({ token, isEarlier }) => {
      this.#session.usesEarlierToken = isEarlier;
      if (!this.#ended) this.#open(host, limitMs, token);
    }, error => this.#lost(null, `The accessToken callback failed: ${error?.message ?? error}`));
  }

  #open(host, limitMs, token = '') {
    const { user, WebSocket, path } = this.#options;
    const address = new URL(host);
    address.pathname = address.pathname.replace(/\/*$/, () => path);
    address.search = address.hash = '';
    this.#address = address.href;
    address.search = this.#session.hosts.queryOf(host);
    address.protocol = address.protocol === 'https:' ? 'wss:' : 'ws:';
    if (user !== null) address.searchParams.set('user', user);
    let socket;
    try {
      socket = token ? new WebSocket(address.href, subprotocolsOf(token)) : new WebSocket(address.href);
    } catch (error) {
      this.#lost(null, `${host} cannot be connected to from here: ${error.message}`); // Such as http from a page of https; another host may do.
      return;
    }
    this.#socket = socket;
    this.#heard();
    let isOpen = false;
    const limit = isDone => this.#after(limitMs, () => {
      if (this.#socket === socket && !isDone()) this.#lost(socket, `${host} did not answer within ${limitMs} ms.`);
    });
    limit(() => isOpen);
    this.#watch(socket);
    socket.onopen = () => {
      isOpen = true;
      limit(() => this.#session.isUp);
      this.#feed(socket, effects => this.#session.opened(effects));
    };
    socket.onmessage = event => {
      this.#heard();
      this.#feed(socket, effects => this.#session.received(event.data, this.#heardAt, effects));
    };
    socket.onclose = event => this.#lost(socket, event.reason || `The connection to ${host} broke.`);
    socket.onerror = () => {}; // A close follows and says it.
  }

  #feed(socket, input) {
    if (this.#socket !== socket || this.#ended) return;
    const effects = [];
    try {
      input(effects);
    } catch (error) {
      this.#lost(socket, `The server sent a frame that is not understood: ${error.message}`);
      return;
    }
    this.#perform(effects);
  }

  #lost(socket, reason) {
    if (this.#socket !== socket || this.#ended) return;
    this.#socket = null;
    this.#tokens?.stop();
    if (socket) {
      socket.onclose = null;
      socket.close();
    }
    const effects = [];
    this.#session.lost(reason, performance.now(), effects);
    this.#perform(effects);
    if (!this.#ended) this.#dial();
  }

  #heard() {
    this.#heardAt = performance.now();
    this.#asked = false;
  }

  /**
   * A page cannot ping, so a silent server is asked a question, which is a command: the session gives up a node that answers none. It does
   * so only after two unanswered queries, because timers fire late in hidden tabs.
   */
  #watch(socket) {
    this.#after(1000, () => {
      if (this.#socket !== socket) return;
      this.#feed(socket, effects => this.#session.tick(effects));
      if (this.#session.isUp && !this.#asked && performance.now() - this.#heardAt >= ASK_AFTER_MS) {
        this.#asked = true;
        this.ping();
      }
      this.#watch(socket);
    });
  }

  #perform(effects) {
    const socket = this.#socket;
    for (const effect of effects) {
      if (effect.send) socket?.send(JSON.stringify(effect.send));
      else if (effect.complete && effect.answer.code) effect.complete.reject(rejectionOf(effect.answer));
      else if (effect.complete) {
        this.#raise(() => this[ON_REPLY]?.(effect.complete, effect.answer, this.#session.rooms.rooms.get(effect.complete.room)?.cursor));
        effect.complete.resolve(effect.answer);
      }
      else if (effect.reset) effect.reset.reject(new ClusterClientError('ClientReset', `Whether '${effect.reset.kind}' took effect is unknown: the session was lost.`));
      else if (effect.deliver) this.#raise(() => this.#listenerOf(effect.deliver.room).onItems(effect.deliver.items));
      else if (effect.stream) this.#tellFollower(effect);
      else if (effect.skip) this.#raise(() => this.onSkipped(effect.skip.room, effect.skip.after));
      else if (effect.rewind) this.#raise(() => this.#listenerOf(effect.rewind.room).onRewound?.(effect.rewind.after));
      else if (effect.profilesChanged) this.#raise(() => this.onProfiles(effect.profilesChanged));
      else if (effect.grow) this.#raise(() => this.onGrowth(effect.grow.room, effect.grow.seq, effect.grow.text));
      else if (effect.typing) this.#raise(() => this.onTyping(effect.typing.room, effect.typing.user));
      else if (effect.roomsChanged) this.#raise(() => this.onRooms());
      else if (effect.read) this.#raise(() => this.onRead(effect.read));
      else if (effect.receipt) this.#raise(() => this.onReceipt(effect.receipt));
      else if (effect.people) this.#raise(() => this.onPeople(effect.people));
      else if (effect.endRoom) this.#raise(() => this.#listenerOf(effect.endRoom.room).onEnded(effect.endRoom.code, effect.endRoom.message));
      else if (effect.timer) this.#after(effect.afterMs, () => this.#feed(this.#socket, due => this.#session.due(effect.timer, due)));
      else if (effect.disconnect) this.#lost(socket, effect.disconnect);
      else if (effect.giveUp) {
        this.#raise(() => this.onConnection({ state: 'ended', code: effect.giveUp, reason: effect.message }));
        this.#finish(effect.giveUp, effect.message);
        socket?.close(1000);
      }
      else if (effect.tell) {
        if (effect.tell.state === 'connected') {
          this.#connecting.resolve();
          if (this.#focus !== null) queueMicrotask(() => this.#sendFocus()); // After the commands that are sent again.
          this.#tokens?.keepRenewed(this.#session.expiresInMs, accessToken => this.#run('renew', '', { accessToken }));
          if (this.#stayedAt !== this.node) {
            this.#stay.abort();
            [this.#stay, this.#stayedAt] = [new AbortController(), this.node];
          }
        }
        this.#raise(() => this.onConnection(effect.tell));
      }
    }
  }

  #listenerOf(room) {
    return this.#conferences.get(room) ?? {
      onItems: items => this.onItems(room, items),
      onEnded: (code, message) => this.onRoomEnded(room, code, message),
      onRewound: after => this.onRewound(room, after),
    };
  }

  #raise(handler) {
    if (this.#ended) return;
    try {
      handler();
    } catch (error) {
      const socket = this.#socket;
      console.error(error);
      this.#finish('HandlerFailed', `A handler of the client's events failed, which ended the client: ${error?.message ?? error}`, { cause: error });
      socket?.close(1000);
      try {
        this.onConnection({ state: 'ended', code: 'HandlerFailed', reason: this.#ended.message });
      } catch {
        // It is that handler.
      }
    }
  }

  #finish(code, message, options) {
    if (this.#ended) return;
    this.#ended = new ClusterClientError(code, message, options);
    this.#socket = null;
    this.#tokens?.stop();
    for (const timer of this.#timers) clearTimeout(timer);
    this.#timers.clear();
    for (const command of this.#session.end()) command.reject(this.#ended);
    for (const stream of this.#session.entities.clear()) stream.reject(this.#ended);
    this.#connecting?.reject(this.#ended);
    for (const listener of this.#conferences.values()) queueMicrotask(() => listener.onClosed?.(code, message));
  }

  #after(ms, action) {
    if (this.#ended) return;
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      action();
    }, ms);
    this.#timers.add(timer);
  }
}

function rejectionOf({ code, message, starts }) {
  return Object.assign(new ClusterClientError(code, message), starts && { starts });
}
