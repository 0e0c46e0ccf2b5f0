// Runs examples/cells under faults, with users on the browser's store. Its last line is the result in JSON.
//   node cells.mjs <the example's folder, built> <the tool's assembly> short|full <nine free ports>
// The short run only moves a small tenant.

import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Talkers, until } from './talkers.mjs';

const [, , folder, tool, size, ...ports] = process.argv;
const [front, nodeA, , nodeB, , secondFront, nodeC, databaseC, spare] = ports;
const isFull = size === 'full';
const data = `${folder}/data`;
const [key, certificate] = [`${folder}/node.key`, `${folder}/node.crt`];
const env = {
  ...process.env, CELLS_BUILT: 'yes', CELLS_PORTS: ports.slice(0, 5).join(' '), TokenLifetime: '00:00:40', SSL_CERT_FILE: certificate,
};
const run = promisify(execFile);
const cells = async (...words) => (await run(`${folder}/cells.sh`, words, { env })).stdout;
const refusal = (...words) => cells(...words).then(said => assert.fail(`Not refused: ${said}`), error => error.stdout + error.stderr);
const pidIn = file => Number.parseInt(readFileSync(`${data}/${file}`, 'utf8'), 10);
const talkers = new Talkers([front, secondFront].map(port => `http://localhost:${port}`));
const waitsMs = {};
let freezeMs = 0;

function sql(cell, statement) {
  const [, port, password] = /Port=(\d+).*Password=(\w+)/.exec(readFileSync(`${data}/${cell}/database.env`, 'utf8'));
  return run('psql', [`postgres://chat:${password}@127.0.0.1:${port}/postgres`, '-c', statement]);
}

async function seed(rooms) {
  const at = new Date(Date.now() - 86_400_000).toISOString();
  const linesOf = room => [
    { kind: 'room', room: `acme.old${room}`, members: [{ user: 'acme.u1' }, { user: 'acme.idle', read: 400 }] },
    ...Array.from({ length: 1000 }, (_, index) => ({ kind: 'message', id: index + 1, at, user: 'acme.u1', text: `Old message ${index}` })),
  ];
  const lines = [{ kind: 'archive', version: 1 }, ...Array.from({ length: rooms }, (_, room) => linesOf(room)).flat(), { kind: 'end' }];
  mkdirSync(`${data}/archive`);
  writeFileSync(`${data}/archive/history.jsonl`, lines.map(line => JSON.stringify(line)).join('\n'));
  const store = readFileSync(`${data}/a/database.env`, 'utf8').split("'")[1];
  await run('dotnet', [tool, 'history', 'import', `${data}/archive`, '--store', `postgres:${store}`]);
}

/** Starts a move, and interrupts it once it has said a word. */
async function moveUntil(word, cell, interrupt, tenant = 'acme') {
  const command = spawn(`${folder}/cells.sh`, ['move', tenant, cell], { env, detached: true, stdio: ['ignore', 'pipe', 'inherit'] });
  const ended = once(command, 'exit');
  const said = [];
  for await (const line of createInterface(command.stdout)) if (said.push(line) && line.startsWith(word)) break;
  assert.ok(said.at(-1)?.startsWith(word), said.join('\n'));
  await interrupt(command);
  await ended;
}

async function requireOnlyIn(cell) {
  assert.match(await cells('move', 'acme', cell), /^Done/m);
  assert.deepEqual((await cells('list')).match(/^\w+: acme \w+/gm), [`${cell}: acme Home`]);
}

async function move(cell) {
  const list = () => talkers.api('acme.idle', 'rooms?limit=500');
  const positions = async () => (await list()).rooms.map(({ room, read, unread }) => [room, read, unread]);
  const before = await positions();
  assert.equal(before[0][2], 600);
  const file = await talkers.api('acme.u1', 'rooms/acme.lobby/files?filename=plan.txt', { method: 'POST', body: 'The plan' });
  await talkers.roomOf('acme.u1').send('Before the file');
  await talkers.api('acme.u1', 'rooms/acme.lobby/messages', { method: 'POST', json: { text: 'A file', files: [file.id] } });

  waitsMs.move = await talkers.longestWait('acme', async () => {
    await moveUntil('Copying', cell, async command => {
      if (isFull) assert.match(await refusal('move', 'acme', 'b'), /already moving to cell c/);
      process.kill(-command.pid, 'SIGKILL');
    });
    await requireOnlyIn(cell);
  });

  freezeMs = Number(/Move of acme: Switched. The freeze lasted (\d+) ms/.exec(readFileSync(`${data}/a-${nodeA}.log`, 'utf8'))[1]);
  assert.deepEqual(await positions(), before);
  assert.equal(await (await fetch(await talkers.roomOf('acme.u2').fileUrl(file.id))).text(), 'The plan');
  assert.equal((await fetch(`http://127.0.0.1:${nodeA}/t/acme/token?user=acme.u1`)).status, 503, 'The old cell serves the tenant.');
  talkers.requireAtMost(10_000, freezeMs, 'The freeze');
  await preferNewerCopy();
}

