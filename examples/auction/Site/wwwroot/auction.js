/** @import { ClusterClient, EntityEvent } from 'actorcluster-client' */

const query = new URLSearchParams(location.search);
const id = query.get('lot') ?? 'clock';
const find = (/** @type {string} */ selector) => /** @type {HTMLInputElement} */ (document.querySelector(selector));
const chat = /** @type {import('actorcluster-client/room').ActorClusterRoom} */ (document.querySelector('actor-cluster-room'));
/** @type {ClusterClient | null} */
let client = null;
let seq = 0;
let ends = 0;

/** @param {EntityEvent} event */
function show(event) {
  const data = /** @type {Record<string, string>} */ (event.data);
  const isSold = event.name === 'sold';
  const line = document.createElement('li');
  line.textContent = isSold ? `Sold to ${data.to} for ${data.price} €` : `${data.by} bids ${data.amount} €`;
  find('ul').prepend(line);
  ends = isSold ? 0 : Date.parse(data.ends);
  seq = event.seq;
}

/** @param {{message: string}} error */
function showError(error) {
  find('#error').textContent = error.message;
}

// The lot shares the chat's client, which resumes by itself after a reconnect. Only a new client must be told where to go on.
chat.addEventListener('actor-cluster-connection', () => {
  if (chat.client === client) return;
  client = chat.client;
  find('#error').textContent = '';
  client?.entity('lot', id).follow(seq, show).catch(showError);
});

find('form').addEventListener('submit', submit => {
  submit.preventDefault();
  find('#error').textContent = '';
  client?.entity('lot', id).send('bid', { amount: find('input').valueAsNumber }).catch(showError);
});

find('h1').textContent = `Lot: ${id}`;
chat.setAttribute('token-url', `/token?user=${encodeURIComponent(query.get('user') ?? 'ann')}`);
chat.setAttribute('room', `lot-${id}`);

setInterval(() => {
  find('#clock').textContent = ends > Date.now() ? `Sold in ${Math.ceil((ends - Date.now()) / 1000)} s` : '';
}, 200);
