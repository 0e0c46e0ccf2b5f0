// What the elements gain from their shared store, and what an application can change about them.

import assert from 'node:assert/strict';

const BOTH = `<div style="display: flex"><actor-cluster-room-list for="chat"></actor-cluster-room-list>
  <actor-cluster-room id="chat" room="lobby" style="flex: 1"></actor-cluster-room></div>
  <script type="module" src="/actor-cluster-room-list.js"></script>`;
const guid = letter => `${letter.repeat(8)}-dddd-4ddd-8ddd-${letter.repeat(12)}`;
const addTexts = (page, ...values) =>
  page.evaluate(async given => (await import('/actor-cluster-texts.js')).addTexts(...given), values);

/** Lists the lobby and the yard with their real counts. */
function listRooms(gateway) {
  gateway.handlers.rooms = () => ({
    rooms: ['lobby', 'yard'].map(room => {
      const items = gateway.itemsOf(room);
      const read = gateway.commands('read').findLast(frame => frame.room === room)?.seq ?? gateway.read;
      return { room, role: 'member', since: 1, head: items.length, read, unread: items.slice(read).length, last: items.at(-1) };
    }),
  });
}

async function goOffline({ gateway, part }) {
  gateway.bye = 'NotServing';
  gateway.sockets.at(-1).close();
  await part('status', 'Reconnecting').first().waitFor();
}

