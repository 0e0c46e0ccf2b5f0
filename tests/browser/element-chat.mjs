// What a user does in the element.

import assert from 'node:assert/strict';

const HTML = '<img src=x onerror="throw 1">';

export const chatCases = {
  async 'names, texts and system messages are shown as text'({ gateway, open, part, page }) {
    gateway.profiles.push({ user: 'eve', displayName: `<b>Eve</b>${HTML}` });
    gateway.store({ user: 'eve', text: HTML, data: HTML, reactions: { '<i>': ['eve'] } });
    gateway.store({ user: 'u-17', text: 'see https://example.com/a. javascript:alert(1)' });
    gateway.store({ kind: 'data', type: 'ticket', data: {} });
    gateway.store({ user: '', system: true, text: 'Order shipped' });
    await open();
    await part('author', '<b>Eve</b>').waitFor();
    assert.deepEqual(await part('author').allTextContents(), [`<b>Eve</b>${HTML}`, 'u-17', 'System']);
    assert.equal(await part('text').first().textContent(), HTML);
    assert.equal(await part('system').textContent(), 'Order shipped');
    assert.deepEqual(await page.locator('a').allTextContents(), ['https://example.com/a']);
    assert.equal(await page.locator('img, b, i').count(), 0);
    gateway.post({ kind: 'reacted', of: 2, text: '__proto__' });
    await part('reaction', '__proto__ 1').waitFor();
  },

  async 'a message is pending until it arrives, and Enter does not send during a composition'({ gateway, open, part }) {
    gateway.handlers.say = () => null;
    await open();
    await part('input').fill('にほん');
    await part('input').dispatchEvent('keydown', { key: 'Enter', isComposing: true });
    await part('input').press('Shift+Enter');
    assert.equal(await part('input').inputValue(), 'にほん\n');
    await part('input').press('Enter');
    await part('pending', 'にほん').waitFor();
    await gateway.frame({ cmd: 'typing' });
    const { id } = await gateway.frame({ cmd: 'say', text: 'にほん' });
    gateway.send({ op: 'ok', id, ...gateway.post({ user: 'ann', text: 'Rewritten by a filter' }) });
    await part('pending').waitFor({ state: 'detached' });
    assert.deepEqual(await part('text').allTextContents(), ['Rewritten by a filter']);
  },

  async 'a rejected message shows the reason and keeps its text'({ gateway, open, part, say, page }) {
    gateway.handlers.say = () => ({ code: 'Filtered', message: '<b>No links</b>' });
    await open();
    await page.evaluate(() => document.addEventListener('actor-cluster-error', event => (globalThis.failure = event.detail)));
    await say('buy now');
    await part('reason', '<b>No links</b>').waitFor();
    assert.equal(await part('input').inputValue(), 'buy now');
    assert.deepEqual(await page.evaluate('failure'), { code: 'Filtered', message: '<b>No links</b>' });
    delete gateway.handlers.say;
    await part('button', 'Retry').click();
    await part('message', 'buy now').waitFor();
    assert.deepEqual([await part('rejected').count(), await part('input').inputValue()], [0, '']);
  },

  async 'a user replies, edits, reacts and deletes by keyboard'({ gateway, open, part, say, page }) {
    const press = async (...keys) => {
      for (const key of keys) await page.keyboard.press(key);
    };
    const focused = () => page.evaluate(() => document.activeElement.shadowRoot.activeElement.textContent);
    gateway.store({ text: 'first' });
    gateway.store({ text: 'second' });
    await open();
    await part('author', 'Bob Builder').first().waitFor();
    await part('input').focus();
    await press('Shift+Tab', 'Shift+Tab', 'ArrowUp', 'Tab', 'Enter');
    await part('reaction', '👍 1').waitFor();
    assert.equal(await focused(), '👍');
    await press('Tab', 'Tab', 'Tab', 'Tab', 'Enter');
    await say('answer');
    await part('quote', 'Bob Builder: first').waitFor();

    const own = part('message').last();
    await own.focus();
    await own.getByRole('button', { name: 'Edit' }).press('Enter');
    gateway.handlers.edit = () => ({ code: 'Filtered', message: 'Too rude.' });
    await say('rude answer');
    await part('error', 'Too rude.').waitFor();
    assert.equal(await part('input').inputValue(), 'rude answer');
    delete gateway.handlers.edit;
    await say('better answer');
    await part('message', 'better answer (edited)').waitFor();

    await own.focus();
    await own.getByRole('button', { name: 'Delete' }).press('Enter');
    assert.equal(await focused(), 'Confirm delete');
    await press('Enter');
    await part('message', 'This message was deleted.').waitFor();
  },

  async 'a file is uploaded with its message'({ gateway, open, part, say, page }) {
    await open(undefined, { '/ws/files/ticket': route => route.fulfill({ json: { id: `f${route.request().method()}` } }) });
    await page.locator('input[type=file]').setInputFiles({ name: 'a.txt', mimeType: 'text/plain', buffer: Buffer.from('hi') });
    await say('');
    await part('file', 'a.txt (1 KB)').waitFor();
    assert.deepEqual((await gateway.frame({ cmd: 'say' })).files, ['fPOST']);
  },

  async 'typing, unread messages and the read position are shown and kept'({ gateway, open, part, page }) {
    gateway.store({ text: 'old' });
    gateway.store({ text: 'unread' });
    gateway.read = 1;
    await open();
    await part('unread').waitFor();
    await gateway.frame({ cmd: 'read', seq: 2 });
    gateway.send({ op: 'typing', room: 'lobby', user: 'bob' });
    await part('typing', 'Bob Builder is typing…').waitFor();
    gateway.post({ text: 'news' });
    await gateway.frame({ cmd: 'read', seq: 3 });
    assert.deepEqual([await part('typing').textContent(), await page.getByRole('log').textContent()], ['', 'Bob Builder: news']);
  },
};
