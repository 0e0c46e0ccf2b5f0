// Checks the browser client's tokens, addresses and custom data against fake sockets and a fake clock.

import assert from 'node:assert/strict';
import { ClusterClient } from '../../src/Cluster.Gateway/wwwroot/actor-cluster-client.js';
import { Conference } from '../../src/Cluster.Gateway/wwwroot/actor-cluster-conference.js';
import { runCases } from '../browser/cases.mjs';

const DAY_MS = 86400000;
let now = 0;
let timers = [];
let sockets = [];
Object.defineProperty(globalThis, 'performance', { value: { now: () => now } });
globalThis.setTimeout = (action, ms) => {
  timers.push({ at: now + (ms < 2 ** 31 ? ms : 0), action }); // Real timers overflow in the same way.
  return timers.at(-1);
};
globalThis.clearTimeout = timer => (timers = timers.filter(other => other !== timer));
Math.random = () => 1;

class Socket {
  sent = [];

  constructor(url, protocols) {
    this.url = url;
    this.protocols = protocols;
    sockets.push(this);
  }

  get token() { return Buffer.from(this.protocols[1].replace('actorcluster.bearer.', ''), 'base64url').toString(); }
  get renewals() { return this.sent.filter(frame => frame.cmd === 'renew').map(frame => frame.accessToken); }

  send(text) { this.sent.push(JSON.parse(text)); }
  close() {}
  tell(frame) { this.onmessage({ data: JSON.stringify(frame) }); }
  answer(fields) { this.tell({ op: fields.code ? 'err' : 'ok', id: this.sent.at(-1).id, ...fields }); }

  greet(fields) {
    this.onopen();
    this.tell({ op: 'welcome', client: 'c1', token: 't', resumed: true, node: 'n', ...fields });
  }
}

async function pass(ms) {
  for (const until = now + ms; ;) {
    await new Promise(setImmediate);
    const [due] = timers.filter(timer => timer.at <= until).sort((a, b) => a.at - b.at);
    now = due?.at ?? until;
    if (!due) return;
    clearTimeout(due);
    due.action();
  }
}

/** A callback that returns the results in turn, and throws those that are errors. */
const inTurn = (...results) => async () => {
  const result = results.length > 1 ? results.shift() : results[0];
  if (result instanceof Error) throw result;
  return result;
};

async function start(options, welcome) {
  const client = new ClusterClient({ hosts: ['http://a'], WebSocket: Socket, ...options });
  const changes = [];
  client.onConnection = change => changes.push(change);
  const connecting = client.connect();
  await pass(0);
  if (welcome) sockets[0].greet(welcome);
  return { client, changes, connecting, socket: sockets[0] };
}

