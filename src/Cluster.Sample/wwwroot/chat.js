// The sample's chat page: which room is looked at, and how its parts hear of each other.

import { addressOf, directRoom } from './actor-cluster-client.js';
import { About } from './chat-about.js';
import { createList } from './chat-list.js';
import { Messages } from './chat-messages.js';
import { Notifications, offerNotifications } from './chat-notify.js';
import { People } from './chat-people.js';
import { Room } from './chat-room.js';
import { linesOf } from './chat-rooms.js';
import { Search } from './chat-search.js';
import { OwnStatus } from './chat-self.js';
import { storageSettings } from './chat-writer.js';
import { t } from './language.js';
import { $, apart, attempt, connect, notice, sure } from './page.js';
import { Completion } from './room/completion.js';
import { paced } from './room/paced.js';
import { fragmentOf, placeOf } from './rooms/address.js';
import { reportDeclines, startCall } from './rooms/calls.js';
import { Directory } from './rooms/directory.js';
import { Finder } from './rooms/finder.js';
import { RoomNotices } from './rooms/notices.js';
import { Ringing } from './rooms/ringing.js';
import { reported } from './shell/acts.js';
import { copyLink } from './shell/controls.js';
import { nameOf, storeOfPage, words } from './shell/names.js';
import { createRoom } from './store/api/store.js';
import { endingOf } from './store/failures.js';
import { listenTo } from './store/signal.js';

/** There a keyboard would come up with the focus, over half of the page. */
const isTouched = matchMedia('(hover: none)').matches;

let client;
let store;
let people;
let list;
let notices;
let notifications;
let about;
let messages;
let own;
let ringing;
let search;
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
  $('room-name').focus();
});
$('room-link').addEventListener('click', () => copyLink(linkTo(current.key)));
addEventListener('hashchange', () => { if (finder) attempt(follow); });
$('back').addEventListener('click', () => {
  if (messages.hasPanel) return messages.closePanel();
  $('chat').dataset.view = 'rooms';
  list.focus();
});
$('accept').addEventListener('click', () => attempt(() => open(current.key)));
$('decline').addEventListener('click', () => attempt(() => leave(current)));
$('later').addEventListener('click', () => show(null));
document.addEventListener('keydown', event => {
  if (event.key !== 'k' || !(event.ctrlKey || event.metaKey) || !client) return;
  event.preventDefault();
  $('chat').dataset.view = 'rooms';
  $('room-name').focus();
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
  return go(place.key, undefined, place.seq);
}

/** To a room of the list: who is only invited is asked first. */
async function go(key, holds = beginChoice(), seq = 0) {
  if (!holds()) return;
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
  const place = placeOf(location.hash, client.user);
  const address = room ? fragmentOf(room.key, client.user) : location.pathname + location.search;
  if (history.state?.isPanel) history.replaceState(null, '', address);
  else if (place?.key !== room?.key) history.pushState(null, '', address);
  if (!room) directory.show();
  finder.clear();
  about.show(part === 'room' ? room : null);
  messages.show(part === 'room' ? room.key : null, seq);
  if (part === 'invitation') {
    $('invited-to').replaceChildren(apart(room.label));
    $('invited-to').focus();
  } else if (part === 'room') {
    (isTouched ? $('title') : messages).focus();
  } else if (!isTouched) $('room-name').focus();
  draw();
}

async function leave(room) {
  const question = t('Leave {room}? You can come back only when somebody invites you.', { room: room.label });
  if (room.kind === 'private' && !room.isInvited && !await sure(question, t('Leave'))) return;
  if (room === current) show(null); // Messages that arrive before the reply must stay unread.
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
  list.show(linesOf(store, entries, people), current?.key);
  notices.draw();
  if (!connection.list.isLoaded) return;
  $('chat').classList.toggle('is-new', entries.length === 0);
  about.draw();
  const partners = entries.map(({ room }) => addressOf(room)).filter(({ kind }) => kind === 'direct').map(({ name }) => name);
  people.watch([client.user, ...partners, ...about.members]);
  notifications.update(entries);
  ringing.update(entries);
  const unread = entries.filter(entry => entry.unread > 0 || entry.invited).length;
  document.title = `${unread > 0 ? `(${unread}) ` : ''}${current ? `${current.label} – ` : ''}ActorCluster`;
  if (current && !current.entry.isListed) {
    reportEnd(current);
    show(null);
    $('room-name').blur(); // The user may still be typing a message.
  } else if (current && current.isInvited === $('invitation').hidden) show(current); // Accepted on another device, or not after all.
}

/** What the lists and the search results do not show by themselves. */
const listener = {
  onNews(key, items) {
    reportDeclines(key, items);
    ringing.take(key, items);
    search.revise(key, items);
    if (items.some(store.connection.list.mentionsMe)) search.reviseMentions();
    if (key === current?.key) about.take(items);
  },
  onSkipped(key) {
    search.revise(key);
    if (key === current?.key) about.reload();
  },
  onRewound: key => listener.onSkipped(key),
  onEnded: key => search.revise(key),
  onListFailed: failure => notice(words.explain(failure)),
  onPeople(changed) {
    const self = changed.find(person => person.user === client.user);
    if (self) own.heard(self);
  },
  onConnection({ state }) {
    if (state !== 'connected') return;
    search.reviseAll();
    if (!current) queueMicrotask(() => directory.show());
  },
};

async function start() {
  client = await connect({ settings: { ...storageSettings(), newestMax: 100 } });
  if (!client) return;
  store = storeOfPage();
  $('chat').hidden = false;
  people = new People(store);
  list = createList(go);
  ringing = new Ringing(store);
  notifications = new Notifications(store, (key, seq) => attempt(() => open(key, seq)));
  about = new About(store, client, people, { talk: user => open(directRoom(user)), leave });
  messages = new Messages(store, (key, seq) => copyLink(linkTo(key, seq)));
  notices = new RoomNotices($('room-notices'), store, key => messages.isSeen(key));
  for (const id of ['whom', 'author']) new Completion($(id), async text => (await client.searchUsers(text)).profiles, t('People'));
  directory = new Directory(client, key => go(key));
  finder = new Finder(client, {
    filter: text => {
      if (text) search.end();
      return list.find(text);
    },
    isOwn: key => entryOf(key).isListed,
    beginChoice,
    open: go,
    create: title => show(new Room(store, createRoom(store, { title }))),
  });
  own = new OwnStatus(store);
  search = new Search(client, { form: $('search'), input: $('wanted'), facts: $('found-facts'), list: $('found'), rooms: $('rooms') }, {
    labelOf: key => new Room(store, key).label, choose: (key, { seq }) => open(key, seq), roomNow: () => current?.key,
  });
  const update = paced(draw);
  about.onMembers = () => {
    update();
    messages.update(); // On a narrow page they cover the messages.
  };
  store.listeners.add(listener);
  listenTo([store.signal, store.listSignal, store.presenceSignal], update);
  store.showList(false);
  offerNotifications();
  if (!isTouched) $('room-name').focus();
  await store.connection.list.current();
  if (location.hash) await follow();
  else if (!current) directory.show();
}

attempt(start);
