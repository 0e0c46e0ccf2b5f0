// Chats in real browsers, through servers that run.sh has built from the packages.
//   node pages.mjs readme <first node's URL> <its process id>
//   node pages.mjs shop <URL>

import assert from 'node:assert/strict';
import { execSync } from 'node:child_process';
import { chromium } from 'playwright-core';

const [, , scenario, url, firstNode] = process.argv;
const browser = await chromium.launch({ executablePath: execSync('command -v chromium').toString().trim() });

async function open(query) {
  const page = await browser.newPage();
  page.on('pageerror', error => assert.fail(error));
  await page.goto(`${url}/${query}`);
  await page.waitForFunction(() => document.querySelector('actor-cluster-room').client?.node);
  return page;
}

async function say(page, text) {
  await page.locator('[part~=input]').fill(text);
  await page.locator('[part~=input]').press('Enter');
}

const sees = (page, text, part = 'message') => page.locator(`[part~=${part}]`, { hasText: text }).first().waitFor();
const client = (page, use) => page.evaluate(`(${use})(document.querySelector('actor-cluster-room').client)`);

const scenarios = {
  async readme() {
    const [ann, bob] = [await open('?user=ann'), await open('?user=bob')];
    await say(ann, '<img src=x> hello');
    await sees(bob, '<img src=x> hello');

    process.kill(Number(firstNode), 'SIGKILL');
    await say(bob, 'still there?');

    await sees(ann, 'still there?');
    assert.equal(await client(ann, own => own.node), 'two');
    assert.equal(await ann.locator('[part~=message]').count(), 2);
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
};

try {
  await scenarios[scenario]();
} finally {
  await browser.close();
}
