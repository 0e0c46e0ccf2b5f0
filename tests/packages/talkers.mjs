// Users of examples/cells who write to their tenants' lobbies all the time, and the judge of what became of it.

import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { WebSocket } from 'ws';
import { openStore } from '../../src/Cluster.Gateway/wwwroot/actor-cluster-store.js';

const tenantOf = user => user.split('.')[0];

export async function until(what, isSo) {
  for (const end = Date.now() + 90_000; !await isSo(); await sleep(100)) assert.ok(Date.now() < end, `Not within 90 s: ${what}.`);
}

export class Talkers {
  #frontEnds;
  #talkers = new Map();
  /** Each has `user`, `text`, `at`, and later `waitMs`. */
  #sent = [];
  #findings = [];
  #welcomes = [];

  constructor(frontEnds) { this.#frontEnds = frontEnds; }

  roomOf(user) { return this.#talkers.get(user).room; }

  async api(user, path, { json, tenant = tenantOf(user), ...options } = {}) {
    const headers = { Authorization: `Bearer ${await this.#tokenOf(user, tenant)}`, ...json && { 'Content-Type': 'application/json' } };
    return (await this.#fetch(tenant, `api/chat/${path}`, { body: JSON.stringify(json), ...options, headers })).json();
  }

  async start(users) {
    const welcomes = this.#welcomes;
    class Watched extends WebSocket {
      constructor(...given) {
        super(...given);
        this.on('message', frame => `${frame}`.includes('"hosts"') && welcomes.push(`${frame}`));
      }
    }

    for (const user of users) {
      const server = this.#frontEnds.map(frontEnd => `${frontEnd}/t/${tenantOf(user)}`);
      const store = openStore({ server, token: () => this.#tokenOf(user), storage: null, WebSocket: Watched });
      const room = store.room({ room: `${tenantOf(user)}.lobby` });
      const seen = new Map();
      room.subscribe(({ messages }) => messages.forEach(({ seq, text }) => seq && seen.set(seq, text)));
      await room.join();
      this.#talkers.set(user, { store, room, seen });
    }
    for (const [user, talker] of this.#talkers) talker.timer = setInterval(() => this.#write(user), 500);
  }

  /** Runs a step. Returns the longest wait of a tenant's messages during it and the second after it; '' for all tenants. */
  async longestWait(tenant, step) {
    await until('earlier messages are acknowledged', () => this.#sent.every(({ at, waitMs }) => waitMs >= 0 || at > Date.now() - 200));
    const first = this.#sent.length;
    await step();
    await sleep(1000);
    const sent = this.#sent.slice(first).filter(({ user }) => user.startsWith(tenant));
    await until('all messages are acknowledged', () => sent.every(({ waitMs }) => waitMs >= 0));
    return Math.max(...sent.map(({ waitMs }) => waitMs));
  }

  requireAtMost(limitMs, ms, what) {
    if (ms > limitMs) this.#findings.push(`${what} lasted ${ms} ms.`);
  }

  async judge(hiddenPorts) {
    for (const { timer } of this.#talkers.values()) clearInterval(timer);
    await until('all messages are acknowledged', () => this.#sent.every(({ waitMs }) => waitMs >= 0));
    const result = { sent: this.#sent.length, lost: 0, duplicates: 0, outOfOrder: 0 };
    for (const [user, { seen }] of this.#talkers) {
      const stored = await this.#historyOf(user);
      const own = stored.map(({ text }) => text).filter(text => text.startsWith(`${user} `));
      const sent = this.#sent.filter(message => message.user === user).map(({ text }) => text);
      result.lost += sent.filter(text => !own.includes(text)).length;
      result.duplicates += own.length - new Set(own).size;
      result.outOfOrder += Number(own.length === sent.length && own.join() !== sent.join());
      await until(`${user} has the last message`, () => seen.has(stored.at(-1).seq));
      if (stored.some(({ seq, text }) => seen.get(seq) !== text)) this.#findings.push(`${user} has seen another history.`);
    }
    if (hiddenPorts.some(port => this.#welcomes.join().includes(`:${port}`))) this.#findings.push("A client has got a cell's address.");
    return { ...result, violations: this.#findings.length, findings: this.#findings };
  }

  close() {
    for (const { store, timer } of this.#talkers.values()) {
      clearInterval(timer);
      store.close();
    }
  }

  #write(user) {
    const message = { user, text: `${user} ${this.#sent.length}`, at: Date.now() };
    this.#sent.push(message);
    this.roomOf(user).send(message.text)
      .catch(error => this.#findings.push(`${message.text}: ${error.message}`))
      .then(() => { message.waitMs = Date.now() - message.at; });
  }

  async #historyOf(user) {
    const all = [];
    for (let after = 0; ;) {
      const { items } = await this.api(user, `rooms/${tenantOf(user)}.lobby/messages?after=${after}&limit=100`);
      if (items.length === 0) return all.filter(({ kind }) => kind === 'message');
      all.push(...items);
      after = items.at(-1).seq;
    }
  }

  async #tokenOf(user, tenant = tenantOf(user)) { return (await this.#fetch(tenant, `token?user=${user}`)).text(); }

  async #fetch(tenant, path, options) {
    const failures = [];
    for (const frontEnd of this.#frontEnds) {
      try {
        const reply = await fetch(`${frontEnd}/t/${tenant}/${path}`, options);
        if (reply.ok) return reply;
        failures.push(`${reply.status} ${await reply.text()}`);
      } catch (error) {
        failures.push(error.message);
      }
    }
    throw new Error(`${path}: ${failures.join('; ')}`);
  }
}
