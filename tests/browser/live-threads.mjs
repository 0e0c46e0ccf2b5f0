// Threads that stay out of the room, and the notices of their replies.

import assert from 'node:assert/strict';
import { privateRoom } from '../../src/Cluster.Gateway/wwwroot/actor-cluster-client.js';
import { until } from './sample-node.mjs';

const textsInRoom = ({ page }) => page.locator('[part=messages]').first().locator('[part~=text]').allTextContents();

async function say({ part }, text) {
  await part('input').last().fill(text);
  await part('input').last().press('Enter');
}

export const threadCases = {
  async 'a thread shows its true number of replies, however long ago it began'({ room, bob, eve, open }) {
    const { seq } = await bob.say(room, 'Lunch?');
    const ann = await open('ann');
    await Promise.all(Array.from({ length: 130 }, (_, index) => [bob, eve][index % 2].say(room, `Reply ${index}`, { reply: seq })));
    await ann.part('replies', '130 replies').waitFor();
    await ann.visit();
    await ann.part('replies', '130 replies').waitFor();
    assert.match(await ann.part('writers').textContent(), /^(bob\d+ and eve\d+|eve\d+ and bob\d+)$/);
    assert.deepEqual(await textsInRoom(ann), ['Lunch?']);
    await eve.delete(room, (await eve.say(room, 'Oops', { reply: seq })).seq);
    await bob.say(room, 'Decided', { reply: seq, inRoom: true });
    await ann.part('replies', '131 replies').waitFor();
    assert.deepEqual(await textsInRoom(ann), ['Lunch?', 'Decided']);
    await ann.part('count').first().waitFor({ state: 'hidden' });
  },

  async 'a reply concerns the author and those who have written in the thread'({ room, bob, eve, open }) {
    const [ann, kim] = [await open('ann'), await open('kim')];
    const { seq } = await bob.say(room, 'Which day?');
    await ann.part('message', 'Which day?').hover();
    await ann.page.getByRole('button', { name: 'Reply' }).click();
    await say(ann, 'Monday');
    await kim.part('replies', '1 reply').waitFor();
    await ann.page.keyboard.press('Escape');
    await eve.say(room, 'Tuesday', { reply: seq });
    await ann.part('reply-line', 'Tuesday').waitFor();
    await kim.part('replies', '2 replies').waitFor();
    assert.equal(await kim.part('reply-line').count(), 0);
    await until('Bob has both replies', async () => (await bob.mentions()).found.length === 2);
    await ann.part('reply-line').getByRole('button').click();
    await ann.part('in-room').click();
    await say(ann, 'Tuesday it is');
    await kim.part('message', 'Tuesday it is').waitFor();
  },

  async 'a new reply far below its thread has a line until a reload'({ room, bob, open }) {
    const ann = await open('ann');
    const { seq } = await bob.say(room, 'Old question');
    for (let index = 0; index < 8; index++) await bob.say(room, `Other ${index}`);
    await ann.part('message', 'Other 7').waitFor();
    await ann.part('input').pressSequentially('Read\n');
    await until('Ann has read all', async () => (await ann.page.evaluate('chat.client.rooms()')).rooms[0].read >= seq + 8);
    for (const text of ['Late', 'Later']) await bob.say(room, text, { reply: seq });
    await ann.part('reply-line', 'Later').waitFor();
    await until('Ann has read the replies', async () => (await ann.page.evaluate('chat.client.rooms()')).rooms[0].unread === 0);
    await ann.visit();
    await ann.part('replies', '2 replies').waitFor();
    assert.equal(await ann.part('reply-line').count(), 0);
    await ann.part('new').waitFor();
    await ann.part('replies').click();
    await ann.part('new').waitFor({ state: 'detached' });
  },

  async 'the list of threads leads to new replies after a reload, and has those first'({ room, bob, open, connect }) {
    const [ann, phone] = [await open('ann'), await connect('ann')];
    const roots = [(await phone.say(room, 'Budget?')).seq, (await phone.say(room, 'Dates?')).seq];
    for (let index = 0; index < 8; index++) await bob.say(room, `Other ${index}`);
    await ann.part('input').pressSequentially('Read\n');
    for (const [index, text] of ['Ten', 'Monday'].entries()) await bob.say(room, text, { reply: roots[index] });
    await ann.part('reply-line', 'Monday').getByRole('button').click();
    await until('Ann has read all', async () => (await phone.rooms()).rooms[0].unread === 0 && (await phone.mentions()).found.length === 2);
    await ann.visit();
    await ann.page.getByRole('button', { name: 'Your threads' }).click();
    const listed = ann.page.locator('#found li');
    await listed.first().waitFor();
    assert.deepEqual((await listed.allTextContents()).map(text => /(New)?(Ten|Monday)$/.exec(text)[0]), ['NewTen', 'Monday']);
    await listed.first().click();
    await ann.part('panel').getByText('Ten').waitFor();
  },

  async 'an emoji is found however it was sent and is typed'({ room, bob, open }) {
    for (const text of ['Go :rocket:', 'Up 🚀']) await bob.say(room, text);
    const { page } = await open('ann');
    for (const text of ['🚀', ':rocket:']) {
      await page.locator('#wanted').fill('');
      await page.locator('#wanted').fill(text);
      await page.locator('#wanted').press('Enter');
      await page.locator('#found-facts', { hasText: '2 messages' }).waitFor();
    }
  },

  async 'inviting a member says that they are in the room'({ bob, open }) {
    const { page, part } = await open('ann');
    await page.locator('#more').click();
    await part('members').getByText(bob.user).waitFor();
    await page.locator('#whom').fill(bob.user);
    await page.getByRole('button', { name: 'Invite', exact: true }).click();
    await page.getByText(`${bob.user} is already in this room.`).waitFor();
  },

  async 'a user who names somebody outside the room is told so'({ room, bob, eve, open }) {
    const ann = await open('ann');
    await eve.say(room, 'Bye');
    await eve.leave(room);
    await ann.part('event', 'left').waitFor();
    await say(ann, `@${bob.user} and @${eve.user}, look`);
    await ann.part('error', new RegExp(`not notified: ${eve.user}$`)).waitFor();
  },

  async 'a thread outlasts its first message, and shows in the room without the option'({ room, bob, eve, open }) {
    const [ann, kim] = [await open('ann'), await open('kim', '')];
    const { seq } = await bob.say(room, 'Question');
    await eve.say(room, 'Answer', { reply: seq });
    await bob.delete(room, seq);
    await kim.part('message', 'Answer').waitFor();
    await ann.visit();
    await ann.part('replies', '1 reply').click();
    await ann.part('panel').getByText('Answer').waitFor();
  },

  async 'a notification is shown for an unread reply, and closed when that is deleted, and for an invitation'({ room, bob, open }) {
    const { page, part } = await open('ann');
    await say({ part }, 'Anybody?');
    await part('preview', 'Anybody?').waitFor();
    const { seq } = (await bob.messagesBefore(room, 1000, 1)).items[0];
    await page.evaluate(() => {
      document.hasFocus = () => false;
      globalThis.shown = new Set();
      globalThis.Notification = class {
        static permission = 'granted';

        constructor(title, { body }) { globalThis.shown.add(this.body = body); }

        close() { globalThis.shown.delete(this.body); }
      };
      document.getElementById('chat').removeAttribute('room');
    });
    await bob.say(room, 'Not for Ann');
    const reply = await bob.say(room, '**Me**', { reply: seq });
    await page.waitForFunction('[...shown].join() === "Me"');
    await bob.delete(room, reply.seq);
    await page.waitForFunction('shown.size === 0');
    await bob.create(privateRoom(room), { title: 'Plans' });
    await bob.do(privateRoom(room), 'invite', { whom: await page.evaluate('chat.getAttribute("user")') });
    await page.waitForFunction('/^bob.* has invited you to Plans/.test([...shown].join())');
  },
};
