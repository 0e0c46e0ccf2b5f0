// Finding and mentioning people, and undoing blocks and bans.

import assert from 'node:assert/strict';
import { directRoom } from '../../src/Cluster.Gateway/wwwroot/actor-cluster-client.js';
import { until } from './sample-node.mjs';

const press = (scope, name) => scope.getByRole('button', { name, exact: true }).click();
const userBeside = (client, name) => client.user.replace(/^[a-z]+/, name);

export const peopleCases = {
  async 'the client keeps each field of each kind of item that the server sends'({ room, bob, eve, url }) {
    const { seq } = await bob.say(room, 'Hello', { type: 'note', data: { a: 1 } });
    await eve.say(room, 'Hi', { reply: seq, inRoom: true });
    for (const off of [false, true]) await eve.react(room, seq, '👍', { off });
    await bob.edit(room, seq, 'Hello again');
    await bob.pinMessage(room, seq);
    await bob.unpinMessage(room, seq);
    await bob.setData(room, { type: 'order', data: [1] });
    for (const act of ['moderator', 'ban', 'forgive']) await bob.do(room, act, { whom: eve.user });
    await bob.do(room, 'topic', { text: 'Lunch' });
    await bob.delete(room, seq);
    await bob.say(directRoom(eve.user), 'Stop it');
    await bob.block(eve.user);
    await bob.block(eve.user, { off: true });
    for (const [key, path] of [[room, `rooms/${room}`], [directRoom(eve.user), `direct/${eve.user}`]]) {
      const sent = (await (await fetch(`${url}/api/chat/${path}/messages?user=${bob.user}&after=0&limit=100`)).json()).items;
      const { items } = await bob.history(key, 0, 100);
      assert.ok(sent.some(({ off }) => off));
      assert.deepEqual(items, items.map((item, index) => ({ ...item, ...sent[index] })));
    }
  },

  async 'a block hides reactions, topics, previews and results, and the list of blocks ends it'({ room, bob, eve, open, connect }) {
    const ann = await open('ann');
    const other = await connect('ann');
    await bob.do(room, 'moderator', { whom: eve.user });
    const { seq } = await bob.say(room, 'Lunch?');
    await eve.say(directRoom(other.user), 'Cheap coins');
    await eve.react(room, seq, '😂');
    await eve.do(room, 'topic', { text: 'Rude' });
    const traces = [ann.part('reaction'), ann.part('event', 'Rude'), ann.part('preview', 'Cheap coins')];
    for (const trace of traces) await trace.waitFor();

    await other.block(eve.user);
    for (const trace of traces) await trace.waitFor({ state: 'detached' });
    await until('the message is indexed', async () => (await other.search('coins')).found.length > 0);
    await ann.page.getByLabel('Search messages').fill('coins');
    await ann.page.keyboard.press('Enter');
    await ann.page.getByText('Nothing was found.').waitFor();
    await ann.page.keyboard.press('Escape');

    await ann.part('blocks').click();
    await press(ann.part('dialog'), `Unblock: ${eve.user}`);
    await ann.part('dialog').getByText('Lifted').waitFor();
    await press(ann.part('dialog'), 'Close');
    for (const trace of traces) await trace.waitFor();
    await ann.part('room', 'Cheap coins').click();
    await ann.part('event', 'ended the block').waitFor();
  },

  async 'a closed room offers no writing, and its owner opens it again'({ room, bob, open }) {
    const [owner, ann] = [await open('bob'), await open('ann')];
    await bob.do(room, 'close');
    await ann.page.getByPlaceholder('The room is closed.').waitFor();
    assert.ok(await ann.part('send').isDisabled());
    await owner.part('details-button').click();
    await owner.page.getByRole('button', { name: 'Open the room again' }).click();
    await ann.page.getByPlaceholder('The room is closed.').waitFor({ state: 'detached' });
  },

  async 'a room that could not be opened leaves no error in others'({ room, bob, open }) {
    await bob.join(`${room}-old`);
    await bob.do(`${room}-old`, 'close');
    const { page, part } = await open('ann');
    await page.evaluate(`chat.setAttribute('room', '${room}-old')`);
    await part('status', 'The room is closed').waitFor();
    await page.evaluate(`chat.setAttribute('room', '${room}')`);
    await part('event').first().waitFor();
    await page.getByText('Not saved').waitFor({ state: 'detached' });
  },

  async 'addresses and the reader’s rooms are links, and underscores stay in URLs and names'({ room, bob, open }) {
    await bob.say(room, `See www.example.org/a. (ann@example.org) #${room} #other https://example.org/p_ _https://example.org/q_ @_a_b_`);
    const { part } = await open('ann', 'markdown links');
    await part('text').locator('a', { hasText: `#${room}` }).waitFor();
    const hrefs = await part('text').locator('a').evaluateAll(links => links.map(({ href }) => href.replace(/.*#/, '#')));
    assert.deepEqual(hrefs,
      ['https://www.example.org/a', 'mailto:ann@example.org', `#room=${room}`, 'https://example.org/p_', 'https://example.org/q']);
    assert.ok((await part('text').textContent()).endsWith(' @_a_b_'));
  },

  async 'the author learns that a call to everybody notifies nobody'({ open }) {
    const { page, part } = await open('ann');
    await part('input').fill('@channel the meeting is cancelled');
    await page.getByText('@channel notifies nobody.').waitFor();
  },

  async 'a thread that a blocked user has begun opens'({ room, bob, eve, open, connect }) {
    const ann = await connect('ann');
    await ann.join(room);
    const root = await eve.say(room, 'Cheap coins');
    for (const text of ['No', 'Please stop']) await bob.say(room, text, { reply: root.seq });
    await ann.block(eve.user);
    const { page, part } = await open('ann');
    const line = page.getByRole('button', { name: '2 replies in a thread' });
    await line.waitFor();
    assert.equal(await part('message').count(), 0);
    await line.click();
    await part('panel', 'Please stop').waitFor();
    assert.equal(await part('message', 'Cheap coins').count(), 0);
  },

  async 'an admin lifts a ban on themselves, and nobody else is offered that'({ room, bob, open }) {
    const [admin, ann] = [await open('operator'), await open('ann')];
    for (const whom of ['operator', bob.user.replace('bob', 'ann')]) await bob.do(room, 'ban', { whom });
    await ann.part('status', 'banned').waitFor();
    await press(admin.part('status'), 'Lift a ban');
    await bob.say(room, 'Welcome back');
    await admin.part('message', 'Welcome back').waitFor();
    assert.equal(await ann.part('status').getByRole('button').count(), 0);
  },

  async 'both badges leave room for a short name'({ room, bob, open, connect }) {
    const ann = await connect('ann');
    await bob.create(`${room}-b`, { title: 'Design team' });
    await ann.join(`${room}-b`);
    for (let count = 0; count < 12; count++) await bob.say(`${room}-b`, `Look, @${ann.user}`);
    const { page, part } = await open('ann');
    await page.locator('actor-cluster-room-list').evaluate(list => { list.style.width = '290px'; });
    await part('mentions', '@12').waitFor();
    assert.ok(await part('label', 'Design team').evaluate(label => label.scrollWidth <= label.clientWidth));
  },

  async 'choosing an author repeats the search, and a flood or a long number stays in its bubble'({ room, bob, eve, open }) {
    await bob.say(room, `data${'\n.'.repeat(900)}`);
    await eve.say(room, '2024. data');
    const { page, part } = await open('ann');
    assert.ok((await part('bubble').first().boundingBox()).height < 500);
    assert.ok(await page.locator('.text ol').evaluate(list => parseFloat(getComputedStyle(list).paddingLeft)) > 40);
    await page.locator('#wanted').fill('data');
    await page.locator('#wanted').press('Enter');
    await page.getByText('Filters').click();
    await page.locator('#author').pressSequentially('eve');
    await page.getByRole('option', { name: eve.user }).click();
    await page.locator('#found-facts', { hasText: '1 message' }).waitFor();
  },

  async 'a moderator lists the bans and lifts one, and a member cannot'({ room, bob, eve, open }) {
    const mod = await open('mod');
    await assert.rejects(eve.members(room, { banned: true }), { code: 'NotAllowed' });
    await bob.do(room, 'moderator', { whom: userBeside(bob, 'mod') });
    for (const whom of [eve.user, 'kim']) await bob.do(room, 'ban', { whom });

    await mod.part('details-button').click();
    await press(mod.page, 'Banned people');
    await mod.page.getByRole('button', { name: `Lift a ban: ${eve.user}` }).dblclick();

    await mod.part('event', 'lifted the ban').waitFor();
    assert.deepEqual((await bob.members(room, { banned: true })).members.map(({ user }) => user), ['kim']);
    assert.deepEqual((await bob.members(room, { banned: true, behind: 'kim' })).members, []);
  },

  async 'a double click decides one report, and a note is not dropped unasked'({ room, bob, eve, open }) {
    const mod = await open('mod');
    await bob.do(room, 'moderator', { whom: userBeside(bob, 'mod') });
    for (const text of ['First', 'Second']) await bob.report(room, { seq: (await eve.say(room, text)).seq, reason: 'Spam' });
    await mod.part('open-reports', '2').click();
    const dismiss = mod.page.getByRole('button', { name: 'Dismiss' });

    await dismiss.first().click();
    await until('one is left', async () => await mod.part('report').count() === 1);
    await dismiss.dispatchEvent('click', { detail: 2 });
    await mod.page.getByLabel(/is told$/).fill('Be kind');
    await dismiss.click();

    await press(mod.page.getByRole('dialog', { name: /Discard your note/ }), 'Cancel');
    assert.equal((await bob.decisions()).decisions.length, 1);
  },

  async 'the finder opens a person before a room that has their name, and a room by its title'({ room, bob, eve, open }) {
    const ann = await open('ann');
    await eve.say(directRoom(userBeside(eve, 'ann')), 'Hello');
    await bob.do(room, 'title', { text: `Party for ${eve.user}` });
    await bob.create(`${room}-b`, { title: `Canteen ${room}` });
    await ann.part('label', 'Party').waitFor();
    const finder = ann.page.getByPlaceholder('Find a room or a person');

    await finder.fill(eve.user);
    await finder.press('Enter');
    await ann.part('message', 'Hello').waitFor();
    await finder.fill(`canteen ${room}`);
    await ann.page.getByRole('button', { name: /^Join or create/ }).click();

    await until('ann has joined', async () => (await bob.members(`${room}-b`)).members.length === 2);
  },
};
