// The sample's chat page: which room is looked at, and how its parts hear of each other.

import { directRoom, privateRoom } from './actor-cluster-client.js';
import { About } from './chat-about.js';
import { lineOf } from './chat-lines.js';
import { RoomList } from './chat-list.js';
import { Messages } from './chat-messages.js';
import { notify, offerNotifications } from './chat-notify.js';
import { People } from './chat-people.js';
import { Rooms } from './chat-rooms.js';
import { Search } from './chat-search.js';
import { OwnStatus } from './chat-self.js';
import { Writer } from './chat-writer.js';
import { $, apart, attempt, connect, notice, sure } from './page.js';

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
let current = null;
let choices = 0;
let typingShown = 0;

$('room-name').addEventListener('input', findRoom);
$('room-name').addEventListener('keydown', event => {
  if (event.key === 'Escape') endFinding();
  if (event.key !== 'Enter' || event.isComposing) return;
  const key = list.find($('room-name').value);
  if (!key) return; // The form makes one.
  event.preventDefault();
  attempt(() => go(key));
});
$('open').addEventListener('submit', event => {
  event.preventDefault();
  const [name, way] = [$('room-name').value.trim(), event.submitter?.value ?? 'room'];
  if (name) attempt(() => choose(async () => way === 'private' ? rooms.create(privateRoom(crypto.randomUUID()), name) : rooms.open(way === 'direct' ? directRoom((await client.users([name])).profiles[0]?.user ?? name) : name)));
});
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

function findRoom() {
  const name = $('room-name').value.trim();
  if (name) search.end();
  list.find(name);
  $('ways').hidden = !name;
  for (const part of document.querySelectorAll('#ways bdi')) part.textContent = name;
}

function endFinding() {
  $('room-name').value = '';
  findRoom();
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
  endFinding();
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
  if (room.kind === 'private' && !room.isInvited && !await sure(`Leave ${room.label}? You can come back only when somebody invites you.`, 'Leave')) return;
  await rooms.leave(room);
  if (room === current) show(null);
}

function lineFor(item) {
  const { key, role } = current; // Another room may be shown by the time that one of these is called.
  return lineOf(item, {
    me: client.user,
    role,
    find: seq => rooms.all.get(key)?.find(seq) ?? null,
    deeds: {
      react: ({ seq }, emoji, off) => client.react(key, seq, emoji, { off }),
      answer: message => writer.answer(message),
      edit: message => writer.edit(message),
      show: seq => showFound(key, { seq }),
      remove: async ({ seq }) => { if (await sure('Delete this message for everybody?', 'Delete')) await client.delete(key, seq); },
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
  $('typing').replaceChildren(...users.slice(0, 3).flatMap((user, i) => [i > 0 ? ', ' : '', apart(user)]), users.length > 0 ? (users.length > 1 ? ' write…' : ' writes…') : '');
  if (users.length > 0) typingShown = setTimeout(showTyping, 1000);
}

function showList() {
  list.show(rooms.list, current, people);
  watch();
  const unread = rooms.list.filter(room => room.unread > 0 || room.isInvited).length;
  document.title = `${unread > 0 ? `(${unread}) ` : ''}${current ? `${current.label} – ` : ''}ActorCluster chat`;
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
  if (current?.key === key) messages.reveal(seq);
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
  writer = new Writer(client, room => { if (room === current) messages.showPending(); });
  own = new OwnStatus(client);
  search = new Search(client, { form: $('search'), input: $('wanted'), facts: $('found-facts'), list: $('found'), rooms: $('rooms') }, { labelOf: key => rooms.all.get(key)?.label ?? key, choose: showFound });
  people.onChange = showPeople;
  about.onMembers = () => watch();
  rooms.onList = showList;
  rooms.onItem = showItem;
  rooms.onEnded = (room, message) => { if (room === current) notice(`${room.label}: ${message}`); };
  rooms.onTyping = room => { if (room === current) showTyping(); };
  rooms.onNews = (room, item) => notify(room, item, client.user);
  rooms.onRoom = async room => {
    if (room !== current) return;
    if (room.items === null) await rooms.earlier(room);
    if (room === current) messages.show(room, room.unread > 0 ? room.read : Infinity);
  };
  $('to-conferences').search = location.search;
  $('account').hidden = new URLSearchParams(location.search).has('user');
  offerNotifications();
  if (!isTouched) $('room-name').focus();
  await rooms.refresh();
}

attempt(start);
