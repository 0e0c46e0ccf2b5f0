// A room's entry, whose list and stream disagree about a rollback.

import assert from 'node:assert/strict';
import { Membership } from '../../src/Cluster.Gateway/wwwroot/store/membership.js';
import { runCases } from './cases.mjs';

const message = (seq, at) => ({ kind: 'message', seq, at, user: 'bob', text: `at ${at}`, files: [], reactions: {}, data: undefined });
const listed = (head, at) => ({
  room: 'a', title: '', type: '', role: '', invited: false, since: 1, head, read: 1, unread: head - 1, at, last: message(head, at),
});

await runCases({
  'an entry follows a rollback of items that only the list has told of'() {
    for (const streamedTo of [3, 5, 6]) {
      const room = Object.assign(new Membership('a'), { isListed: true, isStreamed: true });
      room.skip(streamedTo);
      room.list(listed(8, 100));
      room.list(listed(5, 50));
      assert.equal(room.isCurrent, streamedTo <= 5);
      room.list(listed(6, 60));
      assert.deepEqual(room.entry, listed(6, 60));
    }
  },
});
