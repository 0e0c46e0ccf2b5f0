// Reports, a moderator's queue, and blocks that hide.

import assert from 'node:assert/strict';
import axe from 'axe-core';
import { directRoom } from '../../src/Cluster.Gateway/wwwroot/actor-cluster-client.js';
import { until } from './sample-node.mjs';

const textsOf = ({ page }) => page.locator('[part=messages]').first().locator('[part~=text]').allTextContents();
const press = (scope, name) => scope.getByRole('button', { name, exact: true }).click();
const untilTexts = (user, texts) => until(`the texts ${texts}`, async () => `${await textsOf(user)}` === `${texts}`);

async function actOn({ part }, text, ...names) {
  await part('message', text).hover();
  for (const name of ['More', ...names]) await press(part('message', text), name);
}

async function seriousFindings({ page }) {
  await page.evaluate(axe.source);
  const { violations } = await page.evaluate("axe.run(document.body, { resultTypes: ['violations'], preload: false })");
  return violations.filter(({ impact }) => ['serious', 'critical'].includes(impact)).map(({ id, nodes }) => `${id}: ${nodes[0].html}`);
}

export const reportCases = {
  async 'a moderator sees the reported text and removes the spam, and both sides are told'({ room, bob, open }) {
    const [ann, mod, spammer] = [await open('ann'), await open('mod'), await open('spammer')];
    await bob.do(room, 'moderator', { whom: bob.user.replace('bob', 'mod') });
    await bob.say(room, 'Hello');
    for (const text of ['Buy <b>now</b>', 'Buy more']) {
      await spammer.part('input').fill(text);
      await spammer.part('input').press('Enter');
    }
    await untilTexts(ann, ['Hello', 'Buy <b>now</b>', 'Buy more']);

    await actOn(ann, 'Buy <b>now</b>', 'Report');
    await ann.page.getByLabel('Details (optional)').fill('again');
    assert.deepEqual(await seriousFindings(ann), []);
    await press(ann.part('report-form'), 'Report');
    await ann.part('report-form', 'Thank you').waitFor();
    await press(ann.part('report-form'), 'Close');
    await mod.part('open-reports', '1').click();
    assert.match(await mod.part('report').textContent(), /spammer\d+ in room-.*Buy <b>now<\/b>ann\d+: Spam: again/);
    assert.deepEqual([await ann.part('open-reports').isVisible(), await spammer.part('open-reports').isVisible()], [false, false]);
    await mod.page.getByLabel(/^Ban /).check();
    await mod.page.getByLabel('Their other messages').selectOption('1');
    await mod.page.getByLabel(/is told$/).fill('No adverts');
    assert.deepEqual(await seriousFindings(mod), []);
    if (process.env.PHOTO) await mod.page.screenshot({ path: process.env.PHOTO });
    await press(mod.part('report'), 'Apply');
    await press(mod.page.getByRole('dialog', { name: /cannot be undone/ }), 'Delete');

    await mod.page.getByText('There are no open reports.').waitFor();
    await untilTexts(ann, ['Hello']);
    await ann.part('preview', 'Hello').waitFor();
    await spammer.part('outcome', /messages in room-\d+ and .*banned.*Reason: No adverts/).waitFor();
    await press(ann.part('outcome', /has acted on your report of spammer/), 'Close');
    await ann.visit();
    await bob.say(room, 'Quiet now');
    await untilTexts(ann, ['Hello', 'Quiet now']);
    assert.equal(await ann.part('outcome').count(), 0);
  },

  async 'each kind of decision works alone, and a deleted message stays in the queue'({ room, bob: owner, eve: spammer, open }) {
    const mod = await open('mod');
    await owner.do(room, 'moderator', { whom: owner.user.replace('bob', 'mod') });
    const seqs = [];
    for (const text of ['First', 'Second', 'Third', 'Fourth', ...Array(26).fill('More')]) seqs.push((await spammer.say(room, text)).seq);
    await spammer.delete(room, seqs.pop());
    for (const seq of seqs.slice(0, 5)) await owner.report(room, { seq, reason: 'Spam' });
    await spammer.delete(room, seqs[3]);
    await mod.part('open-reports', '5').click();
    const decide = async (text, choose, ...buttons) => {
      await choose(mod.part('report', text));
      const question = mod.page.getByRole('dialog', { name: /undone/ });
      for (const name of buttons) await press(name === 'Delete' ? question : mod.part('report', text), name);
      await mod.part('report', text).waitFor({ state: 'detached' });
    };

    await decide('Fourth', card => card.getByText('has been deleted since').waitFor(), 'Apply');
    assert.deepEqual((await owner.decisions()).decisions.map(({ upheld }) => upheld), [true]);
    await decide('More', () => {}, 'Dismiss');
    await decide('First', card => card.getByLabel('Delete the message').check(), 'Apply');
    await until('it is deleted', async () => (await textsOf(mod))[0] === 'Second');
    await decide('Second', card => card.getByLabel(/^Ban /).check(), 'Apply');
    await assert.rejects(spammer.join(room), { code: 'Removed' });
    await decide('Third', card => card.getByLabel('Their other messages').selectOption('0'), 'Apply', 'Delete');
    await mod.part('event', '10 messages were deleted.').waitFor();
    await untilTexts(mod, []);
    assert.match(await mod.part('event', 'banned').textContent(), /^eve\d+ was banned/);
  },

  async 'the list skips deleted messages, also if none is left'({ eve, open }) {
    const ann = await open('ann');
    const direct = directRoom(eve.user.replace('eve', 'ann'));
    const [first, second] = [await eve.say(direct, 'Cheap coins'), await eve.say(direct, 'Last chance')];
    const preview = ann.part('room', eve.user).locator('[part~=preview]');
    const untilPreview = text => until(`the preview '${text}'`, async () => await preview.textContent() === text);
    await untilPreview(`${eve.user}: Last chance`);

    await eve.delete(direct, second.seq);
    await untilPreview(`${eve.user}: Cheap coins`);
    await eve.delete(direct, first.seq);
    await untilPreview('');
  },

  async 'a block marks the direct conversation as read'({ room, eve, open }) {
    const ann = await open('ann');
    await eve.say(directRoom(eve.user.replace('eve', 'ann')), 'Cheap coins');
    await eve.say(room, 'Rude');
    const count = ann.part('room', 'Cheap coins').locator('[part~=count]');
    await count.waitFor();

    await actOn(ann, 'Rude', 'Block', `Block ${eve.user}?`);

    await count.waitFor({ state: 'hidden' });
  },

  async 'a room opens at its unread message behind a flood that a block hides'({ room, bob, eve, open }) {
    const ann = await open('ann');
    await eve.say(room, 'Rude');
    await actOn(ann, 'Rude', 'Block', `Block ${eve.user}?`);
    await untilTexts(ann, []);
    await ann.page.goto('about:blank');
    await bob.say(room, 'Before');
    await Promise.all(Array.from({ length: 700 }, () => eve.say(room, 'Flood')));
    await bob.say(room, 'After');

    await ann.visit();

    await untilTexts(ann, ['Before', 'After']);
  },

  async 'a block hides messages, replies, counts and previews, until it ends'({ room, bob, eve, open }) {
    const ann = await open('ann');
    const { seq } = await bob.say(room, 'Lunch?');
    await eve.say(room, 'Rude reply', { reply: seq });
    await eve.say(room, 'Rude');
    await ann.part('replies', '1 reply').waitFor();

    await actOn(ann, 'Rude', 'Block', `Block ${eve.user}?`);
    await untilTexts(ann, ['Lunch?']);
    await ann.part('replies').waitFor({ state: 'detached' });
    await ann.part('preview', 'Lunch?').waitFor();
    await ann.page.evaluate(() => document.getElementById('chat').setAttribute('room', 'elsewhere'));
    await ann.part('message', 'Lunch?').waitFor({ state: 'detached' });
    await bob.say(room, 'At noon');
    await eve.say(room, 'Ruder');
    await bob.do(room, 'title', { text: 'Canteen' });
    assert.match(await ann.part('room', 'Canteen').textContent(), /At noon/);
    assert.equal(await ann.part('room', 'Canteen').locator('[part~=count]').textContent(), '1');

    await ann.visit();
    await untilTexts(ann, ['Lunch?', 'At noon']);
    await ann.page.getByRole('button', { name: /members|About this room/ }).first().click();
    await ann.page.getByLabel(`What to do with ${eve.user}`).click();
    await press(ann.page, 'Unblock');
    await untilTexts(ann, ['Lunch?', 'Rude', 'At noon', 'Ruder']);
    await ann.part('preview', 'Ruder').waitFor();
  },
};
