// What a team does in the element: formatting, mentions, threads, pins, moderation and drafts.

import assert from 'node:assert/strict';
import axe from 'axe-core';

const WITH_MARKDOWN = '<actor-cluster-room room="lobby" markdown></actor-cluster-room>';

/** Presses one of a message's actions, each name in turn. */
async function act(line, ...names) {
  await line.focus();
  for (const name of names) await line.getByRole('button', { name, exact: true }).click();
}

async function seriousFindings(page) {
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate("axe.run('actor-cluster-room', { resultTypes: ['violations'], preload: false })");
  return violations.filter(({ impact }) => ['serious', 'critical'].includes(impact)).map(({ id, nodes }) => `${id}: ${nodes[0].html}`);
}

export const teamCases = {
  async 'Markdown is opt-in, and mentions are marked and completed'({ gateway, open, part, room, page }) {
    gateway.store({ text: '**Look**, @ann: `@bob`' });
    gateway.store({ text: '@ann-marie', reply: 1 });
    await open();
    await part('mentioned', '**Look**').waitFor();
    await room.evaluate(element => element.toggleAttribute('markdown'));
    await part('quote', 'Bob Builder: Look, @ann: @bob').waitFor();
    assert.deepEqual(await room.locator('strong, code, .at').allTextContents(), ['Look', '@ann', '@bob']);
    assert.equal(await part('mentioned').count(), 1);
    await part('input').fill('Thanks @bui');
    await page.getByRole('option', { name: 'Bob Builder' }).waitFor();
    await part('input').press('Enter');
    assert.equal(await part('input').inputValue(), 'Thanks @Bob Builder ');
  },

  async 'an imported id that gives way to its account shows as one join'({ gateway, open, part }) {
    gateway.profiles.push({ user: 'U1', displayName: 'Bob', noAccount: true, successor: 'bob' });
    gateway.store({ kind: 'joined', user: 'bob' });
    gateway.store({ kind: 'left', user: 'U1' });
    await open();
    await part('event').filter({ hasText: /^Bob Builder joined$/ }).waitFor();
  },

  async 'a conversation with somebody who has no account cannot be written to'({ gateway, open, part, page }) {
    gateway.profiles[0].noAccount = true;
    await open('<actor-cluster-room direct="bob"></actor-cluster-room>');
    await page.getByPlaceholder('This person has no account here').waitFor();
    assert.equal(await part('input').isEditable(), false);
  },

  async 'a reply quotes the message that it answers, and a bot is labelled'({ gateway, open, part, say }) {
    gateway.profiles.push({ user: 'helper', displayName: 'Ada', bot: true });
    gateway.store({ text: 'Delete it?' });
    gateway.store({ text: 'No, wait.', user: 'helper', reply: 1 });
    gateway.handlers.say = ({ text, reply, answers }) => gateway.post({ user: 'ann', text, reply, answers });
    await open();
    await part('bot').waitFor();
    await act(part('message', 'No, wait.'), 'Reply');
    await say('Yes, do that.');
    await part('replies', '2 replies').waitFor();
    assert.deepEqual(await part('quote').allTextContents(), ['In a thread · Bob Builder: Delete it?', 'Ada: No, wait.']);
  },

  async 'equal names show their ids, and a changed profile is asked for again'({ gateway, open, part }) {
    gateway.profiles.push({ user: 'eve', displayName: 'bob builder' });
    gateway.store({ text: 'one' });
    gateway.store({ text: 'two', user: 'eve' });
    await open();
    await part('author', 'Bob Builder (bob)').waitFor();
    gateway.profiles[1] = { user: 'eve', displayName: 'Eve', locked: true };
    gateway.send({ op: 'profiles', users: ['eve'] });
    await part('author', 'Eve (locked)').waitFor();
    assert.equal(await part('author').first().textContent(), 'Bob Builder');
  },

  async 'replies and files join the thread of the first message, which hides the room'({ gateway, open, part, say, page }) {
    gateway.store({ text: 'Ship it?' });
    gateway.store({ text: 'Yes', reply: 1 });
    await open(WITH_MARKDOWN, { '/ws/files/ticket': route => route.fulfill({ json: { id: 'f1' } }) });
    await act(part('message', 'Yes'), 'Reply');
    await say('Do not ship yet');
    await part('replies', '2 replies').click();
    const panel = part('panel');
    await panel.getByText('Do not ship yet').waitFor();
    assert.equal(await page.getByRole('textbox').count(), 1);
    await panel.evaluate(node => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File(['hi'], 'a.txt'));
      dataTransfer.items.add(new File([], 'empty.txt'));
      node.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    });
    await part('error', 'empty.txt is empty').waitFor();
    await page.keyboard.press('Enter');
    await panel.getByRole('button', { name: 'a.txt' }).waitFor();
    assert.deepEqual(gateway.commands('say').map(frame => [frame.reply, frame.files]), [[1, undefined], [1, ['f1']]]);

    gateway.post({ text: '@ann, behind the thread' });
    await act(panel.locator('[data-seq="2"]'), 'React with 👍');
    await panel.getByRole('button', { name: '👍 1' }).waitFor();
    assert.deepEqual(await seriousFindings(page), []);
    await page.evaluate(() => document.querySelector('actor-cluster-room').remove());
    await gateway.frame({ op: 'closed' });
    assert.equal(gateway.commands('read').at(-1).seq, 4); // The mention behind the thread is 5.
  },

  async 'only moderators and admins are offered to pin, delete and ban'({ gateway, open, part, page }) {
    gateway.store({ text: 'Buy now' });
    await open();
    const line = part('message', 'Buy now').first();
    await act(line, 'More');
    const labels = await part('actions').getByRole('button').evaluateAll(all => all.map(one => one.ariaLabel ?? one.textContent));
    assert.deepEqual(labels.slice(4), ['Reply', 'More', 'Choose an emoji', 'Open the thread']);
    gateway.isAdmin = true;
    await page.reload();
    await act(line, 'Delete', 'More', 'Pin');
    await part('pins', '1 pinned message').click();
    await part('panel').getByRole('button', { name: 'Show in the room' }).click();
    await part('pinned').waitFor();
    await act(line, 'More', 'Ban the author', 'Ban Bob Builder?');
    await gateway.frame({ cmd: 'do', act: 'ban', whom: 'bob' });
    assert.deepEqual(gateway.commands('delete'), []);
    await act(line, 'Delete', 'Confirm delete');
    await part('pins').waitFor({ state: 'hidden' });
  },

  async 'a draft keeps its target, and a text past the limit is kept and explained'({ gateway, open, part, room, page }) {
    const visitAnotherRoom = async () => {
      for (const name of ['yard', 'lobby']) await room.evaluate((element, value) => element.setAttribute('room', value), name);
    };
    gateway.store({ text: 'Approved?' });
    gateway.store({ text: 'Mine', user: 'ann' });
    await open();
    await act(part('message', 'Approved?'), 'Reply');
    await part('input').fill('Yes, approved');
    await act(part('message', 'Mine'), 'Edit');
    await part('input').fill('Mine, edited');
    await visitAnotherRoom();
    await part('input').press('Enter');
    await gateway.frame({ cmd: 'edit', seq: 2, text: 'Mine, edited' });
    await part('chip', 'Reply to Bob Builder').waitFor();
    await part('input').press('Enter');
    await gateway.frame({ cmd: 'say', reply: 1, text: 'Yes, approved' });

    await page.keyboard.insertText('x'.repeat(10_009));
    await part('input').press('Enter');
    await part('limit', 'This text has 10,009 characters. Shorten it to 8,000').waitFor();
    assert.deepEqual([(await part('input').inputValue()).length, gateway.commands('say').length], [10_009, 1]);
  },

  async 'a reply that is seen in a thread is read, although the thread covers the room'({ gateway, open, part }) {
    gateway.store({ text: 'Why?' });
    await open();
    await act(part('message', 'Why?'), 'More', 'Open the thread');
    await gateway.frame({ cmd: 'search' });
    const { seq } = gateway.post({ text: 'Because, @ann', reply: 1 });
    await gateway.frame({ cmd: 'read', seq });
  },

  async 'a slight scroll upwards is not undone by the next message'({ gateway, open, part }) {
    gateway.fill(40);
    await open();
    await part('message', 'm40.').waitFor();
    const top = await part('messages').evaluate(list => (list.scrollTop -= 10));
    gateway.post({ text: 'next' });
    await part('message', 'next').waitFor();
    assert.equal(await part('messages').evaluate(list => list.scrollTop), top);
  },
};
