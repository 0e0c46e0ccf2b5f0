// The sample's chat page: which room is looked at, and how its parts hear of each other.

import { addressOf, directRoom } from './actor-cluster-client.js';
import { About } from './chat-about.js';
import { lineOf } from './chat-lines.js';
import { RoomList } from './chat-list.js';
import { Messages } from './chat-messages.js';
import { notify, offerNotifications } from './chat-notify.js';
import { People } from './chat-people.js';
import { Room } from './chat-room.js';
import { Rooms } from './chat-rooms.js';
import { Search } from './chat-search.js';
import { OwnStatus } from './chat-self.js';
import { Writer } from './chat-writer.js';
import { explain, t, tNodes } from './language.js';
import { $, apart, attempt, connect, notice, sure } from './page.js';
import { fragmentOf, placeOf } from './rooms/address.js';
import { startCall } from './rooms/calls.js';
import { Directory } from './rooms/directory.js';
import { Finder } from './rooms/finder.js';
import { mentionable } from './rooms/mentionable.js';
import { isFor } from './rooms/message-text.js';
import { Thread } from './rooms/thread.js';
import { Completion } from './shell/completion.js';
import { copyLink } from './shell/controls.js';
import { nameOf, named, names } from './shell/names.js';

/** There a keyboard would come up with the focus, over half of the page. */
const isTouched = matchMedia('(hover: none)').matches;

let client;
let rooms;
let people;
let list;
let about;
let messages;
let writer;
let own;
let search;
let finder;
let directory;
let thread;
let current = null;
let choices = 0;
let typingShown = 0;

$('browse').addEventListener('click', () => {
  show(null);
  $('chat').dataset.view = 'room';
});
$('home-back').addEventListener('click', () => { $('chat').dataset.view = 'rooms'; });
$('call').addEventListener('click', () => {
  const title = current.kind === 'direct' ? `${nameOf(client.user)}, ${current.label}` : current.label;
  attempt(() => startCall(client, current.key, title));
});
$('room-link').addEventListener('click', () => copyLink(linkTo(current.key)));
$('more').addEventListener('click', () => thread.close());
addEventListener('hashchange', () => { if (rooms) attempt(follow); });
$('back').addEventListener('click', () => {
  $('chat').dataset.view = 'rooms';
  document.querySelector('#rooms [aria-current="true"]')?.focus();
});
$('accept').addEventListener('click', () => attempt(() => choose(() => rooms.open(current.key))));
$('decline').addEventListener('click', () => attempt(() => leave(current)));
$('later').addEventListener('click', () => show(null));
document.addEventListener('visibilitychange', look);
document.addEventListener('keydown', event => {
  if (event.key !== 'k' || !(event.ctrlKey || event.metaKey) || !client) return;
  event.preventDefault();
  $('chat').dataset.view = 'rooms';
  $('room-name').focus();
});
addEventListener('beforeunload', event => { if ([...rooms?.all.values() ?? []].some(room => room.pending.length > 0)) event.preventDefault(); });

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
async function go(key) {
  if (rooms.all.get(key)?.isInvited) show(rooms.all.get(key));
  else await choose(() => rooms.open(key));
}

/** Shows the room that is found, unless another one was chosen meanwhile. */
async function choose(find) {
  const turn = ++choices;
  const room = await find();
  if (room?.items === null) await rooms.earlier(room);
  if (turn === choices) show(room);
}

function show(room) {
  choices++;
  current = room;
  $('chat').dataset.view = room ? 'room' : 'rooms';
  const part = !room ? 'none' : room.isInvited ? 'invitation' : 'room';
  for (const id of ['none', 'invitation', 'room']) $(id).hidden = id !== part;
  const place = placeOf(location.hash, client.user);
  if (place?.key !== room?.key) history.pushState(null, '', room ? fragmentOf(room.key, client.user) : location.pathname + location.search);
  if (!room) directory.show();
  finder.clear();
  thread.close();
  about.show(part === 'room' ? room : null);
  writer.open(part === 'room' ? room : null);
  if (part === 'invitation') {
    $('invited-to').replaceChildren(apart(room.label));
    $('invited-to').focus();
  } else if (part === 'room') {
    messages.show(room, room.unread > 0 ? room.read : Infinity);
    showTyping();
    look();
    $(isTouched ? 'title' : 'text').focus();
  } else if (!isTouched) $('room-name').focus();
  showList();
}

async function leave(room) {
  const question = t('Leave {room}? You can come back only when somebody invites you.', { room: room.label });
  if (room.kind === 'private' && !room.isInvited && !await sure(question, t('Leave'))) return;
  await rooms.leave(room);
  if (room === current) show(null);
}

function lineFor(item) {
  const { key, role } = current; // Another room may be shown by the time that one of these is called.
  return lineOf(item, {
    me: client.user,
    role,
    find: seq => rooms.all.get(key)?.find(seq) ?? null,
    replies: rooms.all.get(key)?.repliesTo(item.seq) ?? 0,
    deeds: {
      thread: message => {
        about.close();
        return thread.open(key, message);
      },
      link: ({ seq }) => copyLink(linkTo(key, seq)),
      react: ({ seq }, emoji, off) => client.react(key, seq, emoji, { off }),
      answer: message => writer.answer(message),
      edit: message => writer.edit(message),
      show: seq => showFound(key, { seq }),
      remove: async ({ seq }) => { if (await sure(t('Delete this message for everybody?'), t('Delete'))) await client.delete(key, seq); },
      addressOf: ({ id }) => client.file(key, id),
    },
  });
}

