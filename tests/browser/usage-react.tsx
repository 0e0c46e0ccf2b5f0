// Uses the store's types and the JSX declarations as an application would. It is compiled, never run.

import 'actorcluster-client/jsx';
import { useRoom } from 'actorcluster-client/react';
import { openStore } from 'actorcluster-client/store';
import { addTexts } from 'actorcluster-client/texts';

const store = openStore({ server: 'https://chat.example.com', token: async () => 'token' });
addTexts('pl', { Send: 'Wyślij', '{count}+ replies': { one: '{count}+ odpowiedź', other: '{count}+ odpowiedzi' } });

export function Orders() {
  const { rows, react } = useRoom<{ total: number }>({ room: 'lobby' });
  return rows.map(row => {
    if (row.kind === 'event') return row.event;
    if (row.state === 'rejected') return row.rejection.reason;
    if (row.state === 'sent') react(row.seq, '👍');
    // @ts-expect-error A waiting message has no sequence number.
    else react(row.seq, '👍');
    return row.data?.total;
  });
}

export const Chat = () => (
  <>
    <actor-cluster-room-list store={store} onactor-cluster-select={event => console.log(event.detail.kind)} />
    <actor-cluster-room room="lobby" markdown store={store} actions={({ seq }) => [{ label: 'Report', run: () => console.log(seq) }]} />
  </>
);

// @ts-expect-error Snapshots are immutable.
store.rooms.snapshot.rooms.pop();
