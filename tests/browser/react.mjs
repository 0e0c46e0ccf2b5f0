// Builds examples/react with Vite from the packed package, and uses it in Chromium against a real node.
//   node react.mjs <empty folder>

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createServer, preview } from 'vite';
import { runCases } from './cases.mjs';
import { browser } from './page.mjs';
import { SampleNode, SlowLink } from './sample-node.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));
const project = join(process.argv[2], 'react');
const modules = join(project, 'node_modules');
const manifestOf = folder => JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
const run = (program, ...args) => execFileSync(program, args, { cwd: project, encoding: 'utf8', stdio: 'pipe' });

cpSync(join(root, 'examples/react'), project, { recursive: true, filter: path => !/node_modules|dist/.test(path.slice(root.length)) });
mkdirSync(join(modules, 'actorcluster-client'), { recursive: true });
const packed = run('npm', 'pack', '--silent', join(root, 'src/Cluster.Gateway/wwwroot')).trim();
run('tar', '-xf', packed, '-C', join(modules, 'actorcluster-client'), '--strip-components=1');
for (const name of ['@types', 'react', 'react-dom']) symlinkSync(join(root, 'node_modules', name), join(modules, name));
mkdirSync(join(modules, '.bin'));
for (const [name, path] of [['tsc', 'typescript-7/bin/tsc'], ['vite', '.bin/vite']]) {
  symlinkSync(join(root, 'node_modules', path), join(modules, '.bin', name));
}

const node = await SampleNode.start();
const link = await SlowLink.start(node.port);
const bob = await node.client('bob');
process.env.CLUSTER_URL = link.url;

/** server: Vite's. The page's attempts at the node's own address fail, as they do outside this machine. */
async function chat(server, room) {
  const page = await (await browser.newContext()).newPage();
  const errors = [];
  page.on('pageerror', error => errors.push(error.message));
  page.on('console', message => /React|getSnapshot/.test(message.text()) && message.type() === 'error' && errors.push(message.text()));
  await page.routeWebSocket(new RegExp(`:${node.port}/`), socket => socket.close());
  const say = async text => {
    await page.getByLabel('Message').pressSequentially(text);
    await page.keyboard.press('Enter');
  };
  try {
    await bob.join(room);
    await bob.say(room, 'Welcome');
    await page.goto(server.resolvedUrls.local[0]);
    await page.getByLabel('Join a room').fill(room);
    await page.keyboard.press('Enter');
    await page.locator('article', { hasText: 'Welcome' }).waitFor();
    link.setDown(true);
    await page.getByText('Connecting.').waitFor();
    await say('Written offline');
    await page.locator('article', { hasText: 'Welcome' }).getByText('👍').click();
    await page.locator('[aria-pressed=true]').waitFor();
    await page.locator('.waiting', { hasText: 'Written offline' }).waitFor();
    await page.reload();
    link.setDown(false);
    await page.locator('nav button', { hasText: 'ann: Written offline' }).first().click();
    await page.locator('[aria-pressed=true]').waitFor();
    await bob.do(room, 'close');
    await say('Too late');
    await page.getByText('Not sent: The room is closed.').waitFor();
    assert.deepEqual([await page.locator('article').count(), errors], [3, []]);
  } finally {
    link.setDown(false);
    await page.context().close();
    await server.close();
  }
}

try {
  const options = { root: project, logLevel: 'silent' };
  await runCases({
    'the example has under 200 lines, and the versions that are tested'() {
      const files = readdirSync(join(project, 'src')).map(file => readFileSync(join(project, 'src', file), 'utf8'));
      assert.ok(files.join('').split('\n').length < 200);
      const { dependencies, devDependencies } = manifestOf(project);
      const installed = manifestOf(root).devDependencies;
      const tested = { ...installed, typescript: installed['typescript-7'].split('@')[1] };
      for (const [name, version] of Object.entries({ ...dependencies, ...devDependencies })) assert.equal(version, tested[name], name);
    },

    async 'the built example works offline, and across a reload'() {
      run('npm', 'run', 'build');
      await chat(await preview({ ...options, preview: { host: '127.0.0.1', port: 0 } }), 'built');
    },

    async 'it also works in development, where StrictMode mounts everything twice'() {
      await chat(await (await createServer({ ...options, server: { host: '127.0.0.1', port: 0 } })).listen(), 'strict');
    },
  });
} finally {
  bob.close();
  link.close();
  await Promise.all([browser.close(), node.close()]);
}
