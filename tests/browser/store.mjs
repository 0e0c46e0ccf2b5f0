// The public store in Node.js, against a real node.
//   node store.mjs [a part of a case's name]

import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { computed, isProxy, reactive, ref } from 'vue';
import { WebSocket } from 'ws';
import { directRoom, privateRoom } from '../../src/Cluster.Gateway/wwwroot/actor-cluster-client.js';
import { Outbox, countUnsent, forgetUnsent } from '../../src/Cluster.Gateway/wwwroot/actor-cluster-outbox.js';
import { openStore } from '../../src/Cluster.Gateway/wwwroot/actor-cluster-store.js';
import { addTexts } from '../../src/Cluster.Gateway/wwwroot/actor-cluster-texts.js';
import { runCases } from './cases.mjs';
import { SampleNode, until } from './sample-node.mjs';
import { Tab, watched } from './tabs.mjs';

const node = await SampleNode.start();
const textsOf = source => source.snapshot.messages.map(({ text }) => text);
const shows = (source, isSo) => until(`${isSo}`, () => isSo(source.snapshot), 15000);
const settled = store => shows(store.queue, acts => acts.every(act => act.rejection));
let scenes = 0;

/** Ann has a tab that shows the list and Bob's room, which has his message "first". */
async function inScene(play) {
  const [ann, other, key] = ['ann', 'bob', 'room'].map(name => name + scenes);
  scenes++;
  const items = new Map();
  const opened = [await node.client(other)];
  const [bob] = opened;
  const openTab = (user = ann) => opened[opened.push(new Tab(items, { server: node.url, user })) - 1];
  try {
    await bob.join(key);
    const { seq: first } = await bob.say(key, 'first');
    const tab = openTab();
    const { store } = tab;
    const [rooms, room] = [watched(store.rooms), store.room({ room: key })];
    await room.join();
    const stop = room.subscribe(() => {});
    await shows(room, ({ messages }) => messages.length === 1);
    const setOnline = async isOnline => {
      tab.setLink(isOnline ? 'up' : 'down');
      await shows(tab.store.connection, ({ status }) => (status === 'connected') === isOnline);
    };
    const entry = (id = key) => rooms.snapshot.rooms.find(listed => listed.id === id);
    await play({ ann, bob, key, first, tab, store, rooms, room, entry, items, openTab, setOnline, stop });
  } finally {
    for (const part of opened) part.close();
  }
}

