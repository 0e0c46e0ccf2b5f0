// Makes the lines of a room on the chat page.

import { filesOf, namesOf } from './chat-files.js';
import { apart, button, element, timeOf } from './page.js';

const EMOJIS = ['👍', '❤️', '😂', '🎉'];
const ACTS = {
  invite: 'invited', remove: 'removed', ban: 'banned', forgive: 'lifted the ban on', owner: 'made an owner of', moderator: 'made a moderator of', member: 'made a plain member of', guest: 'made a guest of',
  title: 'calls the room', topic: 'set the topic', close: 'closed the room', open: 'opened the room',
};
const TOGETHER_MS = 5 * 60 * 1000;
const LINKS = /https?:\/\/[^\s<>"]+[^\s<>".,;:!?)\]}']/g;

/**
 * The line of an item. deeds: {react(item, emoji, off), answer(item), edit(item), remove(item), show(seq), addressOf(file)}; find(seq): the item that it answers, if it
 * is here; me, role: who looks at it.
 */
export function lineOf(item, { me, role, find, deeds }) {
  const line = element('li');
  line.dataset.seq = item.seq;
  if (item.kind !== 'message') {
    line.className = 'event';
    line.append(noteOf(item), ' ', timeOf(item.at));
    return line;
  }
  line.append(headOf(item));
  line.classList.toggle('mention', item.user !== me && isFor(item.text, me));
  if (item.reply) line.append(quoteOf(find(item.reply), () => deeds.show(item.reply)));
  line.append(item.deleted ? element('i', 'deleted', 'note') : textOf(item.text));
  if (item.edited && !item.deleted) line.append(element('span', ' (edited)', 'note'));
  if (item.deleted) return line;
  if (item.files.length > 0) line.append(filesOf(item.files, deeds.addressOf));
  line.append(reactionsOf(item, me, deeds), deedsOf(item, me, role, deeds));
  return line;
}

/** Whether a text names somebody: @ada, in whatever case, also for who signs in elsewhere and is `@ada` or `ada@SSO`. */
export const isFor = (text, user) => text.toLowerCase().includes(`@${(user.replace(/^@/, '').replace(/(?<=.)@[^@]*$/, ''))}`.toLowerCase());

/** What parts the messages of one day from the next, and those that were read from the new ones. */
export function partingLine(text, className) {
  const line = element('li', '', className);
  line.append(element('span', text));
  return line;
}

export const dayOf = at => partingLine(new Date(at).toLocaleDateString([], { weekday: 'long', day: 'numeric', month: 'long', year: 'numeric' }), 'day');

export const isSameDay = (one, other) => new Date(one).toDateString() === new Date(other).toDateString();

/** Whether somebody just goes on: his name need not be said again. */
export const goesOn = (before, item) =>
  before?.kind === 'message' && item.kind === 'message' && before.user === item.user && !item.reply && item.at - before.at < TOGETHER_MS && isSameDay(before.at, item.at);

/** Said, and not known to the cluster yet. It stands where and how the message will. */
export function pendingLine({ text, at, reply, files }, me, answered) {
  const line = element('li', '', 'pending');
  line.append(headOf({ user: me, at }));
  if (reply) line.append(quoteOf(answered));
  line.append(textOf(text), namesOf(files), element('span', ' sending…', 'note'));
  return line;
}

function headOf({ user: author, at }) {
  const user = author || 'System';
  const [head, initial] = [element('span', '', 'head'), element('span', [...user][0].toUpperCase(), 'initial')];
  initial.ariaHidden = 'true';
  initial.style.setProperty('--hue', [...user].reduce((sum, character) => (sum * 31 + character.codePointAt(0)) % 360, 0));
  head.append(initial, apart(user, 'who'), ' ', timeOf(at));
  return head;
}

/** Text with its links; nothing else in it means anything. */
function textOf(text) {
  const made = apart('', 'text');
  let from = 0;
  for (const match of text.matchAll(LINKS)) {
    const link = element('a', match[0]);
    Object.assign(link, { href: match[0], target: '_blank', rel: 'noopener noreferrer' });
    made.append(text.slice(from, match.index), link);
    from = match.index + match[0].length;
  }
  made.append(text.slice(from));
  return made;
}

/** show: what to do when it is pressed; without it nothing happens. */
function quoteOf(message, show = null) {
  const quote = show ? button('', show, 'quote') : element('span', '', 'quote');
  quote.append('↪ ');
  if (message?.kind === 'message' && !message.deleted) quote.append(apart(message.user || 'System'), ': ', apart(message.text.length > 80 ? `${message.text.slice(0, 80).toWellFormed()}…` : message.text));
  else quote.append('an earlier message');
  return quote;
}

function reactionsOf(item, me, deeds) {
  const all = element('span', '', 'reactions');
  for (const [emoji, users] of Object.entries(item.reactions)) {
    const isOwn = users.includes(me);
    const made = button(`${emoji} ${users.length}`, () => deeds.react(item, emoji, isOwn));
    made.ariaPressed = String(isOwn);
    made.title = users.join(', ');
    all.append(made);
  }
  return all;
}

function deedsOf(item, me, role, deeds) {
  const all = element('span', '', 'deeds');
  const add = (label, name, act) => {
    const made = button(label, act);
    made.ariaLabel = `${name}: message by ${item.user || 'System'}`;
    made.title = name;
    all.append(made);
  };
  for (const emoji of EMOJIS) if (!item.reactions[emoji]?.includes(me)) add(emoji, `React by ${emoji}`, () => deeds.react(item, emoji, false));
  add('Reply', 'Reply', () => deeds.answer(item));
  if (item.user === me) add('Edit', 'Edit', () => deeds.edit(item));
  if (item.user === me || ['moderator', 'owner'].includes(role)) add('Delete', 'Delete', () => deeds.remove(item));
  return all;
}

function noteOf({ kind, user, act, whom, text, joined, left, members, off }) {
  const note = element('span', '', 'note');
  if (kind === 'digest') note.textContent = `${joined} joined, ${left} left; ${members} members`;
  else if (act === 'remove' && whom === user) note.append(apart(user), ' declined the invitation');
  else note.append(apart(user || 'System'), ` ${{ created: 'made the room', data: "changed the room's data", blocked: off ? 'ended the block' : 'blocked further messages', joined: 'joined', left: 'left', pinned: off ? 'unpinned a message' : 'pinned a message' }[kind] ?? ACTS[act] ?? 'changed something'}`);
  if (whom && whom !== user) note.append(' ', apart(whom));
  if (text) note.append(' ', apart(`“${text}”`));
  return note;
}
