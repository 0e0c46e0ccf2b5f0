// Which lines a room shows of seeded random threads.

import assert from 'node:assert/strict';
import { NEAR, arrange } from '../../src/Cluster.Gateway/wwwroot/store/arrangement.js';
import { runCases } from './cases.mjs';

let seed = 83;
const below = limit => (seed = seed * 48271 % 2147483647) % limit;

function randomRoom() {
  const items = [];
  const threads = new Map();
  for (let seq = 1; seq <= 40; seq++) {
    const user = ['me', 'bob', 'eve', 'kim', 'lee', 'max'][below(6)];
    const reply = below(2) === 0 ? [...threads.keys()][below(threads.size + 1)] : undefined;
    items.push({ kind: 'message', seq, user, reply, at: 0, deleted: below(15) === 0, names: user !== 'me' && below(8) === 0 });
    const thread = threads.get(reply);
    if (!thread) threads.set(seq, { user, firstOwn: Infinity, replies: new Set() });
    thread?.replies.add(seq);
    if (thread && user === 'me') thread.firstOwn = Math.min(thread.firstOwn, seq);
  }
  const rules = { threads, me: 'me', mentionsMe: item => item.names, collapsesComings: true, isDirect: below(5) === 0, seenTo: below(40) };
  return { items, rules, lines: arrange(items, rules).lines };
}

await runCases({
  'a member who stays a member gets no line'() {
    const items = ['', 'bob'].map((user, index) => ({ kind: 'did', act: 'member', seq: index + 1, user, whom: 'eve', at: 0 }));
    assert.deepEqual(arrange(items, randomRoom().rules).lines.map(({ item }) => item.user), ['bob']);
  },

  'the room leads to each new reply, and shows those that are meant for the user'() {
    for (let round = 0; round < 500; round++) {
      const { items, rules, lines } = randomRoom();
      const seqs = lines.map(({ item }) => item.seq);
      assert.deepEqual(seqs, seqs.toSorted((one, other) => one - other));
      for (const item of items.filter(({ reply, user, deleted }) => reply && user !== 'me' && !deleted)) {
        const own = lines.filter(line => line.items.includes(item));
        const between = lines.filter(line => line.form === 'whole' && line.item.seq > item.reply && line.item.seq < item.seq);
        if (item.names || rules.isDirect) assert.deepEqual(own.map(line => line.items), [[item]]);
        else if (item.seq > rules.seenTo) assert.ok(own.length === 1 || (own.length === 0 && between.length < NEAR));
      }
    }
  },
});