const cases = {
  async 'each act shows at once, outlasts a reload, and takes effect'({ ann, bob, key, first, tab, room, entry, setOnline }) {
    await bob.do(key, 'moderator', { whom: ann });
    const [edited, deleted] = [await room.send('to edit'), await room.send('to delete')];
    await shows(room, ({ messages }) => messages.every(({ state }) => state === 'sent'));
    await setOnline(false);
    room.edit(edited.seq, 'edited');
    room.delete(deleted.seq);
    room.react(first, '👍');
    room.pin(first);
    room.setNotify({ level: 'none' });
    room.send('offline');
    const summaryOf = ({ messages, pinned, notify }) =>
      [messages.map(({ text, reactions }) => text + reactions.map(({ emoji }) => emoji)), pinned.map(({ seq }) => seq), notify];
    const expected = [['first👍', 'edited', '', 'offline'], [first], 'none'];
    assert.deepEqual([summaryOf(room.snapshot), entry().notify, countUnsent({ storage: tab.storage })], [expected, 'none', 6]);

    const store = tab.reload();
    await setOnline(true);
    await settled(store);
    const again = watched(store.room(key));
    await shows(again, snapshot => JSON.stringify(summaryOf(snapshot)) === JSON.stringify(expected));
    assert.equal(countUnsent({ storage: tab.storage }), 0);
  },

  async 'a waiting act is replaced, edited or cancelled, even if a dead link has swallowed it'({ bob, key, first, tab, store, room }) {
    tab.setLink('mute');
    room.send('swallowed');
    room.send('tpyo');
    for (const isOn of [true, false, true, false]) {
      room.react(first, '👍', isOn);
      await sleep(0);
    }
    const [swallowed, typo, ...reactions] = store.queue.snapshot;
    assert.equal(reactions.length, 2);
    store.cancel(swallowed.id);
    room.edit(typo.id, 'typo');
    assert.deepEqual(textsOf(room), ['first', 'typo']);
    tab.setLink('up');
    await settled(store);
    const { items } = await bob.messagesBefore(key, 100, 10);
    assert.deepEqual(items.map(({ text, reactions }) => [text, reactions]), [['first', {}], ['', {}], ['typo', {}]]);
    assert.equal(tab.sent.filter(({ text }) => text === 'swallowed').length, 1);
  },

  async 'an edit of a message that has arrived without a reply follows it'({ bob, key, tab, store, room }) {
    tab.setLink('deaf');
    room.send('tpyo');
    await until('it has arrived', async () => (await bob.messagesBefore(key, 100, 1)).items[0].text === 'tpyo');
    room.edit(store.queue.snapshot[0].id, 'typo');
    tab.setLink('up');
    await settled(store);
    assert.deepEqual((await bob.messagesBefore(key, 100, 10)).items.map(({ text }) => text), ['first', 'typo']);
  },

  async 'a message that is edited or deleted on its way shows once, as the user has left it'({ tab, store, room }) {
    const shown = new Set();
    for (const change of [id => room.edit(id, 'typo'), id => room.delete(id)]) {
      const sent = tab.sent.length;
      room.send('tpyo');
      for (let turns = 0; turns < 100; turns++) await Promise.resolve(); // It is sent, and no reply can have come.
      change(room.snapshot.messages.at(-1).id);
      const stop = room.subscribe(() => shown.add(textsOf(room).filter(Boolean).join()));
      await until('it is changed', () => room.snapshot.messages.every(({ state }) => state === 'sent') && tab.sent.slice(sent)
        .some(({ seq, text }) => seq && text !== 'tpyo'));
      await settled(store);
      stop();
    }
    assert.deepEqual([...shown], ['first,typo']);
  },

  async 'a thread that is opened offline has the replies that its room shows'({ bob, key, first, room, setOnline }) {
    await bob.say(key, 'a reply', { reply: first });
    await shows(room, ({ messages }) => messages.length === 2);
    await setOnline(false);
    await shows(watched(room.thread(first)), ({ messages }) => messages.at(-1)?.text === 'a reply');
  },

  async 'a title that is too long is rejected with the limit of titles'({ store }) {
    store.createRoom({ title: 'x'.repeat(101) });
    await shows(store.queue, acts => /title has at most 100 /.test(acts[0]?.rejection?.reason));
  },

  async 'a message that is deleted on its way is deleted where it has arrived, also after a reload'({ bob, key, tab, store, room }) {
    tab.setLink('deaf');
    room.send('secret');
    const last = async () => (await bob.messagesBefore(key, 100, 1)).items[0];
    await until('it has arrived', async () => (await last()).text === 'secret');
    room.delete(room.snapshot.messages[1].id);
    assert.deepEqual([textsOf(room), store.queue.snapshot], [['first'], []]);
    tab.reload();
    tab.setLink('up');
    await until('it is deleted', async () => (await last()).deleted);
  },

  async 'the list shows a waiting message, whose row keeps its key, and a blank one is not sent'(scene) {
    const { bob, store, rooms, room, setOnline } = scene;
    await setOnline(false);
    for (const text of [' ', 'offline']) room.send(text);
    store.room({ direct: bob.user }).send('hello');
    const lasts = rooms.snapshot.rooms.map(({ last }) => [last.text, last.state]);
    assert.deepEqual(lasts, [['hello', 'waiting'], ['offline', 'waiting']]);
    const keys = new Set();
    room.subscribe(({ messages }) => messages.forEach(({ key }) => keys.add(key)));
    await setOnline(true);
    await settled(store);
    await store.client.ping();
    assert.deepEqual([keys.size, textsOf(room)], [2, ['first', 'offline']]);
  },

  async 'offline, a jump keeps the rows until the connection is back'({ bob, key, first, openTab }) {
    await Promise.all(Array.from({ length: 120 }, (_, i) => bob.say(key, `later ${i}`)));
    const tab = openTab(bob.user);
    const room = watched(tab.store.room(key));
    await shows(room, ({ status, isLoading }) => status === 'ready' && !isLoading);
    const before = textsOf(room);
    tab.setLink('down');
    await shows(tab.store.connection, ({ status }) => status === 'offline');
    room.showMessage(first);
    assert.deepEqual(textsOf(room), before);
    tab.setLink('up');
    await shows(room, ({ messages }) => messages[0]?.seq === first);
  },

  async 'when the server names another user, the texts of the last one wait for them out of sight'({ key, tab, store, room, setOnline }) {
    await setOnline(false);
    room.send('secret');
    room.setDraft('a draft');
    tab.signedInAs = 'eve';
    tab.setLink('up');
    await shows(store.connection, ({ failure }) => failure?.code === 'OtherUser');
    assert.deepEqual([textsOf(room), room.snapshot.draft, store.queue.snapshot], [[], '', []]);
    assert.throws(() => room.send('as eve'), { code: 'OtherUser' });
    room.setDraft('for eve');
    tab.signedInAs = null;
    store.reconnect();
    await shows(store.room(key), ({ messages, draft }) => messages[1]?.state === 'sent' && draft === 'a draft');
  },

  async 'a ban rejects what waits, in words for users, and loses no text'({ ann, bob, key, first, store, room, entry, setOnline }) {
    await setOnline(false);
    room.send('too late');
    room.react(first, '👍');
    await bob.do(key, 'ban', { whom: ann });
    await setOnline(true);
    await settled(store);
    await shows(room, ({ status }) => status === 'ended');
    const reason = 'The room was deleted, or you are no longer in it.';
    assert.deepEqual(store.queue.snapshot.map(({ text, rejection }) => [text, rejection.reason, rejection.canRetry]),
      [['too late', reason, false], ['👍', reason, false]]);
    assert.deepEqual([textsOf(room), entry()], [['too late'], undefined]);
    await assert.rejects(room.join(), { code: 'Removed' });
    assert.equal(room.snapshot.failure.reason, 'You are banned from this room.');
  },

  async 'what waits for a deleted room does not reach its successor'({ ann, bob, key, store, room, setOnline }) {
    await setOnline(false);
    room.send('for the former room');
    await bob.deleteRoom(key);
    await bob.join(key);
    const phone = await node.client(ann);
    await phone.join(key).finally(() => phone.close());
    await setOnline(true);
    await settled(store);
    assert.deepEqual((await bob.messagesBefore(key, 100, 10)).items, []);
    await shows(room, ({ status, messages }) => status === 'ready' && messages.length === 1 && messages[0].rejection?.canRetry);
    store.retry(room.snapshot.messages[0].id);
    await shows(room, ({ messages }) => messages[0].state === 'sent');
  },

  async 'another user of the browser gets nothing of the last one'({ bob, key, tab, room, openTab, setOnline }) {
    await setOnline(false);
    room.send('secret');
    room.setDraft('a draft');
    tab.close();
    const { store } = openTab('eve');
    const evesRoom = watched(store.room(key));
    await evesRoom.join();
    await shows(evesRoom, ({ status }) => status === 'ready');
    assert.deepEqual([store.queue.snapshot, textsOf(evesRoom), evesRoom.snapshot.draft], [[], ['first'], '']);
    assert.equal((await bob.messagesBefore(key, 100, 10)).items.length, 1);
  },

  async 'a full storage is reported, and the act still takes effect'({ first, tab, store, room, setOnline }) {
    await setOnline(false);
    tab.isFull = true;
    const outcomes = [room.send('kept in memory'), room.react(first, '👍')];
    room.setDraft('a draft');
    assert.deepEqual([store.queue.snapshot.map(act => act.isStored), countUnsent({ storage: tab.storage })], [[false, false], 2]);
    await setOnline(true);
    await Promise.all(outcomes);
    assert.equal(room.snapshot.draft, 'a draft');
  },

  async 'signing out forgets the whole queue, and an Outbox sees only its messages'({ ann, first, tab, store, room, items, setOnline }) {
    await setOnline(false);
    room.send('one');
    room.react(first, '👍');
    const outbox = new Outbox(store.client, { storage: tab.storage, scope: `${node.url} /ws`, user: ann });
    assert.deepEqual(outbox.entries.map(({ draft }) => draft.text), ['one']);
    outbox.close();
    forgetUnsent({ storage: tab.storage, user: ann });
    assert.deepEqual([store.queue.snapshot, textsOf(room), items.size], [[], ['first'], 0]);
  },

  async 'a draft of another tab shows, and its other writes to the storage cause no work'({ key, tab, room, items, openTab }) {
    const other = watched(openTab().store.room(key));
    await shows(other, ({ status }) => status === 'ready');
    other.setDraft('from there');
    await shows(room, ({ draft }) => draft === 'from there');

    const { getItem } = tab.storage;
    const { draft: shown } = room.snapshot;
    let reads = 0;
    tab.storage.getItem = name => ++reads && getItem(name);
    const draftAfter = changed => globalThis.dispatchEvent(Object.assign(new Event('storage'), { key: changed })) && room.snapshot.draft;
    assert.deepEqual([draftAfter('theme'), reads], [shown, 0]);
    items.clear();
    assert.equal(draftAfter(null), '');
  },

  async 'a full queue refuses at once, and keeps the draft'({ room, setOnline }) {
    await setOnline(false);
    for (let i = 0; i < 200; i++) room.send(`${i}`);
    room.setDraft('one more');
    assert.throws(() => room.send('one more'), { code: 'TooManyWaiting' });
    assert.equal(room.snapshot.draft, 'one more');
  },

  async 'a subscriber that throws affects no other, and unchanged rows keep their identity'({ bob, key, room, store }) {
    const reported = [];
    globalThis.reportError = error => reported.push(error.message);
    const stop = room.subscribe(() => { throw new Error('broken'); });
    const seen = [];
    room.subscribe(snapshot => seen.push(snapshot));
    const before = room.snapshot;
    await bob.say(key, 'second');
    await until('the other subscriber is told', () => seen.at(-1)?.messages.length === 2);
    stop();
    delete globalThis.reportError;
    assert.deepEqual([reported[0], store.connection.snapshot.status], ['broken', 'connected']);
    assert.equal(room.snapshot.messages[0], before.messages[0]);
    assert.equal(room.snapshot, room.snapshot);
    assert.throws(() => room.snapshot.messages[0].reactions.push({}), TypeError);
  },

  async 'counts follow messages, edits and deletions, and sending marks the room as read'({ ann, bob, key, room, entry, openTab }) {
    const counts = (unread, mentions) => until(`${unread} unread`, () => entry().unread === unread && entry().mentions === mentions);
    const { seq } = await bob.say(key, `for @${ann}`);
    await bob.say(key, 'plain');
    await counts(2, 1);
    await bob.edit(key, seq, 'for nobody');
    await counts(2, 0);
    await bob.delete(key, seq);
    await counts(1, 0);
    const otherTab = watched(openTab().store.rooms);
    await shows(otherTab, ({ rooms }) => rooms[0]?.unread === 1 && rooms[0].last.text === 'plain');
    room.send('an answer');
    assert.equal(entry().unread, 0);
    await shows(otherTab, ({ rooms }) => rooms[0].unread === 0);
  },

  async 'the last message of a room is never a deleted one for long'({ bob, key, entry }) {
    await bob.say(key, 'stays');
    const { seq } = await bob.say(key, 'goes');
    await until('it is the last', () => entry().last?.text === 'goes');
    await bob.delete(key, seq);
    await until('the one before is the last', () => entry().last?.text === 'stays');
  },

  async 'a user who turns invisible offline does not appear at the reconnect, and keeps their text'({ ann, bob, store, setOnline }) {
    const seen = [];
    bob.onPeople = people => seen.push(...people);
    await bob.watch([ann]);
    await store.setStatus('away', 'Lunch');
    await until('the text is seen', () => seen.at(-1)?.text === 'Lunch');
    await setOnline(false);
    await until('ann is offline', () => !seen.at(-1).online, 15000);
    seen.length = 0;
    store.setStatus('invisible', null);
    await setOnline(true);
    await settled(store);
    await store.setStatus('busy', null);
    await until('ann is back', () => seen.at(-1)?.show === 'busy');
    assert.deepEqual([...new Set(seen.filter(({ online }) => online).map(({ show, text }) => `${show} ${text}`))], ['busy Lunch']);
  },

  async 'a photo arrives without its location'({ bob, key, room }) {
    room.send('a photo', { files: [new File(['<a exif:GPSLatitude="35,41N">'], 'photo.jpg', { type: 'image/jpeg' })] });
    await shows(room, ({ messages }) => messages.at(-1).files[0]?.id);
    const url = await bob.file(key, room.snapshot.messages.at(-1).files[0].id);
    assert.equal(await (await fetch(url)).text(), '<a exif:GPSLatitude="      ">');
  },

  async 'a position that was read offline is sent later'({ ann, bob, key, tab, room, stop, setOnline }) {
    const { seq } = await bob.say(key, 'second');
    await shows(room, ({ unread }) => unread === 1);
    await setOnline(false);
    room.markRead();
    stop();
    tab.reload();
    await setOnline(true);
    await until('it is stored', async () => (await bob.receipts(key)).receipts.some(({ user, read }) => user === ann && read === seq));
  },

  async 'showing a room does not join it, and a join elsewhere opens it'({ ann, bob, store }) {
    await bob.join(`${ann}'s next`);
    const room = watched(store.room(`${ann}'s next`));
    await shows(room, ({ failure }) => failure?.code === 'NotInRoom');
    const phone = await node.client(ann);
    await phone.join(`${ann}'s next`).finally(() => phone.close());
    await shows(room, ({ status, members }) => status === 'ready' && members === 2);
  },

  async 'a conversation begins with its first message, and hiding it covers only what its user knew'(scene) {
    const { ann, bob, store, entry, setOnline } = scene;
    const id = directRoom(bob.user);
    const talk = watched(store.room({ direct: bob.user }));
    await shows(talk, ({ status }) => status === 'ready');
    assert.equal((await bob.rooms()).rooms.length, 1);
    talk.send('hello');
    await until('it is listed', () => entry(id)?.last?.text === 'hello' && talk.snapshot.messages[0]?.state === 'sent');
    await shows(talk, ({ status, isLoading }) => status === 'ready' && !isLoading);
    await talk.edit(talk.snapshot.messages[0].id, ' ');
    assert.deepEqual(talk.snapshot.rows.map(({ text }) => text), ['hello']);
    for (const [between, isListed] of [[() => {}, false], [() => bob.say(directRoom(ann), 'wait'), true]]) {
      await talk.join();
      await setOnline(false);
      talk.send('bye');
      talk.leave();
      assert.equal(entry(id), undefined);
      await between();
      await setOnline(true);
      await settled(store);
      assert.equal((await store.client.rooms()).rooms.some(({ room }) => room === id), isListed);
      await until('the list agrees', () => Boolean(entry(id)) === isListed);
    }
    await setOnline(false);
    talk.leave();
    talk.join();
    assert.deepEqual(store.queue.snapshot.map(({ kind }) => kind), ['join']);
  },

  async 'a double click makes one room, which is usable offline'({ bob, store, entry, setOnline }) {
    await setOnline(false);
    const [id, second] = [0, 1].map(() => store.createRoom({ title: 'Budget' }));
    const room = watched(store.room(id));
    room.send('the plan');
    room.manage('invite', { whom: bob.user });
    assert.deepEqual([second, entry(id).label, textsOf(room), room.snapshot.status], [id, 'Budget', ['the plan'], 'ready']);
    await sleep(3100); // An older message is checked against the time at which its room was made.
    await setOnline(true);
    await shows(room, ({ rows }) => rows.at(-1).event === 'invite');
    assert.deepEqual([textsOf(room), room.snapshot.role, store.queue.snapshot], [['the plan'], 'owner', []]);
  },

  async 'a new room gets the prefix that is asked for'({ store }) {
    const id = store.createRoom({ title: 'Budget', prefix: 'acme.' });
    await watched(store.room(id)).send('the plan');
    assert.match(id, /\bacme\.[0-9a-f]{32}$/);
  },

  async 'an invitation that was accepted offline precedes its message after a reload'({ ann, bob, tab, store, entry, setOnline }) {
    const id = privateRoom(`ticket of ${ann}`);
    await bob.create(id, { title: 'Ticket' });
    await bob.do(id, 'invite', { whom: ann });
    await until('it is listed', () => entry(id)?.isInvited);
    await setOnline(false);
    store.room(id).join();
    store.room(id).send('on my way');
    tab.reload();
    await setOnline(true);
    await until('it has arrived', async () => (await bob.messagesBefore(id, 100, 1)).items[0]?.text === 'on my way');
  },

  async 'only the server decides how a room is spelled'({ key, store }) {
    const room = watched(store.room(` ${key} `));
    room.setDraft('early');
    await shows(room, ({ id, messages }) => id === key && messages.length === 1);
    assert.deepEqual([room.snapshot.draft, store.rooms.snapshot.rooms.length], ['early', 1]);
  },

  async 'threads, typing, receipts and presence are kept for several rooms at once'({ bob, key, first, store, room }) {
    const second = watched(store.room(`second ${key}`));
    await Promise.all([bob.join(`second ${key}`), second.join()]);
    await shows(second, ({ status }) => status === 'ready');
    await store.client.ping();
    await bob.typing(key);
    await shows(room, ({ typing }) => typing[0]?.id === bob.user);
    const thread = watched(room.thread(first));
    await bob.read(key, (await thread.send('a reply')).seq);
    await shows(thread, ({ messages }) => messages.length === 2 && messages[1].thread === first && messages[1].state === 'sent');
    await shows(room, ({ receipts }) => receipts[0]?.users[0].id === bob.user);
    await shows(watched(store.presence(bob.user)), person => person?.online);
  },

  async 'after a long absence, a room opens where the user has stopped reading elsewhere'({ ann, bob, key, room, setOnline }) {
    await setOnline(false);
    const sent = await Promise.all(Array.from({ length: 300 }, (_, i) => bob.say(key, `missed ${i}`)));
    const phone = await node.client(ann);
    await phone.read(key, sent[279].seq).finally(() => phone.close());
    await setOnline(true);
    await shows(room, ({ firstUnread, unread }) => firstUnread === sent[280].seq && unread === 20);
  },

  async 'the first unread message is known even if the list overtakes the missed messages'({ ann, bob, key, tab, room, setOnline }) {
    await setOnline(false);
    const sent = await Promise.all(Array.from({ length: 300 }, (_, i) => bob.say(key, `missed ${i}`)));
    const phone = await node.client(ann);
    await phone.read(key, sent[279].seq).finally(() => phone.close());
    const late = [];
    tab.held = { push: ({ frame, deliver }) => (frame.op === 'items' ? late.push(deliver) : deliver()) };
    await setOnline(true);
    await shows(room, ({ unread }) => unread === 20);
    tab.held = null;
    for (const deliver of late) deliver();
    await shows(room, ({ firstUnread }) => firstUnread === sent[280].seq);
  },

  async 'without the list, only the recent rooms are streamed, and another opens in one exchange'({ bob, key, openTab }) {
    const tab = openTab(bob.user);
    const keys = Array.from({ length: 18 }, (_, i) => `${key} ${i}`);
    for (const other of keys) await bob.join(other);
    for (const other of [...keys, key]) {
      const room = tab.store.room(other);
      const stop = room.subscribe(() => {});
      await shows(room, ({ status }) => status === 'ready');
      stop();
    }
    await sleep(0);
    const sent = name => tab.sent.filter(({ cmd }) => cmd === name).map(({ room }) => room);
    assert.deepEqual([sent('unsubscribe'), sent('history')], [keys.slice(0, 4), []]);
    assert.deepEqual(textsOf(tab.store.room(key)), ['first']);
  },

  async 'an edit holds although another tab sends the message at that moment'({ key, tab, room, setOnline, openTab }) {
    const other = watched(openTab().store.room(key));
    await shows(other, ({ status }) => status === 'ready');
    await setOnline(false);
    room.send('old');
    await shows(other, ({ messages }) => messages.length === 2);
    tab.muteAt = ({ cmd }) => {
      if (cmd === 'say') other.edit(other.snapshot.messages[1].id, 'new');
      return false;
    };

    await setOnline(true);

    await settled(tab.store);
    await shows(other, ({ messages }) => messages[1].state === 'sent' && messages[1].text === 'new');
  },

  async 'a read position holds although it arrives together with the first list'({ bob, key, room, rooms, openTab }) {
    await bob.say(key, 'second');
    await shows(rooms, list => list.rooms[0].unread === 1);
    const other = openTab();
    await shows(watched(other.store.connection), ({ status }) => status === 'connected');
    const held = other.held = [];
    const list = watched(other.store.rooms);
    await until('the list has arrived', () => held.some(({ frame }) => frame.rooms));
    room.markRead();
    await until('the position has arrived', () => held.some(({ frame }) => frame.op === 'read'));

    other.held = null;
    for (const { deliver } of held) deliver();

    await shows(list, snapshot => snapshot.rooms[0]?.unread === 0);
  },

  async 'a read position holds although it is confirmed together with the first list'({ bob, key, tab, room, entry, setOnline }) {
    await bob.say(key, 'second');
    await until('it is unread', () => entry().unread === 1);
    await setOnline(false);
    room.markRead();
    const held = [];
    tab.muteAt = ({ cmd }) => {
      if (cmd === 'rooms') tab.held = held;
      return false;
    };
    tab.link = 'up';
    const list = watched(tab.reload().rooms);
    const replyTo = cmd => held.find(({ frame }) => frame.id && frame.id === tab.sent.findLast(sent => sent.cmd === cmd)?.id);
    await until('both replies have arrived', () => replyTo('rooms') && replyTo('read'));

    tab.held = tab.muteAt = null;
    for (const { deliver } of held) deliver();

    await shows(list, snapshot => snapshot.rooms[0]?.unread === 0);
  },

  async 'a room shows while its join waits behind another tab'({ key, tab, room, openTab }) {
    tab.setLink('mute');
    room.send('stuck');
    const again = watched(openTab().store.room(key));
    again.join();
    await shows(again, ({ status, messages }) => status === 'ready' && messages[0].text === 'first');
  },

  async 'a join right after the end of a stream misses nothing'({ bob, key, openTab }) {
    const room = openTab(bob.user).store.room(key);
    await room.join();
    await sleep(0);
    watched(room).join();
    await until('it is loaded', () => textsOf(room)[0] === 'first', 3000);
  },

  async 'a subscription keeps its room, whoever has the handle'({ bob, key, openTab }) {
    const { store } = openTab(bob.user);
    await new Promise(loaded => store.room(key).subscribe(({ status }) => status === 'ready' && loaded()));
    await sleep(0);
    setFlagsFromString('--expose-gc');
    runInNewContext('gc')();
    assert.deepEqual(textsOf(store.room(key)), ['first']);
  },

  async 'many threads at once are each loaded once'({ bob, key, tab, room }) {
    const roots = await Promise.all(Array.from({ length: 12 }, (_, i) => bob.say(key, `root ${i}`)));
    await shows(room, ({ messages }) => messages.length === 13);
    const threads = roots.map(({ seq }) => watched(room.thread(seq)));
    await until('all are loaded', () => threads.every(({ snapshot }) => snapshot.status === 'ready'));
    assert.equal(tab.sent.filter(({ cmd }) => cmd === 'search').length, 12);
  },

  async 'more names than the cache holds are each requested once'({ tab, store }) {
    const profiles = Array.from({ length: 2500 }, (_, i) => watched(store.profile(`user${i}`)));
    const requested = () => tab.sent.flatMap(({ cmd, users }) => (cmd === 'users' ? users : [])).filter(user => /^user/.test(user));
    await until('all are requested', () => requested().length >= profiles.length);
    for (let i = 0; i < 3; i++) await store.client.users(['ann']);
    assert.equal(requested().length, profiles.length);
  },

  async 'a later edit keeps the data of a waiting one'({ room, setOnline }) {
    const { seq } = await room.send('a card', { type: 'card', data: { n: 1 } });
    await setOnline(false);
    room.edit(seq, 'first', { data: { n: 2 } });
    const outcome = room.edit(seq, 'second');
    await setOnline(true);
    await outcome;
    await shows(room, ({ messages }) => messages.at(-1).text === 'second' && messages.at(-1).data.n === 2);
  },

  async 'closing a borrowed client, or setting its handlers, does not affect the store'({ bob, key, store, room }) {
    const { client } = store;
    const heard = [];
    client.onItems = (_, items) => heard.push(...items.map(({ text }) => text));
    await bob.say(key, 'second');
    await until('both have it', () => heard.includes('second') && textsOf(room).includes('second'));
    const pending = client.info(key);
    client.close();
    await assert.rejects(pending, { code: 'Disposed' });
    await room.send('third');
    assert.deepEqual([heard, client.hasEnded, store.client.hasEnded], [['second'], true, false]);
  },

  async 'the same settings give the same store, which Vue can hold'({ ann, key, tab, store, room }) {
    assert.equal(openStore({ server: node.url, user: ann, storage: tab.storage, WebSocket }), store);
    assert.equal(store.room(key), room);
    const client = await node.client(ann);
    const state = reactive({ store, room, client, snapshot: ref(room.snapshot) });
    const count = computed(() => state.snapshot.messages.length);
    room.subscribe(snapshot => { state.snapshot = snapshot; });
    state.room.send('from Vue');
    await state.client.ping().finally(() => client.close());
    assert.deepEqual([count.value, isProxy(state.store)], [2, false]);
  },

  async 'reasons and events have the language of the store'({ ann, bob, key, tab, store, room }) {
    addTexts('es', { 'error Closed': 'La sala está cerrada.', '{user} joined': '{user} se ha unido' });
    openStore({ server: node.url, user: ann, storage: tab.storage, language: 'es-MX' });
    await bob.do(key, 'close');
    await assert.rejects(room.send('hola'), { code: 'Closed' });
    assert.equal(store.queue.snapshot[0].rejection.reason, 'La sala está cerrada.');
    assert.ok(room.snapshot.rows.some(({ text }) => text === `${ann} se ha unido`));
  },
};

try {
  await runCases(Object.fromEntries(Object.entries(cases).filter(([name]) => name.includes(process.argv[2] ?? ''))), inScene);
} finally {
  await node.close();
}
