// Plays the browser's conference against a client of its own, without media connections.
//   node conference.mjs <actor-cluster-conference.js>
// Prints one line a case, "ok NAME" or "failed NAME: why", and exits 1 if any failed.

import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

const { Conference } = await import(pathToFileURL(resolve(process.argv[2])).href);

const settled = () => new Promise(setImmediate);
const guests = (count, media, muted = false) => Array.from({ length: count }, (_, i) => ({ user: `guest${i}`, media, muted }));

/** Ann is in a conference with these people; the case is its server. */
async function joined(people) {
  const server = { wanted: [], refusal: null, joins: 0 };
  const calls = {
    join: async () => ({ seq: ++server.joins }),
    state: async () => ({ seq: 1, people, hosts: ['ann'], waiting: [] }),
    async subscribe({ streams }) {
      if (server.refusal) throw server.refusal;
      server.wanted = streams.map(({ user, kind }) => `${user} ${kind}`);
      return { sections: streams };
    },
  };
  const conference = new Conference({
    user: 'ann',
    conference(_, { onItems, onEnded }) {
      server.end = onEnded;
      server.tell = (...items) => {
        onItems(items);
        return settled();
      };
      return calls;
    },
  }, 'standup');
  await conference.join();
  await settled();
  return { conference, server };
}

const cases = {
  async 'nine pictures are received, screens first'() {
    const { server } = await joined([...guests(12, ['camera']), { user: 'bob', media: ['screen'] }]);
    assert.deepEqual([server.wanted.length, server.wanted[0]], [9, 'bob screen']);
  },

  async 'the last of sixty is heard when he unmutes'() {
    const { server } = await joined(guests(60, ['audio'], true));
    await server.tell({ kind: 'did', act: 'unmute', whom: 'guest59' });
    assert.ok(server.wanted.includes('guest59 audio'));
  },

  async 'trouble is taken back when another node has mended it'() {
    const { conference, server } = await joined(guests(1, ['audio']));
    const told = [];
    conference.streams.onTrouble = (_, message) => told.push(message);
    server.refusal = { code: 'MediaRefused', message: 'No.' };
    await server.tell({ kind: 'placed', node: 'a' });
    server.refusal = null;
    await server.tell({ kind: 'placed', node: 'b' });
    assert.deepEqual(told, ['No.', null]);
  },

  async 'a rejection by the policy is told at once'() {
    const { conference, server } = await joined(guests(1, ['audio']));
    const told = [];
    conference.streams.onTrouble = (_, message) => told.push(message);
    server.refusal = { code: 'NotAllowed', message: 'Not any more.' };
    await server.tell({ kind: 'placed', node: 'a' });
    assert.deepEqual(told, ['Not any more.']);
  },

  async 'a participant whom the policy rejects does not join again'() {
    const { conference, server } = await joined(guests(1, []));
    const told = [];
    conference.onEnded = code => told.push(code);
    server.end('NotAllowed', 'Not any more.');
    await settled();
    assert.deepEqual([told, server.joins], [['NotAllowed'], 1]);
  },

  async 'a host who is removed is none any more'() {
    const { conference, server } = await joined(guests(1, []));
    await server.tell({ kind: 'did', act: 'host', whom: 'guest0' }, { kind: 'did', act: 'remove', whom: 'guest0' });
    assert.deepEqual([...conference.hosts], ['ann']);
  },
};

let failed = 0;
for (const [name, play] of Object.entries(cases)) {
  try {
    await play();
    console.log(`ok ${name}`);
  } catch (error) {
    failed++;
    console.log(`failed ${name}: ${error.message.replaceAll('\n', ' ')}`);
  }
}
process.exit(failed > 0 ? 1 : 0);
