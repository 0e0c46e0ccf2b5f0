// Chats in real browsers, through servers that run.sh has built from the packages.
//   node pages.mjs readme <first node's URL> <its process id>
//   node pages.mjs shop <URL>
//   node pages.mjs auction <URL>
//   node pages.mjs blazor <first node's URL> <its process id>
//   node pages.mjs online <first node's URL> <second node's process id> <its URL>

import assert from 'node:assert/strict';
import { browser, client, connected, newPage, say, sees } from './browser.mjs';

const [, , scenario, url, node, secondUrl] = process.argv;

const open = async query => connected(await newPage(`${url}/${query}`));

/** Returns a function that sends a request for the lobby as that user. */
async function apiOf(user) {
  const { accessToken } = await (await fetch(`${url}/token?user=${user}`)).json();
  const headers = { Authorization: `Bearer ${accessToken}`, 'Content-Type': 'application/json' };
  return (method, path, body = {}) => fetch(`${url}/api/chat/rooms/lobby/${path}`, { method, headers, body: JSON.stringify(body) });
}

const scenarios = {
  async readme() {
    const [ann, bob] = [await open('?user=ann'), await open('?user=bob')];
    await say(ann, '<img src=x> hello');
    await sees(bob, '<img src=x> hello');
    const bot = await apiOf('bot');
    await bot('PUT', 'members/me');
    const reply = Number(await ann.locator('[part~=message]').getAttribute('data-seq'));
    const { seq } = await (await bot('POST', 'messages', { streamed: true, reply })).json();
    for (const [index, text] of ['<b>So', ' far</b>'].entries()) await bot('POST', `messages/${seq}/pieces`, { piece: index + 1, text });
    await sees(ann, '<b>So far</b> (writing…)');
    await sees(await open('?user=eve'), '<b>So far</b> (writing…)');

    process.kill(Number(node), 'SIGKILL');
    await say(bob, 'still there?');

    await sees(ann, 'still there?');
    assert.equal(await bob.locator('[part~=stop]').count(), 0);
    await ann.locator('[part~=stop]').click();
    await sees(bob, '<b>So far</b> (stopped)');
    assert.equal(await client(ann, own => own.node), 'two');
    assert.equal(await ann.locator('[part~=message]').count(), 3);
  },

  async blazor() {
    const page = await browser.newPage();
    await page.goto(`${url}/?user=ann`);
    await page.getByText('Connected to one').waitFor({ timeout: 60000 });
    await page.getByLabel('Message').fill('@parrot <i>one two three four five six seven eight nine ten');
    await page.getByLabel('Message').press('Enter');
    await page.getByText(/^parrot: ann: @parrot <i>one .*…/).waitFor();

    process.kill(Number(node), 'SIGKILL');

    await page.getByText('Connected to two').waitFor();
    await page.getByText('nine ten Squawk!').waitFor();
    assert.equal(await page.getByRole('listitem').count(), 2);
  },

  async shop() {
    const [customer, support] = [await open(''), await open('?user=support')];
    await say(customer, 'Is it in stock?');
    await sees(support, 'Ann Lee', 'author');
    await customer.click('#buy');
    await sees(support, 'Espresso machine: 249.00 €', 'order');

    assert.equal(await client(customer, own => own.join('\u0004c-42').catch(error => error.code)), 'UnknownUser');
    const stranger = await browser.newPage();
    await stranger.goto(`${url}/?user=nobody`);
    await stranger.getByText('You are not signed in.').waitFor();
  },

  async auction() {
    const [ann, bob] = [await open('?user=<i>ann'), await open('?user=bob')];
    const bid = async (page, amount) => {
      await page.getByLabel('Your bid').fill(amount);
      await page.getByRole('button', { name: 'Bid', exact: true }).click();
    };
    assert.equal(await client(bob, own => own.entity('lot', 'clock').send('close').catch(error => error.code)), 'NotAllowed');
    await bid(ann, '120');
    await say(ann, 'It is mine.');
    await sees(bob, 'It is mine.');

    await bob.getByText('Sold to').waitFor();
    await bid(bob, '130');
    await bob.getByText('The lot is sold.').waitFor();
    assert.deepEqual(await bob.locator('main > ul > li').allTextContents(), ['Sold to <i>ann for 120 €', '<i>ann bids 120 €']);
  },

  async online() {
    const [ann, bob, eve] = [await browser.newPage(), await browser.newPage(), await browser.newPage()];
    const lists = (page, names) => page.waitForFunction(
      expected => [...document.querySelectorAll('#online span')].map(name => name.textContent).join(' ') === expected, names);
    await ann.goto(`${url}/?user=ann`);
    await bob.goto(`${secondUrl}/?user=bob`);
    await eve.goto(`${secondUrl}/?user=<i>eve`);
    await Promise.all([lists(ann, '<i>eve ann bob'), lists(bob, '<i>eve ann bob')]);

    await bob.getByLabel('Message').fill('<img src=x> hello');
    await bob.getByLabel('Message').press('Enter');
    await ann.getByText('bob: <img src=x> hello').waitFor();

    await ann.locator('#online li', { hasText: 'eve' }).getByRole('button').click();
    await eve.getByText('ann disconnected you.').waitFor();
    await lists(bob, 'ann bob');

    process.kill(Number(node), 'SIGTERM');
    await lists(ann, 'ann');
  },
};

try {
  await scenarios[scenario]();
} finally {
  await browser.close();
}
