// How the element pages through a room, and recovers.

import assert from 'node:assert/strict';

function fill(gateway, count) {
  for (let i = 1; i <= count; i++) gateway.store({ text: `m${i}.` });
}

export const historyCases = {
  async 'scrolling loads earlier and later pages, and the lines stay bounded and gapless'({ gateway, open, part }) {
    const seqs = () => part('message').evaluateAll(lines => lines.map(line => Number(line.dataset.seq)));
    const scrollTo = top => part('messages').evaluate((list, value) => list.scrollTo(0, value), top);
    const line = seq => part('messages').locator(`[data-seq="${seq}"]`);
    fill(gateway, 700);
    await open();
    await line(700).waitFor();
    assert.equal((await seqs()).length, 50);
    for (let first = 601; first >= 101; first -= 50) {
      await scrollTo(0);
      await line(first).waitFor();
    }
    assert.ok(Math.abs((await line(151).boundingBox()).y) < 100, 'The line that the user was reading has moved.');
    gateway.post({ text: 'while away' });
    await scrollTo(1e6);
    await line(650).waitFor();
    assert.deepEqual(await seqs(), Array.from({ length: 500 }, (_, i) => 151 + i));
    await part('button', 'Jump to newest').click();
    await line(701).waitFor();

    gateway.send({ op: 'items', room: 'lobby', items: Array.from({ length: 600 }, () => gateway.store({ text: 'flood' })) });
    await line(1301).waitFor();
    assert.equal((await seqs()).length, 500);
    await gateway.frame({ cmd: 'read', seq: 1301 });
  },

  async 'after a lost connection, a skip and a rewind it shows what the room has'({ gateway, open, part }) {
    fill(gateway, 3);
    await open();
    await part('message', 'm3.').waitFor();
    gateway.bye = 'NotServing';
    gateway.sockets[0].close();
    await part('status', 'Reconnecting').waitFor();
    gateway.bye = null;
    await part('status', 'Reconnecting').waitFor({ state: 'detached' });
    gateway.store({ text: 'skipped' });
    gateway.send({ op: 'skip', room: 'lobby', after: 4 });
    await part('message', 'skipped').waitFor();
    gateway.itemsOf().length = 1;
    gateway.send({ op: 'rewind', room: 'lobby', after: 1 });
    gateway.post({ text: 'after the restore' });
    await part('message', 'after the restore').waitFor();
    await part('message', 'm1.').waitFor();
    assert.deepEqual(await part('text').allTextContents(), ['m1.', 'after the restore']);
  },

  async 'a failed page is asked for again only by the user, and an older server works without names'({ gateway, open, part }) {
    fill(gateway, 2);
    gateway.handlers.users = () => ({ code: 'BadCommand', message: 'Unknown command.' });
    gateway.handlers.history = () => ({ code: 'Faulted', message: 'The room failed.' });
    await open();
    await part('error', 'The room failed.').waitFor();
    delete gateway.handlers.history;
    await part('button', 'Load earlier').click();
    await gateway.frame({ cmd: 'users' });
    assert.deepEqual(await part('author').allTextContents(), ['bob', 'bob']);
    assert.equal(gateway.received.filter(frame => frame.cmd === 'history').length, 2);
  },
};
