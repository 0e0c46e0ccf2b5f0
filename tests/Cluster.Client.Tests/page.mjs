// Plays the chat page's rooms against a client of its own.
//   node page.mjs <chat-rooms.js>
// Prints "ok NAME", or exits with 1.

import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

const url = pathToFileURL(resolve(process.argv[2]));
const { Rooms } = await import(url.href);
const { Conversation } = await import(new URL('room/conversation.js', url).href);
const { Drafts, NOTHING, draftKeyOf } = await import(new URL('room/drafts.js', url).href);

const messages = (...texts) => texts.map((text, i) => ({ from: i + 1, seq: i + 1, kind: 'message', user: 'bob', text, at: i + 1 }));
let stored = messages('kept', 'lost', 'lost');
const sentReads = [];
const client = {
  user: 'ann',
  node: 'one',
  connect: async () => {},
  seenIn: () => ({}),
  receipts: async () => ({ receipts: [] }),
  rooms: async () => ({ rooms: [{ room: 'yard', head: stored.length, read: 0, unread: stored.length }] }),
  join: async () => ({ members: 2, head: stored.length }),
  history: async (_, after) => ({ items: stored.filter(item => item.seq > after), begins: 0 }),
  historyBefore: async (_, before) => ({ items: stored.filter(item => item.seq < before), begins: 0 }),
  pinnedMessages: async () => ({ found: [], before: 0 }),
  info: async () => ({}),
  read: (...position) => sentReads.push(position),
};
const rooms = new Rooms(client);
const conversation = new Conversation(client, 'yard', null);
rooms.onItems = (_, items) => conversation.take(items);
rooms.onRestarted = (_, after) => conversation.restart(after);
const yard = await rooms.open('yard');
conversation.start(yard.head, yard);
conversation.open();
await new Promise(setImmediate);

stored = messages('kept', 'new');
client.onRewound('yard', 1);
client.onItems('yard', stored.slice(1));
conversation.open();
await new Promise(setImmediate);

assert.deepEqual(conversation.pager.timeline.items.map(item => item.text), ['kept', 'new']);
assert.equal(yard.head, 2);
console.log('ok after a rewind the page shows what the room has now');

rooms.mentionsMe = text => text.includes('@ann');
const counts = item => {
  client.onItems('yard', [{ seq: yard.head + 1, user: 'bob', text: '', at: 9, ...item }]);
  return [yard.unread, yard.mentions];
};
assert.deepEqual(counts({ kind: 'message', text: '@ann' }), [3, 1]);
assert.deepEqual(counts({ kind: 'edited', of: 3, text: 'nobody' }), [3, 0]);
assert.deepEqual(counts({ kind: 'edited', of: 3, text: '@ann again' }), [3, 1]);
assert.deepEqual(counts({ kind: 'deleted', of: 3 }), [2, 0]);
rooms.markRead(yard, 1, stored.slice(0, 1));
assert.equal(yard.unread, 1);
console.log('ok the counts follow edits, deletions and what was read');

client.blocked = async () => ({ users: ['bob'] });
assert.deepEqual(counts({ kind: 'blocked', user: 'ann' }), [1, 0]);
await new Promise(setImmediate);
rooms.onNews = () => assert.fail('A blocked user has raised a notification.');
assert.deepEqual(counts({ kind: 'message', text: '@ann' }), [2, 0]);
console.log('ok a blocked user mentions nobody');

let head = 4;
client.rooms = async () => ({ rooms: [{ room: 'hall', head, read: 4, unread: head - 4 }] });
client.subscribe = async () => ({ members: 2, head: head = 5 });
await rooms.refresh();
assert.equal((await rooms.open('hall')).unread, 1);
console.log('ok a message between the list and the join is unread');

const hall = rooms.all.get('hall');
rooms.onNews = () => {};
client.onItems('hall', [{ seq: ++head, kind: 'message', user: 'eve', text: '@ann Lee', at: 9 }]);
assert.equal(hall.mentions, 1);
await new Promise(resolve => { rooms.onList = resolve; });
assert.deepEqual([hall.unread, hall.mentions], [2, 0]);
console.log('ok the server decides whom a message mentions');

