// Uses the npm package as an application would. It is compiled, never run.

import { ClusterClient, ClusterClientError, addressOf, directRoom, privateRoom, type Item } from 'actorcluster-client';
import { Conference } from 'actorcluster-client/conference';
import 'actorcluster-client/room';

interface Order { id: number; total: number; note: string | null }
const order: Order = { id: 7, total: -1.5, note: null };

const client = new ClusterClient({ hosts: [location.origin], path: '/chat', WebSocket, accessToken: async () => 'token' });
const items: Item[] = [];
client.onItems = (room, received) => addressOf(room).kind === 'direct' && items.push(...received);
client.onConnection = change => change.state === 'ended' && console.log(change.code, change.reason);
await client.connect();

const room = privateRoom('0123456789abcdef');
await client.create(room, { title: 'Support', type: 'ticket', data: order });
const file = await client.attach(room, new File(['x'], 'x.txt'));
const { seq } = await client.say(room, 'Your order', { type: 'order', data: order, files: [file] });
await client.edit(room, seq, 'Changed', { data: [1, null] });
await client.setData(room, {});
const members: number = (await client.info(room)).members;
const names: string[] = (await client.searchUsers('an')).profiles.map(profile => profile.displayName);
const { online, unknown } = await client.presence(names);
console.log(members, online.has('ann'), unknown.length, (await client.search('order')).found[0].item.text.length);
await client.join(directRoom('bob'), { newest: 0 }).catch(error => error instanceof ClusterClientError && error.code === 'UnknownUser');

const conference = new Conference(client, 'standup');
conference.streams.onStream = (_user, _kind, media) => media && document.body.append(media);
await conference.join();
await conference.say('Agenda', { type: 'agenda', data: ['first'] });

const lot = client.entity<{ highest: number }>('auction', 'lot-7');
const view = await lot.get();
lot.follow(view.seq, event => console.log(event.name, event.data), { signal: AbortSignal.timeout(1000) }).catch(console.error);
await lot.send('bid', { amount: view.state.highest + 1 });

const element = document.createElement('actor-cluster-room');
element.accessToken = signal => fetch('/token', { signal }).then(response => response.text());
element.renderMessage = item => (item.type === 'order' ? document.createTextNode(item.text) : null);
element.addEventListener('actor-cluster-items', event => items.push(...event.detail.items));
document.addEventListener('actor-cluster-error', event => console.log(event.detail.code));
await element.send('Hello', { type: 'order', data: order });
await element.client?.ping();
element.showMessage(seq);

// @ts-expect-error hosts is required.
new ClusterClient({});
// @ts-expect-error A token is given by a callback.
new ClusterClient({ hosts: [], accessToken: 'token' });
// @ts-expect-error Data is never null.
await client.say(room, '', { data: null });
// @ts-expect-error There is no such action.
await client.do(room, 'explode');
// @ts-expect-error The element owns its client.
element.client = client;
// @ts-expect-error A renderer returns a node, never markup.
element.renderMessage = item => `<b>${item.text}</b>`;
