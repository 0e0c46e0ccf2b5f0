// The sample's chat page: which room is looked at, and how its parts hear of each other.

import { addressOf, directRoom } from './actor-cluster-client.js';
import { About } from './chat-about.js';
import { createList, entriesOf } from './chat-list.js';
import { Messages } from './chat-messages.js';
import { dropNotifications, notify, offerNotifications, reviseNotifications, wantsNotice } from './chat-notify.js';
import { People } from './chat-people.js';
import { Room } from './chat-room.js';
import { Rooms } from './chat-rooms.js';
import { Search } from './chat-search.js';
import { OwnStatus } from './chat-self.js';
import { explain, t } from './language.js';
import { $, apart, attempt, connect, notice, sure } from './page.js';
import { Completion } from './room/completion.js';
import { mentionsUser } from './room/mentions.js';
import { fragmentOf, placeOf } from './rooms/address.js';
import { reportDeclines, startCall } from './rooms/calls.js';
import { Directory } from './rooms/directory.js';
import { Finder } from './rooms/finder.js';
import { Ringing } from './rooms/ringing.js';
import { copyLink } from './shell/controls.js';
import { knownProfiles, nameOf, names } from './shell/names.js';

/** From so many rooms on, the list is not drawn for each change. */
const LONG_LIST = 100;
const LONG_LIST_EVERY_MS = 250;
/** There a keyboard would come up with the focus, over half of the page. */
const isTouched = matchMedia('(hover: none)').matches;

let client;
let rooms;
let people;
let list;
let listTimer = 0;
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
  attempt(() => startCall(client, current.key, title));
});
$('join-general').addEventListener('click', () => attempt(() => finder.join('general')));
$('begin').addEventListener('click', () => {
  $('chat').dataset.view = 'rooms';
  $('room-name').focus();
});
$('room-link').addEventListener('click', () => copyLink(linkTo(current.key)));
addEventListener('hashchange', () => { if (rooms) attempt(follow); });
$('back').addEventListener('click', () => {
  if (messages.hasPanel) return messages.closePanel();
  $('chat').dataset.view = 'rooms';
  list.focus();
});
$('accept').addEventListener('click', () => attempt(() => choose(() => rooms.open(current.key))));
$('decline').addEventListener('click', () => attempt(() => leave(current)));
$('later').addEventListener('click', () => show(null));
document.addEventListener('keydown', event => {
  if (event.key !== 'k' || !(event.ctrlKey || event.metaKey) || !client) return;
  event.preventDefault();
  $('chat').dataset.view = 'rooms';
  $('room-name').focus();
});

const linkTo = (key, seq) => new URL(fragmentOf(key, client.user, seq), new URL('.', location)).href;

/** Goes where the address says. A link alone makes nobody a member: the user is asked. */
async function follow() {
  const place = placeOf(location.hash, client.user);
  const { kind, name } = addressOf(place?.key ?? '');
  const isOwn = rooms.all.has(place?.key);
  const question = kind === 'direct' ? t('Talk to {name}?', { name: nameOf(name) }) : t('Join the room {name}?', { name });
  if (!place || (!isOwn && kind !== 'private' && !await sure(question, t('Join')))) return show(null);
  try {
    if (place.seq && !rooms.all.get(place.key)?.isInvited) await showFound(place.key, place);
    else await go(place.key);
  } catch (error) {
    show(null);
    throw error;
  }
}

/** To a room of the list: who is only invited is asked first. */
async function go(key, holds = beginChoice()) {
  if (!rooms.all.get(key)?.isInvited) await choose(() => rooms.open(key), undefined, holds);
  else if (holds()) show(rooms.all.get(key));
}

/**
 * Returns a function that tells whether this choice of a room still holds. Another choice ends it. After a reconnect, the open room
 * stays: it has just shown what the user had missed, and marked that as read.
 */
function beginChoice() {
  const turn = ++choices;
  const { failOvers } = client;
  return room => turn === choices && (!current || current === room || client.failOvers === failOvers);
}

/** Shows the room that is found, at a message if one is given. */
async function choose(find, seq, holds = beginChoice()) {
  const room = await find();
  if (holds(room)) show(room, seq);
}

function show(room, seq) {
  choices++;
  current = room;
  client.focus(room?.key);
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
  messages.show(part === 'room' ? room : null, seq);
  if (part === 'invitation') {
    $('invited-to').replaceChildren(apart(room.label));
    $('invited-to').focus();
  } else if (part === 'room') {
    (isTouched ? $('title') : messages).focus();
  } else if (!isTouched) $('room-name').focus();
  showList();
}

async function leave(room) {
  const question = t('Leave {room}? You can come back only when somebody invites you.', { room: room.label });
  if (room.kind === 'private' && !room.isInvited && !await sure(question, t('Leave'))) return;
  if (room === current) show(null); // Messages that arrive before the reply must stay unread.
  await rooms.leave(room, messages.outbox.settled(room.key));
}

function showItems(room, items) {
  messages.take(room, items);
  reportDeclines(room.key, items);
  rooms.withChoices(() => {
    ringing.take(room.key, items);
    reviseNotifications(room, items);
  });
  search.revise(room.key, items);
  if (items.some(({ text }) => text?.includes('@') && rooms.mentionsMe(text))) search.reviseMentions();
  if (room === current) about.take(items);
}

