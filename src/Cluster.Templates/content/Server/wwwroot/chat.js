// The chat page: which room is open, and its title. The two elements do the rest.

import { addressOf } from './_content/ActorCluster.Gateway/actor-cluster-client.js';
import './_content/ActorCluster.Gateway/actor-cluster-room.js';
import './_content/ActorCluster.Gateway/actor-cluster-room-list.js';
import { find, setUpFinder } from './finder.js';

const LOBBY = 'lobby';
const list = find('actor-cluster-room-list');
const chat = find('actor-cluster-room');
const leave = find('button', '#leave');
const title = document.title;

/** The browser's history holds the state, so that a reload and Back work. */
function show() {
  const { room = LOBBY, isListing = false } = history.state?.user === document.body.dataset.user ? history.state : {};
  list.selected = room;
  find('main').classList.toggle('listing', isListing);
  leave.hidden = room === LOBBY || addressOf(room).kind === 'direct';
  showTitle();
}

/** @param {string | null} room */
function go(room, isListing = false) {
  history.pushState({ room, isListing, user: document.body.dataset.user }, '');
  show();
  if (!isListing && matchMedia('(hover: hover)').matches) chat.focus();
}

function showTitle() {
  const unread = list.rooms.reduce((sum, entry) => sum + entry.unread, 0);
  document.title = unread > 0 ? `(${unread}) ${title}` : title;
  find('button', '#back').textContent = unread > 0 ? `Chats (${unread})` : 'Chats';
  find('h1').textContent = list.selectedLabel || 'Chat';
}

list.addEventListener('actor-cluster-select', event => go(event.detail.room));
list.addEventListener('actor-cluster-rooms', showTitle);
list.addEventListener('actor-cluster-label', showTitle);
find('button', '#back').addEventListener('click', () => go(list.selected, true));
addEventListener('popstate', () => {
  // Back skips a room that the user has left.
  const { room = LOBBY } = history.state ?? {};
  if (room !== list.selected && !list.rooms.some(entry => entry.room === room)) history.replaceState(null, '');
  show();
});

leave.addEventListener('click', () => {
  const room = list.selected;
  if (!room || !confirm('Leave this room?')) return;
  history.replaceState(null, '');
  show();
  list.store?.room(room).leave();
});

list.addEventListener('actor-cluster-connection', ({ detail }) => {
  if (detail.state !== 'ended') return;
  if (detail.code === 'NoUser') location.replace(new URL('Account/Login', import.meta.url));
  if (detail.code === 'OtherUser') location.reload();
});

setUpFinder(list, room => {
  list.store?.room(room).join();
  go(room);
});
show();
