// Plays the chat page's rooms against a client of its own.
//   node page.mjs <chat-rooms.js>
// Prints "ok NAME", or exits with 1.

import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

const { Rooms } = await import(pathToFileURL(resolve(process.argv[2])).href);

const messages = (...texts) => texts.map((text, i) => ({ from: i + 1, seq: i + 1, kind: 'message', user: 'bob', text, at: i + 1 }));
let stored = messages('kept', 'lost', 'lost');
const client = {
  user: 'ann',
  rooms: async () => ({ rooms: [{ room: 'yard', head: stored.length, read: 0, unread: stored.length }] }),
  join: async () => ({ members: 2, head: stored.length }),
  historyBefore: async (_, before) => ({ items: stored.filter(item => item.seq < before), begins: 0 }),
};
const rooms = new Rooms(client);
rooms.onRoom = room => rooms.earlier(room);
const yard = await rooms.open('yard');

stored = messages('kept', 'new');
client.onRewound('yard', 1);
client.onItems('yard', stored.slice(1));
await new Promise(setImmediate);

assert.deepEqual(yard.items.map(item => item.text), ['kept', 'new']);
assert.equal(yard.head, 2);
console.log('ok after a rewind the page shows what the room has now');
