// Measures the browser SDK in Chromium against a real node, at a round trip of 200 ms, and fails where a figure misses its limit.
//   node targets.mjs [messages in a day]

import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { build } from 'vite';
import { runCases } from './cases.mjs';
import { browser } from './page.mjs';
import { SampleNode, SlowLink } from './sample-node.mjs';

const ROUND_TRIP_MS = 200;
const DAY = Number(process.argv[2] ?? 50000);
const sourceOf = path => fileURLToPath(new URL(`../../src/${path}`, import.meta.url));
const median = values => values.toSorted((one, other) => one - other)[values.length >> 1];

const node = await SampleNode.start();
const link = await SlowLink.start(node.port);
const bob = await node.client('bob');

/** Opens a page with both elements. Its sockets go through the link, and it notes each command that has a reply. */
async function openPage(user, { withList = true } = {}) {
  const page = await (await browser.newContext({ viewport: { width: 1000, height: 600 } })).newPage();
  await page.goto(`${node.url}/sign-in.html`);
  await page.waitForSelector('#name');
  await page.evaluate(async ({ port, name, hasList }) => {
    Object.assign(globalThis, { sockets: 0, depth: 0 });
    globalThis.WebSocket = class extends WebSocket {
      /** How many replies have preceded each command, one after the other. */
      #depths = new Map();

      constructor(url) {
        super(Object.assign(new URL(url), { port }).href);
        globalThis.sockets++;
        this.addEventListener('message', ({ data }) => {
          const { id } = JSON.parse(data);
          const sent = this.#depths.get(id);
          if (this.#depths.delete(id) && sent.turn === globalThis.turn) globalThis.depth = Math.max(globalThis.depth, sent.depth + 1);
        });
      }

      send(text) {
        this.#depths.set(JSON.parse(text).id, { depth: globalThis.depth, turn: globalThis.turn });
        super.send(text);
      }
    };
    await Promise.all([import('/actor-cluster-room.js'), import('/actor-cluster-room-list.js')]);
    const make = (tag, attributes) => {
      const element = document.createElement(tag);
      for (const [attribute, value] of Object.entries({ ...attributes, user: name })) element.setAttribute(attribute, value);
      return element;
    };
    document.body.replaceChildren(make('actor-cluster-room', { id: 'chat' }));
    if (hasList) document.body.append(make('actor-cluster-room-list', { for: 'chat' }));
  }, { port: new URL(link.url).port, name: user, hasList: withList });
  return page;
}

/** Returns how long a room's messages take to appear, and after how many round trips. */
const visit = (page, room) => page.evaluate(name => new Promise(resolve => {
  const chat = document.getElementById('chat');
  const began = performance.now();
  Object.assign(globalThis, { depth: 0, turn: {} });
  const observer = new MutationObserver(() => {
    if (![...chat.shadowRoot.querySelectorAll('[part~=message]')].some(line => line.textContent.includes(`in ${name}.`))) return;
    observer.disconnect();
    resolve({ ms: Math.round(performance.now() - began), trips: globalThis.depth });
  });
  observer.observe(chat.shadowRoot, { childList: true, subtree: true });
  chat.setAttribute('room', name);
}), room);

async function visitAll(page, rooms) {
  const visits = [];
  for (const room of rooms) {
    visits.push(await visit(page, room));
    await sleep(2 * ROUND_TRIP_MS);
  }
  return { ms: median(visits.map(({ ms }) => ms)), trips: Math.max(...visits.map(({ trips }) => trips)) };
}

async function makeRooms(user, count, messages) {
  const client = await node.client(user);
  const rooms = Array.from({ length: count }, (_, index) => `${user}-${index}`);
  await Promise.all(rooms.map(async room => {
    await bob.join(room);
    await client.join(room);
    await Promise.all(Array.from({ length: messages }, (_, index) => bob.say(room, `Message ${index} in ${room}.`)));
    await bob.unsubscribe(room);
    await client.read(room, messages - 1);
  }));
  client.close();
  return rooms;
}

function filesWith(pattern) {
  const folders = ['Cluster.Gateway/wwwroot', 'Cluster.Sample/wwwroot', 'Cluster.Templates/content/Server/wwwroot'];
  const isOfClientOrConference = file => /^(actor-cluster-(client|conference|media)\.js|call\/)/.test(file);
  return folders.flatMap(folder => readdirSync(sourceOf(folder), { recursive: true })
    .filter(file => file.endsWith('.js') && !isOfClientOrConference(file))
    .filter(file => pattern.test(readFileSync(sourceOf(`${folder}/${file}`), 'utf8'))));
}

async function gzippedKilobytesOf(...modules) {
  const entry = 'virtual:entry';
  const code = modules.map(name => `export * from '${sourceOf(`Cluster.Gateway/wwwroot/actor-cluster-${name}.js`)}';`).join('\n');
  const { output } = await build({
    configFile: false,
    logLevel: 'silent',
    plugins: [{ name: 'entry', resolveId: id => (id === entry ? id : null), load: id => (id === entry ? code : null) }],
    build: { write: false, rolldownOptions: { input: entry, preserveEntrySignatures: 'allow-extension' } },
  });
  const entryChunk = output.find(({ isEntry }) => isEntry);
  const loaded = output.filter(chunk => chunk === entryChunk || entryChunk.imports.includes(chunk.fileName));
  assert.deepEqual(output.flatMap(({ moduleIds }) => moduleIds).filter(id => id.includes('node_modules')), []);
  return Math.round(loaded.reduce((bytes, chunk) => bytes + gzipSync(chunk.code).length, 0) / 1000);
}

try {
  await runCases({
    async 'rooms open in at most one round trip, on one socket'() {
      const rooms = await makeRooms('ann', 10, 60);
      link.roundTripMs = ROUND_TRIP_MS;
      const [page, alone] = [await openPage('ann'), await openPage('ann', { withList: false })];
      await page.locator('[part~=room]').nth(9).waitFor();
      await visit(alone, rooms[0]);
      await sleep(2 * ROUND_TRIP_MS);
      const withoutList = await visitAll(alone, rooms.slice(1, 5));
      await alone.context().close();
      const first = await visitAll(page, rooms);
      const again = await visitAll(page, rooms.slice(0, 5));
      const sockets = await page.evaluate('sockets');
      link.setDown(true);
      await page.getByText('Reconnecting').first().waitFor();
      const offline = await visitAll(page, rooms.slice(5));
      link.setDown(false);
      await page.context().close();
      console.log(`sockets for ten rooms: ${sockets}`);
      for (const [name, { ms, trips }] of Object.entries({
        'another room': first, 'another room, without a list': withoutList, 'a visited room': again, 'a visited room, offline': offline,
      })) console.log(`${name}: ${trips} round trips, ${ms} ms`);
      assert.deepEqual([sockets, first.trips, withoutList.trips, again.trips, offline.trips], [1, 1, 1, 0, 0]);
    },

    async 'a new message draws one row'() {
      link.roundTripMs = 0;
      const [room] = await makeRooms('kim', 1, 10);
      const page = await openPage('kim');
      await visit(page, room);
      await Promise.all(Array.from({ length: 520 }, (_, index) => bob.say(room, `Filler ${index}.`)));
      await page.locator('[part=messages]').getByText('Filler 519.', { exact: true }).waitFor();
      await page.evaluate(() => {
        const list = document.getElementById('chat').shadowRoot.querySelector('[part=messages]');
        globalThis.drawn = 0;
        new MutationObserver(changes => changes.forEach(({ addedNodes }) => { globalThis.drawn += addedNodes.length; }))
          .observe(list, { childList: true, subtree: true });
      });
      await bob.join(room, { newest: 0 });
      await bob.say(room, 'One more.');
      await page.locator('[part=messages]').getByText('One more.', { exact: true }).waitFor();
      const [drawn, rows] = [await page.evaluate('drawn'), await page.locator('[part~=message]').count()];
      await page.context().close();
      console.log(`rows drawn for a new message in a timeline of ${rows}: ${drawn}`);
      assert.ok(rows === 500 && drawn <= 2);
    },

    async 'the heap does not grow with the day'() {
      link.roundTripMs = 0;
      const rooms = await makeRooms('lee', 200, 2);
      const page = await openPage('lee');
      await page.locator('[part~=room]').nth(199).waitFor();
      const session = await page.context().newCDPSession(page);
      let sent = 0;
      /** The user opens another room after every 250 messages. */
      const heapAfter = async count => {
        for (let room; sent < count;) {
          await Promise.all(Array.from({ length: 250 }, () => {
            room = rooms[sent++ * 7 % rooms.length];
            return bob.say(room, `This is the text of the message ${sent}, of about the usual length, in ${room}.`);
          }));
          await visit(page, rooms[sent / 250 * 13 % rooms.length]);
        }
        await page.getByText(`message ${sent},`).first().waitFor({ state: 'attached' });
        await sleep(1000);
        await session.send('HeapProfiler.collectGarbage');
        return (await session.send('Runtime.getHeapUsage')).usedSize / 1e6;
      };
      const [tenth, whole] = [await heapAfter(DAY / 10), await heapAfter(DAY)];
      await page.context().close();
      const ratio = (whole / tenth).toFixed(2);
      console.log(`heap after ${DAY} messages in 200 rooms: ${whole.toFixed(1)} MB, ${ratio} times that after a tenth`);
      assert.ok(whole <= 1.5 * tenth);
    },

    'one place keeps rooms current, and one holds unsent acts'() {
      const keeping = filesWith(/client\.(subscribe|rooms)\(/);
      const sending = filesWith(/client\.(say|edit|delete|react|(un)?pinMessage|read|notify|join|leave|create|do|block|status)\(/);
      console.log(`files that read the list or subscribe: ${keeping.join(', ')}; that send acts: ${sending.join(', ')}`);
      assert.deepEqual([keeping, sending], [['store/room-list.js', 'store/streams.js'], ['outbox/attempt.js']]);
    },

    async 'the bundles have no framework'() {
      const sizes = [await gzippedKilobytesOf('client', 'room', 'room-list'), await gzippedKilobytesOf('store')];
      console.log(`minified and gzipped: ${sizes[0]} KB for the client and the elements, ${sizes[1]} KB for the store alone`);
    },
  });
} finally {
  bob.close();
  link.close();
  await Promise.all([browser.close(), node.close()]);
}
