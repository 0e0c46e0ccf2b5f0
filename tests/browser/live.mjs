// Runs the cases of the elements with all their options, in Chromium against a real node.
//   node live.mjs [a part of a case's name]

import assert from 'node:assert/strict';
import { runCases } from './cases.mjs';
import { fileCases } from './live-files.mjs';
import { peopleCases } from './live-people.mjs';
import { reportCases } from './live-reports.mjs';
import { threadCases } from './live-threads.mjs';
import { browser } from './page.mjs';
import { SampleNode } from './sample-node.mjs';

const node = await SampleNode.start();
let rooms = 0;

/** Each case has its own room and users. Bob and Eve are programs. */
async function inFreshRoom(play) {
  const room = `room-${++rooms}`;
  const clients = [];
  const connect = async name => clients[clients.push(await node.client(`${name}${rooms}`)) - 1];
  const [bob, eve] = await Promise.all(['bob', 'eve'].map(connect));
  for (const client of [bob, eve]) await client.join(room); // The first one owns the room.
  const contexts = [];
  const errors = [];

  async function show(page, user, attributes = 'markdown threads header') {
    await page.goto(`${node.url}/sign-in.html`);
    await page.waitForSelector('#name');
    await page.evaluate(async html => {
      await Promise.all([import('/actor-cluster-room.js'), import('/actor-cluster-room-list.js')]);
      document.body.style = 'display: flex; flex-direction: row; height: 100vh; margin: 0';
      document.body.replaceChildren(document.createRange().createContextualFragment(html));
    }, `<actor-cluster-room-list for="chat" user="${user}" markdown toolbar notifications style="width: 250px"></actor-cluster-room-list>
      <actor-cluster-room id="chat" room="${room}" user="${user}" ${attributes} style="flex: 1; height: auto"></actor-cluster-room>`);
    await page.locator('[part~=message], [part~=event]').first().waitFor();
  }

  async function open(name, attributes) {
    const context = await browser.newContext({ viewport: { width: 1200, height: 700 } });
    const page = await context.newPage();
    contexts.push(context);
    context.setDefaultTimeout(20000);
    page.on('pageerror', error => errors.push(error.message));
    const part = (id, hasText) => page.locator(`[part~="${id}"]`, { hasText });
    const visit = () => show(page, name === 'operator' ? name : name + rooms, attributes);
    await visit();
    return { page, part, visit };
  }

  try {
    await play({ room, bob, eve, open, connect, url: node.url });
    assert.deepEqual(errors, []);
  } finally {
    for (const client of clients) client.close();
    await Promise.all(contexts.map(context => context.close()));
  }
}

try {
  const cases = Object.entries({ ...threadCases, ...fileCases, ...reportCases, ...peopleCases })
    .filter(([name]) => name.includes(process.argv[2] ?? ''));
  await runCases(Object.fromEntries(cases), inFreshRoom);
} finally {
  await Promise.all([browser.close(), node.close()]);
}
