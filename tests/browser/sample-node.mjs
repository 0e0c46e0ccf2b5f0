// A node of the built sample on SQLite, and a link to it that can be slow or down.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { WebSocket } from 'ws';
import { ClusterClient } from '../../src/Cluster.Gateway/wwwroot/actor-cluster-client.js';

/** SAMPLE_DLL names the sample of another release. */
const SAMPLE = process.env.SAMPLE_DLL
  ?? fileURLToPath(new URL('../../src/Cluster.Sample/bin/Release/net11.0/Cluster.Sample.dll', import.meta.url));

/** Waits for a condition, and returns its value. */
export async function until(what, look, withinMs = 30000) {
  for (const end = Date.now() + withinMs; ; await sleep(20)) {
    const found = await look();
    if (found) return found;
    assert.ok(Date.now() < end, `Expected within ${withinMs} ms: ${what}`);
  }
}

async function listen(server) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server.address().port;
}

export class SampleNode {
  #folder = mkdtempSync(join(tmpdir(), 'actorcluster-store-'));
  #settings;
  #process;
  #log = '';

  static async start(...settings) {
    assert.ok(existsSync(SAMPLE), 'The sample is not built; run: dotnet build -c Release src/Cluster.Sample');
    const node = new SampleNode();
    const probe = createServer();
    node.port = await listen(probe);
    node.url = `http://127.0.0.1:${node.port}`;
    node.#settings = settings;
    await once(probe.close(), 'close');
    await node.run();
    return node;
  }

  get data() { return join(this.#folder, 'data'); }

  async run() {
    const settings = [`--urls=${this.url}`, `--Cluster:Data=${this.data}`, '--Cluster:Secret=only for this test',
      '--Cluster:Node:Name=one', '--Cluster:Inbox:ClientsDeleteRooms=true', '--Cluster:Inbox:Receipts=true', '--TrustThisMachine=true',
      ...this.#settings];
    const started = this.#process = spawn('dotnet', [SAMPLE, ...settings], { stdio: ['ignore', 'pipe', 'pipe'] });
    for (const stream of [started.stdout, started.stderr]) stream.on('data', text => { this.#log = (this.#log + text).slice(-3000); });
    await until('the node is ready', () => {
      assert.equal(started.exitCode, null, this.#log);
      return fetch(`${this.url}/health/ready`).then(({ ok }) => ok, () => false);
    }, 90000);
  }

  async kill() {
    if (this.#process.kill('SIGKILL')) await once(this.#process, 'exit');
  }

  /** Both need a node that does not run. */
  backUp() { this.#copy('data', 'backup'); }

  restore() { this.#copy('backup', 'data'); }

  async client(user) {
    const client = new ClusterClient({ hosts: [this.url], user, WebSocket, connectRoundsMax: Infinity });
    await client.connect();
    return client;
  }

  async close() {
    await this.kill();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #copy(from, to) {
    const filesIn = name => (existsSync(join(this.#folder, name)) ? readdirSync(join(this.#folder, name)) : [])
      .filter(file => /\.db(-wal|-shm)?$/.test(file));
    for (const file of filesIn(to)) rmSync(join(this.#folder, to, file));
    assert.notEqual(filesIn(from).length, 0);
    for (const file of filesIn(from)) cpSync(join(this.#folder, from, file), join(this.#folder, to, file));
  }
}

/** A TCP proxy that delays each direction by half a round trip. */
export class SlowLink {
  roundTripMs = 0;
  #isDown = false;
  #sockets = new Set();
  #server;

  static async start(port) {
    const link = new SlowLink();
    link.#server = createServer({ noDelay: true }, near => {
      if (link.#isDown) return near.destroy();
      const far = connect({ port, host: '127.0.0.1', noDelay: true });
      link.#pipe(near, far);
      return link.#pipe(far, near);
    });
    link.url = `http://127.0.0.1:${await listen(link.#server)}`;
    return link;
  }

  setDown(isDown) {
    this.#isDown = isDown;
    if (isDown) for (const socket of this.#sockets) socket.destroy();
  }

  close() {
    this.setDown(true);
    this.#server.close();
  }

  #pipe(from, to) {
    this.#sockets.add(from);
    let last = Promise.resolve();
    const later = action => { last = Promise.all([last, sleep(this.roundTripMs / 2)]).then(action); };
    from.on('data', bytes => later(() => to.write(bytes)));
    from.on('error', () => to.destroy()); // A reset is passed on as a close.
    from.on('close', () => later(() => this.#sockets.delete(from) && to.end()));
  }
}
