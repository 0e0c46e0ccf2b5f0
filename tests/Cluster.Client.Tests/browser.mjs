// Plays the browser client against sockets and a clock of its own.
//   node browser.mjs <actor-cluster-client.js>
// Prints one line a case, "ok NAME" or "failed NAME: why", and exits 1 if any failed.

import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

let now = 0;
let timers = [];
Object.defineProperty(globalThis, 'performance', { value: { now: () => now } });
globalThis.setTimeout = (action, ms) => {
  timers.push({ at: now + ms, action });
  return timers.at(-1);
};
globalThis.clearTimeout = timer => { timers = timers.filter(t => t !== timer); };
console.error = () => {}; // What handlers throw is told there.
Math.random = () => 1;

const { ClusterClient, addressOf, directRoom, privateRoom } = await import(pathToFileURL(resolve(process.argv[2])).href);

/** What a page hands out as WebSocket; the case is its server. */
class Socket {
  static opened = [];
  static refuses = () => false;

  constructor(url) {
    if (Socket.refuses(url)) throw new Error('An insecure connection may not be made from a page of https.');
    Object.assign(this, { url, sent: [], closed: false });
    Socket.opened.push(this);
  }

  send(text) { this.sent.push(JSON.parse(text)); }
  close() { this.closed = true; }
  tell(frame) { this.onmessage({ data: JSON.stringify(frame) }); }
  welcome(limits = {}, fields = {}) {
    this.onopen();
    this.tell({ op: 'welcome', v: 1, client: 'c1', token: 't', resumed: false, node: 'n', hosts: [], limits, ...fields });
  }
  /** The newest command, answered. */
  answer(fields) { this.tell({ op: 'ok', id: this.sent.at(-1).id, ...fields }); }
}

const settled = () => new Promise(done => setImmediate(done));

/** Timers fire when they are due. */
function pass(ms) {
  for (const until = now + ms; ;) {
    const due = timers.filter(t => t.at <= until).sort((a, b) => a.at - b.at)[0];
    if (!due) {
      now = until;
      return;
    }
    now = Math.max(now, due.at);
    fire(due);
  }
}

/** Time passes, and the timers that were due fire only then, as on a hidden page. */
function passHidden(ms) {
  now += ms;
  for (const due of timers.filter(t => t.at <= now)) fire(due);
}

function fire(timer) {
  timers = timers.filter(t => t !== timer);
  timer.action();
}

async function connected(options = {}, limits) {
  const client = new ClusterClient({ hosts: ['http://a'], user: 'ada', WebSocket: Socket, ...options });
  const connecting = client.connect();
  pass(0);
  const socket = Socket.opened.at(-1);
  socket.welcome(limits);
  await connecting;
  return { client, socket };
}

const failsWith = (promise, code, says) => assert.rejects(promise, error => error.code === code && error.message.includes(says));

