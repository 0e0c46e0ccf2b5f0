// When the store reads its list again for a count that only the server knows.

import assert from 'node:assert/strict';
import { Recount } from '../../src/Cluster.Gateway/wwwroot/store/recount.js';
import { runCases } from './cases.mjs';

/** A list with a doubtful count. Its `wait` lets the timer run out, and returns how long that took. */
function doubtful() {
  const list = { isExact: false, timer: null };
  const after = (ms, action) => {
    list.timer = { ms, action };
    return () => { list.timer = null; };
  };
  const recount = new Recount(after, () => list.isExact, () => {});
  const wait = () => {
    recount.later();
    const { ms, action } = list.timer;
    action();
    return ms;
  };
  const answer = isExact => {
    list.isExact = isExact;
    recount.answered();
    list.isExact = false;
  };
  const askInVain = () => {
    const ms = wait();
    answer(false);
    return ms;
  };
  return { recount, wait, answer, askInVain };
}

await runCases({
  'answers that do not help double the pause, up to a minute'() {
    assert.deepEqual(Array.from({ length: 8 }, doubtful().askInVain), [1500, 3000, 6000, 12000, 24000, 48000, 60000, 60000]);
  },

  'time offline does not lengthen the pause'() {
    assert.deepEqual(Array.from({ length: 3 }, doubtful().wait), [1500, 1500, 1500]);
  },

  'a new doubt does not wait for the pause of one that is settled'() {
    const { recount, wait, answer, askInVain } = doubtful();
    for (let round = 0; round < 4; round++) askInVain();
    recount.later();
    answer(true);
    assert.equal(wait(), 1500);
  },
});
