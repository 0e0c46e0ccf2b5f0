// The chat page. The two elements are the chat; this only arranges them, and keeps the page's title.

import './_content/ActorCluster.Gateway/actor-cluster-room.js';
import './_content/ActorCluster.Gateway/actor-cluster-room-list.js';

const LOBBY = 'lobby';
const list = /** @type {HTMLElementTagNameMap['actor-cluster-room-list']} */ (document.querySelector('actor-cluster-room-list'));
const back = /** @type {HTMLElement} */ (document.getElementById('back'));
const title = document.title;

function showTitle() {
  const count = list.unreadRooms;
  document.title = `${count > 0 ? `(${count}) ` : ''}${list.selected ? title.replace('Chat', () => list.selectedLabel) : title}`;
  back.dataset.count = `${count || ''}`;
}

// A new user begins in the lobby. Others begin with their newest room or, on a phone, with the list.
list.addEventListener('actor-cluster-rooms', ({ detail: { rooms } }) => {
  if (location.hash || list.selected) return;
  if (rooms.length === 0) list.selected = LOBBY;
  else if (matchMedia('(width > 44rem)').matches) list.selected = rooms.find(({ invited }) => !invited)?.room ?? null;
}, { once: true });

list.addEventListener('actor-cluster-rooms', showTitle);
list.addEventListener('actor-cluster-label', showTitle);
back.addEventListener('click', () => { list.selected = null; });

list.addEventListener('actor-cluster-connection', ({ detail }) => {
  if (detail.state !== 'ended') return;
  if (detail.code === 'NoUser') location.replace(new URL(`Account/Login${location.hash}`, import.meta.url));
  if (detail.code === 'OtherUser') location.reload();
});
