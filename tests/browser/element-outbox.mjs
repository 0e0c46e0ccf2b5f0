// What becomes of unsent work. InboxPages in Cluster.Media.Tests closes pages against a real server.

import assert from 'node:assert/strict';

const FILE = { name: 'a.txt', mimeType: 'text/plain', buffer: Buffer.from('hi') };
const warns = page => page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));

/** Leaves the message "waits" without a reply. */
async function sendUnanswered({ gateway, open, say }) {
  gateway.fill(2);
  gateway.handlers.say = () => null;
  await open();
  await gateway.frame({ cmd: 'history' });
  await say('waits');
  const frame = await gateway.frame({ cmd: 'say' });
  delete gateway.handlers.say;
  gateway.received = [];
  return frame;
}

const asksAfter = prepare => async parts => {
  const { gateway, page, part } = parts;
  const { outboxKey } = await sendUnanswered(parts);
  await prepare(parts);
  await page.reload();
  await part('reason', 'Check whether').waitFor();
  assert.deepEqual(gateway.commands('say'), []);
  await part('button', 'Retry').click();
  assert.equal((await gateway.frame({ cmd: 'say' })).outboxKey, outboxKey);
};

const tellsWith = script => async parts => {
  await parts.page.addInitScript(script);
  const { id } = await sendUnanswered(parts);
  await parts.part('pending', 'Keep this page open.').waitFor();
  assert.equal(await parts.page.evaluate(async () => (await import('/actor-cluster-outbox.js')).countUnsent()), 1);
  parts.gateway.send({ op: 'ok', id, ...parts.gateway.post({ user: 'ann', text: 'waits' }) });
  await parts.part('pending').waitFor({ state: 'detached' });
  await parts.part('input').fill('a draft');
  assert.ok(await warns(parts.page));
};

