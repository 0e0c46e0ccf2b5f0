// What keeps a user from missing a message, or losing their place.

import assert from 'node:assert/strict';

export const inboxCases = {
  async 'an edit outlasts a change of rooms, and its failure is shown'({ gateway, open, part, say, room, page }) {
    gateway.store({ user: 'ann', text: 'mine' });
    gateway.store({ text: 'in the yard' }, 'yard');
    gateway.handlers.edit = () => ({ code: 'Unavailable', retry: true });
    await open();
    await part('message').waitFor();
    await part('input').press('ArrowUp');
    await say('changed');
    await room.evaluate(element => element.setAttribute('room', 'yard'));
    await part('message', 'in the yard').waitFor();
    assert.ok(await page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true }))));
    gateway.handlers.edit = () => ({ code: 'Filtered', message: 'No links.' });
    await part('error', /lobby: changed Not saved: No links\./).waitFor();
  },

  async 'a reply does not drop a correction'({ gateway, open, part }) {
    gateway.store({ user: 'ann', text: 'mine' });
    await open();
    await part('message').waitFor();
    await part('input').press('ArrowUp');
    await part('input').fill('corrected');
    await part('message').hover();
    await part('actions').getByRole('button', { name: 'Reply' }).click();
    await part('error', 'Save or cancel').waitFor();
    assert.equal(await part('input').inputValue(), 'corrected');
  },

  async 'a list that keeps failing says so, and a room opens without it'({ gateway, open, part, page }) {
    gateway.fill(2);
    gateway.handlers.rooms = () => ({ code: 'Unavailable', retry: true, afterMs: 200 });
    await open('<actor-cluster-room-list></actor-cluster-room-list><actor-cluster-room room="lobby"></actor-cluster-room>');
    await page.addScriptTag({ type: 'module', url: '/actor-cluster-room-list.js' });
    await part('message', 'm2.').waitFor({ timeout: 20000 });
    const warning = page.locator('actor-cluster-room-list').getByText('may be out of date');
    await warning.waitFor();
    delete gateway.handlers.rooms;
    await warning.waitFor({ state: 'detached' });
  },

  async 'a window without focus reads nothing'({ gateway, open, part, page, room }) {
    gateway.fill(2);
    gateway.read = 1;
    await page.addInitScript('document.hasFocus = () => false');
    await open();
    await part('unread').waitFor();
    await room.evaluate(element => new Promise(requestAnimationFrame).then(() => element.client.blocked()));
    assert.deepEqual(gateway.commands('read'), []);
    await page.evaluate('delete document.hasFocus; dispatchEvent(new Event("focus"))');
    await gateway.frame({ cmd: 'read', seq: 2 });
  },

  async 'the top message stays when the width changes'({ gateway, open, part, page }) {
    for (let i = 1; i <= 45; i++) gateway.store({ text: `m${i}. ${'word '.repeat(48)}` });
    await open();
    await part('author', 'Bob Builder').first().waitFor();
    const line = part('message', 'm25.');
    await line.evaluate(node => { node.parentNode.scrollTop = node.offsetTop; });
    for (const width of [600, 340, 1280]) {
      await page.setViewportSize({ width, height: 600 });
      await page.evaluate(async () => { for (let i = 0; i < 3; i++) await new Promise(requestAnimationFrame); });
      assert.ok(await line.evaluate(node => Math.abs(node.offsetTop - node.parentNode.scrollTop) < 3), `at ${width} px`);
    }
  },

  async 'a double click deletes nothing, and an emptied edit is explained'({ gateway, open, part, say }) {
    gateway.store({ user: 'ann', text: 'mine' });
    await open();
    await part('message').hover();
    await part('actions').getByRole('button', { name: 'Delete' }).dblclick();
    await part('button', 'Confirm delete').waitFor();
    await part('input').press('ArrowUp');
    await say('');
    await part('error', 'cannot be empty').waitFor();
    assert.deepEqual(gateway.commands('delete'), []);
  },

  async 'a completed mention can be undone, and emoji are chosen'({ gateway, open, part, page }) {
    gateway.fill(1);
    await open();
    await part('message').waitFor();
    await part('input').pressSequentially('@bo');
    await page.getByRole('option').click();
    await part('input').press('Control+z');
    assert.equal(await part('input').inputValue(), '@bo');
    await part('input').fill('');
    await part('emoji').click();
    for (const key of ['ArrowDown', 'ArrowDown', 'ArrowRight', 'Enter']) await page.keyboard.press(key);
    assert.equal(await part('input').inputValue(), '🥳');
    await part('message').hover();
    for (const name of ['More', 'Choose an emoji', '🚀']) await page.getByRole('button', { name }).first().click();
    await part('reaction', '🚀 1').waitFor();
  },

  async 'a message is answered from its thread'({ gateway, open, part }) {
    gateway.store({ text: 'root' });
    gateway.store({ text: 'an answer', reply: 1 });
    await open();
    await part('replies').click();
    await part('panel').getByText('an answer').hover();
    await part('panel').getByRole('button', { name: 'Reply' }).click();
    await part('input').last().pressSequentially('why?\n');
    await gateway.frame({ cmd: 'say', reply: 1, answers: 2 });
  },

  async 'choosing a room that has ended opens it again'({ gateway, open, part, page }) {
    gateway.fill(1);
    await open('<actor-cluster-room-list for="chat"></actor-cluster-room-list><actor-cluster-room id="chat" room="lobby">');
    await part('message').waitFor();
    gateway.send({ op: 'left', room: 'lobby', code: 'RoomDeleted', message: 'Deleted.' });
    await part('message').waitFor({ state: 'detached' });
    await page.addScriptTag({ type: 'module', url: '/actor-cluster-room-list.js' });
    await part('room', 'lobby').click();
    await part('message').waitFor();
  },

  async 'after a failover, another room opens on the new node with the last token'({ gateway, open, part, room, page }) {
    const answers = [{ body: 'token' }];
    gateway.store({ text: 'in the yard' }, 'yard');
    await open('<actor-cluster-room room="lobby" token-url="/token"></actor-cluster-room>',
      { '/token': route => route.fulfill(answers.shift() ?? { status: 502 }) });
    await gateway.frame({ cmd: 'rooms' });
    gateway.send({ op: 'goaway', hosts: [{ name: 'n2', url: 'http://localhost:2' }] });
    await page.waitForFunction(() => document.querySelector('actor-cluster-room').client.failOvers === 1);
    await room.evaluate(element => element.setAttribute('room', 'yard'));
    await part('message', 'in the yard').waitFor();
    assert.equal(gateway.sockets.at(-1).url(), 'ws://localhost:2/ws');
  },

  async 'a receipt is not shown before a join that is not loaded'({ gateway, open, part, room }) {
    for (let i = 1; i <= 300; i++) gateway.store(i === 299 ? { kind: 'joined' } : { user: 'ann', text: `m${i}.` });
    gateway.handlers.receipts = () => ({ receipts: [{ user: 'bob', read: 300 }] });
    await open();
    await part('receipt').waitFor();
    await room.evaluate(element => element.showMessage(10));
    await part('message', 'm10.').waitFor();
    assert.equal(await part('receipt').count(), 0);
  },

  async 'a picture opens in a viewer'({ gateway, open, part, page }) {
    const body = '<svg xmlns="http://www.w3.org/2000/svg" width="2000" height="1000"/>';
    gateway.store({ files: [{ id: 'f', name: 'plan.png', type: 'image/png', bytes: 9 }] });
    await open(undefined, { '/ws/files/ticket': route => route.fulfill({ contentType: 'image/svg+xml', body }) });
    await part('file').click();
    const image = await part('dialog', 'plan.png').locator('img').elementHandle();
    await page.waitForFunction(({ width, height }) => width > 500 && width < 600 && Math.abs(width - 2 * height) < 2, image);
    await page.keyboard.press('Escape');
    await part('dialog').waitFor({ state: 'detached' });
  },
};
