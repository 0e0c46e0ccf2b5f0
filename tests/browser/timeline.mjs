// Holds a timeline against its room, while pages of history and the stream's items arrive in any order.

import assert from 'node:assert/strict';
import { Timeline } from '../../src/Cluster.Gateway/wwwroot/store/timeline.js';
import { runCases } from './cases.mjs';

function play(seed) {
  const below = bound => (seed = seed * 48271 % 2147483647) % bound;
  const items = [];
  const write = () => items.push({ kind: 'message', from: items.length + 1, seq: items.length + 1 });
  for (let count = 1 + below(20); count > 0; count--) write();
  let streamed = items.length;
  const timeline = new Timeline(below(streamed), streamed, ['message']);
  const { to } = timeline;
  const busy = () => {
    for (let steps = below(8); steps > 0; steps--) {
      if (below(2) === 0) write();
      else if (streamed < items.length) timeline.take(items[streamed++], true, true);
    }
  };
  busy();
  const page = { items: items.slice(to) };
  busy();
  timeline.addLater(page);
  busy();
  while (streamed < items.length) timeline.take(items[streamed++], true, false);
  assert.deepEqual([timeline.items, timeline.hasLater], [items.slice(to), false]);
}

await runCases({
  'a timeline whose page reached the end follows the stream, whatever has overtaken that page'() {
    for (let seed = 1; seed <= 1000; seed++) play(seed);
  },

  'a pin that nobody has made, which is an imported one, has no line'() {
    const timeline = new Timeline(0, 0, ['pinned']);
    for (const [seq, user] of [[1, ''], [2, 'ann']]) timeline.take({ kind: 'pinned', user, from: seq, seq }, true, false);
    assert.deepEqual(timeline.items.map(({ user }) => user), ['ann']);
  },
});