let joins = 0;
const others = Array.from({ length: 1000 }, (_, index) => ({ room: `other${index}` }));
client.subscribe = async key => ({ members: key === 'hall' ? ++joins : 1, head: 0 });
client.rooms = async () => ({ rooms: [{ room: 'hall', head: 4, read: 1, unread: 3 }, ...others] });
client.onRoomEnded('hall', 'TooManyRooms', '');
await rooms.refresh();
assert.deepEqual([rooms.all.get('hall'), hall.unread, joins, sentReads], [hall, 3, 0, []]);
others.pop();
await rooms.refresh();
assert.equal(joins--, 1);
console.log('ok a room beyond the limit of streams has the counts of the server, and gets a stream that becomes free');

client.rooms = async () => ({ rooms: [{ room: 'left', head: 7 }] });
client.join = async () => ({ members: ++joins, head: 9 });
client.subscribe = () => Promise.reject({ code: 'NotInRoom' });
await rooms.refresh();
await new Promise(setImmediate);
assert.deepEqual([rooms.list, joins], [[], 0]);
console.log('ok a list that is older than a leave makes nobody a member');

client.subscribe = async () => ({ members: 2, head: 8 });
for (const read of [8, 5]) {
  client.rooms = async () => ({ rooms: [{ room: 'restored', head: 8, read, unread: 8 - read }] });
  await rooms.refresh();
}
assert.deepEqual(sentReads, [['restored', 8]]);
console.log('ok a read position that the server has lost is sent again');

stored = messages(...Array(300).fill('missed'));
conversation.restart(200);
conversation.open();
conversation.take(stored.slice(200));
conversation.learnPosition(280);
assert.deepEqual([conversation.newAfter, conversation.pager.target], [280, { kind: 'unread', seq: 281 }]);
console.log('ok after a gap, the room opens where the user has stopped reading on another device');

const drafts = new Drafts();
const unsent = ['first', 'second', 'third'].map(text => ({ text, key: text, reply: 0, files: [] }));
client.say = () => Promise.reject({ code: 'NotInRoom' });
await Promise.allSettled(unsent.map(draft => conversation.send(draft)));
drafts.set('yard', { ...NOTHING, text: 'first', rejected: 'first' });
drafts.keepRejected(conversation.outbox.all, 'yard');
assert.equal(drafts.get('yard').text, 'first\nsecond\nthird');
console.log('ok the draft keeps each rejected message of a room that has ended');

drafts.set('yard', NOTHING);
drafts.set(draftKeyOf('yard', 250), { ...NOTHING, text: 'a reply' });
client.thread = client.pinnedMessages;
conversation.watcher = { changed() {}, threadLost: root => drafts.detach('yard', root) };
await conversation.openThread(250);
conversation.restart(240);
assert.deepEqual([conversation.panel, drafts.get('yard').text, drafts.get(draftKeyOf('yard', 250)).text], [null, 'a reply', '']);
console.log('ok the draft of a lost thread moves to its room');

const restored = rooms.all.get('restored');
const early = new Conversation(client, 'restored', null);
restored.skip(70);
early.start(restored.head, restored);
assert.equal(early.position.seq, 8);
console.log('ok a room that is opened before its gap is counted opens at the read position');

early.learnPosition(8);
early.learnPosition(20);
assert.equal(early.pager.target, null);
console.log('ok once a gap is counted, a read on another device does not move the view');

const pinned = new Conversation(client, 'restored', null);
const pinPage = text => ({ found: [{ item: { kind: 'message', seq: 3, text } }] });
pinned.take([{ kind: 'edited', seq: 9, of: 3, text: 'Meet at 10' }]);
client.pinnedMessages = async () => pinPage('Asked before the gap');
const outdated = pinned.pins.reload();
pinned.restart(200);
await outdated;
const afterGap = pinned.pins.items;
client.pinnedMessages = async () => pinPage('Cancelled');
await pinned.pins.reload();
assert.deepEqual([afterGap, pinned.find(3).text], [[], 'Cancelled']);
console.log('ok after a gap, the pins have no change and no reply from before it');

