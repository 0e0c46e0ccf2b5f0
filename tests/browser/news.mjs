// What the sample's chat page notifies its user of.

import assert from 'node:assert/strict';
import { wantedIn } from '../../src/Cluster.Gateway/wwwroot/room/inbox/notifications.js';
import { ANSWERED, HUNG_UP, RING_MS, isHandled, ringingIn } from '../../src/Cluster.Sample/wwwroot/rooms/news.js';
import { runCases } from './cases.mjs';

const message = (seq, fields) => ({ kind: 'message', seq, user: 'bob', at: 1000, reactions: {}, ...fields });
const call = (seq, fields) => message(seq, { type: 'call', data: { conference: 'c' }, ...fields });
const seqsOf = items => items.map(({ seq }) => seq);

await runCases({
  'the choice of notices decides what counts'() {
    const entry = { room: 'lobby', unread: 5, mentions: 2 };
    const choices = [{}, { notify: 'all' }, { notify: 'none' }, { notify: 'all', mutedUntil: 11 }, { notify: 'all', mutedUntil: 9 }];
    assert.deepEqual(choices.map(choice => wantedIn({ ...entry, ...choice }, 10)), [2, 5, 0, 0, 5]);
  },

  'a call that was answered or declined elsewhere is no notice'() {
    const messages = [
      call(1, { reactions: { [ANSWERED]: ['ann'] } }), call(2, { reactions: { [HUNG_UP]: ['bob'] } }),
      call(3), message(4, { user: 'ann', reply: 3 }),
    ];
    assert.deepEqual(messages.slice(0, 3).map(one => isHandled(one, messages, 'ann')), [true, false, true]);
  },

  'a call rings until it is answered, declined, given up, repeated or over'() {
    const ringing = (now, ...messages) => seqsOf(ringingIn(messages, 'ann', now));
    assert.deepEqual(ringing(1001, call(1), call(2), call(3, { user: 'ann' })), [2]);
    assert.deepEqual(ringing(1000 + RING_MS, call(1)), []);
    assert.deepEqual(ringing(1001, call(1), message(2, { user: 'ann', reply: 1 })), []);
    for (const reactions of [{ [ANSWERED]: ['ann'] }, { [HUNG_UP]: ['bob'] }]) assert.deepEqual(ringing(1001, call(1, { reactions })), []);
    assert.deepEqual(ringing(1001, call(1, { reactions: { [HUNG_UP]: ['eve'] } })), [1]);
  },
});
