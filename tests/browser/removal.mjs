// Measures how long one decision takes to remove a spammer's messages from all open pages, while the node that does it is killed.
//   node removal.mjs [rooms] [--without-kill]

import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { WebSocket } from 'ws';
import { ClusterClient } from '../../src/Cluster.Gateway/wwwroot/actor-cluster-client.js';
import { runCases } from './cases.mjs';
import { SampleNode, until } from './sample-node.mjs';

const ROOMS = Number(process.argv[2] ?? 1000);
const [MESSAGES_PER_ROOM, ROOMS_PER_PAGE] = [10, 50];

const nodes = [await SampleNode.start()];
for (const name of ['two', 'three']) nodes.push(await SampleNode.start(`--Cluster:Data=${nodes[0].data}`, `--Cluster:Node:Name=${name}`));
const clients = [];

async function connect(user, first) {
  const hosts = [first, first + 1].map(index => nodes[index % nodes.length].url);
  const client = new ClusterClient({ hosts, user, WebSocket, connectRoundsMax: Infinity });
  clients.push(client);
  await client.connect();
  return client;
}

try {
  await runCases({
    async 'a removal reaches all pages'() {
      const [spammer, admin] = [await connect('spammer', 1), await connect('operator', 1)];
      const shown = new Set();
      let report;
      for (let page = 0; page < ROOMS / ROOMS_PER_PAGE; page++) {
        const reader = await connect(`reader${page}`, page);
        reader.onItems = (room, items) => items.forEach(({ kind, seq, of }) =>
          (kind === 'message' ? shown.add(`${room} ${seq}`) : kind === 'deleted' && shown.delete(`${room} ${of}`)));
        await Promise.all(Array.from({ length: ROOMS_PER_PAGE }, async (_, index) => {
          const room = `room-${page}-${index}`;
          await reader.join(room);
          await spammer.join(room);
          const [{ seq }] = await Promise.all(Array.from({ length: MESSAGES_PER_ROOM }, () => spammer.say(room, 'Buy now')));
          await spammer.unsubscribe(room);
          if (page + index === 0) ({ report } = await reader.report(room, { seq, reason: 'Spam' }));
        }));
      }
      await until('all spam is shown', () => shown.size === ROOMS * MESSAGES_PER_ROOM);
      await sleep(5000); // The indexes catch up.

      const began = performance.now();
      await admin.decide(report, { remove: true, ban: true });
      await until('the removal has begun', () => shown.size < ROOMS * MESSAGES_PER_ROOM);
      const [leftAtKill, killedAfter] = [shown.size, Math.round(performance.now() - began)];
      if (!process.argv.includes('--without-kill')) await nodes[0].kill();
      await until('all spam is gone', () => shown.size === 0, 60000);
      const ms = Math.round(performance.now() - began);
      console.log(`${ROOMS * MESSAGES_PER_ROOM} messages were gone after ${ms} ms; ${leftAtKill} were left after ${killedAfter} ms`);
      assert.ok(leftAtKill > 0);
      await assert.rejects(spammer.join(`room-0-${ROOMS_PER_PAGE - 1}`), { code: 'Removed' });
    },
  });
} finally {
  for (const client of clients) client.close();
  for (const node of nodes.reverse()) await node.close();
}