/** The old cell gets the tenant's row back, as from a restored backup. */
async function preferNewerCopy() {
  await sql('a', "INSERT INTO actorcluster.cell_tenant VALUES('acme', 'Home', '', 0)");
  await sleep(1500);
  for (let count = 0; count < 20; count++) assert.notDeepEqual((await talkers.api('acme.idle', 'rooms')).rooms, []);
  assert.match(await cells('remove-tenant', 'acme', 'a', '--yes'), /no longer has acme/);
}

async function refuseBadInput() {
  assert.equal(readdirSync(`${data}/keys`).length, 1, 'The cells do not share the key of their cookies.');
  assert.match(await refusal('move', 'nobody', 'b'), /no running cell has a tenant 'nobody'/);
  assert.match(await refusal('move', 'acme', 'nowhere'), /there is no cell 'nowhere'/);
  assert.match(await refusal('add-tenant', 'acme', 'b'), /Cell a has acme/);
  assert.equal((await fetch(`http://localhost:${front}/t/nobody/token?user=nobody.ann`)).status, 404);
  for (const path of ['directory', 't/acme/directory', 't/acme/api/../../../directory', 't/acme/health/ready']) {
    assert.equal((await fetch(`http://localhost:${front}/${path}`)).status, 404, path);
  }
  const tooLarge = talkers.api('acme.u1', 'rooms/acme.lobby/files?filename=a', { method: 'POST', body: new Uint8Array(40e6) });
  await assert.rejects(tooLarge, /FileTooLarge/);
  const site = readFileSync(`${data}/site.ini`);
  appendFileSync(`${data}/site.ini`, `Cells:down=http://127.0.0.1:${spare}\n`);
  await until('the cell is known', async () => /Cell down is down/.test(await refusal('move', 'acme', 'down')));
  assert.match(await refusal('add-tenant', 'initech', 'a'), /Cell down is down.*--new/);
  assert.match(await cells('add-tenant', 'initech', 'a', '--new'), /initech is in cell a/);
  assert.match(await refusal('erase', 'acme.nobody', '--yes'), /a cell has failed/);
  writeFileSync(`${data}/site.ini`, site);
}

/** A node's certificate is for its own address, and not for the name that users type. */
async function reachNodeByTls() {
  const reply = request => (request.url === '/directory' ? 'safe Home 0\n' : JSON.stringify(request.headers));
  const tls = { key: readFileSync(key), cert: readFileSync(certificate) };
  const node = createServer(tls, (request, response) => response.end(reply(request)));
  const site = readFileSync(`${data}/site.ini`);
  const ask = () => fetch(`http://localhost:${front}/t/safe/api/x`, { headers: { 'X-Forwarded-Proto': 'forged' } });
  await once(node.listen(0, '127.0.0.1'), 'listening');
  try {
    appendFileSync(`${data}/site.ini`, `Cells:tls=https://127.0.0.1:${node.address().port}\n`);
    await until('the node is reached', async () => (await ask()).ok);
    const headers = await (await ask()).json();
    assert.deepEqual([headers['x-forwarded-host'], headers['x-forwarded-proto']], [`localhost:${front}`, 'http']);
  } finally {
    writeFileSync(`${data}/site.ini`, site);
    node.close().closeAllConnections();
  }
}

async function moveManyAtOnce() {
  const tenants = ['4AQlP4lP0xGaDAMF6Cwz_Q', '3f2504e0-4f89-11d3-9a0c-0305e82c3301', ...Array.from({ length: 10 }, (_, n) => `T${n}`)];
  for (const tenant of tenants) await cells('add-tenant', tenant, 'a');
  assert.match(await refusal('add-tenant', 't0', 'a'), /differs only in case/);
  await Promise.all(tenants.map(tenant => cells('move', tenant, 'b')));
  for (const tenant of tenants.slice(0, 2)) {
    await until(`${tenant} is served`, () => talkers.api(`${tenant}.ann`, 'rooms').then(() => true, () => false));
  }
}

async function mindJobs() {
  const submit = due => sql('a', `INSERT INTO actorcluster.ac_job(id, kind, state, since, due, trace, input)
    VALUES(gen_random_uuid(), 'other', 'Queued', 0, ${due}, '', '{"tenant":"busy"}')`);
  await cells('add-tenant', 'busy', 'a');
  await talkers.api('busy.ann', 'rooms');
  await submit(0);
  await moveUntil('Waiting for', 'b', async () => {
    await assert.rejects(talkers.api('busy.ann', 'rooms'), /503/, 'Users could start further jobs.');
    await sql('a', "UPDATE actorcluster.ac_job SET state = 'Done'");
  }, 'busy');
  assert.match(await cells('move', 'busy', 'a'), /Copying to cell a[^]*^Done/m);

  await submit(Date.now() + 3_600_000);
  assert.match(await refusal('move', 'busy', 'b'), /delayed jobs whose input has 'busy' \(1\).*--leave-behind/);
  assert.match(await cells('move', 'busy', 'b', '--leave-behind'), /^Done/m);
  assert.match(await refusal('remove-tenant', 'busy', 'a', '--yes'), /this stays: delayed jobs/);
}

