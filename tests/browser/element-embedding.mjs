// What a page or a framework does with the element.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';

/** Records the subprotocols of each socket in `offered`. */
const SPY = `<script>
  const offered = [];
  WebSocket = class extends WebSocket { constructor(url, protocols) { super(url, protocols); offered.push(protocols); } };
</script>`;
const bearer = token => ['actorcluster.v1', `actorcluster.bearer.${Buffer.from(token).toString('base64url')}`];

/** For each way of hiding the element: the page before it, and the script that reveals it. */
const HIDING_PLACES = {
  'in closed details': ['<details id="host"><summary>Chat</summary>', 'host.open = true'],
  'in a closed drawer': ['<div id="host" style="max-height: 0; overflow: hidden">', 'host.style.maxHeight = ""'],
  'in a transparent box': ['<div id="host" style="opacity: 0">', 'host.style.opacity = 1'],
  'under an overlay': ['<div id="host" style="position: fixed; inset: 0; z-index: 9; background: red"></div>', 'host.remove()'],
};

const staysUnread = ([before, reveal]) => async ({ gateway, open, part, page }) => {
  gateway.fill(2);
  gateway.read = 1;
  await open(`${before}<actor-cluster-room room="lobby"></actor-cluster-room>`);
  await part('message', 'm2.').waitFor({ state: 'attached' });
  gateway.post({ text: 'unseen' });
  await part('message', 'unseen').waitFor({ state: 'attached' });
  await page.evaluate(() => document.querySelector('actor-cluster-room').client.blocked()); // Earlier commands have then arrived.
  assert.deepEqual(gateway.commands('read'), []);
  await page.evaluate(reveal);
  await gateway.frame({ cmd: 'read', seq: 3 });
};

