// Two tabs of one browser, while their node's database is restored from a backup.

import assert from 'node:assert/strict';
import { runCases } from './cases.mjs';
import { SampleNode, until } from './sample-node.mjs';
import { Tab, watched } from './tabs.mjs';

const node = await SampleNode.start();
const items = new Map();
const [early, late] = [0, 1].map(() => new Tab(items, { server: node.url, user: 'ann' }));
const bob = await node.client('bob');
const isDeletion = frame => frame.cmd === 'delete';

async function restart(whileDown) {
  await node.kill();
  whileDown();
  await node.run();
}

/** Bob says a text, and these tabs show it. */
async function say(text, ...tabs) {
  await bob.say('lobby', text);
  for (const { store } of tabs) await until(text, () => store.room('lobby').snapshot.messages.at(-1)?.text === text);
}

try {
  await runCases({
    async 'a tab that learns of a restore late leaves the read position of another tab in the queue'() {
      await bob.join('lobby');
      await early.store.room('lobby').join();
      for (const { store } of [early, late]) [store.rooms, store.room('lobby')].forEach(watched);
      await restart(() => node.backUp());
      await say('lost', early, late);
      late.setLink('down');
      await restart(() => node.restore());
      await say('first', early);
      early.store.room('lobby').markRead();
      await say('second', early);
      early.store.room('lobby').markRead(); // It waits, because a page sends one position a second.

      late.setLink('up');
      dispatchEvent(new Event('online'));

      const ann = await node.client('ann');
      await until('all is read', async () => (await ann.rooms()).rooms[0].unread === 0, 10000).finally(() => ann.close());
    },

    async 'the deletion of a cancelled message spares the message that has its number after a restore'() {
      const { store } = early;
      const room = store.room('lobby');
      await until('the tab is connected', () => store.connection.snapshot.status === 'connected');
      await restart(() => node.backUp());
      await say('lost too', early);
      early.setLink('deaf');
      room.send('cancelled').catch(({ code }) => assert.equal(code, 'Discarded'));
      await until('the message is stored', () => late.store.room('lobby').snapshot.messages.findLast(row => row.seq)?.text === 'cancelled');
      store.cancel(store.queue.snapshot[0].id);
      early.muteAt = isDeletion;
      early.setLink('up');
      await until('the deletion is on its way', () => early.link === 'mute');
      early.muteAt = null;
      for (const tab of [early, late]) tab.setLink('down');
      watched(early.reload().room('lobby'));
      await restart(() => node.restore());
      const ann = await node.client('ann');
      try {
        await ann.say('lobby', 'one');
        const { seq } = await ann.say('lobby', 'two');
        assert.equal(seq, early.sent.findLast(isDeletion).seq);

        early.setLink('up');
        dispatchEvent(new Event('online'));

        await until('the deletion is repeated', () => early.sent.filter(isDeletion).length > 1);
        await say('last', early);
        assert.deepEqual((await ann.history('lobby', seq - 1, 1)).items.map(item => item.text), ['two']);
      } finally {
        ann.close();
      }
    },

    async 'a deletion is rejected if a restore has lost its message, which another tab then sends again'() {
      for (const tab of [early, late]) tab.setLink('up');
      await restart(() => node.backUp());
      await say('before', early, late);
      const [sender, room] = [early, late].map(({ store }) => store.room('lobby'));
      early.setLink('deaf');
      sender.send('regretted').catch(({ code }) => assert.equal(code, 'Discarded'));
      const { seq } = await until('the message is stored', () => room.snapshot.messages.find(row => row.seq && row.text === 'regretted'));
      let deletion;

      await restart(() => {
        node.restore();
        deletion = room.delete(seq);
        early.setLink('up');
      });

      await assert.rejects(deletion, { code: 'NoSuchMessage' });
    },
  });
} finally {
  for (const part of [early, late, bob]) part.close();
  await node.close();
}
