// The sample's conference page: what the client library tells, put on the page.

import { addressOf } from './actor-cluster-client.js';
import { Conference } from './actor-cluster-conference.js';
import { $, apart, append, attempt, button, connect, element, notice, timeOf } from './page.js';

const LINES_MAX = 500;
const RECENT = 50;

let client = null;
let conference = null;
/** kind: track that this user sends. */
const own = new Map();
/** [user, kind] as text: the element that shows or plays it. */
const players = new Map();
let speaking = new Set();

$('enter').addEventListener('submit', event => {
  event.preventDefault();
  attempt(() => enter($('name').value.trim(), $('lobby').checked));
});
$('give-up').addEventListener('click', () => attempt(leave));
$('leave').addEventListener('click', () => attempt(leave));
$('end').addEventListener('click', () => attempt(() => conference.do('end')));
$('lock').addEventListener('click', () => attempt(() => conference.do(conference.locked ? 'unlock' : 'lock')));
$('pin').addEventListener('click', () => attempt(() => conference.do(conference.pinned ? 'unpin' : 'pin')));
$('camera').addEventListener('click', () => attempt(() => toggle('camera')));
$('screen').addEventListener('click', () => attempt(() => toggle('screen')));
$('mute').addEventListener('click', () => attempt(() => conference.do(myself()?.muted ? 'unmute' : 'mute')));
$('hand').addEventListener('click', () => attempt(() => conference.do(myself()?.hand ? 'unhand' : 'hand')));
$('say').addEventListener('submit', event => {
  event.preventDefault();
  const text = $('text').value;
  if (!text) return;
  $('text').value = '';
  attempt(() => conference.say(text), () => { if (!$('text').value) $('text').value = text; }); // A refused text is not lost.
});

async function enter(name, withLobby) {
  if (!name || conference) return;
  $('messages').replaceChildren();
  conference = new Conference(client, name);
  conference.onChange = draw;
  conference.onMessage = item => {
    append($('messages'), lineOf(item));
    if ($('messages').childElementCount > LINES_MAX) $('messages').firstElementChild.remove();
  };
  conference.onRewound = after => {
    for (const line of [...$('messages').children]) if (Number(line.dataset.seq) > after) line.remove();
  };
  conference.onEnded = (code, message) => over(message || code);
  conference.streams.onStream = play;
  conference.streams.onTrouble = (way, message) => notice(message && `You cannot ${way === 'send' ? 'be seen or heard' : 'see or hear the others'}: ${message}`);
  conference.streams.onSpeaking = users => {
    const isSame = users.size === speaking.size && [...users].every(user => speaking.has(user));
    speaking = users;
    if (!isSame) draw();
  };
  try {
    if (withLobby) await conference.schedule({ lobby: true }).catch(error => { if (error.code !== 'RoomExists') throw error; });
    await conference.join(() => { show('lobby-note'); });
  } catch (error) {
    over('');
    throw error;
  }
  if (!conference) return; // He gave up meanwhile.
  $('title').textContent = name;
  document.title = `${name} – ActorCluster`;
  show('conference');
  draw();
  const { items } = await conference.history(Math.max(0, conference.since - RECENT), RECENT);
  $('messages').prepend(...items.filter(item => item.kind === 'message' && item.seq <= conference.since).map(lineOf));
  $('text').focus();
  if (conference?.media.includes('camera')) await toggle('camera').catch(error => notice(error.message)); // Without a camera one sees and hears the others.
  if (lacksMicrophone()) await toggle('audio').catch(error => notice(error.message));
}

function lacksMicrophone() { return conference?.media.includes('audio') && !own.has('audio'); }

/** The microphone begins with the camera, so that the browser asks once, or alone; a screen comes and goes by itself. */
async function toggle(kind) {
  if (!navigator.mediaDevices) throw new Error('This browser gives cameras and microphones only to pages of https or of localhost.');
  const isOn = own.has(kind);
  if (isOn) {
    own.get(kind).stop();
    own.delete(kind);
  } else {
    const stream = kind === 'screen'
      ? await navigator.mediaDevices.getDisplayMedia()
      : await navigator.mediaDevices.getUserMedia({ video: kind === 'camera' && { width: 640, height: 480 }, audio: lacksMicrophone() });
    const [track] = kind === 'audio' ? stream.getAudioTracks() : stream.getVideoTracks();
    own.set(kind, track);
    track.addEventListener('ended', () => { if (own.get(kind) === track) attempt(() => toggle(kind)); });
    if (stream.getAudioTracks().length > 0 && kind === 'camera') own.set('audio', stream.getAudioTracks()[0]);
  }
  if (!conference) { // He has left while the browser asked him.
    for (const track of own.values()) track.stop();
    own.clear();
    return;
  }
  if (kind !== 'audio') play(client.user, kind, isOn ? null : mirror(own.get(kind)));
  draw();
  await conference.streams.send({ audio: own.get('audio') ?? null, camera: own.get('camera') ?? null, screen: own.get('screen') ?? null });
}

