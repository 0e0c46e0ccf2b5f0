// What the sample's chat page notifies its user of.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { runCases } from './cases.mjs';

// The sample's pages find the SDK in their own folder.
const sdk = new URL('../../src/Cluster.Gateway/wwwroot/', import.meta.url);
const source = readFileSync(new URL('../../src/Cluster.Sample/wwwroot/rooms/news.js', import.meta.url), 'utf8');
const { ANSWERED, HUNG_UP, RING_MS, noticesIn, ringingIn, wantedIn } =
  await import(`data:text/javascript,${encodeURIComponent(source.replaceAll("from '../", `from '${sdk}`))}`);

const message = (seq, fields) => ({ kind: 'message', seq, user: 'bob', at: 1000, reactions: {}, ...fields });
const call = (seq, fields) => message(seq, { type: 'call', data: { conference: 'c' }, ...fields });
const seqsOf = items => items.map(({ seq }) => seq);

await runCases({
  'the choice of notices decides what counts'() {
    const entry = { room: 'lobby', unread: 5, mentions: 2 };
    const choices = [{}, { notify: 'all' }, { notify: 'none' }, { notify: 'all', mutedUntil: 11 }, { notify: 'all', mutedUntil: 9 }];
    assert.deepEqual(choices.map(choice => wantedIn({ ...entry, ...choice }, 10)), [2, 5, 0, 0, 5]);
  },

  'a message that is read, deleted, unfinished or a call that was answered elsewhere is no notice'() {
    const messages = [
      message(1), message(2), message(3, { deleted: true }), message(4, { stream: 'open' }), message(5, { user: 'ann' }),
      call(6, { reactions: { [ANSWERED]: ['ann'] } }), call(7, { reactions: { [HUNG_UP]: ['bob'] } }),
    ];
    assert.deepEqual(seqsOf(noticesIn(messages, 1, 'ann')), [2, 7]);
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
