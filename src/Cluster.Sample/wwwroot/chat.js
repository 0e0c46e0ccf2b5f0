// The sample's chat page: which room is looked at, and how its parts hear of each other.

import { addressOf } from './actor-cluster-client.js';
import { createList } from './chat-list.js';
import { Messages } from './chat-messages.js';
import { offerNotifications } from './chat-notify.js';
import { Room } from './chat-room.js';
import { linesOf } from './chat-rooms.js';
import { OwnStatus } from './chat-self.js';
import { storageSettings } from './chat-writer.js';
import { explain, t } from './language.js';
import { $, apart, attempt, connect, notice, sure } from './page.js';
import { showUnread } from './push.js';
import { fragmentOf, placeOf, showAddress } from './room/address.js';
import { partnersIn } from './room/inbox/entries.js';
import { paced } from './room/paced.js';
import { reportDeclines, startCall } from './rooms/calls.js';
import { Directory } from './rooms/directory.js';
import { RoomNotices } from './rooms/notices.js';
import { Ringing } from './rooms/ringing.js';
import { reported } from './shell/acts.js';
import { nameOf, storeOfPage, words } from './shell/names.js';
import { createRoom } from './store/api/store.js';
import { endingOf } from './store/failures.js';
import { attentionIn } from './store/membership.js';
import { listenTo } from './store/signal.js';
import { emojiSignal } from './text/emoji.js';

/** There a keyboard would come up with the focus, over half of the page. */
const isTouched = matchMedia('(hover: none)').matches;

let client;
let store;
let list;
let notices;
let notifications;
let messages;
let own;
let ringing;
let finder;
let directory;
let current = null;
let choices = 0;

$('browse').addEventListener('click', () => {
  show(null);
  $('chat').dataset.view = 'room';
});
$('log').addEventListener('input', () => choices++); // A late change of rooms would send the rest of the text elsewhere.
$('home-back').addEventListener('click', () => { $('chat').dataset.view = 'rooms'; });
$('call').addEventListener('click', () => {
  const title = current.kind === 'direct' ? `${nameOf(client.user)}, ${current.label}` : current.label;
  attempt(() => startCall(store, current.key, title));
});
$('join-general').addEventListener('click', () => attempt(() => finder.join('general')));
$('begin').addEventListener('click', () => {
  $('chat').dataset.view = 'rooms';
  finder.browse();
});
addEventListener('hashchange', () => { if (finder) attempt(follow); });
$('back').addEventListener('click', () => {
  if (messages.hasPanel) return messages.closePanel();
  $('chat').dataset.view = 'rooms';
  list.focus();
});
$('accept').addEventListener('click', () => attempt(() => open(current.key)));
$('decline').addEventListener('click', () => attempt(() => decline(current)));
$('later').addEventListener('click', () => show(null));
document.addEventListener('keydown', event => {
  if (event.key !== 'k' || !(event.ctrlKey || event.metaKey) || !finder) return;
  event.preventDefault();
  $('chat').dataset.view = 'rooms';
  finder.focus();
});

const entryOf = key => store.connection.list.entryOf(key);
const linkTo = (key, seq) => new URL(fragmentOf(key, client.user, seq), new URL('.', location)).href;

/** Goes where the address says. A link alone makes nobody a member: the user is asked. */
async function follow() {
  const place = placeOf(location.hash, client.user);
  const { kind, name } = addressOf(place?.key ?? '');
  const isOwn = place && entryOf(place.key).isListed;
  const question = kind === 'direct' ? t('Talk to {name}?', { name: nameOf(name) }) : t('Join the room {name}?', { name });
  if (!place || (!isOwn && kind !== 'private' && !await sure(question, t('Join')))) return show(null);
  return go(place.key, place.seq);
}

/** To a room of the list: who is only invited is asked first. */
async function go(key, seq = 0) {
  if (entryOf(key).invited) show(new Room(store, key));
  else await open(key, seq);
}

/** Shows a room at once, at a message if one is given, and joins it unless it is the user's. */
async function open(key, seq = 0) {
  const room = new Room(store, key);
  const { isListed, invited } = room.entry;
  const joined = (!isListed || invited) && room.acts.join();
  show(room, seq);
  if (joined) await reported(store, joined);
}

