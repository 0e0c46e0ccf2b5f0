// Holds the store's unread counts against a recount, while lists and items arrive in any order.

import assert from 'node:assert/strict';
import { UnreadCounts } from '../../src/Cluster.Gateway/wwwroot/store/unread.js';
import { runCases } from './cases.mjs';

function recount(items, head, read) {
  const messages = new Map();
  for (const { kind, seq, of, isMention } of items.slice(0, head)) {
    if (kind === 'message' && seq > read) messages.set(seq, isMention);
    else if (kind === 'deleted') messages.delete(of);
    else if (kind === 'edited' && messages.has(of)) messages.set(of, isMention);
  }
  return { head, read, unread: messages.size, mentions: [...messages.values()].filter(Boolean).length };
}

function play(seed) {
  const below = bound => (seed = seed * 48271 % 2147483647) % bound;
  const [counts, items, lists] = [new UnreadCounts(), [], []];
  let [read, streamed, checked] = [0, 0, 0];
  const write = () => {
    const kind = ['message', 'message', 'message', 'joined', 'edited', 'deleted'][below(6)];
    items.push({ kind, seq: items.length + 1, of: items.length - below(6), isMention: kind !== 'deleted' && below(3) === 0 });
  };
  const stream = () => {
    if (streamed === items.length) return;
    const item = items[streamed++];
    if (item.kind === 'message' && item.seq > counts.read) counts.add(item.seq, item.isMention);
    if (item.kind === 'edited' || item.kind === 'deleted') counts.change(item, item.isMention);
  };
  const steps = [
    write, write, stream, stream, stream,
    () => lists.push(recount(items, items.length, read)),
    () => lists.length > 0 && counts.learn(lists.splice(below(lists.length), 1)[0]),
    () => (below(4) === 0 ? counts.doubt(streamed = items.length) : read += below(items.length - read + 1) >> 1),
  ];
  for (let step = 0; step < 200; step++) {
    steps[below(steps.length)]();
    if (!counts.isExact || streamed < items.length) continue;
    const { unread, mentions } = recount(items, streamed, counts.read);
    assert.deepEqual([counts.unread, counts.mentions], [unread, mentions], `step ${step}`);
    checked++;
  }
  counts.learn(recount(items, items.length, read));
  assert.ok(counts.isExact);
  return checked;
}

await runCases({
  'the counts are exact, or the page knows that it must ask'() {
    assert.ok(Array.from({ length: 500 }, (_, index) => play(index + 1)).reduce((sum, checked) => sum + checked) > 10000);
  },

  'a list that lacks what was just read on this device does not bring it back'() {
    const counts = new UnreadCounts();
    counts.learn({ head: 9, read: 2, unread: 7, mentions: 2 });
    counts.markRead(5, { head: 9, messages: 3, mentions: 1 });
    counts.learn({ head: 9, read: 2, unread: 7, mentions: 2 });
    assert.deepEqual([counts.read, counts.unread, counts.mentions], [5, 4, 1]);
  },

  'a list that cannot be used is asked for again, since it may have mentions that the stream does not show'() {
    const counts = new UnreadCounts();
    counts.learn({ head: 9, read: 2, unread: 7, mentions: 0 });
    counts.markRead(5, { head: 9, messages: 3, mentions: 0 });
    counts.learn({ head: 9, read: 2, unread: 7, mentions: 3 });
    assert.equal(counts.isExact, false);
  },

  'the server counts the mentions that are left in a partly read room, since it knows names that the page does not'() {
    const counts = new UnreadCounts();
    counts.learn({ head: 9, read: 2, unread: 7, mentions: 1 });
    counts.markRead(5, { head: 9, messages: 3, mentions: 0, mayMention: true });
    assert.equal(counts.isExact, false);
  },
});