function showItem(room, item) {
  if (room !== current) return;
  messages.take(item);
  about.take(item);
  showTyping();
  look();
}

function showTyping() {
  clearTimeout(typingShown);
  if (!current) return;
  for (const [user, until] of current.typing) if (until <= Date.now()) current.typing.delete(user);
  const users = [...current.typing.keys()];
  const who = document.createElement('span');
  who.append(...users.slice(0, 3).flatMap((user, i) => [i > 0 ? ', ' : '', named(user)]));
  $('typing').replaceChildren(...users.length > 0 ? tNodes('{names} is writing…|{names} are writing…', { names: who, count: users.length }) : []);
  if (users.length > 0) typingShown = setTimeout(showTyping, 1000);
}

function showList() {
  list.show(rooms.list, current, people);
  watch();
  const unread = rooms.list.filter(room => room.unread > 0 || room.isInvited).length;
  document.title = `${unread > 0 ? `(${unread}) ` : ''}${current ? `${current.label} – ` : ''}ActorCluster`;
  if (current && rooms.all.get(current.key) !== current) show(null);
  else if (current && !current.isInvited && !$('invitation').hidden) attempt(() => choose(() => current)); // Accepted on another device.
}

/** Oneself, those one talks to, and the members that are shown. */
function watch(options) { people.watch([client.user, ...rooms.list.filter(room => room.kind === 'direct').map(room => room.name), ...about.members], options); }

function showPeople(changed) {
  list.show(rooms.list, current, people);
  if (current && !current.isInvited) about.draw();
  const self = changed.find(person => person.user === client.user);
  if (self) own.heard(self);
}

/** What is on the screen is read. */
function look() {
  if (!current || current.isInvited || document.hidden || $('chat').dataset.view !== 'room') return;
  const had = current.unread;
  rooms.markRead(current);
  if (had > 0) showList();
}

async function showFound(key, { seq }) {
  await choose(() => rooms.open(key, seq));
  if (current?.key === key && !messages.reveal(seq)) notice(t('There is no such message, or it was deleted.'));
}

async function start() {
  client = await connect({ newestMax: 100 }, () => {
    rooms?.refresh().catch(() => {}); // What somebody changed meanwhile, nobody has told.
    if (people) watch({ again: true });
  });
  if (!client) return;
  $('chat').hidden = false;
  people = new People(client);
  rooms = new Rooms(client);
  list = new RoomList($('rooms'), $('room-name'), go);
  about = new About(client, people, { talk: user => choose(() => rooms.open(directRoom(user))), leave });
  messages = new Messages({ list: $('messages'), newest: $('newest'), heard: $('heard') }, { me: client.user, lineOf: lineFor, earlier: room => rooms.earlier(room) });
  for (const id of ['text', 'thread-text']) new Completion($(id), mentionable(client, () => current.key));
  new Completion($('whom'), async text => (await client.searchUsers(text)).profiles);
  new Completion($('author'), async text => (await client.searchUsers(text)).profiles);
  thread = new Thread(client);
  directory = new Directory(client, go);
  finder = new Finder(client, {
    filter: text => {
      if (text) search.end();
      return list.find(text);
    },
    isOwn: key => rooms.all.has(key),
    open: go,
    create: (key, title) => choose(() => rooms.create(key, title)),
  });
  names.addEventListener('change', () => {
    showList();
    about.draw();
  });
  rooms.mentionsMe = text => isFor(text, client.user);
  rooms.onStreamed = (room, item) => thread.take(room.key, item);
  writer = new Writer(client, room => { if (room === current) messages.showPending(); });
  own = new OwnStatus(client);
  search = new Search(client, { form: $('search'), input: $('wanted'), facts: $('found-facts'), list: $('found'), rooms: $('rooms') }, {
    labelOf: key => (rooms.all.get(key) ?? new Room(key)).label, choose: showFound, roomNow: () => current?.key,
  });
  people.onChange = showPeople;
  about.onMembers = () => watch();
  rooms.onList = showList;
  rooms.onItem = showItem;
  rooms.onEnded = (room, message, code) => { if (room === current) notice(`${room.label}: ${explain({ code, message })}`); };
  rooms.onTyping = room => { if (room === current) showTyping(); };
  rooms.onNews = (room, item) => notify(room, item, client.user);
  rooms.onRoom = async room => {
    if (room !== current) return;
    if (room.items === null) await rooms.earlier(room);
    if (room === current) messages.show(room, room.unread > 0 ? room.read : Infinity);
  };
  offerNotifications();
  if (!isTouched) $('room-name').focus();
  await rooms.refresh();
  if (location.hash) await follow();
  else if (!current) directory.show();
}

attempt(start);
