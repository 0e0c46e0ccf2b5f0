// The official JavaScript client of SignalR, over WebSockets and long polling, against servers that run.sh has built.
//   node hubs.mjs backplane <first node's URL> <second node's URL>     (examples/signalr)
//   node hubs.mjs rooms <first node's URL> <second node's URL>         (the README's server with MapClusterHub)

import assert from 'node:assert/strict';
import { HttpTransportType, HubConnectionBuilder, LogLevel } from '@microsoft/signalr';

const [, , scenario, one, two] = process.argv;

async function connect(url, options) {
  const hub = new HubConnectionBuilder().withUrl(url, options).configureLogging(LogLevel.None).build();
  await hub.start();
  return hub;
}

function take(count, stream) {
  const events = [];
  return new Promise((resolve, reject) => {
    const subscription = stream.subscribe({
      next(event) {
        if (events.push(event) !== count) return;
        subscription.dispose();
        resolve(events.slice());
      },
      error: reject,
      complete: () => reject(new Error('The stream ended.')),
    });
  });
}

const scenarios = {
  async backplane(transport) {
    const [ann, bob] = [await connect(`${one}/lobby?user=ann`, { transport }), await connect(`${two}/lobby?user=bob`, { transport })];
    const texts = Array.from({ length: 50 }, (_, number) => `héllo ${number}`);
    const heard = [];
    const all = new Promise(resolve => bob.on('Said', (user, text) => {
      if (heard.push(`${user}: ${text}`) === texts.length) resolve();
    }));
    bob.on('WhoIsThere', () => 'bob');

    // SignalR answers the handshake before OnConnectedAsync, and runs calls after it.
    await assert.rejects(bob.invoke('Knock', 'nobody'));
    for (const text of texts) await ann.invoke('Say', text);
    await all;

    assert.deepEqual(heard, texts.map(text => `ann: ${text}`));
    assert.equal(await ann.invoke('Knock', bob.connectionId), 'bob');
    await Promise.all([ann.stop(), bob.stop()]);
  },

  async rooms(transport) {
    const { accessToken } = await (await fetch(`${one}/token?user=ann`)).json();
    const options = { transport, accessTokenFactory: () => accessToken };
    const [first, second] = [await connect(`${one}/hubs/rooms`, options), await connect(`${two}/hubs/rooms`, options)];
    const room = `hub ${transport}`;

    await first.invoke('Command', 'join', { room });
    const { seq } = await first.invoke('Command', 'say', { room, text: 'one', key: 'a', data: { Price: 2.5 } });
    const before = await take(2, first.stream('Listen', { room, after: seq - 1 }));
    await first.invoke('Command', 'say', { room, text: 'two' });
    const after = await take(2, second.stream('Listen', { room, cursor: before[1].cursor }));

    assert.deepEqual([before[1].data.text, before[1].data.data, after[1].data.text], ['one', { Price: 2.5 }, 'two']);
    assert.deepEqual(await second.invoke('Command', 'say', { room, text: 'one', key: 'a', data: { Price: 2.5 } }), { seq });
    await assert.rejects(second.invoke('Command', 'say', { room: 'elsewhere', text: '' }), /HubException: NotInRoom: /);
    await Promise.all([first.stop(), second.stop()]);
  },
};

for (const transport of [HttpTransportType.WebSockets, HttpTransportType.LongPolling]) await scenarios[scenario](transport);