export const embeddingCases = {
  ...Object.fromEntries(Object.entries(HIDING_PLACES).map(([name, place]) => [`messages stay unread ${name}`, staysUnread(place)])),

  async 'properties set before the upgrade work, and a failing renderer falls back to the text'({ gateway, open, part, room, errors }) {
    gateway.store({ text: 'broken', type: 'order' });
    await open(`${SPY}<actor-cluster-room room="lobby" path="/chat" server="/?tenant=7" user="ann"></actor-cluster-room><script>
      const room = document.querySelector('actor-cluster-room');
      room.accessToken = async () => 'early';
      room.renderMessage = item => item.type === 'order' ? new Text('Order ' + item.data.total) : null;
      room.addEventListener('actor-cluster-items', event => globalThis.items = event.detail.items);
    </script>`);
    await part('message', 'broken').waitFor();
    assert.deepEqual(await room.evaluate(element => element.send('An order', { type: 'order', data: { total: -1.5 } })), { seq: 2 });
    await part('message', 'Order -1.5').waitFor();
    assert.deepEqual(await room.evaluate('[offered, items[0].data]'), [[bearer('early')], { total: -1.5 }]);
    assert.equal(gateway.sockets[0].url(), 'ws://localhost:1/chat?tenant=7&user=ann');
    gateway.post({ kind: 'edited', user: 'ann', of: 2, text: 'An order', data: { total: 4 } });
    await part('message', 'Order 4').waitFor();
    assert.match(errors.splice(0)[0], /total/);
  },

  async 'token-url may answer with text or JSON, and a signed-out user is told so'({ gateway, open, part, room, page }) {
    const answers = [{ body: 'plain\n' }, { json: { accessToken: 'camel' } }, { json: { access_token: 'snake' } }, { status: 401 }];
    await open(`${SPY}<actor-cluster-room direct="bob" token-url="/token"></actor-cluster-room>`,
      { '/token': route => route.fulfill(answers.shift()) });
    await gateway.frame({ cmd: 'join', direct: 'bob' });
    for (const failOvers of [1, 2]) {
      gateway.send({ op: 'bye', code: 'Expired', message: '' });
      await page.waitForFunction(count => document.querySelector('actor-cluster-room').client.failOvers === count, failOvers);
    }
    await part('input').fill('private');
    gateway.bye = 'NoUser';
    gateway.send({ op: 'bye', code: 'Expired', message: '' });
    await part('status', 'You are not signed in.').waitFor();
    assert.equal(await part('input').inputValue(), '');
    assert.deepEqual(await room.evaluate('offered'), [bearer('plain'), bearer('camel'), bearer('snake'), undefined]);
    assert.ok(await part('send').isDisabled());
    gateway.bye = null;
    answers.push({ body: 'again' });
    await part('button', 'Reconnect').click();
    await page.waitForFunction(() => document.querySelector('actor-cluster-room').shadowRoot.querySelector('textarea').value === 'private');
  },

  async 'a failing token-url is named, until it answers'({ open, part, page }) {
    let answer = { status: 400 };
    await open('<actor-cluster-room room="lobby" token-url="/token"></actor-cluster-room>', { '/token': route => route.fulfill(answer) });
    await part('status', 'Signing in to the chat failed: token-url answered with status 400.').waitFor();
    answer = { body: 'valid' };
    await page.waitForFunction(() => document.querySelector('actor-cluster-room').client.node === 'n1');
    assert.equal(await part('status', 'token-url').count(), 0);
  },

  async 'it survives being moved, removed, added again and given another room'({ gateway, open, part, room, page }) {
    gateway.store({ text: 'in the lobby' });
    gateway.store({ text: 'in the yard' }, 'yard');
    await open();
    await part('message', 'in the lobby').waitFor();
    await part('input').fill('a draft');
    const element = await room.elementHandle();
    await element.evaluate(node => document.body.append(node));
    assert.equal(await element.evaluate(node => node.client.node), 'n1');
    await element.evaluate(node => node.remove());
    await gateway.frame({ op: 'closed' });
    assert.equal(await element.evaluate(node => node.send('x').catch(error => error.code)), 'NotInRoom');
    await element.evaluate(node => document.body.append(node));
    await part('message', 'in the lobby').waitFor();
    assert.equal(await part('input').inputValue(), 'a draft');
    await element.evaluate(node => node.setAttribute('room', 'yard'));
    await part('message', 'in the yard').waitFor();
    assert.deepEqual([await part('message').count(), await part('input').inputValue(), gateway.sockets.length], [1, '', 2]);
    await element.evaluate(node => node.setAttribute('room', 'lobby'));
    await part('message', 'in the lobby').waitFor();
    assert.equal(await part('input').inputValue(), 'a draft');

    gateway.send({ op: 'left', room: 'lobby', code: 'Removed', message: 'A moderator removed you.' });
    await part('status', 'You were removed.').waitFor();
    await element.evaluate(node => node.setAttribute('direct', 'bob'));
    await page.getByRole('alert').getByText('only one of the attributes').waitFor();
  },

  async 'messages on their way outlast a change of room, and rejected ones stay on the screen'({ gateway, open, part, room, say }) {
    gateway.store({ text: 'in the yard' }, 'yard');
    gateway.handlers.say = () => null;
    await open();
    await gateway.frame({ cmd: 'rooms' });
    await room.evaluate("codes = []; addEventListener('actor-cluster-error', event => codes.push(event.detail.code))");
    for (const text of ['one', 'two', 'three']) await say(text);
    await gateway.frame({ text: 'one' });
    await room.evaluate(element => element.setAttribute('room', 'yard'));
    await part('message', 'in the yard').waitFor();

    gateway.handlers.say = () => ({ code: 'Closed', message: 'The room is closed.' });
    gateway.sockets[0].send(JSON.stringify({ op: 'ok', id: gateway.commands('say')[0].id, seq: 1 }));
    await part('unsent', /lobby: two.*lobby: three/).waitFor();
    await room.evaluate(element => element.setAttribute('room', 'lobby'));

    assert.equal(await part('input').inputValue(), 'two');
    assert.deepEqual(await part('rejected').locator('.text').allTextContents(), ['two', 'three']);
    assert.deepEqual(await room.evaluate('codes'), ['Closed', 'Closed']);
  },

  async 'the next user does not get the draft of the last'({ gateway, open, part, room }) {
    await open();
    await gateway.frame({ cmd: 'rooms' });
    await part('input').fill('private');
    gateway.user = 'eve';
    const whileConnecting = await room.evaluate(async element => {
      element.setAttribute('user', 'eve');
      await Promise.resolve();
      return element.shadowRoot.querySelector('[part~=input]').value;
    });
    assert.equal(whileConnecting, '');
  },

  async 'a draft is dropped when the server names another user'({ gateway, open, part, room }) {
    await open();
    await gateway.frame({ cmd: 'rooms' });
    await part('input').fill('private');
    gateway.user = 'eve';
    await room.evaluate(element => new Promise(connected => {
      element.addEventListener('actor-cluster-connection', ({ detail }) => detail.state === 'connected' && connected());
      element.setAttribute('lang', 'en');
    }));
    assert.equal(await part('input').inputValue(), '');
  },

  async 'it speaks the language of the page'({ gateway, open, part, room }) {
    gateway.store({ kind: 'joined' });
    gateway.handlers.say = () => ({ code: 'Closed', message: 'The room is closed.' });
    await open('<main lang="de-AT"><actor-cluster-room room="lobby"></actor-cluster-room></main>');
    await part('event', 'Bob Builder ist beigetreten').waitFor();
    await room.evaluate(element => element.send('Hallo').catch(() => {}));
    await part('reason', 'Nicht gesendet: Der Raum ist geschlossen').waitFor();
    for (const [language, send] of [['ja', '送信'], ['fr', 'Envoyer'], ['tlh', 'Send']]) {
      await room.evaluate((element, tag) => element.setAttribute('lang', tag), language);
      assert.equal(await part('send').textContent(), send);
    }
  },

  async 'it has a height by default, and takes its theme from CSS variables'({ open, part, room }) {
    await open('<actor-cluster-room style="--actor-cluster-accent: rgb(1, 2, 3)"></actor-cluster-room>');
    assert.equal((await room.boundingBox()).height, 512);
    assert.equal(await part('send').evaluate(node => getComputedStyle(node).backgroundColor), 'rgb(1, 2, 3)');
  },

  async 'the sample\'s page adds the slash that its path base lacks'({ page }) {
    const body = await readFile(new URL('../../src/Cluster.Sample/wwwroot/index.html', import.meta.url));
    await page.route('**', route => route.fulfill({ body, contentType: 'text/html' }));
    await page.goto('http://127.0.0.1/team/chat?room=a#b', { waitUntil: 'commit' });
    await page.waitForURL('http://127.0.0.1/team/chat/?room=a#b');
  },
};
