// Seeded sequences of a user's acts in two tabs, against a real node, with lost links, reloads, crashes, kills and a restore.
// Once all is quiet, each store must equal a fresh one, and each act must have taken effect once or be shown as rejected.
//   node store-model.mjs [sequences] [first seed]

import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { SampleNode, until } from './sample-node.mjs';
import { Tab, watched } from './tabs.mjs';

const [count = 4, firstSeed = 1] = process.argv.slice(2).map(Number);
/** These run at the same time, and share the node's failures. */
const BATCH = 40;
const STEPS_PER_PHASE = 20;
const EMOJIS = ['👍', '🎉'];

class Sequence {
  #random;
  #items = new Map();
  /** What the user has asked for: {room, target, value, rivals}. A void act was cancelled, rejected or may be lost in the restore. */
  #acts = [];
  #texts = 0;

  constructor(node, seed) {
    this.seed = seed;
    this.node = node;
    this.user = `ann${seed}`;
    this.rooms = ['a', 'b', 'c'].map(name => `${name}${seed}`);
    let state = seed * 7919 % 2147483647;
    this.#random = bound => (state = state * 48271 % 2147483647) % bound;
  }

  async start() {
    this.other = await this.node.client(`bob${this.seed}`);
    this.tabs = [0, 1].map(() => new Tab(this.#items, { server: this.node.url, user: this.user }));
    for (const room of this.rooms) {
      await this.other.join(room);
      await this.tabs[0].store.room(room).join().catch(({ code }) => assert.equal(code, 'Discarded'));
      await this.other.do(room, 'moderator', { whom: this.user });
      await this.other.say(room, 'first');
    }
    for (const tab of this.tabs) this.#show(tab, this.rooms[0]);
  }

  async play() {
    for (let step = 0; step < STEPS_PER_PHASE; step++) {
      this.#step(this.#pick(this.tabs));
      await sleep(this.#random(4) === 0 ? 300 : this.#random(30));
    }
  }

  /** Nothing is known of an act that has left the queue by now, or of one that concerns a message that the restore loses. */
  restored(since) {
    for (const act of this.#acts.slice(since)) act.mayBeLost = !this.#waits(act) || !act.target.startsWith('text');
  }

  /** Acts that wait at the backup take effect after it. */
  get firstUnsettled() {
    const index = this.#acts.findIndex(act => this.#waits(act));
    return index < 0 ? this.#acts.length : index;
  }

  async check() {
    for (const tab of this.tabs) tab.setLink('up');
    const isQuiet = ({ store }) => store.connection.snapshot.status === 'connected' && store.queue.snapshot.every(act => act.rejection);
    await until('the queue is empty', () => this.tabs.every(isQuiet), 60000);
    await this.other.ping();
    let states;
    await until('the stores agree', async () => {
      const fresh = new Tab(new Map(), { server: this.node.url, user: this.user });
      states = await Promise.all([fresh, ...this.tabs].map(tab => this.#stateOf(tab.store))).finally(() => fresh.close());
      return states.every(state => isDeepStrictEqual(state, states[0])) || await sleep(500);
    }).catch(error => {
      for (const state of states ?? []) assert.deepEqual(state, states[0]);
      throw error;
    });
    this.#checkActs(states[0]);
    return this.#acts.length;
  }

  close() {
    for (const part of [this.other, ...this.tabs ?? []]) part?.close();
  }

  #pick(all) { return all[this.#random(all.length)]; }

  /** A tab shows the stored acts only once it has been connected. */
  #waits({ id }) {
    const isStored = [...this.#items.keys()].some(key => key.endsWith(id));
    return isStored || this.tabs.some(tab => tab.store.queue.snapshot.some(queued => queued.id === id));
  }

  /** A page does not know its user before its first connection. So its acts join the shared queue only then, after newer ones. */
  #rivalsOf(tab, room, target) {
    const apart = this.tabs.filter(other => other !== tab).flatMap(other => other.store.queue.snapshot).filter(act => !act.isStored);
    return this.#acts.filter(act => act.room === room && act.target === target && apart.some(({ id }) => id === act.id));
  }

  #show(tab, room) {
    tab.stop?.();
    watched(tab.store.rooms);
    tab.room = tab.store.room(room);
    tab.stop = tab.room.subscribe(() => {});
  }

  #step(tab) {
    const { room, store } = tab;
    const { id: key, messages } = room.snapshot;
    const sent = messages.filter(row => row.state === 'sent' && !row.isDeleted);
    const [any, own] = [sent, sent.filter(row => row.author.isMe)].map(rows => this.#pick(rows.slice(-3)));
    const waiting = this.#pick(messages.filter(row => row.state === 'waiting'));
    const text = `t${++this.#texts}`;
    const act = (target, value, perform) => {
      const before = new Set(store.queue.snapshot.map(({ id }) => id));
      perform();
      const { id } = store.queue.snapshot.findLast(queued => !before.has(queued.id)) ?? waiting;
      this.#acts.push({ id, room: key, target, value, rivals: this.#rivalsOf(tab, key, target) });
    };
    const nameOf = row => row.text.split('.')[0];
    const isOn = this.#random(2) === 0;
    const send = () => act(`text ${text}`, text, () => room.send(text));
    const hear = () => this.other.say(this.#pick(this.rooms), isOn ? `o${text}` : `o${text}. @${this.user}`);
    this.#pick([
      send, send, send, hear, hear,
      ...[own, waiting].map(row => () =>
        row && act(`edit ${nameOf(row)}`, `${nameOf(row)}.${text}`, () => room.edit(row.id, `${nameOf(row)}.${text}`))),
      () => own && isOn && act(`delete ${nameOf(own)}`, own.seq, () => room.delete(own.id)),
      ...EMOJIS.map(emoji => () => any && act(`react ${nameOf(any)} ${emoji}`, isOn, () => room.react(any.seq, emoji, isOn))),
      () => any && act(`pin ${nameOf(any)}`, isOn, () => room.pin(any.seq, isOn)),
      () => act('notify', isOn ? 'all' : 'none', () => room.setNotify({ level: isOn ? 'all' : 'none' })),
      () => room.markRead(),
      () => {
        const { id, kind, text: edited } = this.#pick(store.queue.snapshot.filter(queued => !queued.rejection)) ?? {};
        // The edit of a message that was on its way becomes an act with an id of its own.
        for (const other of this.#acts) other.isCancelled ||= other.id === id || (kind === 'edit' && other.value === edited);
        store.cancel(id);
      },
      () => this.#show(tab, this.#pick(this.rooms)),
      () => tab.setLink(this.#pick(['up', 'up', 'up', 'down', 'mute', 'deaf'])),
      () => tab.setLink('up'),
      () => {
        // Acts before a page's first connection are not stored, which the snapshots say.
        if (store.queue.snapshot.some(queued => !queued.isStored)) return;
        tab.reload({ crashes: isOn });
        this.#show(tab, key);
      },
    ])();
  }

  async #stateOf(store) {
    const list = watched(store.rooms);
    const rooms = await Promise.all(this.rooms.map(async key => {
      const room = store.room(key);
      const stop = room.subscribe(() => {});
      await until(`${key} is loaded`, () => {
        const { status, isLoading, hasEarlier, hasLater } = room.snapshot;
        if (hasEarlier) room.loadEarlier();
        else if (hasLater) room.loadLater();
        return status === 'ready' && !isLoading && !hasEarlier && !hasLater && list.snapshot.isLoaded;
      });
      await store.client.ping();
      await sleep(200); // The pins and the names follow the timeline.
      const { rows, pinned } = room.snapshot;
      stop();
      const sorted = row => ({ ...row, key: '', reactions: row.reactions?.toSorted((one, other) => one.emoji.localeCompare(other.emoji)) });
      return [key, { rows: rows.filter(row => row.state !== 'rejected').map(sorted), pinned: pinned.map(sorted) }];
    }));
    return { list: list.snapshot.rooms.map(entry => ({ ...entry, last: { ...entry.last, key: '' } })), ...Object.fromEntries(rooms) };
  }

  #checkActs(state) {
    const rejected = new Set(this.tabs.flatMap(tab => tab.store.queue.snapshot.map(({ id }) => id)));
    const isVoid = act => act.isCancelled || act.mayBeLost || rejected.has(act.id);
    for (const key of this.rooms) {
      const acts = this.#acts.filter(act => act.room === key);
      const { rows, pinned } = state[key];
      const messages = rows.filter(row => row.kind === 'message');
      const sends = acts.filter(act => act.target.startsWith('text'));
      const named = name => messages.filter(row => row.text.split('.')[0] === name);
      const order = messages.filter(row => row.author.isMe && !row.isDeleted).map(row => row.text.split('.')[0]);
      assert.equal(new Set(order).size, order.length, `A message is doubled in ${key}: ${order}`);
      for (const [target, act] of new Map(acts.map(one => [one.target, one]))) {
        const [kind, name, emoji] = target.split(' ');
        const [message] = named(name);
        const isDeleted = acts.some(other => other.target === `delete ${name}`);
        const contenders = [act, ...act.rivals];
        const isUnsure = contenders.some(isVoid) || (kind !== 'text' && sends.some(send => send.value === name && isVoid(send)));
        if (isUnsure || (isDeleted && kind !== 'delete') || (!message && ['react', 'pin'].includes(kind) && name.startsWith('o'))) continue;
        const found = {
          text: () => message && name,
          edit: () => message?.text,
          delete: () => messages.find(row => row.seq === act.value && row.isDeleted)?.seq,
          react: () => message?.reactions.some(reaction => reaction.emoji === emoji && reaction.isMine),
          pin: () => pinned.some(row => row.seq === message?.seq),
          notify: () => state.list.find(entry => entry.id === key).notify,
        }[kind]();
        const related = JSON.stringify(acts.filter(other => other.target.includes(name ?? kind)));
        assert.ok(contenders.some(({ value }) => value === found), `${target} in ${key} is ${found}: ${related}`);
      }
    }
  }
}

async function playBatch(seeds) {
  const node = await SampleNode.start();
  const sequences = seeds.map(seed => new Sequence(node, seed));
  const all = action => Promise.all(sequences.map(action));
  /** The users go on while the node is down. */
  const interrupt = async whileDown => {
    await node.kill();
    await sleep(100); // The replies that were on their way arrive.
    whileDown();
    await Promise.all([all(sequence => sequence.play()), node.run()]);
    await all(sequence => sequence.play());
  };
  try {
    await all(sequence => sequence.start());
    await all(sequence => sequence.play());
    let marks;
    await interrupt(() => {
      node.backUp();
      marks = sequences.map(sequence => sequence.firstUnsettled);
    });
    await interrupt(() => {
      node.restore();
      sequences.forEach((sequence, index) => sequence.restored(marks[index]));
    });
    return await all(sequence => sequence.check().catch(error => {
      process.exitCode = 1;
      console.log(`failed seed ${sequence.seed}: ${String(error.stack).replaceAll('\n', '\n  ')}`);
      return 0;
    }));
  } finally {
    for (const sequence of sequences) sequence.close();
    await node.close();
  }
}

const { warn } = console;
console.warn = (text, ...more) => /: Unreachable: /.test(text) || warn(text, ...more); // A tab that starts offline says so.
const seeds = Array.from({ length: count }, (_, index) => firstSeed + index);
let acts = 0;
for (let from = 0; from < count; from += BATCH) for (const played of await playBatch(seeds.slice(from, from + BATCH))) acts += played;
if (!process.exitCode) console.log(`ok ${count} sequences from seed ${firstSeed}, with ${acts} acts: each store equals a fresh one`);