function describe(room, { topic, admin, members, head }) {
  if (head >= room.countedTo) room.counted(members, head);
  Object.assign(room, { topic, isAdmin: admin === true });
  if (room === current) about.draw();
}

function showListSoon() {
  listTimer ||= setTimeout(() => {
    listTimer = 0;
    showList();
  }, LONG_LIST_EVERY_MS);
}

function showList() {
  list.show(entriesOf(rooms, people, messages.outbox), current?.key);
  $('chat').classList.toggle('is-new', rooms.all.size === 0);
  about.drawChoice();
  messages.update();
  watch();
  const unread = rooms.list.filter(room => room.unread > 0 || room.isInvited).length;
  document.title = `${unread > 0 ? `(${unread}) ` : ''}${current ? `${current.label} – ` : ''}ActorCluster`;
  if (current && !current.isInvited && $('title').textContent !== current.label) about.draw();
  if (current && rooms.all.get(current.key) !== current) {
    show(null);
    $('room-name').blur(); // The user may still be typing a message.
  } else if (current && !current.isInvited && !$('invitation').hidden) attempt(() => choose(() => current)); // Accepted on another device.
}

/** Oneself, those one talks to, and the members that are shown. */
function watch(options) {
  return people.watch([client.user, ...rooms.list.filter(room => room.kind === 'direct').map(room => room.name), ...about.members], options);
}

function showPeople(changed) {
  list.show(entriesOf(rooms, people, messages.outbox), current?.key);
  if (current && !current.isInvited) about.draw();
  const self = changed.find(person => person.user === client.user);
  if (self) own.heard(self);
}

async function showFound(key, { seq }) {
  await choose(() => rooms.open(key), seq);
}

async function start() {
  client = await connect({ newestMax: 100, reads: true }, () => {
    rooms?.reconnected();
    search?.reviseAll();
    if (people) client.defer(() => {
      watch({ again: true });
      rooms.learnBlocked();
      messages.reconnected();
    });
  });
  if (!client) return;
  $('chat').hidden = false;
  people = new People(client);
  rooms = new Rooms(client);
  list = createList(go);
  ringing = new Ringing(client);
  const labelOf = key => (rooms.all.get(key) ?? new Room(key)).label;
  about = new About(client, people, { talk: user => choose(() => rooms.open(directRoom(user))), leave });
  messages = new Messages(client, {
    read: (room, seq, read) => rooms.markRead(room, seq, read), described: describe, link: (room, seq) => copyLink(linkTo(room.key, seq)),
    labelOf, isListed: key => rooms.all.has(key), rejectionsChanged: showList,
    sent: room => room.isOverLimit && attempt(() => rooms.refresh()),
  });
  for (const id of ['whom', 'author']) new Completion($(id), async text => (await client.searchUsers(text)).profiles, t('People'));
  directory = new Directory(client, go);
  finder = new Finder(client, {
    filter: text => {
      if (text) search.end();
      return list.find(text);
    },
    isOwn: key => rooms.all.has(key),
    beginChoice,
    open: go,
    create: (key, title) => choose(() => rooms.create(key, title)),
  });
  names.addEventListener('change', () => {
    rooms.learnOwnName(nameOf(client.user));
    showList();
    about.draw();
  });
  rooms.mentionsMe = text => mentionsUser(text, client.user, knownProfiles());
  own = new OwnStatus(client);
  search = new Search(client, { form: $('search'), input: $('wanted'), facts: $('found-facts'), list: $('found'), rooms: $('rooms') }, {
    labelOf, choose: showFound, roomNow: () => current?.key,
  });
  people.onChange = showPeople;
  about.onMembers = () => {
    watch();
    messages.update(); // On a narrow page they cover the messages.
  };
  rooms.onList = () => (rooms.all.size < LONG_LIST ? showList() : showListSoon());
  rooms.onItems = showItems;
  rooms.onEarlierItems = (room, items) => ringing.take(room.key, items);
  rooms.learnOtherChoices = () => watch({ again: true }); // It brings "Do not disturb".
  rooms.onEnded = (room, message, code) => {
    search.revise(room.key);
    ringing.stop(room.key);
    dropNotifications(room);
    if (code !== 'TooManyRooms') messages.end(room, message && explain({ code, message }));
    else if (room === current) notice(`${room.label}: ${explain({ code, message })}`);
  };
  rooms.onTyping = (room, user) => messages.showTyping(room, user);
  client.onGrowth = key => key === current?.key && messages.update();
  rooms.onNews = (room, item) => {
    if (!wantsNotice(room, item, client.user)) return;
    notify(room, item, seq => rooms.all.has(room.key) && attempt(() => showFound(room.key, { seq })));
    ringing.offer(room, item);
  };
  rooms.onRestarted = (room, after) => {
    messages.restart(room, after);
    search.revise(room.key);
    if (room === current) about.reload();
  };
  client.focus();
  offerNotifications();
  if (!isTouched) $('room-name').focus();
  rooms.learnBlocked();
  await rooms.refresh();
  if (location.hash) await follow();
  else if (!current) directory.show();
}

attempt(start);
