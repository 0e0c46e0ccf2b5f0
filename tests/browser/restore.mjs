// Two tabs of one browser, while their node's database is restored from a backup.

import { runCases } from './cases.mjs';
import { SampleNode, until } from './sample-node.mjs';
import { Tab, watched } from './tabs.mjs';

const node = await SampleNode.start();
const items = new Map();
const [early, late] = [0, 1].map(() => new Tab(items, { server: node.url, user: 'ann' }));
const bob = await node.client('bob');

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
  });
} finally {
  for (const part of [early, late, bob]) part.close();
  await node.close();
}