client.rooms = async () => ({ rooms: [{ room: 'restored', head: 70, read: 70 }] });
await rooms.refresh();
rooms.mentionsMe = () => false;
rooms.onItems = () => {};
client.onItems('restored', [{ kind: 'message', seq: 71, at: 1, user: 'zoe', text: '@New Name' }]);
const wasOutdated = restored.isOutdated;
rooms.learnOwnName('New Name');
assert.deepEqual([wasOutdated, restored.isOutdated], [false, true]);
client.rooms = async () => ({ rooms: [{ room: 'restored', head: 71, read: 70, unread: 1, mentions: 1 }] });
await rooms.refresh();
console.log('ok a mention that arrives before the new name is counted again');

const reacted = new Conversation(client, 'restored', null);
reacted.pins.add([{ kind: 'message', seq: 3, reactions: { '👍': ['zoe', 'bob'], '🎉': ['zoe'] } }]);
reacted.take([{ kind: 'reacted', seq: 9, of: 3, user: 'zoe', off: true, text: null }]);
assert.deepEqual(reacted.find(3).reactions, { '👍': ['bob'] });
console.log('ok the reactions of a user who was erased during an absence are removed');

const { Connection } = await import(new URL('room/connection.js', url).href);
const { directRoom } = await import(new URL('actor-cluster-client.js', url).href);
const spellings = new Map([['sales\u3000team', 'sales team'], [directRoom('BOB'), directRoom('bob')]]);
const listed = [...spellings.values(), directRoom('Jo  Lee'), 'flag\u{1f3f4}\u{e0067}'];
const joinAsStored = async key => ({ members: 2, head: 9, after: 9, stored: spellings.get(key) });
const speller = () => ({
  user: 'ann', connect() {}, join: joinAsStored, subscribe: joinAsStored,
  rooms: async () => ({ rooms: listed.map(room => ({ room, role: 'owner', head: 9, read: 2, unread: 7 })) }),
});
const spelled = new Rooms(speller());
for (const key of [...spellings.keys(), ...listed]) assert.equal((await spelled.open(key)).key, spellings.get(key) ?? key);
assert.deepEqual(new Set(spelled.all.keys()), new Set(listed));
const partners = [];
const [sales] = [...spellings.keys()].map(key => new Connection({ client: speller(), outbox: conversation.outbox.all }, key, undefined, { resolved: room => partners.push(room) }));
await new Promise(setImmediate);
assert.deepEqual([sales.conversation.position.seq, sales.conversation.role, partners], [2, 'owner', [directRoom('bob')]]);
console.log('ok only the server decides how a room is spelled');

let notify = 'none';
const returning = { ...speller(), blocked: async () => ({ users: ['eve'] }), rooms: async () => ({ rooms: [{ room: 'den', head: 9, notify }] }) };
const resumed = new Rooms(returning);
const told = [];
resumed.onNews = (room, { user }) => told.push(`${user} ${room.entry.notify}`);
await resumed.open('den');
notify = 'all';
resumed.reconnected();
returning.onItems('den', ['bob', 'eve'].map((user, i) => ({ seq: 10 + i, kind: 'message', user, text: 'hi' })));
resumed.withChoices(() => told.push('revised'));
await new Promise(setImmediate);
assert.deepEqual(told, ['bob all', 'revised']);
console.log('ok what was missed is judged by the choices that were made meanwhile');

for (const [authors, expected] of [[['ann', 'ann'], 11], [['ann', 'bob'], 10], [['bob', 'ann'], 9]]) {
  const left = Object.assign(speller(), { leave: async (_, { upTo }) => assert.equal(upTo, expected) });
  const hiding = new Rooms(left);
  const room = await hiding.open(directRoom('bob'));
  const items = authors.map((user, i) => ({ seq: 10 + i, kind: 'message', user, text: 'hi' }));
  await hiding.leave(room, new Promise(setImmediate).then(() => {
    left.onItems(room.key, items);
    return items.filter(({ user }) => user === 'ann');
  }));
}
console.log('ok hiding a conversation covers the waiting messages of its user, and nothing that another writes meanwhile');