export const outboxCases = {
  'a message that has waited for a day is left to the user': asksAfter(({ page }) => page.clock.setSystemTime(Date.now() + 86400000)),
  'a full storage is reported': tellsWith('Storage.prototype.setItem = () => { throw new Error("full"); }'),
  'a forbidden storage is reported': tellsWith('Object.defineProperty(window, "localStorage", { get() { throw new Error("no"); } })'),

  async 'unsent texts wait for their own user, until the sign-out'(parts) {
    const { gateway, page, part } = parts;
    const { outboxKey } = await sendUnanswered(parts);
    await part('input').fill('a draft');
    assert.ok(await warns(page));
    gateway.user = 'eve';
    await page.reload();
    await part('message', 'm2.').waitFor();
    assert.deepEqual([gateway.commands('say'), await part('pending').count(), await part('input').inputValue()], [[], 0, '']);
    gateway.user = 'ann';
    await page.reload();
    await gateway.frame({ cmd: 'say', outboxKey, seenSeq: 2 });
    await part('message', 'waits').waitFor();
    assert.equal(await part('input').inputValue(), 'a draft');
    await page.evaluate(async () => (await import('/actor-cluster-outbox.js')).forgetUnsent({ user: 'ann' }));
    assert.deepEqual([await page.evaluate('/ann/.test(Object.keys(localStorage))'), await part('input').inputValue()], [false, '']);
  },

  async 'a message that was typed before the first connection is sent, with the storage of the application'(parts) {
    const { gateway, open, say, part, page } = parts;
    gateway.bye = 'NotServing';
    gateway.handlers.say = () => null;
    await open('<actor-cluster-room id="chat" room="lobby"></actor-cluster-room><script>chat.storage = sessionStorage</script>');
    await say('early');
    await part('pending', 'Keep this page open.').waitFor();
    gateway.bye = null;
    await gateway.frame({ cmd: 'say', text: 'early' });
    assert.deepEqual(await page.evaluate('[localStorage.length, JSON.stringify(sessionStorage).includes("early")]'), [0, true]);
  },

  async 'messages outlast a first connection that gives up, and a change of rooms'({ gateway, open, say, part, page, room }) {
    gateway.bye = 'NotServing';
    await page.clock.install();
    await open();
    await say('one');
    await room.evaluate(element => element.setAttribute('room', 'yard'));
    await say('two');
    while (await part('status', 'cannot be reached').count() === 0) await page.clock.fastForward(1000);
    assert.equal(await page.evaluate(async () => (await import('/actor-cluster-outbox.js')).countUnsent()), 2);
    assert.ok(await warns(page));
    gateway.bye = null;
    await page.clock.fastForward(15000);
    await gateway.frame({ cmd: 'say', room: 'lobby', text: 'one' });
    await part('message', 'two').waitFor();
    assert.deepEqual([gateway.commands('say').length, await part('input').inputValue()], [2, '']);
  },

  async 'a room stores its first message for the user whom the list knows'({ gateway, open, say, part, page, room }) {
    await open('<actor-cluster-room-list></actor-cluster-room-list><actor-cluster-room></actor-cluster-room>');
    await page.addScriptTag({ type: 'module', url: '/actor-cluster-room-list.js' });
    await gateway.frame({ cmd: 'rooms' });
    gateway.bye = 'NotServing';
    gateway.sockets[0].close();
    await part('status', 'Reconnecting').waitFor();
    await room.evaluate(element => element.setAttribute('room', 'lobby'));
    await say('early');
    await part('pending').waitFor();
    assert.match(await page.evaluate('JSON.stringify(localStorage)'), /early/);
  },

  async 'a rejected message outlasts another text'({ gateway, open, part, say }) {
    gateway.handlers.say = () => ({ code: 'FilterFailed', message: 'Later.' });
    await open();
    await say('the answer');
    await part('rejected').waitFor();
    delete gateway.handlers.say;
    await say('one moment');
    await part('message', 'one moment').waitFor();
    assert.equal(await part('rejected', 'the answer').count(), 1);
  },

  async 'a message for a room that was chosen offline names the room that the user knew'({ gateway, open, part, say, room, page }) {
    gateway.fill(3);
    await open();
    await part('message', 'm3.').waitFor();
    gateway.bye = 'NotServing';
    gateway.sockets[0].close();
    await part('status', 'Reconnecting').waitFor();
    for (const name of ['yard', 'lobby']) {
      await room.evaluate((element, chosen) => element.setAttribute('room', chosen), name);
      await say(`for the ${name}`);
    }
    await page.clock.setSystemTime(Date.now() + 60000);
    gateway.bye = null;
    const seenIn = async name => (await gateway.frame({ cmd: 'say', room: name })).seenSeq;
    assert.deepEqual([await seenIn('lobby'), await seenIn('yard')], [3, 1]);
  },

  async 'a message for a private room names the time of an item there, also after a reload'({ gateway, open, page, part, say }) {
    const { at } = gateway.store({ text: 'seen' });
    gateway.handlers.say = () => null;
    await open('<actor-cluster-room private="desk"></actor-cluster-room>');
    await part('message', 'seen').waitFor();
    await say('waits');
    await gateway.frame({ cmd: 'say', seenAt: at });
    gateway.store({ text: 'later' });
    gateway.received = [];
    await page.reload();
    assert.equal((await gateway.frame({ cmd: 'say' })).seenAt, at);
  },

  async 'a file is uploaded by a browser without AbortSignal.any'({ open, part, say, page }) {
    await page.addInitScript(() => delete AbortSignal.any);
    await open(undefined, { '/ws/files/ticket': route => route.fulfill({ json: { id: 'f' } }) });
    await page.locator('input[type=file]').setInputFiles({ name: 'a.txt', mimeType: 'text/plain', buffer: Buffer.from('hi') });
    await say('');
    await part('file', 'a.txt (1 KB)').waitFor();
  },

  async 'an upload is not overtaken, and can be cancelled'({ gateway, open, part, say, page }) {
    await open(undefined, { '/ws/files/ticket': () => {} });
    await page.locator('input[type=file]').setInputFiles(FILE);
    await say('the offer');
    await say('Sign the one above');
    await gateway.frame({ cmd: 'attach' });
    await part('progress').waitFor();
    assert.deepEqual(gateway.commands('say'), []);
    await part('pending', 'the offer').getByRole('button', { name: 'Cancel' }).click();
    await part('message', 'Sign the one above').waitFor();
    assert.deepEqual([gateway.commands('say').length, await part('input').inputValue()], [1, 'the offer']);
  },

  async 'files that a reload has lost are named'({ gateway, open, part, say, page }) {
    await open(undefined, { '/ws/files/ticket': () => {} });
    await page.locator('input[type=file]').setInputFiles(FILE);
    await say('the offer');
    await gateway.frame({ cmd: 'attach' });
    await page.locator('input[type=file]').setInputFiles({ ...FILE, name: 'b.txt' });
    await page.reload();
    await part('chip', 'No longer attached: b.txt').waitFor();
    await part('rejected', /a\.txt.*Attach them again/).getByText('Send without files').click();
    await part('message', 'the offer').waitFor();
  },

  async 'a file that cannot be read is tried once'({ gateway, open, part, say, page }) {
    await open('<actor-cluster-room room="lobby"></actor-cluster-room><script>Blob.prototype.arrayBuffer = () => Promise.reject()</script>',
      { '/ws/files/ticket': route => route.abort() });
    await page.locator('input[type=file]').setInputFiles(FILE);
    await say('');
    await part('reason', 'a.txt cannot be read').waitFor();
    assert.equal(gateway.commands('attach').length, 1);
  },
};
