// Measures a first visit to the chat of published templates, at a round trip of 200 ms over HTTP/1.1, until a message shows.
// It takes them in turns, and prints the medians of five visits. bench/template.sh publishes a template.
//   node first-visit.mjs <Server.dll>...

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { SlowLink, until } from '../browser/sample-node.mjs';
import { browser, connected, newPage, say, sees } from './browser.mjs';

const PASSWORD = 'only for this measurement';
const median = values => values.toSorted((one, other) => one - other)[values.length >> 1];

async function start(file, cleanup) {
  const folder = mkdtempSync(join(tmpdir(), 'actorcluster-visit-'));
  const settings = [
    '--urls=http://127.0.0.1:0', '--environment=Development', '--Cluster:Secret=only-for-a-measurement',
    `--Cluster:Store:Sqlite=${folder}/cluster.db`,
  ];
  cpSync(dirname(file), folder, { recursive: true }); // A node notes there which database it has used.
  const server = spawn('dotnet', [basename(file), ...settings], { cwd: folder, stdio: ['ignore', 'pipe', 'inherit'] });
  const ended = once(server, 'exit');
  cleanup.defer(async () => {
    server.kill();
    await ended;
    rmSync(folder, { recursive: true });
  });
  let log = '';
  server.stdout.on('data', text => { log += text; });
  const [, port] = await until('the server listens', () => /listening on: http:\/\/127.0.0.1:(\d+)/.exec(log));
  const link = await SlowLink.start(Number(port));
  cleanup.defer(() => link.close());
  await until('the server is ready', async () => (await fetch(`${link.url}/health`)).ok);

  const page = await newPage(`${link.url}/Account/Register`);
  const fields = { 'Name': 'Ann', 'Email': 'ann@example.org', 'New password': PASSWORD, 'Repeat': PASSWORD };
  for (const [label, value] of Object.entries(fields)) await page.getByLabel(label).fill(value);
  await page.getByRole('button', { name: 'Register' }).click();
  await say(await connected(page), 'Hello');
  await sees(page, 'Hello');
  const cookies = await page.context().cookies();
  await page.context().close();
  link.roundTripMs = 200;
  return { file, url: link.url, cookies, visits: [] };
}

async function visit({ url, cookies }) {
  await using context = await browser.newContext();
  await context.addCookies(cookies);
  const page = await context.newPage();
  let scripts = 0;
  page.on('request', request => { if (request.resourceType() === 'script') scripts++; });
  const began = performance.now();
  await page.goto(url, { waitUntil: 'commit' });
  await page.waitForFunction(() => document.querySelector('actor-cluster-room')?.shadowRoot?.querySelector('[part~=message]'));
  return { ms: Math.round(performance.now() - began), scripts };
}

await using cleanup = new AsyncDisposableStack();
cleanup.defer(() => browser.close());
const servers = [];
for (const file of process.argv.slice(2)) servers.push(await start(file, cleanup));
for (let round = 0; round < 5; round++) for (const server of servers) server.visits.push(await visit(server));
for (const { file, visits } of servers) {
  console.log(`${file}: ${median(visits.map(({ ms }) => ms))} ms, ${median(visits.map(({ scripts }) => scripts))} scripts`);
}
