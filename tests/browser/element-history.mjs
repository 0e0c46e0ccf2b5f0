// How the element pages through a room, and recovers.

import assert from 'node:assert/strict';

export const historyCases = {
  async 'scrolling loads earlier and later pages, and the lines stay bounded and gapless'({ gateway, open, part }) {
    const seqs = () => part('message').evaluateAll(lines => lines.map(line => Number(line.dataset.seq)));
    const scrollTo = top => part('messages').evaluate((list, value) => list.scrollTo(0, value), top);
    const line = seq => part('messages').locator(`[data-seq="${seq}"]`);
    gateway.fill(700);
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
    await gateway.frame({ cmd: 'read', seq: 701 });

    gateway.send({ op: 'items', room: 'lobby', items: Array.from({ length: 600 }, () => gateway.store({ text: 'flood' })) });
    await line(1301).waitFor();
    assert.equal((await seqs()).length, 500);
    await part('button', 'Mark as read').click();
    await gateway.frame({ cmd: 'read', seq: 1301 });
    assert.deepEqual(gateway.commands('read').map(frame => frame.seq), [701, 1301]);
  },

  async 'a long run of joins, as an import begins with, does not push the messages out'({ gateway, open, part }) {
    for (let user = 1; user <= 700; user++) gateway.store({ kind: 'joined', user: `u${user}` });
    gateway.fill(60);
    await open();
    await part('message').first().waitFor();
    const list = part('messages');
    await list.evaluate(element => element.scrollTo(0, 0));
    await list.locator('[data-seq="701"]').waitFor();
    await list.evaluate(element => element.scrollTo(0, 0));
    await part('button', /Load (earlier|later)/).waitFor();
    assert.equal(await part('message').count(), 60);
  },

  async 'a message 20,000 back costs as much as one 200 back, and new messages do not push it out'({ gateway, open, part, room }) {
    gateway.fill(20_100);
    await open();
    await part('message', 'm20100.').waitFor();
    const costOf = async seq => {
      const before = gateway.commands('history').length;
      await room.evaluate((element, wanted) => element.showMessage(wanted), seq);
      await part('messages').locator(`[data-seq="${seq}"]:focus`).waitFor();
      return [await room.locator('*').count(), gateway.commands('history').length - before];
    };
    const near = await costOf(19_900);
    assert.equal(near[1], 2);
    assert.deepEqual(await costOf(100), near);

    await room.evaluate(element => element.showMessage(20_060));
    const line = part('message', 'm20060.');
    const { y } = await line.boundingBox();
    gateway.send({ op: 'items', room: 'lobby', items: Array.from({ length: 600 }, () => gateway.store({ text: 'flood' })) });
    await part('message', 'flood').first().waitFor();
    assert.deepEqual([(await line.boundingBox()).y, await part('message').count()], [y, 500]);
    await room.evaluate(element => element.showMessage(30_000));
    await part('error', 'There is no such message').waitFor();
  },

  async 'a room opens at its first unread message, and only what was shown is read'({ gateway, open, part, room }) {
    const lastShown = () => part('messages').evaluate(list => Number([...list.querySelectorAll('[data-seq]')]
      .findLast(line => line.getBoundingClientRect().bottom < list.getBoundingClientRect().bottom + 8).dataset.seq));
    gateway.fill(400);
    gateway.read = 100;
    await open();
    assert.equal((await gateway.frame({ cmd: 'read' })).seq, await lastShown());
    assert.equal(await part('unread').evaluate(line => line.nextElementSibling.dataset.seq), '101');
    assert.ok((await part('unread').boundingBox()).y < 100 && await lastShown() < 120);
    for (let steps = 0; steps < 5; steps++) {
      await part('messages').evaluate(list => new Promise(scrolled => {
        list.addEventListener('scroll', scrolled);
        list.scrollBy(0, 300);
      }));
    }
    const reached = await lastShown();
    await part('button', 'Jump to newest').click();
    await part('message', 'm400.').waitFor();
    await part('missed').waitFor();
    await room.evaluate(element => element.setAttribute('user', 'ann')); // Leaving sends the position at once.
    await gateway.frame({ cmd: 'read', seq: reached });
    assert.ok(gateway.commands('read').every(frame => frame.seq <= reached));
    assert.ok(gateway.commands('read').length < 5, 'Each step has sent its own position.');
  },

  async 'messages that arrive out of sight stay unread until the user goes to them'({ gateway, open, part, room, page }) {
    gateway.fill(30);
    await open('<actor-cluster-room room="lobby"></actor-cluster-room><div style="height: 2000px"></div>');
    await part('message', 'm30.').waitFor();
    await page.evaluate('scrollTo(0, 1000)');
    gateway.send({ op: 'items', room: 'lobby', items: Array.from({ length: 40 }, (_, i) => gateway.store({ text: `late${i}.` })) });
    await part('message', 'late39.').waitFor();
    await page.evaluate('scrollTo(0, 0)');
    await part('missed').waitFor();
    await room.evaluate(element => element.client.ping());
    assert.deepEqual(gateway.commands('read'), []);
    await part('button', 'Jump to the first unread').click();
    const { seq } = await gateway.frame({ cmd: 'read' });
    assert.ok(seq > 31 && seq < 50, `${seq}`);
    await part('button', 'Jump to newest').click();
    await part('missed').waitFor();
    gateway.send({ op: 'read', room: 'lobby', head: 70, read: 70, unread: 0 }); // On another device.
    await part('missed').waitFor({ state: 'hidden' });
  },

  async 'after a lost connection, a skip and a rewind it shows what the room has'({ gateway, open, part }) {
    gateway.fill(3);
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

  async 'a gap leaves the focus in the text box of a thread'({ gateway, open, part, page }) {
    gateway.store({ text: 'Ship it?' });
    gateway.store({ text: 'Yes', reply: 1 });
    await open();
    await part('replies').click();
    await page.keyboard.type('Not ');
    gateway.store({ text: 'skipped', reply: 1 });
    gateway.send({ op: 'skip', room: 'lobby', after: 3 });
    await part('panel').getByText('skipped').waitFor();
    await page.keyboard.type('yet');
    assert.equal(await page.getByRole('textbox').inputValue(), 'Not yet');
  },

  async 'a failed page is asked for again only by the user, and a page works without names'({ gateway, open, part }) {
    gateway.fill(2);
    gateway.handlers.users = () => ({ code: 'BadCommand', message: 'Unknown command.' });
    gateway.handlers.history = () => ({ code: 'Faulted', message: 'The room failed.' });
    await open();
    await part('error', 'The room failed.').waitFor();
    delete gateway.handlers.history;
    await part('button', 'Load earlier').click();
    await gateway.frame({ cmd: 'users' });
    assert.deepEqual(await part('author').allTextContents(), ['bob', 'bob']);
    assert.equal(gateway.commands('history').length, 2);
  },
};