function play(user, kind, element) {
  const key = JSON.stringify([user, kind]);
  const former = players.get(key);
  if (element) {
    Object.assign(element.dataset, { user, kind });
    players.set(key, element);
    former?.replaceWith(element);
  } else players.delete(key);
  former?.remove();
  if (former) former.srcObject = null;
  if (conference) draw();
}

/** Without sound, which would come back by the microphone. */
const mirror = track => Object.assign(document.createElement('video'), { autoplay: true, playsInline: true, muted: true, srcObject: new MediaStream([track]) });

async function leave() {
  const left = conference;
  over('');
  await left?.leave();
}

function over(why) {
  conference = null;
  for (const track of own.values()) track.stop();
  own.clear();
  players.clear();
  $('people').replaceChildren();
  show('enter');
  notice(why);
  list().catch(() => {}); // One can type the name as well.
}

/** Those that the user is in or hosts; the one in which something happened last comes first. */
async function list() {
  const names = (await client.rooms()).rooms.map(entry => addressOf(entry.room)).filter(({ kind }) => kind === 'conference').map(({ name }) => name);
  $('own').replaceChildren(...names.slice(0, 20).map(name => {
    const entry = element('li');
    entry.append(button('', () => enter(name, false)));
    entry.firstChild.append(apart(name));
    return entry;
  }));
}

function show(part) {
  for (const id of ['enter', 'lobby-note', 'conference']) $(id).hidden = id !== part;
}

function myself() { return conference.people.get(client.user); }

function draw() {
  if (!conference) return;
  const isHost = conference.hosts.has(client.user);
  $('conference').dataset.node = conference.node ?? ''; // Over which its audio and video go.
  $('facts').textContent = `${conference.people.size} here${conference.locked ? ', locked' : ''}`;
  for (const button of document.querySelectorAll('.for-hosts')) button.hidden = !isHost;
  press('camera', own.has('camera'), 'Camera is on', 'Camera');
  press('screen', own.has('screen'), 'Screen is shown', 'Screen');
  for (const kind of ['camera', 'screen']) $(kind).hidden = !conference.media.includes(kind);
  press('mute', myself()?.muted, 'Muted', 'Mute');
  press('hand', myself()?.hand, 'Hand is up', 'Raise hand');
  press('lock', conference.locked, 'Locked', 'Lock');
  press('pin', conference.pinned, 'Stays on this server', 'Keep on this server');
  const tiles = new Map([...$('people').children].map(tile => [tile.dataset.user, tile]));
  for (const [user, tile] of tiles) if (!conference.people.has(user)) tile.remove();
  for (const [user, person] of conference.people) fillTile(tiles.get(user) ?? newTile(user), user, person, isHost);
  $('waiting').replaceChildren(...[...conference.waiting].map(user => {
    const entry = document.createElement('li');
    entry.append(apart(user), ' waits ');
    if (isHost) entry.append(button('Let in', () => conference.do('admit', { whom: user })), button('Refuse', () => conference.do('remove', { whom: user })));
    return entry;
  }));
}

function newTile(user) {
  const tile = document.createElement('li');
  tile.dataset.user = user;
  tile.append(element('span', [...user][0].toUpperCase(), 'initial'), element('div', '', 'pictures'), element('span', '', 'who'), element('span', '', 'deeds'));
  tile.firstChild.ariaHidden = 'true';
  $('people').append(tile);
  return tile;
}

/** Its pictures stay where they are: one that is moved in the page stands still for a moment. */
function fillTile(tile, user, person, isHost) {
  const [initial, pictures, who, deeds] = tile.children;
  for (const kind of ['screen', 'camera', 'audio']) {
    const player = players.get(JSON.stringify([user, kind]));
    if (player && player.parentElement !== pictures) pictures.append(player);
  }
  initial.hidden = pictures.querySelector('video') !== null;
  tile.classList.toggle('speaks', speaking.has(user));
  const marks = [conference.hosts.has(user) && 'host', person.muted && 'muted', person.hand && 'hand up'].filter(Boolean).join(', ');
  deeds.replaceChildren();
  if (isHost && user !== client.user) {
    if (!person.muted) deeds.append(button('Mute', () => conference.do('mute', { whom: user })));
    if (person.hand) deeds.append(button('Lower hand', () => conference.do('unhand', { whom: user })));
    deeds.append(button('Remove', () => conference.do('remove', { whom: user })));
  }
  who.replaceChildren(apart(user), marks && ` (${marks})`);
}

function press(id, isPressed, pressed, released) {
  $(id).ariaPressed = String(Boolean(isPressed));
  $(id).textContent = isPressed ? pressed : released;
}

function lineOf(item) {
  const line = element('li');
  line.dataset.seq = item.seq;
  line.append(timeOf(item.at), ' ', apart(item.user || 'System', 'who'), ' ', apart(item.text, 'text'));
  return line;
}

async function start() {
  client = await connect();
  if (!client) return;
  $('to-chat').search = new URLSearchParams([...new URLSearchParams(location.search)].filter(([name]) => name === 'user'));
  show('enter');
  $('name').value = new URLSearchParams(location.search).get('name') ?? '';
  if ($('name').value) $('enter').requestSubmit();
  else await list();
}

attempt(start);
