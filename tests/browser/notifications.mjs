// The page's notifications beside the push worker's, in the whole Chromium: its headless shell has none. DevTools delivers the pushes.

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { chromium } from 'playwright-core';
import { directRoom } from '../../src/Cluster.Gateway/wwwroot/actor-cluster-client.js';
import { runCases } from './cases.mjs';
import { SampleNode, until } from './sample-node.mjs';

const executablePath = process.env.PATH.split(delimiter).map(folder => join(folder, 'chromium')).find(existsSync);
assert.ok(executablePath, 'chromium is missing; run tests/install.sh media, or pass --without-browser.');
const node = await SampleNode.start();
const args = ['--disable-gpu', '--disable-features=SystemNotifications', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'];
const browser = await chromium.launch({ executablePath, args });
const bob = await node.client('bob');

/** Ann's page is in the background. It counts the notifications that it shows by itself, which no worker could replace. */
async function openPage() {
  const context = await browser.newContext({ permissions: ['notifications'] });
  const page = await context.newPage();
  const tools = await context.newCDPSession(page);
  let registrationId;
  tools.on('ServiceWorker.workerRegistrationUpdated', ({ registrations }) => { registrationId ??= registrations[0]?.registrationId; });
  await tools.send('ServiceWorker.enable');
  await page.goto(`${node.url}/sign-in.html`);
  await page.evaluate(async () => {
    globalThis.own = 0;
    globalThis.Notification = new Proxy(Notification, { construct: (type, all) => ++globalThis.own && Reflect.construct(type, all) });
    document.hasFocus = () => false;
    PushManager.prototype.subscribe = () => Promise.resolve({}); // The real one would call Google's service.
    const { fetch } = globalThis;
    globalThis.fetch = (url, options) => (options?.method === 'PUT' ? Promise.resolve(new Response()) : fetch(`${url}?user=ann`, options));
    await (await import('/assets/push.js')).enablePush({ api: '/api/chat' });
    globalThis.fetch = fetch;
    await import('/actor-cluster-room-list.js');
    const html = '<actor-cluster-room-list user="ann" notifications></actor-cluster-room-list>';
    document.body.replaceChildren(document.createRange().createContextualFragment(html));
  });
  await page.waitForFunction(() => document.querySelector('actor-cluster-room-list').client?.node);
  await page.locator('[part~=empty]:not([hidden]), [part~=room]').first().waitFor();
  const cards = () => page.evaluate(async () => (await (await navigator.serviceWorker.getRegistration('/assets/')).getNotifications())
    .map(({ title, renotify }) => ({ title, renotify })));
  const push = data => tools.send('ServiceWorker.deliverPushMessage', { origin: node.url, registrationId, data: JSON.stringify(data) });
  return { page, cards, push };
}

try {
  await runCases({
    async 'a message alerts once, although the page and the push both tell of it'() {
      const { page, cards, push } = await openPage();
      const { seq } = await bob.say(directRoom('ann'), 'Lunch?');
      await until('the page notifies', async () => (await cards()).length > 0 || await page.evaluate('own'));
      await push({ room: directRoom('bob'), kind: 'direct', seq, at: Date.now(), badge: 1, title: 'Pushed', text: 'Lunch?' });
      await until('the push arrives', async () => (await cards()).some(({ title }) => title === 'Pushed'));
      assert.deepEqual([await cards(), await page.evaluate('own')], [[{ title: 'Pushed', renotify: false }], 0]);
    },

    async 'a subscription that the browser has replaced is given to the server'() {
      const { page } = await openPage();
      const sent = await page.context().serviceWorkers()[0].evaluate(() => new Promise(resolve => {
        PushManager.prototype.subscribe = ({ applicationServerKey }) => Promise.resolve({ endpoint: `for ${applicationServerKey}` });
        globalThis.fetch = (url, options) => {
          if (options) resolve([new URL(url).pathname, options.method, options.body]);
          return Promise.resolve(Response.json({ key: 'K' }));
        };
        globalThis.dispatchEvent(Object.assign(new Event('pushsubscriptionchange'), { waitUntil: () => {} }));
      }));
      assert.deepEqual(sent, ['/api/chat/push', 'PUT', '{"endpoint":"for K"}']);
    },
  });
} finally {
  bob.close();
  await Promise.all([browser.close(), node.close()]);
}