const cases = {
  async 'a deletion names the room that the client has seen'() {
    const { socket, client } = await start({}, { outboxKeys: true });
    client.join('desk');
    socket.answer({ seq: 5, after: 4, head: 5 });
    const seen = () => {
      client.deleteRoom('desk').catch(() => {});
      return [socket.sent.at(-1).seenSeq, socket.sent.at(-1).seenAt];
    };
    assert.deepEqual(seen(), [5, undefined]);
    socket.tell({ op: 'items', room: 'desk', items: [{ seq: 5, kind: 'created', at: 70 }] });
    assert.deepEqual(seen(), [5, 70]);

    // The room's successor is joined before the stream has left the deleted room.
    client.join('desk');
    socket.answer({ seq: 7, after: 6, head: 7 });
    assert.deepEqual(seen(), [7, undefined]);
  },

  async 'a list is completed with the known entries that the server confirms'() {
    const { socket, client } = await start({}, {});
    const raku = { room: 'raku', role: 'member', since: 12, head: 530, read: 500, unread: '21', at: 1641305640000 };
    const listing = client.rooms({ known: [{ room: 'gone' }, raku] });
    raku.unread++;
    assert.equal(socket.sent.at(-1).known[1], 'befa0984c183988a');
    socket.answer({ same: [1], rooms: [{ room: 'older', at: 5 }] });
    assert.deepEqual((await listing).rooms.map(entry => [entry.room, entry.unread]), [['raku', 21], ['older', 0]]);
  },

  async 'a deferred action waits at most eight seconds, and ends with its connection'() {
    const { socket, client } = await start({}, { spreadMs: 5000 });
    let calls = 0;
    client.defer(() => calls++);
    await pass(7999);
    assert.equal(calls, 0);
    await pass(1);
    client.defer(() => calls++);
    socket.onclose({});
    await pass(9000);
    assert.equal(calls, 1);
  },

  async 'a token travels in a subprotocol, and each attempt asks for one'() {
    const { socket } = await start({ accessToken: inTurn('ü?>>~', 'second', '') }, {});
    assert.deepEqual([socket.url, socket.protocols], ['ws://a/ws', ['actorcluster.v1', 'actorcluster.bearer.w7w_Pj5-']]);
    socket.tell({ op: 'bye', code: 'Expired' });
    await pass(100);
    sockets[1].onclose({});
    await pass(200);
    assert.deepEqual([sockets[1].token, sockets[2].protocols], ['second', undefined]);
  },

  async 'a failing or hanging callback falls back to the earlier token, whose rejection is not final'() {
    const { socket, client } = await start({ accessToken: inTurn('first', new Promise(() => {}), new Error('down'), 'new') }, {});
    await pass(1000);
    socket.onclose({});
    await pass(2000);
    sockets[1].greet({ op: 'bye', code: 'NoUser' });
    await pass(100);
    sockets[2].onclose({});
    await pass(200);
    sockets[3].greet({});
    assert.deepEqual([sockets.map(each => each.token), client.node], [['first', 'first', 'first', 'new'], 'n']);
  },

  async 'without an earlier token a failing callback fails the attempt'() {
    const { connecting } = await start({ accessToken: inTurn(new Error('down'), { secret: 1 }), connectRoundsMax: 2 });
    await pass(1000);
    await assert.rejects(connecting, { code: 'Unreachable', message: /accessToken callback failed: .* type object/ });
    assert.equal(sockets.length, 0);
  },

  async 'a first connect that only gets Expired ends with that code'() {
    const { connecting, socket } = await start({ accessToken: inTurn('old'), connectRoundsMax: 1 });
    socket.greet({ op: 'bye', code: 'Expired' });
    await assert.rejects(connecting, { code: 'Expired' });
  },

  async 'a token is renewed at 80 %, with backoff until its expiry is later'() {
    const { socket } = await start({ accessToken: inTurn('t1', new Error('down'), 'foreign', 't1', 't2') }, { expiresInMs: 10000 });
    await pass(8249);
    assert.deepEqual(socket.renewals, []);
    await pass(1);
    socket.answer({ code: 'OtherUser' });
    await pass(500);
    socket.answer({ expiresInMs: 1250 });
    await pass(999);
    assert.deepEqual(socket.renewals, ['foreign', 't1']);
    await pass(1);
    socket.answer({ expiresInMs: 5000 });
    await pass(3999);
    assert.deepEqual(socket.renewals, ['foreign', 't1', 't2']);
    await pass(1);
    socket.answer({});
    await pass(10000);
    assert.equal(socket.renewals.length, 4);
  },

  async 'a long lifetime does not overflow the timer, and closing leaves no timer'() {
    const { socket, client } = await start({ accessToken: inTurn('t1') }, { expiresInMs: 365 * DAY_MS });
    await pass(5000);
    client.close();
    assert.deepEqual([socket.renewals, timers], [[], []]);
  },

  async 'an unanswered renewal is not repeated on the next connection'() {
    const { socket } = await start({ accessToken: inTurn('t1', 't2', 't3') }, { expiresInMs: 2000 });
    await pass(1600);
    socket.onclose({});
    await pass(0);
    sockets[1].greet({});
    assert.deepEqual([socket.renewals, sockets[1].token, sockets[1].renewals], [['t2'], 't3', []]);
  },

  async 'path and query also apply to named hosts, and a token is not sent without TLS'() {
    const hosts = [{ url: 'http://plain' }, { url: 'https://b' }];
    const options = { hosts: ['https://a/app/?tenant=7'], path: '/chat/', user: 'ann', accessToken: inTurn('t1') };
    const { socket } = await start(options, { hosts });
    socket.onclose({});
    await pass(0);
    assert.deepEqual(sockets.map(each => each.url), ['wss://a/app/chat?tenant=7&user=ann', 'wss://b/chat?tenant=7&user=ann']);
    assert.throws(() => new ClusterClient({ hosts: ['http://a'], WebSocket: Socket, path: 'chat' }), /starts with a slash/);
  },

  async 'data may be any JSON value, and a retry sends it unchanged'() {
    const { client, socket } = await start({}, {});
    client.create('shop', { type: 'ticket', data: -1.5 });
    client.edit('shop', 3, 'text', { data: false });
    client.setData('shop');
    new Conference(client, 'standup').say('text', { data: [null] });
    assert.deepEqual(socket.sent.slice(1).map(({ cmd, data, prev }) => [cmd, data, prev]),
      [['create', -1.5, undefined], ['edit', false, 1], ['setData', undefined, 2], ['say', [null], undefined]]);
    const data = { toString: 1, note: null };
    client.say('yard', 'text', { type: 'order', data });
    data.note = 'changed';
    socket.answer({ code: 'Busy', retry: true, afterMs: 5 });
    await pass(5);
    assert.deepEqual(socket.sent.slice(5).map(frame => frame.data), [{ toString: 1, note: null }, { toString: 1, note: null }]);
    data.self = data;
    for (const bad of [null, NaN, 1n, () => {}, data, { deep: ['\ud800'] }]) {
      await assert.rejects(client.say('yard', 'text', { data: bad }), { code: 'BadCommand' });
    }
  },

  async 'replies and items carry types, data, profiles and unknown names'() {
    const { client, socket } = await start({}, {});
    const answered = (promise, fields) => {
      socket.answer(fields);
      return promise;
    };
    const info = { title: 'T', topic: '', type: 'ticket', data: 0, members: 2, head: 9 };
    const profiles = [{ user: 'u1', displayName: 'Ann' }];
    const item = { seq: 1, kind: 'message', user: '', system: true, type: 'order', data: false };
    assert.deepEqual(await answered(client.info('shop'), info), info);
    assert.deepEqual(await answered(client.searchUsers('an'), { profiles }), { profiles });
    assert.deepEqual(socket.sent.at(-1), { op: 'cmd', id: 2, cmd: 'users', text: 'an', limit: 20 });
    assert.deepEqual((await answered(client.presence(['x']), { unknown: ['x'] })).unknown, ['x']);
    assert.deepEqual((await answered(client.watch(['y']), { unknown: ['y'] })).unknown, ['y']);
    assert.equal((await answered(client.rooms(), { rooms: [{ room: 'shop', type: 'ticket' }] })).rooms[0].type, 'ticket');
    const [{ system, type, data }] = (await answered(client.history('shop', 0, 1), { items: [item] })).items;
    assert.deepEqual([system, type, data], [true, 'order', false]);
  },

  async 'mentions name no room, and come as a page of a search'() {
    const { client, socket } = await start({}, {});
    const asked = client.mentions({ before: 90, limit: 5 });
    assert.deepEqual(socket.sent.at(-1), { op: 'cmd', id: 1, cmd: 'mentions', limit: 5, before: 90 });
    socket.answer({ found: [{ room: 'shop', item: { seq: 7, kind: 'message', user: 'ann', text: '@bob' } }], before: 41, partial: true });
    const { found, before, partial } = await asked;
    assert.deepEqual([found.map(({ room, item }) => [room, item.seq, item.text]), before, partial], [[['shop', 7, '@bob']], 41, true]);
  },

  async 'an entity gets a command again under its id, and a lost session ends the wait'() {
    const { client, socket } = await start({}, {});
    const lot = client.entity('auction', 'lot-7');
    const [low, bid, state] = [lot.send('bid', { amount: 1 }), lot.send('bid', { amount: 9 }), lot.get()];
    const sent = { op: 'cmd', id: 2, cmd: 'entityCommand', kind: 'auction', entity: 'lot-7', name: 'bid', data: { amount: 9 } };
    socket.tell({ op: 'err', id: 1, code: 'Rejected', message: 'TooLow' });
    socket.onclose({});
    await pass(100);
    sockets[1].greet({});
    assert.deepEqual([socket.sent[2], sockets[1].sent[1]], [sent, sent]);
    sockets[1].onclose({});
    await pass(200);
    sockets[2].greet({ client: 'c2', resumed: false });
    assert.deepEqual(sockets[2].sent.slice(1), [{ op: 'cmd', id: 1, cmd: 'entityState', kind: 'auction', entity: 'lot-7' }]);
    sockets[2].answer({ seq: 4, data: { highest: 9 } });
    await assert.rejects(low, { code: 'Rejected', message: 'TooLow' });
    await assert.rejects(bid, { code: 'ClientReset' });
    assert.deepEqual(await state, { state: { highest: 9 }, seq: 4 });
  },

  async 'a followed entity resumes at its cursor, and reports a rollback and its end'() {
    const { client, socket } = await start({}, {});
    const seen = [];
    const following = client.entity('auction', 'lot-7').follow(3, event => seen.push(event), { onRewound: after => seen.push(after) });
    const follow = { op: 'cmd', cmd: 'follow', kind: 'auction', entity: 'lot-7' };
    socket.answer({ after: 3 });
    socket.tell({ op: 'event', id: 1, seq: 4, at: 70, name: 'outbid', data: { amount: 9 } });
    socket.onclose({});
    await pass(100);
    sockets[1].greet({});
    sockets[1].answer({ after: 2, at: 50 });
    sockets[1].tell({ op: 'unfollowed', id: 2, code: 'Unavailable', retry: true });
    assert.deepEqual(sockets[1].sent.slice(1), [{ ...follow, id: 2, after: 4, at: 70 }, { ...follow, id: 3, after: 2, at: 50 }]);
    sockets[1].answer({ after: 2 });
    sockets[1].tell({ op: 'unfollowed', id: 3, code: 'NotAllowed', message: 'No.', retry: false });
    await assert.rejects(following, { code: 'NotAllowed' });
    assert.deepEqual(seen, [{ seq: 4, at: 70, user: null, name: 'outbid', data: { amount: 9 } }, 2]);
  },

  async 'a stream that is ended while it waits for a retry or in the queue frees its place'() {
    const { client, socket } = await start({}, { limits: { unanswered: 1 } });
    const lot = client.entity('auction', 'lot-7');
    const stop = new AbortController();
    const streams = [0, 5, 9].map(after => lot.follow(after, () => {}, { signal: stop.signal }));
    socket.answer({ code: 'Unavailable', retry: true });
    stop.abort();
    await Promise.all([...streams, pass(100)]);
    socket.answer({ code: 'BadCommand' });
    socket.answer({});
    assert.deepEqual(socket.sent.slice(1).map(frame => frame.after ?? frame.cmd), [0, 5, 'unfollow']);
  },

  async 'failing entities and streams leave places for other calls'() {
    const { client, socket } = await start({}, {});
    const fail = (count, call) => {
      const before = socket.sent.length;
      for (let i = 0; i < count; i++) {
        call(i);
        socket.answer({ code: 'Unavailable', retry: true });
      }
      return socket.sent.length - before;
    };
    assert.equal(fail(200, () => client.entity('auction', 'bad').get()), 8);
    assert.equal(fail(200, i => client.entity('auction', `lot-${i}`).send('bid')), 88);
    assert.equal(fail(200, i => client.say(`room-${i}`, 'hi')), 24);
    assert.equal(fail(100, i => client.entity('auction', `lot-${i}`).follow(0, () => {})), 100);
  },

  async 'a failed stream is opened again'() {
    const { client, socket } = await start({}, {});
    const seen = [];
    client.entity('auction', 'lot-7').follow(0, event => seen.push(event.seq));
    socket.answer({ code: 'Unavailable', retry: true });
    await pass(100);
    socket.answer({ after: 0 });
    socket.tell({ op: 'event', id: 2, seq: 1, at: 1, name: 'opened', data: {} });
    assert.deepEqual(seen, [1]);
  },

  async 'calls that wait for their entity keep their order across a reconnect'() {
    const { client, socket } = await start({}, {});
    const amounts = [...Array(200).keys()];
    for (const amount of amounts) client.entity('auction', 'lot-7').send('bid', { amount });
    socket.onclose({});
    await pass(100);
    sockets[1].greet({});
    for (const amount of amounts) sockets[1].tell({ op: 'ok', id: amount + 1 });
    assert.deepEqual(sockets[1].sent.slice(1).map(frame => frame.data.amount), amounts);
  },

  async 'a command for an entity is rejected if JSON would drop one of its values'() {
    const { client } = await start({}, {});
    const collections = [new Map([[1, 2]]), new Set([1]), Object.assign(new Map([[1, 2]]), { name: 'own' })];
    for (const value of [...collections, NaN, Infinity, new Date('x'), new URLSearchParams('a=1'), /a/]) {
      const sending = client.entity('auction', 'lot-7').send('bid', { value });
      await assert.rejects(Promise.race([sending, pass(0)]), { code: 'BadCommand', message: /'value'/ });
    }
  },

  async 'no more commands overtake an unanswered one than its entity remembers'() {
    const { client, socket } = await start({}, {});
    for (const id of ['lot-8', 'lot-7']) client.entity('auction', id).send('bid');
    for (let sent = 0; sent < 256; sent++) {
      client.entity('auction', 'lot-7').send('bid');
      if (sent < 255) socket.answer({});
    }
    assert.equal(socket.sent.at(-1).id, 257);
    socket.tell({ op: 'ok', id: 2 });
    assert.equal(socket.sent.at(-1).id, 258);
  },

  async 'a signal ends a stream that is open or opening, and so does the end of the client'() {
    const { client, socket } = await start({}, {});
    const lot = client.entity('auction', 'lot-7');
    const stop = new AbortController();
    const [open, opening, other] = [stop, stop, {}].map(({ signal }) => lot.follow(0, () => assert.fail('delivered'), { signal }));
    socket.tell({ op: 'ok', id: 1, after: 0 });
    stop.abort();
    socket.tell({ op: 'ok', id: 2, after: 0 });
    for (const id of [1, 2]) socket.tell({ op: 'event', id, seq: 1, at: 1, name: 'opened', data: {} });
    await Promise.all([open, opening]);
    assert.deepEqual(socket.sent.filter(frame => frame.cmd === 'unfollow').map(frame => frame.stream), [1, 2, 2]);
    await assert.rejects(lot.follow(-1, () => {}), { code: 'BadCommand' });
    await assert.rejects(lot.follow(() => {}), TypeError);
    client.close();
    await assert.rejects(other, { code: 'Disposed' });
  },
};

await runCases(cases, play => {
  timers = [];
  sockets = [];
  return play();
});