/**
 * Returns a function that tells whether this choice of a room still holds. Another choice ends it. After a reconnect, the open room
 * stays: it has just shown what the user had missed, and marked that as read.
 */
function beginChoice() {
  const turn = ++choices;
  const { failOvers } = client;
  return () => turn === choices && (!current || client.failOvers === failOvers);
}

function show(room, seq) {
  choices++;
  current = room;
  $('chat').dataset.view = room ? 'room' : 'rooms';
  const part = !room ? 'none' : room.isInvited ? 'invitation' : 'room';
  for (const id of ['none', 'invitation', 'room']) $(id).hidden = id !== part;
  showAddress(room?.key ?? null, client.user);
  if (!room) directory.show();
  finder.clear();
  messages.show(part === 'room' ? room.key : null, seq);
  if (part === 'invitation') {
    $('invited-to').replaceChildren(apart(room.label));
    $('invited-to').focus();
  } else if (part === 'room') {
    messages.focus();
  } else if (!isTouched) finder.focus();
  draw();
}

async function decline(room) {
  show(null);
  await reported(store, room.acts.leave());
}

/** A hidden conversation needs no notice, and a rejected join has its own. */
function reportEnd({ key, kind, label }) {
  const room = store.connection.list.of(key);
  const reason = words.explain(endingOf(room) ?? { code: 'NotInRoom' });
  if (kind !== 'direct' && room.since > 0) notices.ended(key, `${label}: ${reason}`);
}

function draw() {
  const { connection } = store;
  const { entries } = connection.list;
  list.show(linesOf(store, entries, current?.key), current?.key, connection.profiles);
  notices.draw();
  if (!connection.list.isLoaded) return;
  $('chat').classList.toggle('is-new', entries.length === 0);
  store.watch(listener, [client.user, ...partnersIn(entries)]);
  notifications.update(entries);
  ringing.update(entries);
  const unread = attentionIn(entries);
  showUnread(entries, unread);
  document.title = `${unread > 0 ? `(${unread}) ` : ''}${current ? `${current.label} – ` : ''}ActorCluster`;
  if (current && !current.entry.isListed) {
    reportEnd(current);
    show(null);
    $('rooms').shadowRoot.activeElement?.blur(); // The user may still be typing a message.
  } else if (current && current.isInvited === $('invitation').hidden) show(current); // Accepted on another device, or not after all.
}

/** What the lists do not show by themselves. */
const listener = {
  onNews(key, items) {
    reportDeclines(key, items);
    ringing.take(key, items);
  },
  onListFailed: failure => notice(words.explain(failure)),
  onPeople(changed) {
    const self = changed.find(person => person.user === client.user);
    if (self) own.heard(self);
  },
  onConnection({ state }) {
    if (state === 'connected' && !current) queueMicrotask(() => directory.show());
  },
};

async function start() {
  client = await connect({ settings: { ...storageSettings(), newestMax: 100 } });
  if (!client) return;
  store = storeOfPage();
  $('chat').hidden = false;
  ({ list, finder } = createList(store, {
    open: (key, seq) => attempt(() => go(key, seq)),
    create: title => attempt(() => show(new Room(store, createRoom(store, { title })))),
    current: () => current?.key,
    beginChoice,
    failed: error => notice(explain(error)),
  }));
  ringing = new Ringing(store);
  notifications = offerNotifications(store, (key, seq) => attempt(() => open(key, seq)));
  messages = new Messages(store, {
    link: linkTo,
    header: { talk: key => attempt(() => open(key)), left: key => key === current?.key && show(null) },
  });
  notices = new RoomNotices($('room-notices'), store, key => messages.isSeen(key));
  directory = new Directory(client, key => go(key));
  own = new OwnStatus(store);
  store.listeners.add(listener);
  listenTo([store.signal, store.listSignal, store.presenceSignal, emojiSignal], paced(draw));
  store.showList(true);
  if (!isTouched) finder.focus();
  await store.connection.list.current();
  if (location.hash) await follow();
  else if (!current) directory.show();
}

attempt(start);