/** A guest has written in both cells. */
async function eraseEverywhere() {
  for (const room of ['globex.talk', 'acme.joint']) {
    const asGuest = { tenant: room.split('.')[0] };
    await talkers.api('globex.gia', `rooms/${room}/members/me`, { ...asGuest, method: 'PUT' });
    await talkers.api('globex.gia', `rooms/${room}/messages`, { ...asGuest, method: 'POST', json: { text: 'Forget me' } });
  }
  assert.match(await refusal('erase', 'globex.nobody', '--yes'), /no cell has a user/);
  assert.equal((await cells('erase', 'globex.gia', '--yes')).match(/^[ab]: Erased, with 1 messages/gm).length, 2);
}

async function keepsDraft(page) {
  const input = page.locator('[room="acme.joint"] [part~=input]');
  await input.fill('Half a thought');
  await page.route('**/front-ends', route => route.fulfill({ json: [] }));
  await page.reload();
  await until('the draft is back, although a front end has gone', async () => await input.inputValue() === 'Half a thought');
}

/** The list's toolbar makes rooms that belong to the tenant. */
async function createRooms(newPage) {
  const page = await newPage(`http://localhost:${front}/?user=acme.ann`);
  for (const [way, title] of [['room', 'Plans'], ['private', 'Budget']]) {
    await page.locator('#room-name').fill(title);
    await page.locator(`#ways > [value=${way}]`).click();
    await until(`${title} is stored`, async () => (await talkers.api('acme.ann', 'rooms')).rooms.some(room => room.title === title));
    await page.locator('#own [part~=header]', { hasText: title }).waitFor();
  }
  await keepsDraft(page);
  assert.equal(await page.locator('[part~=error]:visible, [part~=unsent]:visible').count(), 0);
  await page.close();
}

async function underFaults() {
  const { browser, newPage } = await import('./browser.mjs');
  try {
    await cells('add-cell', 'c', nodeC, databaseC);
    await cells('add-node', 'a', spare);
    const page = await newPage(`http://localhost:${front}/?user=globex.gia`);
    const guestWrites = async text => {
      const input = page.locator('[room="acme.joint"] [part~=input]');
      await input.fill(text);
      await input.press('Enter');
      const history = () => talkers.api('acme.u1', 'rooms/acme.joint/messages');
      await until(`the guest's '${text}' has arrived`, async () => JSON.stringify(await history()).includes(text));
    };
    await talkers.api('acme.u1', 'rooms/acme.joint/members/me', { method: 'PUT' });
    await createRooms(newPage);
    await guestWrites('Before the move');
    await move('c');
    await guestWrites('After the move');

    // On the way back, the old cell's only node dies while the tenant is frozen.
    waitsMs.killedInFreeze = await talkers.longestWait('acme', async () => {
      await moveUntil('Frozen', 'a', () => process.kill(pidIn(`c-${nodeC}.pid`), 'SIGKILL'));
      await cells('up');
      await requireOnlyIn('a');
    });

    waitsMs.otherCell = await talkers.longestWait('globex', async () => {
      waitsMs.ownCell = await talkers.longestWait('acme', async () => {
        process.kill(pidIn('a/postgres/postmaster.pid'), 'SIGQUIT');
        await sleep(60_000);
        await cells('up');
      });
    });
    talkers.requireAtMost(2000, waitsMs.otherCell, 'A wait in the other cell');

    // A reconnect may have taken clients to the second front end, so each is killed in turn.
    for (const [step, port] of Object.entries({ secondFrontEnd: secondFront, firstFrontEnd: front })) {
      waitsMs[step] = await talkers.longestWait('', async () => process.kill(pidIn(`front-end-${port}.pid`), 'SIGKILL'));
      talkers.requireAtMost(3000, waitsMs[step], `A wait after the death of the ${step}`);
      if (port !== front) await cells('up');
    }
    await guestWrites('Through the other front end');
  } finally {
    await browser.close();
  }
}

try {
  await run('openssl', ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-keyout', key, '-out', certificate, '-subj', '/CN=node',
    '-addext', 'subjectAltName=IP:127.0.0.1']);
  await cells('up');
  await seed(isFull ? 100 : 3);
  await talkers.start(['acme.u1', 'acme.u2', 'acme.u3', 'globex.u1', 'globex.u2']);
  await cells('add-front-end', secondFront);
  await moveManyAtOnce();
  await mindJobs();
  await refuseBadInput();
  await reachNodeByTls();
  await eraseEverywhere();
  await (isFull ? underFaults() : move('b'));
  const result = await talkers.judge([nodeA, nodeB, nodeC, spare]);
  console.log(JSON.stringify({ ...result, longestWaitMs: Math.max(...Object.values(waitsMs)), freezeMs, waitsMs }));
  process.exitCode = result.lost + result.duplicates + result.outOfOrder + result.violations > 0 ? 1 : 0;
} finally {
  talkers.close();
  await cells('down');
}