const cases = {
  async 'a text that is none fails its own call only'() {
    const { client, socket } = await connected();
    await failsWith(client.say('raku', 'half \ud83d'), 'BadCommand', 'surrogate');
    await failsWith(client.join('\udc00'), 'BadCommand', 'surrogate');
    await failsWith(client.presence(['ada', '\ud800x']), 'BadCommand', 'surrogate');
    const saying = client.say('raku', 'whole \ud83d\ude00 \\ud83d');
    assert.deepEqual(socket.sent.slice(1).map(f => [f.id, f.text]), [[1, 'whole \ud83d\ude00 \\ud83d']]);
    socket.answer({ seq: 5 });
    assert.deepEqual(await saying, { seq: 5 });
  },

  async 'a command that is too long fails its own call only'() {
    const { client, socket } = await connected({}, { frameBytes: 1000 });
    await failsWith(client.say('raku', 'x'.repeat(1000)), 'FrameTooLong', 'frames of 1000');
    await failsWith(client.say('raku', '\u20ac'.repeat(330)), 'FrameTooLong', 'frames of 1000');
    client.say('raku', 'x'.repeat(800));
    assert.equal(socket.sent.length, 2);
    assert.equal(socket.closed, false);
  },

  async 'a file is sent below the socket of the node, and again where that node fails'() {
    const { client, socket } = await connected({ hosts: ['https://a/chat/'] });
    const [posted, answers] = [[], [new TypeError('reset'), { status: 502, text: '<html>' }, { status: 200, text: '{"id":"f1","name":"a.txt","type":"x","bytes":2}' }]];
    globalThis.fetch = async (url, { method, body }) => {
      posted.push([method, url, body.type, await body.text()]);
      const answer = answers.shift();
      if (answer instanceof Error) throw answer;
      return { ...answer, statusText: '', json: async () => JSON.parse(answer.text) };
    };
    const bringing = client.attach('raku', Object.assign(new Blob(['hi'], { type: 'text/html' }), { name: 'a.txt' }));
    for (let tries = 1; tries <= 3; tries++) {
      const { id, ...asked } = socket.sent.at(-1);
      assert.deepEqual(asked, { op: 'cmd', cmd: 'attach', room: 'raku', name: 'a.txt', bytes: 2 });
      socket.answer({ url: `ws/files/t${tries}` });
      for (let i = 0; i < 5; i++) await settled();
      pass(1500);
      await settled();
    }
    const file = await bringing;
    assert.deepEqual(posted, [1, 2, 3].map(tries => ['POST', `https://a/chat/ws/files/t${tries}`, '', 'hi']));
    client.say('raku', '', { files: [file] });
    assert.deepEqual(socket.sent.at(-1).files, ['f1']);
    client.say('raku', 'none');
    assert.equal('files' in socket.sent.at(-1), false);
    const fetching = client.file('raku', 'f1');
    socket.answer({ url: 'ws/files/t' });
    assert.equal(await fetching, 'https://a/chat/ws/files/t');
    client.close();
  },

  async 'a file that is refused is not sent again'() {
    const { client, socket } = await connected();
    let posts = 0;
    globalThis.fetch = async () => ({ status: 403, json: async () => ({ code: 'NotInRoom', message: 'You are not in room raku any more.', retry: false }), posts: ++posts });
    const bringing = client.attach('raku', new Blob(['hi']), { name: 'a' });
    socket.answer({ url: 'ws/files/t' });
    await failsWith(bringing, 'NotInRoom', 'any more');
    assert.equal(posts, 1);
    client.close();
  },

  async 'no more commands wait than may'() {
    const { client, socket } = await connected({ waitingMax: 2 });
    socket.onclose({ reason: '' });
    const waiting = [client.say('raku', '1'), client.say('raku', '2')];
    await failsWith(client.say('raku', '3'), 'TooManyWaiting', '2 commands wait');
    pass(100);
    Socket.opened.at(-1).welcome();
    waiting.forEach(w => w.catch(() => {}));
    assert.deepEqual(Socket.opened.at(-1).sent.slice(1).map(f => f.text), ['1', '2']);
    client.say('raku', '4').catch(() => {});
    assert.equal(Socket.opened.at(-1).sent.at(-1).text, '4');
    client.close();
  },

  async 'a handler that throws ends the client, and everybody who waits is told'() {
    for (const break_ of [
      (client, socket) => {
        client.onConnection = () => { throw new Error('no such element'); };
        socket.onclose({ reason: '' });
      },
      (client, socket) => {
        client.onItems = () => { throw new Error('no such element'); };
        socket.tell({ op: 'items', room: 'raku', items: [{ seq: 2, kind: 'message', user: 'bob', text: 'hi', at: 1 }] });
      },
    ]) {
      const { client, socket } = await connected();
      const joining = client.join('raku');
      socket.answer({ seq: 1, members: 1 });
      await joining;
      const saying = client.say('raku', 'hi');
      break_(client, socket);
      await failsWith(saying, 'HandlerFailed', 'no such element');
      await failsWith(client.say('raku', 'again'), 'HandlerFailed', 'no such element');
      assert.equal(socket.closed, true);
    }
  },

  async 'a command whose fate is unknown is rejected although the handler before it threw'() {
    const { client, socket } = await connected();
    const saying = client.say('raku', 'hi');
    socket.onclose({ reason: '' });
    pass(100);
    client.onConnection = () => { throw new Error('no such element'); };
    Socket.opened.at(-1).welcome();
    await assert.rejects(saying);
  },

  async 'a host that the page may not connect to is a failed attempt'() {
    Socket.refuses = url => url.startsWith('ws://a/');
    try {
      const client = new ClusterClient({ hosts: ['http://a', 'http://b'], WebSocket: Socket });
      const changes = [];
      client.onConnection = change => changes.push([change.state, change.host]);
      const connecting = client.connect();
      pass(0);
      Socket.opened.at(-1).welcome();
      await connecting;
      assert.equal(Socket.opened.at(-1).url, 'ws://b/ws');
      assert.deepEqual(changes, [['attemptFailed', 'http://a'], ['connected', undefined]]);
    } finally {
      Socket.refuses = () => false;
    }
  },

  async 'where no host may be connected to, connecting fails'() {
    Socket.refuses = () => true;
    try {
      const client = new ClusterClient({ hosts: ['http://a', 'http://b'], WebSocket: Socket });
      const connecting = client.connect();
      pass(60000);
      await failsWith(connecting, 'Unreachable', 'insecure');
    } finally {
      Socket.refuses = () => false;
    }
  },

  async 'a hidden page whose timers come late keeps a connection that answers'() {
    const { socket } = await connected();
    for (let minute = 1; minute <= 5; minute++) {
      passHidden(60000);
      assert.equal(socket.sent.at(-1).cmd, 'ping');
      socket.answer({});
    }
    passHidden(8 * 3600 * 1000);
    socket.answer({});
    await settled();
    assert.equal(socket.closed, false);
  },

  async 'a silent server is asked after 15 seconds, asked again, and given up'() {
    const { socket } = await connected();
    pass(24999);
    assert.deepEqual([socket.sent.slice(1).map(f => f.cmd), socket.closed], [['ping', 'ping'], false]);
    pass(1);
    assert.equal(socket.closed, true);
  },

  async 'a host that is no address is refused at once'() {
    for (const host of ['localhost:8080', 'ws://a', '/chat', '', undefined])
      assert.throws(() => new ClusterClient({ hosts: ['http://a', host], user: 'ann', WebSocket: Socket }), { name: 'TypeError', message: /give an absolute address/ });
    assert.throws(() => new ClusterClient({ hosts: ['http://a'], newestMax: 501, WebSocket: Socket }), /newestMax is 501/);
  },

  async 'a page under a path uses the socket of its folder, also after a fail-over'() {
    const { client, socket } = await connected({ hosts: ['https://a/chat/'] });
    assert.equal(socket.url, 'wss://a/chat/ws?user=ada');
    socket.tell({ op: 'goaway', reason: '', hosts: [{ name: 'a', url: 'https://a' }] });
    pass(100);
    assert.notEqual(Socket.opened.at(-1), socket);
    assert.equal(Socket.opened.at(-1).url, 'wss://a/chat/ws?user=ada');
    client.close();
  },

  async 'a slow link connects, and stays connected'() {
    const client = new ClusterClient({ hosts: ['http://a', 'http://b'], WebSocket: Socket });
    const connecting = client.connect();
    const began = now;
    for (let known = Socket.opened.length; client.clientId === ''; pass(100)) { // A handshake takes 3 s, an answer 1.5 s.
      for (; known < Socket.opened.length; known++) {
        const socket = Socket.opened[known];
        const later = (ms, action) => setTimeout(() => { if (!socket.closed) action(); }, ms);
        later(3000, () => socket.onopen());
        later(4500, () => socket.tell({ op: 'welcome', v: 1, client: 'c1', token: 't', resumed: false, node: 'n', hosts: [] }));
        socket.send = text => { const { id } = JSON.parse(text); if (id) later(1500, () => socket.tell({ op: 'ok', id })); };
      }
      assert.ok(now < began + 60000, 'it does not connect within a minute');
    }
    await connecting;
    const socket = Socket.opened.at(-1);
    for (let minute = 0; minute < 5; minute++) {
      client.read('raku', 1);
      pass(60000);
    }
    assert.equal(socket.closed, false);
    client.close();
  },

  async 'the return of a dead node\'s clients is spread'() {
    const { client, socket } = await connected();
    socket.tell({ op: 'spread', ms: 700 });
    pass(2000);
    const before = Socket.opened.length;
    socket.onclose({ reason: '' });
    pass(699);
    assert.equal(Socket.opened.length, before);
    pass(1);
    assert.equal(Socket.opened.length, before + 1);
    client.close();
  },

  async 'the user\'s name is the server\'s'() {
    const client = new ClusterClient({ hosts: ['http://a'], WebSocket: Socket });
    assert.equal(client.user, null);
    client.connect();
    pass(0);
    Socket.opened.at(-1).welcome({}, { user: 'ann' });
    assert.equal(client.user, 'ann');
    client.close();
  },

  async 'rooms are named by keys, which tell what they are'() {
    const { client, socket } = await connected();
    const told = [];
    Object.assign(client, {
      onItems: (room, items) => told.push([addressOf(room), items[0].text]), onTyping: (room, user) => told.push([addressOf(room), user]),
      onRooms: () => told.push('rooms'), onSkipped: (room, after) => told.push([addressOf(room), after]),
    });
    client.join(directRoom('bob'), { newest: 5 });
    assert.deepEqual(socket.sent.at(-1), { op: 'cmd', id: 1, cmd: 'join', direct: 'bob', newest: 5 });
    socket.answer({ seq: 3, members: 2, head: 7, after: 2 });
    socket.tell({ op: 'items', direct: 'bob', items: [{ seq: 3, kind: 'message', user: 'bob', text: 'hi', at: 1 }] });
    socket.tell({ op: 'skip', direct: 'bob', after: 6 });
    socket.tell({ op: 'typing', private: 'x8', user: 'eve' });
    socket.tell({ op: 'rooms' });
    assert.deepEqual(told, [[{ kind: 'direct', name: 'bob' }, 'hi'], [{ kind: 'direct', name: 'bob' }, 6], [{ kind: 'private', name: 'x8' }, 'eve'], 'rooms']);
    assert.deepEqual([addressOf('raku'), addressOf(privateRoom('x8'))], [{ kind: 'room', name: 'raku' }, { kind: 'private', name: 'x8' }]);
    assert.throws(() => privateRoom(undefined), /give a text/);
    client.close();
  },

  async 'read positions are asked for in the hello, and the focus is said again on the next connection'() {
    const { client, socket } = await connected({ reads: true });
    const told = [];
    client.onRead = position => told.push(position);
    socket.tell({ op: 'read', direct: 'bob', read: 7, unread: 3, head: 11 });
    assert.equal(socket.sent[0].reads, true);
    assert.deepEqual(told, [{ room: directRoom('bob'), head: 11, read: 7, unread: 3, mentions: 0 }]);
    for (const room of [undefined, 'one', 'one']) client.focus(room);
    assert.deepEqual(socket.sent.slice(1), [{ op: 'cmd', id: 1, cmd: 'focus' }, { op: 'cmd', id: 2, cmd: 'focus', room: 'one' }]);
    socket.onclose({});
    client.focus('two');
    pass(200);
    Socket.opened.at(-1).welcome({}, { resumed: true });
    await settled();
    assert.deepEqual(Socket.opened.at(-1).sent.at(-1), { op: 'cmd', id: 3, cmd: 'focus', room: 'two' });
    client.close();
  },

  async 'bad input fails its own call at once, and nobody need wait for it'() {
    const { client, socket } = await connected();
    await failsWith(client.join(), 'BadRoomName', 'name one');
    await failsWith(client.say('raku'), 'BadCommand', "undefined for 'text'");
    await failsWith(client.edit('raku', NaN, 'hi'), 'BadCommand', "NaN for 'seq'");
    await failsWith(client.history('raku', 0.5, 10), 'BadCommand', "0.5 for 'after'");
    assert.equal(socket.sent.length, 1);
    client.say('raku', 'hi');
    client.close();
    client.say('raku', 'late');
    await settled(); // An unhandled rejection would end this process.
    const closed = new ClusterClient({ hosts: ['http://a'], WebSocket: Socket });
    closed.close();
    await failsWith(closed.connect(), 'Disposed', 'closed');
  },
};

let [failed, playing] = [0, ''];
process.on('exit', code => { if (code === 13) console.log(`failed ${playing}: something that it waits for never happens`); });
for (const [name, play] of Object.entries(cases)) {
  [timers, playing] = [[], name];
  try {
    await play();
    console.log(`ok ${name}`);
  } catch (error) {
    failed++;
    console.log(`failed ${name}: ${error.message.replaceAll('\n', ' ')}`);
  }
}
process.exit(failed > 0 ? 1 : 0);