export const storeCases = {
  async 'the elements share one socket, and a visited room returns offline at its former position'(parts) {
    const { gateway, open, part } = parts;
    gateway.fill(gateway.read = 45);
    gateway.store({ text: 'in the yard' }, 'yard');
    listRooms(gateway);
    await open(BOTH);
    await part('author', 'Bob Builder').first().waitFor();
    const line = part('message', 'm20.');
    await line.evaluate(node => new Promise(scrolled => {
      node.parentNode.addEventListener('scroll', scrolled);
      node.parentNode.scrollTop = node.offsetTop - 30;
    }));
    const offsetOfLine = () => line.evaluate(node => node.offsetTop - node.parentNode.scrollTop);
    await part('room', 'yard').click();
    await part('message', 'in the yard').waitFor();
    assert.equal(gateway.sockets.length, 1);
    await goOffline(parts);
    await part('room', 'lobby').click();
    assert.equal(await offsetOfLine(), 30);
  },

  async 'the list never counts what is on screen, and sending marks the room as read'({ gateway, open, part, page, say }) {
    gateway.fill(gateway.read = 2);
    listRooms(gateway);
    await open(BOTH);
    await part('message', 'm2.').waitFor();
    await page.evaluate("most = 0; addEventListener('actor-cluster-rooms', ({ detail }) => most ||= detail.rooms[0].unread)");
    for (const text of ['one', 'two', 'three']) {
      gateway.post({ text });
      await part('preview', text).waitFor();
    }
    assert.equal(await page.evaluate('most'), 0);

    await page.evaluate('document.hasFocus = () => false');
    for (let i = 0; i < 40; i++) gateway.post({ text: `away ${i}` });
    await part('count', '40').waitFor();
    await page.evaluate('delete document.hasFocus');
    await say('an answer');
    await gateway.frame({ cmd: 'read', seq: 46 });
    assert.equal(await part('count', /\d/).count(), 0);
  },

  async 'completion offers the exact name, then the starts of words, and nothing from inside a name or an id'(parts) {
    const { gateway, open, part, page } = parts;
    gateway.profiles = Object.entries({ a: 'Hugo Lim', b: 'Ada Díaz', c: 'Dan Wu', e: 'Dan', f: 'Nadia' })
      .map(([letter, displayName]) => ({ user: guid(letter), displayName }));
    gateway.fill(1);
    await open();
    await part('message').waitFor();
    for (const [typed, names] of [['@d', ['Dan', 'Dan Wu', 'Ada Díaz']], ['@DAN', ['Dan', 'Dan Wu']]]) {
      await part('input').fill(typed);
      await page.getByRole('option').first().waitFor();
      assert.deepEqual((await page.getByRole('option').allTextContents()).map(text => text.trim()), names);
    }
  },

  async 'a reload does not undo a leave, and the user can join again'({ gateway, open, part, page }) {
    gateway.fill(1);
    await open();
    await part('message').waitFor();
    gateway.received = [];
    gateway.handlers.join = ({ ifMember }) => (ifMember ? { code: 'NotInRoom', message: 'Join it first.' } : { seq: 1, head: 1, after: 1 });
    await page.reload();
    await part('status', 'You are not in this room.').waitFor();
    assert.deepEqual(gateway.commands('join').map(frame => frame.ifMember), [true]);
    await part('button', 'Join').click();
    await part('message').waitFor();
  },

  async 'a reload does not discard a waiting leave'(parts) {
    const { gateway, open, part, page, room } = parts;
    gateway.fill(1);
    await open();
    await part('message').waitFor();
    await goOffline(parts);
    await room.evaluate(element => void element.store.room('lobby').leave());
    gateway.bye = null;
    await page.reload();
    await gateway.frame({ cmd: 'leave' });
  },

  async 'a visited room is joined for a new invitation, by reopen, and for the next user'({ gateway, open, part, page, room }) {
    gateway.fill(1);
    await open();
    await part('message').waitFor();
    const joinsAfter = async act => {
      gateway.received = [];
      await act();
      await gateway.frame({ cmd: 'join', room: 'lobby', ifMember: undefined });
    };
    gateway.handlers.join = ({ ifMember }) => (ifMember ? { code: 'NotInRoom', message: '' } : { seq: 1, head: 1, after: 1 });
    gateway.handlers.rooms = () => ({ rooms: [{ room: 'lobby', invited: true }] });
    await joinsAfter(() => page.reload());
    gateway.handlers.rooms = () => ({ rooms: [] });
    gateway.send({ op: 'left', room: 'lobby', code: 'NotInRoom', message: '' });
    await part('status', 'not in this room').waitFor();
    await room.evaluate(element => element.setAttribute('room', 'yard'));
    await joinsAfter(() => room.evaluate(element => {
      element.setAttribute('room', 'lobby');
      element.reopen();
    }));
    gateway.user = 'eve';
    await joinsAfter(() => room.evaluate(element => element.store.reconnect()));
  },

  async 'another token with another room connects anew'({ gateway, open, part, room }) {
    gateway.fill(1);
    await open('<actor-cluster-room id="chat" room="lobby"></actor-cluster-room><script>chat.accessToken = () => "ann"</script>');
    await part('message').waitFor();
    await room.evaluate(element => {
      element.accessToken = () => 'eve';
      element.setAttribute('room', 'yard');
      return element.send('from eve');
    });
    assert.equal(gateway.sockets.length, 2);
  },

  async 'a banned user is told so, and is offered nothing that would fail'({ gateway, open, part }) {
    gateway.fill(1);
    await open();
    await part('message').waitFor();
    gateway.post({ kind: 'did', act: 'ban', whom: 'ann' });
    gateway.send({ op: 'left', room: 'lobby', code: 'Removed', message: 'You were removed from room lobby.' });
    await part('status', 'You are banned from this room.').waitFor();
    assert.equal(await part('status').getByRole('button').count(), 0);
  },

  async 'offline, an edit frees the text box, and waiting acts can be changed and cancelled'(parts) {
    const { gateway, open, part, say } = parts;
    gateway.store({ user: 'ann', text: 'mine' });
    await open();
    await part('message').waitFor();
    await goOffline(parts);
    await part('input').press('ArrowUp');
    await say('changed');
    await part('message', 'changed (edited)').getByText('Not saved yet.').waitFor();
    for (const text of ['tpyo', 'never mind']) await say(text);
    await part('input').press('ArrowUp');
    assert.equal(await part('input').inputValue(), 'never mind');
    await part('pending', 'tpyo').getByRole('button', { name: 'Edit' }).click();
    await say('typo');
    await part('pending', 'never mind').getByRole('button', { name: 'Cancel' }).click();
    await part('unsaved').getByRole('button', { name: 'Cancel' }).click();
    gateway.bye = null;
    await part('message', 'typo').waitFor();
    assert.deepEqual([await part('text').allTextContents(), await part('input').inputValue()], [['mine', 'typo'], 'never mind']);
    assert.deepEqual([gateway.commands('edit'), gateway.commands('say').length], [[], 1]);
  },

  async 'tooltips have names, and a mention outlasts a renaming'({ gateway, open, part, page }) {
    gateway.user = guid('a');
    gateway.profiles = [['a', 'Ann Lee'], ['b', 'Bob'], ['c', 'Carla']].map(([id, displayName]) => ({ user: guid(id), displayName }));
    const item = gateway.store({ user: guid('b'), text: 'Hi @Ann Lee', reactions: { '👍': [guid('c')] } });
    gateway.handlers.mentions = () => ({ found: [{ room: 'lobby', item }] });
    await open();
    await page.locator('[part=reaction][title=Carla]').waitFor();
    assert.equal(await page.locator('[title*=dddd]').count(), 0);
    gateway.profiles[0].displayName = 'Ann Wu';
    gateway.send({ op: 'profiles', users: [guid('a')] });
    await page.locator('[part=mention][title="Ann Wu"]').waitFor();
    await page.reload();
    await part('mentioned').waitFor();
  },

  async 'a node that rejects the origin is passed over if the page has not named it'({ gateway, open, part, room, page }) {
    gateway.fill(1);
    gateway.hosts = [{ name: 'n1', url: 'http://localhost:2' }];
    gateway.foreignHost = 'localhost:2';
    await open();
    await part('message').waitFor();
    gateway.sockets[0].close();
    await gateway.frame({ op: 'hello', token: 't1' });
    await room.evaluate(element => element.setAttribute('lang', 'en')); // A new client begins at the node's own address.
    await page.waitForFunction(() => document.querySelector('actor-cluster-room').client.node === 'n1');
    await part('message').waitFor();
  },

  async 'a file above the limit is refused when it is chosen'({ gateway, open, part, page }) {
    gateway.limits = { fileBytes: 2048 };
    gateway.fill(1);
    await open();
    await part('message').waitFor();
    await page.locator('input[type=file]').setInputFiles({ name: 'a.bin', mimeType: 'text/plain', buffer: Buffer.alloc(2049) });
    await part('error', 'a.bin is too large. A file can have at most 2 KB.').waitFor();
    assert.equal(await part('chip').count(), 0);
  },

  async 'closing the client of one element, or setting its handlers, affects no other'({ gateway, open, part, page }) {
    gateway.fill(1);
    await open('<actor-cluster-room id="one" room="lobby"></actor-cluster-room><actor-cluster-room room="lobby"></actor-cluster-room>');
    await part('message').nth(1).waitFor();
    assert.ok(await page.evaluate("import('/actor-cluster-client.js').then(sdk => one.client instanceof sdk.ClusterClient)"));
    await page.evaluate('one.client.onItems = () => {}; one.client.close()');
    gateway.post({ text: 'next' });
    await page.locator('actor-cluster-room').last().getByText('next', { exact: true }).waitFor();
    assert.deepEqual([gateway.sockets.length, await page.evaluate('one.client.hasEnded')], [1, true]);
  },

  async 'elements with different tokens share nothing, and neither do those that replace others'({ gateway, open, part, page }) {
    gateway.fill(1);
    const room = id => `<actor-cluster-room id="${id}" room="lobby"></actor-cluster-room>`;
    await open(`${room('one')}${room('two')}<script>one.accessToken = () => 'a'; two.accessToken = () => 'b';</script>`);
    await part('message').nth(1).waitFor();
    assert.equal(gateway.sockets.length, 2);
    await page.evaluate(() => {
      const [former] = document.querySelectorAll('actor-cluster-room');
      const next = Object.assign(document.createElement('actor-cluster-room'), { accessToken: former.accessToken });
      next.setAttribute('room', 'lobby');
      former.before(next);
      former.remove();
    });
    await gateway.frame({ op: 'closed' });
    await part('message').nth(1).waitFor();
    assert.equal(gateway.sockets.length, 3);
  },

  async 'an application replaces rows, adds an action, and focuses the text box'({ gateway, open, part, page, room }) {
    gateway.fill(2);
    await open(`${BOTH}<script>
      chat.renderRow = ({ seq }, { name, standard }) => {
        const row = Object.assign(document.createElement('div'), { textContent: 'By ' + name });
        row.append(standard);
        return seq === 1 ? row : null;
      };
      chat.actions = ({ seq }) => [{ label: 'Report', run: () => { globalThis.reported = seq; } }];
      chat.previousElementSibling.renderRow = ({ room }) => new Text('Room ' + room);
    </script>`);
    await part('message', /^By Bob Builder.*m1\./).waitFor();
    await part('room', 'Room lobby').waitFor();
    await part('message', 'm2.').hover();
    for (const name of ['More', 'Report']) await part('message', 'm2.').getByRole('button', { name }).click();
    await room.evaluate(element => element.focus());
    await page.keyboard.type('typed');
    assert.deepEqual([await page.evaluate('reported'), await part('input').inputValue()], [2, 'typed']);
  },

  async 'a result that is no node is reported, and markdown="false" is off'({ gateway, open, part, page }) {
    gateway.store({ text: '**plain**' });
    const warning = page.waitForEvent('console', message => message.text().includes('renderMessage'));
    await open(`<actor-cluster-room id="chat" room="lobby" markdown="false"></actor-cluster-room>
      <script>chat.renderMessage = () => ({ type: 'div', props: {} })</script>`);
    await part('text', '**plain**').waitFor();
    await warning;
  },

  async 'a language is one catalog with its own plurals, and what it lacks is English'({ gateway, open, part, page }) {
    gateway.store({ text: 'root' });
    for (let i = 0; i < 3; i++) gateway.store({ text: 'reply', reply: 1 });
    await open('<actor-cluster-room room="lobby" lang="pl"></actor-cluster-room>');
    await part('replies', '3 replies').waitFor();
    const missing = await addTexts(page, 'pl', {
      '{count} reply|{count} replies': { one: '{count} odpowiedź', few: '{count} odpowiedzi (few)', other: '{count} odpowiedzi' },
      'Write a message': 'Napisz {typo}',
    });
    await part('replies', '3 odpowiedzi (few)').waitFor();
    await addTexts(page, 'en', { Send: 'Post' });
    assert.deepEqual([await part('send').textContent(), await part('input').getAttribute('placeholder')], ['Post', 'Write a message']);
    assert.ok(missing.includes('Write a message') && missing.length > 100);
    assert.equal(gateway.sockets.length, 1);
  },

  async 'a mention does not decide the direction of its message'({ gateway, open, part }) {
    gateway.store({ text: '@ann مرحبا بك!' });
    await open(BOTH);
    await part('mention', '@ann').waitFor();
    assert.equal(await part('text').evaluate(node => getComputedStyle(node).direction), 'rtl');
  },

  async 'right to left, names are on the right and sentences keep their order'({ gateway, open, part, page }) {
    gateway.store({ kind: 'joined' });
    await open(`<main dir="rtl">${BOTH}</main>`);
    const boxOf = locator => locator.evaluate(node => {
      const range = new Range();
      range.selectNodeContents(node);
      return range.getBoundingClientRect().toJSON();
    });
    const event = part('event', 'Bob Builder joined');
    assert.equal((await boxOf(event.locator('bdi'))).left, (await boxOf(event)).left);
    const label = await part('label', 'lobby').boundingBox();
    assert.ok(Math.abs((await boxOf(part('label'))).right - label.x - label.width) < 1);

    await page.evaluate(() => Object.assign(document.querySelector('main'), { dir: 'ltr', lang: 'ar' }));
    await addTexts(page, 'ar', { '{user} joined': 'انضم {user}' });
    const arabic = part('event', 'انضم');
    assert.equal((await boxOf(arabic.locator('bdi'))).left, (await boxOf(arabic)).left);
    assert.equal(await part('input').evaluate(node => getComputedStyle(node).direction), 'rtl');
    assert.ok((await part('send').boundingBox()).x < (await part('input').boundingBox()).x);
  },
};
